package io.kay.internal.query.pass;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.kay.Id;
import io.kay.internal.lifecycle.DutyCycle;
import io.kay.internal.memory.SlotCursor;
import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.RowSink;
import io.kay.internal.route.RegisteredType;
import io.kay.query.Condition;
import io.kay.query.QuerySource.Scope;

/**
 * Passes over all instances of a type in this domain, for the inspector. They overtake inboxes, read paused instances
 * as they are, and wait for no commit. One reader pauses after each slice, so many instances make a scan longer, but
 * cost concurrent turns no more. It has no timeout: its owner must {@link #end} it. Any thread.
 */
public final class BackgroundScan {

    /** A scan takes 3 % of one worker. Its shortest pause is long enough for a turn. */
    private static final DutyCycle SHARE = new DutyCycle(32, Duration.ofNanos(10_000), Duration.ofMillis(50));

    /** All rows as one group. */
    private static final Plan ALL = new Plan(Plan.Kind.GROUPS,
            new Scope(new Condition.AllOf<>(List.of()), Id.HERE, true, Duration.ZERO), List.of(), List.of(), List.of(),
            0);

    private final QueryHost host;
    private final RegisteredType<?> type;
    private final Filters filters;
    private final Attempt attempt;

    public BackgroundScan(QueryHost host, RegisteredType<?> type, Filters filters) {
        this.host = host;
        this.type = type;
        this.filters = filters;
        this.attempt = new Attempt(host.budget.open(), true);
    }

    /** Gives a sink each instance that is alive throughout exactly once, and then completes with that sink. */
    public <S extends RowSink> CompletableFuture<S> pass(S sink) {
        return new Pass<>(host, type, filters, ALL, AccessPath.SCAN, Sight.ANY, attempt, new Job<>(sink)).start();
    }

    /**
     * Takes bytes from the heap budget of queries, until the scan ends.
     *
     * @param advice how the scan would need fewer
     * @throws io.kay.InspectionException if there are too few
     */
    public void takeHeap(long bytes, String advice) {
        attempt.lease.takeOrRefuse(bytes, advice);
    }

    /** Gives its heap back, and fails a pass that is under way. It may be called again. */
    public void end() {
        attempt.end();
    }

    private record Job<S extends RowSink>(S sink) implements PassJob<S, S> {

        @Override
        public CompletableFuture<S> newResult(Supplier<String> missing) {
            return new CompletableFuture<>();
        }

        @Override
        public S newSink(Batch batch) {
            return sink;
        }

        @Override
        public S merge(List<S> sinks, long matches, SlotCursor next) {
            return sink;
        }

        @Override
        public DutyCycle dutyCycle() {
            return SHARE;
        }
    }
}
