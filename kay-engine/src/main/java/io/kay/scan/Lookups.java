package io.kay.scan;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.LimitExceededException;
import io.kay.dispatch.KeyDefinition;
import io.kay.index.IndexedType;
import io.kay.query.Condition;
import io.kay.query.Condition.AllOf;
import io.kay.query.Condition.AnyOf;
import io.kay.query.Condition.Comparison;
import io.kay.query.Condition.Not;
import io.kay.query.FieldPath;
import io.kay.query.Operator;
import io.kay.query.QuerySchema;
import io.kay.route.RegisteredType;
import io.kay.state.FieldKind;
import io.kay.state.KeyFormat;
import io.kay.store.ValueHash;
import io.kay.turn.transaction.UniqueRule;

/** Finds the {@link Lookup} for a checked condition, by the indexes and the key of one actor type. For one condition. */
final class Lookups {

    private final RegisteredType<?> type;
    private final QuerySchema schema;
    private final List<String> indexed;
    /** Each value is a search in each partition, so they are limited as the candidates are. */
    private int valuesLeft = Lookup.MOST;

    private Lookups(RegisteredType<?> type, QuerySchema schema) {
        this.type = type;
        this.schema = schema;
        this.indexed = IndexedType.fieldsOf(type.definition());
    }

    /** Null if only a scan finds the matches. */
    static @Nullable Lookup of(RegisteredType<?> type, QuerySchema schema, Condition<?> condition) {
        return new Lookups(type, schema).of(condition);
    }

    private @Nullable Lookup of(Condition<?> condition) {
        return switch (condition) {
            case AllOf<?> all -> {
                List<Lookup> parts = ofEach(all.parts());
                yield parts.isEmpty() ? null : parts.size() == 1 ? parts.getFirst() : new Lookup.Fewest(parts);
            }
            case AnyOf<?> any -> {
                List<Lookup> parts = ofEach(any.parts());
                yield parts.size() < any.parts().size() ? null : new Lookup.Union(parts);
            }
            case Not<?> _ -> null;
            case Comparison<?> comparison -> {
                FieldPath field = schema.path(comparison.field());
                yield comparison.operator() == Operator.IN ? ofValues(field, comparison.values())
                        : comparison.operator() == Operator.NULL && field.kind() == FieldKind.ID
                                ? ofValues(field, List.of(Id.none()))
                                : null;
            }
        };
    }

    /** Leaves out the parts without one. */
    private List<Lookup> ofEach(List<? extends Condition<?>> conditions) {
        List<Lookup> found = new ArrayList<>();
        for (Condition<?> condition : conditions) {
            Lookup lookup = of(condition);
            if (lookup != null) {
                found.add(lookup);
            }
        }
        return found;
    }

    private @Nullable Lookup ofValues(FieldPath field, List<Object> values) {
        int index = indexed.indexOf(field.name());
        KeyFormat key = keyOf(field);
        // An index has the hashes of the values as they are written, but a unique one has many spellings.
        if (index >= 0 && UniqueRule.of(type.definition())
                .stream()
                .anyMatch(rule -> rule.field().name().equals(field.name()))) {
            return null;
        }
        if ((index < 0 && key == null) || values.size() > valuesLeft) {
            return null;
        }
        valuesLeft -= values.size();
        if (key != null) {
            return byKey(key, values);
        }
        int[] hashes = new int[values.size()];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = ValueHash.of(field.stored(), values.get(i));
        }
        return new Lookup.ByIndex(index, hashes);
    }

    /** Null unless the field is the whole key. */
    private @Nullable KeyFormat keyOf(FieldPath field) {
        KeyDefinition key = type.definition().key();
        return key != null && key.name().equals(field.name()) ? type.keyFormat() : null;
    }

    private static Lookup byKey(KeyFormat format, List<Object> values) {
        List<byte[]> keys = new ArrayList<>();
        for (Object value : values) {
            try {
                keys.add(format.encode(new Object[] {value}));
            } catch (LimitExceededException _) {
                // No instance has so long a key.
            }
        }
        return new Lookup.ByKey(keys);
    }
}
