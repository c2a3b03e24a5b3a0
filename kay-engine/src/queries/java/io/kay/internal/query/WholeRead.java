package io.kay.internal.query;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.internal.transaction.ReadView;

/**
 * Runs the passes of one query so that they see each transaction whole or not at all, and all the same ones.
 *
 * <p>It first reads the present rows, and checks that no transaction has changed any of their partitions since it began.
 * If one has, it begins again with a {@link ReadView}: it opens that in all domains, then fixes it in all, and then reads.
 * One pass at a time; each begins after the one before it has ended, which orders the accesses.
 */
final class WholeRead implements OrderedRead.Passes {

    private final TypePasses passes;
    private final QueryHost host;
    private boolean needsView;
    private boolean needsLargeValues;

    private @Nullable Attempt current;
    /** That of the passes of the current attempt; null until one needs it. */
    private @Nullable CompletableFuture<Sight> sight;

    WholeRead(TypePasses passes) {
        this.passes = passes;
        this.host = passes.rows().host();
        this.needsView = passes.meetsTransactions;
    }

    @Override
    public CompletableFuture<Partial> run(Attempt attempt, Plan plan) {
        if (!attempt.equals(current)) {
            current = attempt;
            sight = null;
        }
        List<UUID> claims = passes.claimsOf(plan);
        if (claims.isEmpty()) {
            AccessPath access = passes.accessOf(plan);
            // One instance is whole by itself, unless an earlier pass has chosen it.
            return isLax(plan) || (sight == null && access.route().named() == 1)
                    ? passes.gather(attempt, plan, access, Sight.ANY)
                    : whole(attempt, plan, access, false, seen -> passes.gather(attempt, plan, access, seen));
        }
        if (claims.size() > 1 && !isLax(plan)) {
            return byClaims(attempt, plan, claims);
        }
        return passes.ownersOf(claims, plan).thenCompose(owners -> {
            if (owners.size() > 1 && !isLax(plan)) {
                return byClaims(attempt, plan, claims);
            }
            Plan narrowed = ClaimLookup.among(owners, plan);
            // If the owner does not match, it may just have passed the value on.
            return passes.gather(attempt, narrowed, passes.accessOf(narrowed), Sight.ANY)
                    .thenCompose(found -> found.total() < owners.size() && !isLax(plan)
                            ? byClaims(attempt, plan, claims)
                            : CompletableFuture.completedFuture(found));
        });
    }

    /** A walk reads one partition in each pass, and a cursor makes a query of each pass. */
    private boolean isLax(Plan plan) {
        return plan.kind() == Plan.Kind.WALK || plan.scope().inspecting() || !plan.scope().staleness().isZero()
                || !passes.rows().type().undoes();
    }

    /** Each instance that has one of the values for this query has it still, or has been changed since. */
    private CompletableFuture<Partial> byClaims(Attempt attempt, Plan plan, List<UUID> claims) {
        return whole(attempt, plan, AccessPath.SCAN, true, seen -> passes.ownersOf(claims, plan)
                .thenCompose(owners -> passes.gather(attempt, plan, AccessPath.SCAN, seen.among(owners))));
    }

    private CompletableFuture<Partial> whole(Attempt attempt, Plan plan, AccessPath access, boolean everywhere,
            Function<Sight, CompletableFuture<Partial>> pass) {
        if (sight == null) {
            Sight first = new Sight(Sight.Step.CHECK, attempt.lease.number, needsLargeValues, null,
                    host.time.nanoTime());
            sight = !needsView ? CompletableFuture.completedFuture(first)
                    : establish(attempt, plan, access, everywhere ? first.among(List.of()) : first)
                            .thenApply(_ -> first.at(Sight.Step.READ));
        }
        return sight.thenCompose(seen -> pass.apply(seen).whenComplete((_, failure) -> learn(seen, failure)));
    }

    private CompletableFuture<Partial> establish(Attempt attempt, Plan plan, AccessPath access, Sight view) {
        Plan nothing = new Plan(Plan.Kind.GROUPS, plan.scope(), List.of(), List.of(), List.of(), 0);
        return passes.gather(attempt, nothing, access, view.at(Sight.Step.OPEN))
                .thenCompose(_ -> passes.gather(attempt, nothing, access, view.at(Sight.Step.FIX)));
    }

    private void learn(Sight seen, @Nullable Throwable failure) {
        boolean overtaken = failure != null && QueryRun.unwrapped(failure) instanceof Shortage lack && lack.isOfView();
        if (overtaken) {
            needsLargeValues = needsView;
            needsView = true;
        }
        boolean met = overtaken || seen.overlap().exists();
        if (passes.meetsTransactions != met) {
            passes.meetsTransactions = met;
        }
    }
}
