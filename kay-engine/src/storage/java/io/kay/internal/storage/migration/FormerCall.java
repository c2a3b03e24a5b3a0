package io.kay.internal.storage.migration;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.InconvertibleException;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.SchemaParser;
import io.kay.internal.route.FormerCalls;

/** Converts calls to a former schema, by the rules between pods. Immutable. */
final class FormerCall implements FormerCalls.Former {

    private final String schema;
    private final ValueShape shape;
    private final VersionRules back;
    private final boolean comparable;

    FormerCall(MessageCodec<?> codec, String schema) {
        Signature declared = Signature.of(codec);
        Signature stored = Signature.stored(codec.name(), codec.kind(), schema, null);
        // A snapshot tells only the components, so nothing else may differ.
        Signature now = new Signature(codec.name(), List.of(), codec.kind(), false, "", codec.schema(), "",
                declared.call(), "");
        this.schema = schema;
        this.shape = new ValueShape(now.call());
        this.back = VersionRules.ofCall(now, stored);
        this.comparable = VersionRules.ofCall(stored, now).obstacles().isEmpty()
                && back.obstacles().stream().noneMatch(VersionRules.Obstacle::always)
                && staysDistinct(SchemaParser.parse(stored.call()), shape.root);
    }

    /** Whether different values are still different after their conversion, so that they can be converted back. */
    private boolean staysDistinct(Schema was, Schema is) {
        if ((was instanceof Schema.Option && !(is instanceof Schema.Option)) || (isSet(is) && !isSet(was))) {
            return false;
        }
        Schema now = Conversions.stored(Conversions.present(is));
        return switch (Conversions.stored(Conversions.present(was))) {
            case Schema.Composite before when now instanceof Schema.Composite after -> before.components()
                    .stream()
                    .allMatch(old -> after.components()
                            .stream()
                            .filter(part -> part.name().equals(old.name()) || part.formerly().contains(old.name()))
                            .allMatch(part -> staysDistinct(old.schema(), part.schema())));
            case Schema.Sequence before when now instanceof Schema.Sequence after ->
                staysDistinct(before.element(), after.element());
            case Schema.Mapping before when now instanceof Schema.Mapping after ->
                staysDistinct(before.key(), after.key()) && staysDistinct(before.value(), after.value());
            case Schema before when now instanceof Schema.Sequence after -> staysDistinct(before, after.element());
            case Schema.Enumeration before when now instanceof Schema.Enumeration after -> before.constants()
                    .stream()
                    .map(name -> after.constants().contains(name) ? name : shape.presentName(after, name))
                    .distinct()
                    .count() == before.constants().size();
            case Schema.Recursion _ -> false; // a stored schema does not say which record it means
            default -> true;
        };
    }

    private static boolean isSet(Schema schema) {
        return Conversions.form(Conversions.present(schema)).equals("Set");
    }

    @Override
    public String schema() {
        return schema;
    }

    @Override
    public boolean isComparable() {
        return comparable;
    }

    @Override
    public byte @Nullable [] convert(byte[] payload) {
        try {
            return back.convert(payload);
        } catch (InconvertibleException _) {
            return null;
        }
    }
}
