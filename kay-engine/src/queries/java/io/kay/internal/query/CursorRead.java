package io.kay.internal.query;

import java.lang.ref.Cleaner;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Durations;
import io.kay.internal.guard.UserCode;
import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.pass.Attempt;
import io.kay.internal.query.pass.QueryHost;
import io.kay.internal.query.pass.Sight;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.transaction.ReadView;
import io.kay.query.QuerySource.Scope;

/**
 * Runs the passes of all pages of a cursor through one {@link ReadView}. Pages that are handed out cannot be read again, so
 * the cursor fails if it loses that view. The view ends with the last page, when the cursor is closed or collected as
 * garbage, or when no page is asked for within its timeout. One pass at a time.
 */
final class CursorRead implements OrderedRead.Passes {

    private static final Cleaner ABANDONED = Cleaner.create();

    private final TypePasses passes;
    private final QueryHost host;
    /** As {@link Scope#domain}, for all pages. */
    private final int domains;
    /** Null until the first page has a view. Volatile: any thread may close it. */
    private volatile @Nullable Established view;
    private volatile boolean closed;
    /** When a page was last asked for, and when all machines last heard of the view, in nanoseconds. */
    private volatile long asked;
    private long renewed;

    /** The owner has the heap of the copies, and the view ends with it. */
    private record Established(Attempt owner, Plan plan, AccessPath access, Sight sight) {}

    CursorRead(TypePasses passes, int domains, Object cursor) {
        this.passes = passes;
        this.host = passes.rows().host();
        this.domains = domains;
        if (!host.time.isVirtual()) { // a simulation has no other thread
            ABANDONED.register(cursor, this::close);
        }
    }

    @Override
    public CompletableFuture<Partial> run(Attempt attempt, Plan plan) {
        AccessPath access = passes.accessOf(plan);
        if (view == null && (plan.scope().inspecting() || !plan.scope().staleness().isZero()
                || access.route().named() == 1 || passes.claimsOf(plan).size() == 1)) {
            return new WholeRead(passes).run(attempt, plan); // it asks for no view, or has one row at most
        }
        asked = host.time.nanoTime();
        Established known = view;
        if (known != null && closed) {
            return CompletableFuture.failedFuture(known.sight.lost());
        }
        return (known == null ? establish(plan, access) : renewed(known))
                .thenCompose(sight -> passes.gather(attempt, plan, access, sight));
    }

    private CompletableFuture<Sight> establish(Plan first, AccessPath access) {
        Scope scope = first.scope();
        Plan all =
                new Plan(Plan.Kind.GROUPS, new Scope(scope.where(), domains, false, scope.timeout(), scope.staleness(),
                        false, scope.caller(), scope.transaction()), List.of(), List.of(), List.of(), 0);
        Attempt owner = new Attempt(host.budget.open(), false);
        Sight sight =
                new Sight(Sight.Step.READ, owner.lease.number, ReadView.Cost.OF_CURSOR, null, host.time.sequence());
        return WholeRead.establish(passes, owner, all, access, sight).whenComplete((_, failure) -> {
            if (failure == null) {
                renewed = host.time.nanoTime();
                view = new Established(owner, all, access, sight);
                closeWhenIdle(owner, scope.timeout());
            }
            if (failure != null || closed) {
                owner.end();
            }
        }).thenApply(_ -> sight);
    }

    /** A cursor reads one domain after the other, and a machine forgets a view that it has not heard of for long. */
    private CompletableFuture<Sight> renewed(Established known) {
        if (asked - renewed < Durations.nanos(known.plan.scope().timeout()) / 4) {
            return CompletableFuture.completedFuture(known.sight);
        }
        renewed = asked;
        return passes.gather(known.owner, known.plan, known.access, known.sight.at(Sight.Step.RELEASE))
                .handle((_, _) -> known.sight); // the page finds out whether it has lost a view that it needs
    }

    private void closeWhenIdle(Attempt owner, Duration timeout) {
        long before = asked;
        CompletableFuture<Boolean> period = host.period(timeout);
        owner.include(period);
        UserCode.whenDone(period, (_, failure) -> {
            if (failure == null && asked != before) {
                closeWhenIdle(owner, timeout);
            } else {
                close();
            }
        });
    }

    /** Any thread. */
    void close() {
        closed = true;
        Established known = view;
        if (known != null) {
            known.owner.end();
        }
    }
}
