package io.kay.internal.query;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.query.access.Conjunction;
import io.kay.internal.query.access.KeyConditions;
import io.kay.internal.query.access.Route;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.row.RowAccess;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.QuerySchema;

/** What a transaction can lock for a query, whether or not an instance has it. */
sealed interface Lockable {

    record ById(long id) implements Lockable {}

    record ByKey(int type, ByteBuffer key, long shardHash) implements Lockable {}

    /** A unique value, and the comparisons that find its owners without its entry. */
    record ByValue(UniqueRule rule, UUID digest, Condition<?> owners) implements Lockable {}

    /** Finds them in the conditions of one actor type. */
    record Finder(int type, Filters filters, KeyConditions keys) {

        /** Those of which each match has one; null if the condition does not list any such. */
        @Nullable
        List<? extends Lockable> in(Condition<?> condition) {
            Conjunction parts = Conjunction.of(condition);
            for (Condition.Comparison<?> part : parts.comparisons()) {
                if (part.operator() != Operator.IN) {
                    continue;
                }
                if (part.values().isEmpty()
                        || filters.schema().path(part.field()).stored().equals(QuerySchema.ID.stored())) {
                    return part.values().stream().map(id -> new ById(((Id<?>) id).bits())).toList();
                }
            }
            List<Route.Target> listed = keys.keys(parts);
            if (listed != null) {
                return listed.stream()
                        .map(target -> new ByKey(type, ByteBuffer.wrap(target.key().toArray(RowAccess.BYTE)),
                                target.shardHash()))
                        .toList();
            }
            for (UniqueRule rule : filters.rules()) {
                List<UUID> digests = ClaimLookup.digests(rule, parts, filters);
                if (!digests.isEmpty()) {
                    Condition<?> owners = valuesOf(rule, parts);
                    return digests.stream().map(digest -> new ByValue(rule, digest, owners)).toList();
                }
            }
            return parts.alternatives().stream().map(this::inEach).filter(Objects::nonNull).findFirst().orElse(null);
        }

        private static Condition<?> valuesOf(UniqueRule rule, Conjunction parts) {
            return rule.parts()
                    .stream()
                    .map(part -> part.field().name())
                    .map(field -> Condition.of(field, Operator.IN,
                            Objects.requireNonNull(parts.valuesOf(field)).toArray()))
                    .reduce(Condition.always(), Condition::and);
        }

        private @Nullable List<Lockable> inEach(Condition.AnyOf<?> alternatives) {
            List<Lockable> all = new ArrayList<>();
            for (Condition<?> alternative : alternatives.parts()) {
                List<? extends Lockable> some = in(alternative);
                if (some == null) {
                    return null;
                }
                all.addAll(some);
            }
            return all;
        }
    }
}
