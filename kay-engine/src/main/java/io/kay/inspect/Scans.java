package io.kay.inspect;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import io.kay.InspectionException;
import io.kay.api.Internal;
import io.kay.lifecycle.Callbacks;
import io.kay.lifecycle.LifeCycle;
import io.kay.lifecycle.TimeSource;
import io.kay.reply.Results;
import io.kay.route.RegisteredType;
import io.kay.timer.Timers;
import io.kay.turn.Partitions;

/** The scans under way in one system. Any thread. */
@Internal
public final class Scans {

    /** Maximum concurrent scans: more would take too much of the workers for an inspection. */
    private static final int MAX = 4;

    private final Partitions partitions;
    private final Results results;
    private final Timers timers;
    private final Callbacks callbacks;
    private final LifeCycle lifeCycle;
    private final TimeSource time;
    private final Set<Scan<?>> underWay = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count = new AtomicInteger();

    /**
     * The scans of one system.
     *
     * @param partitions its partitions
     * @param results makes the futures of scans
     * @param timers end scans in time
     * @param callbacks complete results of users
     * @param lifeCycle the phase of the system
     * @param time the time of the system
     */
    public Scans(Partitions partitions, Results results, Timers timers, Callbacks callbacks, LifeCycle lifeCycle,
            TimeSource time) {
        this.partitions = partitions;
        this.results = results;
        this.timers = timers;
        this.callbacks = callbacks;
        this.lifeCycle = lifeCycle;
        this.time = time;
    }

    /** Starts a scan. Its result fails after the given time, or when the system stops. */
    <V> CompletableFuture<V> start(RegisteredType<?> type, ScanVisitor<V> visitor, Duration within) {
        CompletableFuture<V> result = results.of("the scan of " + type.name(), type.mailboxes());
        // A full fence, as is decrementAndGet below: the next request sees a place that was released.
        if (count.incrementAndGet() > MAX) {
            count.decrementAndGet();
            result.completeExceptionally(new InspectionException(MAX + " scans are running, which is the maximum;"
                    + " try again when one has ended"));
            return result;
        }
        Scan<V> scan = new Scan<>(timers, time, partitions.of(type), visitor, result);
        underWay.add(scan);
        var _ = result.whenComplete((_, _) -> {
            underWay.remove(scan);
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
        scan.next();
        if (lifeCycle.isStopped()) {
            scan.fail(lifeCycle.stopped()); // abandonAll may have come before this scan was known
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
        underWay.forEach(scan -> abandonments.add(() -> scan.fail(reason)));
    }
}
