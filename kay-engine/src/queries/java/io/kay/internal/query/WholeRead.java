package io.kay.internal.query;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.query.pass.Attempt;
import io.kay.internal.query.pass.QueryHost;
import io.kay.internal.query.pass.QueryRun;
import io.kay.internal.query.pass.Sight;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.transaction.ReadView;

/**
 * Runs the passes of one query so that together they see a state that existed.
 *
 * <p>It first reads the present rows, and checks that there was a moment at which all partitions were as it has read them.
 * If there was none, it begins again with a {@link ReadView}. It opens that in all domains, which waits for the earlier
 * messages. Then it holds the type's handlers in all, fixes the view in all, releases the handlers, and reads. So the view
 * has the work that began before the hold, and misses all that begins after the release. Nothing that it has can depend on
 * what it misses, not even through a caller outside. Within one process, the hold lasts microseconds.
 *
 * <p>One pass at a time; each begins after the one before it has ended, which orders the accesses.
 */
final class WholeRead implements OrderedRead.Passes {

    private final TypePasses passes;
    private final QueryHost host;
    private boolean needsView;
    private ReadView.Cost cost = ReadView.Cost.SMALL_COPIES;

    private @Nullable Attempt current;
    /** That of the passes of the current attempt; null until one needs it. */
    private @Nullable CompletableFuture<Sight> sight;

    WholeRead(TypePasses passes) {
        this.passes = passes;
        this.host = passes.rows().host();
        this.needsView = passes.meetsChanges;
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

    /** A walk reads one partition in each pass. Its passes agree only through a {@link CursorRead}. */
    private boolean isLax(Plan plan) {
        return plan.kind() == Plan.Kind.WALK || plan.scope().inspecting() || !plan.scope().staleness().isZero();
    }

    /** Each instance that has one of the values for this query has it still, or has been changed since. */
    private CompletableFuture<Partial> byClaims(Attempt attempt, Plan plan, List<UUID> claims) {
        return whole(attempt, plan, AccessPath.SCAN, true, seen -> passes.ownersOf(claims, plan)
                .thenCompose(owners -> passes.gather(attempt, plan, AccessPath.SCAN, seen.among(owners))));
    }

    private CompletableFuture<Partial> whole(Attempt attempt, Plan plan, AccessPath access, boolean everywhere,
            Function<Sight, CompletableFuture<Partial>> pass) {
        if (sight == null) {
            Sight first = new Sight(Sight.Step.CHECK, attempt.lease.number, cost, null, host.time.sequence());
            sight = !needsView ? CompletableFuture.completedFuture(first)
                    : establish(passes, attempt, plan, access, everywhere ? first.among(List.of()) : first)
                            .thenApply(_ -> first.at(Sight.Step.READ));
        }
        return sight.thenCompose(seen -> pass.apply(seen).whenComplete((_, failure) -> learn(seen, failure)));
    }

    /** Takes a view through its rounds, up to the reading. */
    static CompletableFuture<Partial> establish(TypePasses passes, Attempt attempt, Plan plan, AccessPath access,
            Sight view) {
        Plan nothing = new Plan(Plan.Kind.GROUPS, plan.scope(), List.of(), List.of(), List.of(), 0);
        CompletableFuture<Partial> rounds = passes.gather(attempt, nothing, access, view.at(Sight.Step.OPEN));
        for (Sight.Step next : List.of(Sight.Step.HOLD, Sight.Step.FIX, Sight.Step.RELEASE)) {
            rounds = rounds.thenCompose(_ -> passes.gather(attempt, nothing, access, view.at(next)));
        }
        return rounds;
    }

    private void learn(Sight seen, @Nullable Throwable failure) {
        Shortage lack = failure != null && QueryRun.unwrapped(failure) instanceof Shortage known ? known : null;
        boolean overtaken = lack != null && lack.isOfView();
        if (lack != null && overtaken) {
            if (lack.kind == Shortage.Kind.OUTRUN) {
                cost = ReadView.Cost.WAITING;
            } else if (needsView && cost == ReadView.Cost.SMALL_COPIES) {
                cost = ReadView.Cost.COPIES;
            }
            needsView = true;
        }
        boolean met = overtaken || seen.overlap().exists();
        if (passes.meetsChanges != met) {
            passes.meetsChanges = met;
        }
    }
}
