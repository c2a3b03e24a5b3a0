package io.kay.internal.storage.migration;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.schema.ValueSchemas;
import io.kay.internal.route.PayloadConverter;
import io.kay.internal.row.form.ValueType;

/**
 * Converts the record of a remembered refusal when its request is repeated. It has its schema with it, so unlike for
 * {@link KeptAnswers} a start has nothing to do. It also converts the refusals of other pods, and the kept answers
 * of transactions.
 */
public final class KeptRefusals implements PayloadConverter {

    /** By class and sent schema. Only the versions that this process has met add entries. */
    private final Map<List<Object>, VersionRules> rules = new ConcurrentHashMap<>();

    @Override
    public byte[] convert(String schema, byte[] payload, MessageCodec<?> codec) {
        return rules
                .computeIfAbsent(List.of(codec.type(), schema),
                        _ -> VersionRules.ofValue(schema, Signature.of(codec).call()))
                .convert(payload);
    }

    @Override
    public @Nullable Object readKept(String schema, String text, ValueType type) {
        return rules.computeIfAbsent(List.of(type, schema), _ -> VersionRules.ofValue(schema,
                ValueShape.describe(Objects.requireNonNull(ValueSchemas.of(type)), Backfills.ofValue(type))))
                .read(type, text);
    }
}
