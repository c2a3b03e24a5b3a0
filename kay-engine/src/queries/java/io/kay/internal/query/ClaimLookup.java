package io.kay.internal.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.internal.door.outside.Asks;
import io.kay.internal.extension.Spelling;
import io.kay.internal.query.access.Conjunction;
import io.kay.internal.query.access.Lookup;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.pass.QueryRun;
import io.kay.internal.query.pass.ShortPass;
import io.kay.internal.query.result.Plan;
import io.kay.internal.row.StateField;
import io.kay.internal.transaction.Claim;
import io.kay.internal.transaction.UniqueRules;
import io.kay.internal.transaction.rule.UniquePart;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource.Scope;

/** Narrows a query for unique values to the instances that their claims list. The condition itself still checks each row. Any thread. */
public final class ClaimLookup {

    private final Supplier<UniqueRules> rules;
    private final Asks asks;

    public ClaimLookup(Supplier<UniqueRules> rules, Asks asks) {
        this.rules = rules;
        this.asks = asks;
    }

    /** The claims of which each match of a plan has one; empty if none can serve it. */
    List<UUID> of(Plan plan, Filters filters) {
        if (!plan.scope().inspecting() && plan.scope().where() instanceof Condition.AllOf<?> all) {
            Map<String, List<Object>> wanted = new HashMap<>();
            addEqualities(all, wanted);
            for (UniqueRule rule : filters.rules()) {
                List<UUID> digests = digests(rule, combinations(rule, wanted, filters, ShortPass.MOST_ROWS));
                if (!digests.isEmpty() && rules.get().isInForce(rule)) {
                    return digests;
                }
            }
        }
        return List.of();
    }

    boolean isInForce(UniqueRule rule) {
        return rules.get().isInForce(rule);
    }

    /** The claims of which each match has one; empty if the condition does not list the values of a rule. */
    static List<UUID> digests(UniqueRule rule, Conjunction parts, Filters filters) {
        Map<String, List<Object>> wanted = new HashMap<>();
        parts.comparisons().forEach(comparison -> addEqualities(comparison, wanted));
        return digests(rule, combinations(rule, wanted, filters, Lookup.MOST));
    }

    /** Collects, by field, the values of which each matching row has one. */
    private static void addEqualities(Condition<?> condition, Map<String, List<Object>> wanted) {
        if (condition instanceof Condition.AllOf<?> all) {
            all.parts().forEach(part -> addEqualities(part, wanted));
        } else if (condition instanceof Condition.Comparison<?> comparison && comparison.operator() == Operator.IN) {
            wanted.putIfAbsent(comparison.field(), comparison.values());
        }
    }

    /** The values that the parts of a rule can have in a matching row; none if they are unknown or too many. */
    private static List<Map<StateField, Object>> combinations(UniqueRule rule, Map<String, List<Object>> wanted,
            Filters filters, int most) {
        List<Map<StateField, Object>> found = List.of(Map.of());
        for (UniquePart part : rule.parts()) {
            List<Object> values = wanted.getOrDefault(part.field().name(), List.of());
            // By another rule, the condition may match spellings that this one tells apart.
            UniqueRule own = filters.ruleOf(filters.schema().path(part.field().name()));
            boolean matchesMore =
                    own != null && own.spelling() != part.spelling() && part.spelling() != Spelling.IGNORING_CASE;
            if (matchesMore || (long) found.size() * values.size() > most) {
                return List.of();
            }
            found = found.stream().flatMap(others -> values.stream().map(value -> {
                Map<StateField, Object> longer = new HashMap<>(others);
                longer.put(part.field(), value);
                return longer;
            })).toList();
        }
        return found;
    }

    /** Empty unless each row that matches has one of the claims. */
    private static List<UUID> digests(UniqueRule rule, List<Map<StateField, Object>> combinations) {
        List<List<UUID>> digests = combinations.stream()
                .map(values -> rule.digests(field -> Objects.requireNonNull(values.get(field))))
                .toList();
        return digests.contains(List.of()) ? List.of() : digests.stream().flatMap(List::stream).toList();
    }

    CompletableFuture<List<Long>> owners(List<UUID> digests, Scope scope) {
        CompletableFuture<LongStream> all = CompletableFuture.completedFuture(LongStream.empty());
        for (UUID digest : digests) {
            all = all.thenCombine(owners(digest, scope),
                    (others, owners) -> LongStream.concat(others, LongStream.of(owners)));
        }
        return all.thenApply(owners -> owners.distinct().boxed().toList());
    }

    /** A transaction that passes a value on ends its claim and makes another. So a dead one does not mean that it is free. */
    private CompletableFuture<long[]> owners(UUID digest, Scope scope) {
        // A question to a missing key would be a dead letter, and most values that people look up are free.
        return asks.<Claim>find(rules.get().claimOf(digest))
                .thenCompose(claim -> claim.map(id -> asks.ask(id, new Claim.Owners(), scope.timeout()))
                        .orElseGet(() -> CompletableFuture.completedFuture(new long[0])))
                .exceptionallyCompose(failure -> QueryRun.unwrapped(failure) instanceof NoSuchInstanceException
                        ? owners(digest, scope)
                        : CompletableFuture.failedFuture(failure));
    }

    static Plan among(List<Long> owners, Plan plan) {
        Scope scope = plan.scope();
        Condition<?> where =
                scope.where()
                        .and(Condition.of(QuerySchema.INSTANCE_ID, Operator.IN,
                                owners.stream().map(Id::new).toArray()));
        return new Plan(plan.kind(), scope.matching(where),
                plan.keys(), plan.fields(), plan.after(), plan.limit());
    }
}
