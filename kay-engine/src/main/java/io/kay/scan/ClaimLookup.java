package io.kay.scan;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.door.outside.Asks;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource.Scope;
import io.kay.turn.transaction.Claim;
import io.kay.turn.transaction.UniqueRule;
import io.kay.turn.transaction.UniqueRules;

/** Narrows a query for unique values to the instances that their claims list. The condition itself still checks each row. Any thread. */
public final class ClaimLookup {

    private final UniqueRules rules;
    private final Asks asks;

    public ClaimLookup(UniqueRules rules, Asks asks) {
        this.rules = rules;
        this.asks = asks;
    }

    /** Returns the same plan if no claim can serve it. */
    CompletableFuture<Plan> narrow(Plan plan, Filters filters) {
        if (!plan.scope().inspecting()
                && plan.scope().where() instanceof Condition.AllOf<?> all) {
            for (Condition<?> part : all.parts()) {
                List<UUID> digests =
                        part instanceof Condition.Comparison<?> comparison ? digests(comparison, filters) : List.of();
                if (!digests.isEmpty()) {
                    return owners(digests, plan.scope()).thenApply(owners -> among(owners, plan));
                }
            }
        }
        return CompletableFuture.completedFuture(plan);
    }

    /** Empty unless each row that matches has one of the claims. */
    private List<UUID> digests(Condition.Comparison<?> comparison, Filters filters) {
        UniqueRule rule = filters.ruleOf(filters.schema().path(comparison.field()));
        if (rule == null || comparison.operator() != Operator.IN || comparison.values().size() > ShortPass.MOST_ROWS
                || !rules.isInForce(rule)) {
            return List.of();
        }
        List<UUID> digests =
                comparison.values().stream().flatMap(value -> Stream.ofNullable(rule.digest((String) value))).toList();
        return digests.size() == comparison.values().size() ? digests : List.of();
    }

    private CompletableFuture<LongStream> owners(List<UUID> digests, Scope scope) {
        CompletableFuture<LongStream> all = CompletableFuture.completedFuture(LongStream.empty());
        for (UUID digest : digests) {
            // A question to a missing key would be a dead letter, and most values that people look up are free.
            all = all.thenCombine(asks.<Claim>find(rules.claimOf(digest))
                    .thenCompose(claim -> claim.map(id -> asks.ask(id, new Claim.Owners(), scope.timeout()))
                            .orElseGet(() -> CompletableFuture.completedFuture(new long[0])))
                    .exceptionally(ClaimLookup::noneIfDead),
                    (others, owners) -> LongStream.concat(others, LongStream.of(owners)));
        }
        return all;
    }

    private static long[] noneIfDead(Throwable failure) {
        if (QueryRun.unwrapped(failure) instanceof NoSuchInstanceException) {
            return new long[0];
        }
        throw new CompletionException(QueryRun.unwrapped(failure));
    }

    private static Plan among(LongStream owners, Plan plan) {
        Scope scope = plan.scope();
        Condition<?> where =
                scope.where().and(Condition.of(QuerySchema.ID.name(), Operator.IN, owners.mapToObj(Id::new).toArray()));
        return new Plan(plan.kind(), scope.matching(where),
                plan.keys(), plan.fields(), plan.after(), plan.limit());
    }
}
