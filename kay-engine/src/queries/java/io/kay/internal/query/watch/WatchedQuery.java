package io.kay.internal.query.watch;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.InspectionException;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.guard.UserCode;
import io.kay.internal.query.TypeQueries;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.query.pass.QueryHost;
import io.kay.internal.route.WatchedQuestion;
import io.kay.internal.worker.WorkerMarks;
import io.kay.query.InvalidQueryException;
import io.kay.query.PureValues;
import io.kay.query.Query;
import io.kay.query.QueryParts;
import io.kay.query.QuerySource;

/**
 * A query and its latest result, for all who watch it. As a question, it asks how often that result has changed. So
 * watchers pass only a number around, and a viewer takes the result at the moment when it wants one. Any thread.
 *
 * <p>A <em>check</em> runs the query unless its {@link Footprint} is unchanged. There is one check at a time, so
 * results never go back in time. All who ask during one share the next.
 *
 * @param <R> the result
 */
public final class WatchedQuery<R> implements WatchedQuestion<Long> {

    private final QuerySource source;
    private final Function<QuerySource, CompletableFuture<R>> reading;
    private final QueryHost host;
    private final Object key;
    private final AtomicLong heapOfAll;

    /** Null until the first check has ended. Volatile: written under the lock, and read by viewers without it. */
    private volatile @Nullable Result<R> latest;

    // Guarded by this, under which no user code runs.
    /** That of the last run that has succeeded. */
    private @Nullable Footprint known;
    private @Nullable Footprint running;
    /** The outcome of the check that has not begun yet. */
    private @Nullable CompletableFuture<Long> next;
    private boolean nextCatchesUp;
    private boolean checking;
    private boolean closed;

    /**
     * One result of a watched query.
     *
     * @param number how many there were before it
     * @param digest equal for equal results
     * @param heap an estimate of its bytes
     * @param pure whether all viewers get the same object
     * @param forViewer gives that object, or else a new copy
     */
    public record Result<R>(long number, UUID digest, long heap, boolean pure, Supplier<R> forViewer) {}

    /**
     * Runs nothing yet, but a system that has not claimed its state does so now.
     *
     * @param kind equal only where the functions make the same of a query
     * @param heapOfAll the bytes of the latest results of all watched queries
     */
    public <A> WatchedQuery(Query<A> query, Object kind, Function<Query<A>, CompletableFuture<R>> result,
            AtomicLong heapOfAll) {
        if (QueryParts.namesNow(query)) {
            throw new InvalidQueryException(
                    "A condition with now cannot be watched, as now would stay the time at which"
                            + " its text was read. Run the query anew in each period, or watch a field that an alarm sets",
                    null);
        }
        this.source = QueryParts.source(query);
        this.reading = other -> result.apply(QueryParts.on(query, other));
        this.heapOfAll = heapOfAll;
        TypeQueries type = type();
        this.host = type.host();
        this.key = List.of(type, QueryParts.terms(query), kind);
        if (WorkerMarks.isInUndoableHandler() || OpenTransaction.current() != null) {
            throw new IllegalStateException("watchQuery cannot be part of a handler or a transaction, so it would be"
                    + " repeated with that, and never be undone. Subscribe before or after it");
        }
    }

    /** The source may only lead to the system, and after a simulated crash to another one. */
    private TypeQueries type() {
        return (TypeQueries) source.sourceOf(source.schema().type());
    }

    /** Equal for those that give the same results, so that one of them can serve the viewers of all. */
    public Object key() {
        return key;
    }

    /** The result of the last check, of which there must have been one. */
    public Result<R> latest() {
        return Objects.requireNonNull(latest);
    }

    /** A check after which the result has all that a query would see if it began now. */
    public CompletableFuture<Long> catchUp() {
        return check(true);
    }

    @Override
    public CompletableFuture<Long> recheck(byte[] number) {
        return check(false);
    }

    private CompletableFuture<Long> check(boolean catchesUp) {
        CompletableFuture<Long> outcome;
        boolean begins;
        synchronized (this) {
            if (next == null) {
                next = new CompletableFuture<>();
            }
            outcome = next.copy(); // one who cancels must not end it for the others
            nextCatchesUp |= catchesUp;
            begins = !checking;
            checking = true;
        }
        if (begins) {
            host.callbacks.run(this::beginCheck);
        }
        return outcome;
    }

    private void beginCheck() {
        CompletableFuture<Long> outcome;
        boolean catchesUp;
        Footprint before;
        synchronized (this) {
            outcome = Objects.requireNonNull(next);
            catchesUp = nextCatchesUp;
            before = known;
            next = null;
            nextCatchesUp = false;
        }
        CompletableFuture<Long> check = CompletableFuture.completedFuture(true)
                .thenCompose(_ -> isUnchanged(before, catchesUp))
                .thenCompose(unchanged -> unchanged ? CompletableFuture.completedFuture(latest().number) : run());
        UserCode.whenDone(check, (number, failure) -> {
            boolean more;
            synchronized (this) {
                running = null;
                more = next != null;
                checking = more;
            }
            if (more) {
                host.callbacks.run(this::beginCheck);
            }
            UserCode.complete(outcome, new UserCode.Outcome<>(number, failure));
        });
    }

    private static CompletableFuture<Boolean> isUnchanged(@Nullable Footprint before, boolean catchesUp) {
        return before == null ? CompletableFuture.completedFuture(false)
                : before.isUnchanged()
                        .thenCompose(unchanged -> unchanged && catchesUp
                                ? before.catchUp().thenCompose(_ -> before.isUnchanged())
                                : CompletableFuture.completedFuture(unchanged));
    }

    private CompletableFuture<Long> run() {
        Footprint footprint = new Footprint();
        synchronized (this) {
            requireOpen();
            running = footprint;
        }
        Recording recording = new Recording();
        QuerySource recorded = recording.source(type(), footprint);
        return reading.apply(recorded).thenApply(value -> keep(resultOf(value, recording, recorded), footprint));
    }

    /** The latest result if the run has found the same, and otherwise its successor. */
    private Result<R> resultOf(R value, Recording recording, QuerySource recorded) {
        Result<R> before = latest;
        UUID digest = recording.digest();
        if (before != null && before.digest.equals(digest)) {
            return before;
        }
        boolean pure = PureValues.isPure(value);
        // Other rows may give the same result, as where a record rounds a value, or has no id.
        if (pure && before != null && before.pure && value.equals(before.forViewer.get())) {
            return before;
        }
        return new Result<>(before == null ? 0 : before.number + 1, digest, recording.heap(), pure,
                pure ? () -> value : () -> copy(recorded));
    }

    /** All its reads are recorded, so it is complete at once. */
    private R copy(QuerySource recorded) {
        return reading.apply(recorded).join();
    }

    private long keep(Result<R> result, Footprint footprint) {
        long most = host.budget.forOneQuery() / 2;
        if (result.heap > most) {
            throw host.refusal(Recording.tooLarge(source.schema().type()));
        }
        synchronized (this) {
            requireOpen();
            long growth = result.heap - heap();
            if (heapOfAll.addAndGet(growth) > most && growth > 0) {
                heapOfAll.addAndGet(-growth);
                throw new InspectionException("The query of " + source.schema().type() + " cannot be watched, as the"
                        + " results of all watched queries would take more than " + most + " bytes; give them smaller"
                        + " limits, or give queries more heap (-D" + HeapBudget.PROPERTY + ")");
            }
            latest = result;
            known = footprint;
        }
        return result.number;
    }

    private long heap() {
        Result<R> result = latest;
        return result == null ? 0 : result.heap;
    }

    private void requireOpen() {
        if (closed) {
            throw new CancellationException("Nobody watches the query");
        }
    }

    /** Ends the check under way, and gives the heap of the result back. Once, when the last viewer has left. */
    public void close() {
        Footprint reads;
        synchronized (this) {
            closed = true;
            heapOfAll.addAndGet(-heap());
            reads = running != null ? running : known;
        }
        if (reads != null) {
            reads.cancel();
        }
    }

    /** Each numbers its own results. */
    @Override
    public Object identity() {
        return this;
    }

    @Override
    public byte[] encode(@Nullable Long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(Objects.requireNonNull(number)).array();
    }

    @Override
    public Long decode(byte[] number) {
        return ByteBuffer.wrap(number).getLong();
    }

    @Override
    public Executor callbacks() {
        return host.callbacks::run;
    }
}
