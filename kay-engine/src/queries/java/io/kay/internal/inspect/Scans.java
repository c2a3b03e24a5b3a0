package io.kay.internal.inspect;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import io.kay.InspectionException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.query.Queries;
import io.kay.internal.query.pass.BackgroundScan;
import io.kay.internal.reply.Results;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.timer.Timers;

/** Limits the number and the time of the inspector's scans in one system. Any thread. */
public final class Scans {

    /** Maximum concurrent scans: more would take too much of the workers for an inspection. */
    private static final int MAX = 4;

    private final Queries queries;
    private final Results results;
    private final Timers timers;
    private final Callbacks callbacks;
    private final LifeCycle lifeCycle;
    private final Set<CompletableFuture<?>> underWay = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count = new AtomicInteger();

    /**
     * The scans of one system.
     *
     * @param queries read its rows
     * @param results makes the futures of scans
     * @param timers end scans in time
     * @param callbacks complete results of users
     * @param lifeCycle the phase of the system
     */
    public Scans(Queries queries, Results results, Timers timers, Callbacks callbacks, LifeCycle lifeCycle) {
        this.queries = queries;
        this.results = results;
        this.timers = timers;
        this.callbacks = callbacks;
        this.lifeCycle = lifeCycle;
    }

    /** Starts a scan. Its result fails after the given time, or when the system stops. */
    @SuppressWarnings("UndefinedEquals") // a future equals only itself
    public <V> CompletableFuture<V> start(RegisteredType<?> type,
            Function<BackgroundScan, CompletableFuture<V>> reading, Duration within) {
        CompletableFuture<V> result = results.of("the scan of " + type.name(), type.mailboxes());
        // A full fence, as is decrementAndGet below: the next request sees a place that was released.
        if (count.incrementAndGet() > MAX) {
            count.decrementAndGet();
            result.completeExceptionally(new InspectionException(MAX + " scans are running, which is the maximum;"
                    + " try again when one has ended"));
            return result;
        }
        BackgroundScan scan = queries.newScan(type);
        underWay.add(result);
        UserCode.whenDone(result, (_, _) -> {
            scan.end();
            underWay.remove(result);
            count.decrementAndGet();
        });
        timers
                .after(within, () -> {
                    if (!result.isDone()) {
                        callbacks
                                .fail(result, new InspectionException("The scan of " + type.name()
                                        + " did not end within " + within + "; allow it more time. "
                                        + results.diagnosis().of(type.mailboxes())));
                    }
                });
        UserCode.whenDone(reading.apply(scan), (found, failure) -> {
            scan.end(); // before the continuations, which may wait for the heap of a query
            UserCode.complete(result, new UserCode.Outcome<>(found,
                    failure instanceof CompletionException ? failure.getCause() : failure));
        });
        if (lifeCycle.isStopped()) {
            result.completeExceptionally(lifeCycle.stopped()); // abandonAll may have come before this scan was known
        }
        return result;
    }

    /**
     * Abandons all scans, after the system has stopped.
     *
     * @param reason why
     * @param abandonments receives the actions that call user continuations; the caller runs them
     */
    public void abandonAll(Throwable reason, List<Runnable> abandonments) {
        underWay.forEach(result -> abandonments.add(() -> result.completeExceptionally(reason)));
    }
}
