package io.kay.internal.query.access;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.LimitExceededException;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.route.KeyHomes;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Sharding;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.StateField;
import io.kay.query.Condition;
import io.kay.query.Condition.AnyOf;

/** Finds the keys and the shard keys that a condition lists, for one actor type. Immutable. */
public final class KeyConditions {

    private final RegisteredType<?> type;
    private final KeyHomes homes;
    /** Those of the key; empty if the type has none. */
    private final List<StateField> fields;
    private final int shardPart;

    public KeyConditions(RegisteredType<?> type, KeyHomes homes) {
        KeyDefinition key = type.definition().key();
        this.type = type;
        this.homes = homes;
        this.fields = key == null ? List.of() : KeyFormat.fields(type.definition().layout(), key.name());
        this.shardPart = Sharding.partOf(type.definition());
    }

    Route route(Conjunction parts) {
        List<Route.Target> keys = keys(parts);
        if (keys != null) {
            return new Route.ToKeys(homes, keys);
        }
        List<Object> shards = shardPart == Sharding.WHOLE ? null : parts.valuesOf(fields.get(shardPart).name());
        return shards == null ? new Route.Everywhere()
                : new Route.ToShards(homes, shards.stream().map(KeyFormat::hashOfValue).toList());
    }

    /** The only keys that matches can have; null if the condition does not list them, or too many. */
    public @Nullable
            List<Route.Target> keys(Conjunction parts) {
        if (fields.isEmpty()) {
            return null;
        }
        List<Route.Target> keys = combinations(parts);
        for (int i = 0; keys == null && i < parts.alternatives().size(); i++) {
            keys = ofEach(parts.alternatives().get(i));
        }
        return keys;
    }

    private @Nullable List<Route.Target> ofEach(AnyOf<?> alternatives) {
        List<Route.Target> all = new ArrayList<>();
        for (Condition<?> alternative : alternatives.parts()) {
            List<Route.Target> keys = keys(Conjunction.of(alternative));
            if (keys == null || all.size() + keys.size() > Lookup.MOST) {
                return null;
            }
            all.addAll(keys);
        }
        return all;
    }

    private @Nullable List<Route.Target> combinations(Conjunction parts) {
        List<List<Object>> choices = new ArrayList<>();
        long count = 1;
        for (StateField field : fields) {
            List<Object> values = parts.valuesOf(field.name());
            if (values == null || count * values.size() > Lookup.MOST) {
                return null;
            }
            count *= values.size();
            choices.add(values);
        }
        List<Route.Target> keys = new ArrayList<>();
        combine(choices, new Object[choices.size()], 0, keys);
        return keys;
    }

    private void combine(List<List<Object>> choices, Object[] chosen, int part, List<Route.Target> keys) {
        if (part < chosen.length) {
            for (Object value : choices.get(part)) {
                chosen[part] = value;
                combine(choices, chosen, part + 1, keys);
            }
            return;
        }
        try {
            byte[] key = Objects.requireNonNull(type.keyFormat()).encode(chosen);
            MemorySegment suffix = MemorySegment.ofArray(KeySuffix.of(key));
            keys.add(new Route.Target(MemorySegment.ofArray(key), KeySuffix.hash(suffix, suffix.byteSize()),
                    type.shardHash(suffix, suffix.byteSize())));
        } catch (LimitExceededException _) {
            // No instance has so long a key.
        }
    }
}
