package io.kay.internal.transaction.rule;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import io.kay.RefusedException;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.extension.Spelling;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateReader;
import io.kay.internal.turn.request.RequestHash;
import io.kay.transaction.Unique;

/**
 * One {@link Unique}. Its methods get the values of an instance as a function, which gives null for an absent one.
 *
 * <p>Each annotation makes two rules. Up to Ginkgo, blanks and zeros had no claims. So they have a rule of their own,
 * which is new to such a state and claims them, while the stored claims of all other values stay in force.
 *
 * @param name is stored, and is part of each digest. So a changed rule has no claims in common with the one before
 * @param label names it for operators
 * @param members the fields as the annotation lists them
 * @param parts sorted by name, so that neither the order of the members nor that of a row counts
 * @param converters those of users that make its stored values
 * @param ofZeros whether it is the rule for blanks and zeros
 */
public record UniqueRule(String name, String label, List<String> members, List<UniquePart> parts,
        List<Class<?>> converters, boolean ofZeros) {

    /** The rules of an actor type; mostly none. */
    public static List<UniqueRule> of(ActorTypeDefinition<?> type) {
        List<UniqueRule> rules = withoutZeros(type);
        return Stream.concat(rules.stream(), rules.stream().map(UniqueRule::forZeros)).toList();
    }

    /** The rules whose claims list all owners of a value, as a query needs. A blank or zero may have too many. */
    public static List<UniqueRule> withoutZeros(ActorTypeDefinition<?> type) {
        return UniqueDeclarations.read(type).stream().map(rule -> rule.after(MigrationMethod.of(type))).toList();
    }

    /** The signatures make it a new rule when a text loses its {@code @Nullable}, and nulls become blanks. */
    private UniqueRule forZeros() {
        return new UniqueRule(name + " zeros " + parts.stream().map(UniquePart::signature).toList(),
                label + " (blank or zero)", members, parts, converters, true);
    }

    /** A start's migration changes values without their claims. So the rule counts as a new one, which claims them all. */
    private UniqueRule after(List<MigrationMethod> migrations) {
        return migrations.reversed()
                .stream()
                .filter(migration -> migration.mayChange(members))
                .findFirst()
                .map(last -> new UniqueRule(name + " after " + last.number(), label, members, parts, converters, false))
                .orElse(this);
    }

    /** Whether it has only this text. Queries then compare that by its {@link #spelling}. */
    public boolean spells(String field) {
        UniquePart first = parts.getFirst();
        return parts.size() == 1 && first.spelling() != null && first.field().name().equals(field);
    }

    /** The spelling of a rule that has only one text. */
    public Spelling spelling() {
        return Objects.requireNonNull(parts.getFirst().spelling());
    }

    /** Whether the parts are one field of type {@code String}, whose rule has the name and the digests of Elm. */
    static boolean isOneText(List<UniquePart> parts) {
        UniquePart first = parts.getFirst();
        return parts.size() == 1 && first.spelling() != null && !first.field().name().contains(".");
    }

    /** The keys of the claims that an instance needs; none if it is exempt. Equal values share the first. */
    public List<UUID> digests(Function<StateField, ?> values) {
        if (isOneText(parts)) {
            return values.apply(parts.getFirst().field()) instanceof String text ? digestsOfText(text) : List.of();
        }
        StringBuilder all = new StringBuilder();
        Set<String> notNull = new HashSet<>();
        Set<String> present = new HashSet<>();
        boolean set = false;
        for (UniquePart part : parts) {
            Object value = values.apply(part.field());
            if (value != null) {
                notNull.add(part.member());
            }
            String text = part.text(value);
            all.append(text.length()).append(':').append(text);
            set |= part.isSet(text);
            if (!text.isEmpty()) {
                present.add(part.member());
            }
        }
        boolean isZero = !(set && present.containsAll(members));
        return notNull.containsAll(members) && isZero == ofZeros ? List.of(digest(all.toString())) : List.of();
    }

    /**
     * A text with joiners or selectors has a second claim, which keeps them. Elm has made only that one, for the values
     * that were stored before their rule.
     */
    private List<UUID> digestsOfText(String text) {
        List<String> forms = Stream.of(spelling().canonical(text), spelling().normalized(text))
                .filter(form -> !form.isEmpty())
                .distinct()
                .toList();
        if (ofZeros) {
            return forms.isEmpty() ? List.of(digest("")) : List.of();
        }
        return forms.stream().map(this::digest).toList();
    }

    private UUID digest(String value) {
        return RequestHash.digest((name + "\0" + value).getBytes(StandardCharsets.UTF_8));
    }

    public List<UUID> digests(InstanceStore store, int row) {
        return digests(StateReader.fields(store.layout(), store.chunk(row), store.offset(row), store.tails()));
    }

    public boolean areIdentical(Function<StateField, ?> one, Function<StateField, ?> other) {
        return parts.stream().allMatch(part -> Objects.deepEquals(one.apply(part.field()), other.apply(part.field())));
    }

    /** Refuses a new text that is too long, or has a character that is not allowed. */
    public void requireFlawless(Function<StateField, ?> before, Function<StateField, ?> after) {
        for (UniquePart part : parts) {
            Spelling spelling = part.spelling();
            if (spelling != null && after.apply(part.field()) instanceof String text && !part.text(text).isEmpty()
                    && !text.equals(before.apply(part.field()))) {
                spelling.flaw(text).ifPresent(flaw -> {
                    throw new RefusedException("The " + part.field().name() + " " + flaw);
                });
            }
        }
    }
}
