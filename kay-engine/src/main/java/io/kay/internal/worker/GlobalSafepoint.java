package io.kay.internal.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.guard.CodeLocation;
import io.kay.internal.guard.Durations;

/**
 * Brings all workers of one system to a safepoint, each between two handlers. A worker checks one volatile field of its
 * own, its {@link io.kay.internal.dispatch.Safepoint}. Only a worker that finds it set enters this class.
 *
 * <p>A long handler holds up no other worker. Workers waiting at the safepoint are released after
 * {@value #ROUND_MILLIS} ms, and called again when a late worker has arrived. Several long handlers may never return
 * within one round, so each round is twice as long as the one before, and the next cut begins with a length that worked.
 * In the last second of the patience the workers wait until the end.
 *
 * <p>A worker that sleeps, or has no thread, counts as standing. It ends its sleep before it reads whether it is wanted, and is called before
 * its sleep is read. Both fields are volatile, so one of the two threads sees the other's write.
 */
public final class GlobalSafepoint {

    /** How long workers wait at the safepoint for the others before they are released. */
    private static final long ROUND_MILLIS = 10;
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(ROUND_MILLIS);
    /** How long workers may wait at the safepoint at the end of the patience. */
    private static final long LAST_ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Deeper stack frames add no information. */
    private static final int FRAMES = 20;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Set<Worker> standing = new HashSet<>();
    private long firstRoundNanos = ROUND_NANOS;
    /** Volatile: written at the end of a cut, read by the thread that makes commits. */
    private volatile long pauseNanos;
    private volatile long releasedAt = System.nanoTime();

    /** Holds the worker at the safepoint while it is wanted there. All messages it sent must be published. */
    void stand(Worker worker) {
        lock.lock();
        try {
            standing.add(worker);
            changed.signalAll();
            while (worker.safepoint().isWanted()) {
                changed.awaitUninterruptibly();
            }
        } finally {
            standing.remove(worker);
            lock.unlock();
        }
    }

    /**
     * Runs an action while no worker with a live thread runs a handler. One caller at a time.
     *
     * @param workers all workers, including those added meanwhile
     * @param patience how long to wait for handlers to return
     * @param failure how the message of the exception begins
     * @throws SnapshotException if a worker does not reach the safepoint, or the caller is interrupted
     */
    public <T> T during(List<Worker> workers, Duration patience, String failure, Supplier<T> action) {
        lock.lock();
        try {
            return timed(assemble(workers, patience, failure), action);
        } finally {
            release(workers);
        }
    }

    /**
     * As {@link #during}, but the workers are called only once.
     *
     * @return false if one did not come in time, so that the action has not run
     */
    public boolean tryDuring(List<Worker> workers, long patienceNanos, Supplier<?> action) {
        lock.lock();
        try {
            long called = System.nanoTime();
            workers.forEach(worker -> worker.safepoint().wanted(!worker.isRelieved()));
            if (!await(() -> late(workers).isEmpty(), called, patienceNanos)) {
                return false;
            }
            var _ = timed(called, action);
            return true;
        } catch (InterruptedException _) { // by user code, which has run on this thread before
            return false;
        } finally {
            release(workers);
        }
    }

    private <T> T timed(long begin, Supplier<T> action) {
        T result = action.get();
        releasedAt = System.nanoTime();
        pauseNanos = releasedAt - begin;
        return result;
    }

    private void release(List<Worker> workers) {
        try {
            workers.forEach(worker -> worker.safepoint().wanted(false));
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** A worker that was called has given its thread back, and so counts as standing. */
    void left() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** How long no handler ran during the last safepoint. Only for the caller of {@link #during}. */
    public Duration pause() {
        return Duration.ofNanos(pauseNanos);
    }

    /** How much longer handlers must run until they have had as long as the last pause took. Any thread. */
    public long owedNanos(long now) {
        return pauseNanos - (now - releasedAt);
    }

    /**
     * Waits until all workers are at the safepoint.
     *
     * @return the time at which they were last called
     */
    private long assemble(List<Worker> all, Duration patience, String failure) {
        long begin = System.nanoTime();
        long end = Durations.nanos(patience);
        long lastRound = end - Math.min(end / 2, LAST_ROUND_NANOS);
        Map<Worker, Long> lateSince = new HashMap<>();
        try {
            for (long round = firstRoundNanos;; round = Math.min(2 * round, end / 2)) {
                long called = System.nanoTime();
                boolean last = called - begin >= lastRound;
                all.forEach(worker -> worker.safepoint().wanted(!worker.isRelieved()));
                long until = last ? end : Math.min(called - begin + round, lastRound);
                if (await(() -> late(all).isEmpty(), begin, until)) {
                    long needed = Math.max(2 * (System.nanoTime() - called), round / 2);
                    firstRoundNanos = Math.clamp(needed, ROUND_NANOS, LAST_ROUND_NANOS);
                    return called;
                }
                List<Worker> late = late(all);
                if (late.isEmpty()) {
                    return called;
                }
                lateSince.keySet().retainAll(late);
                late.forEach(worker -> lateSince.putIfAbsent(worker, called));
                if (last) {
                    Worker worker = late.getFirst();
                    throw tooLate(worker, System.nanoTime() - lateSince.getOrDefault(worker, called), patience,
                            failure);
                }
                letGo(all, late);
                var _ = await(() -> late(late).size() < late.size(), begin, lastRound);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SnapshotException(failure + ": its thread was interrupted", e);
        }
    }

    private List<Worker> late(List<Worker> all) {
        List<Worker> late = new ArrayList<>();
        for (Worker worker : all) {
            if (!standing.contains(worker) && worker.mayRunHandler()) {
                late.add(worker);
            }
        }
        return late;
    }

    /**
     * Replaces a worker while no cut is taken. If the old worker was called to the safepoint, so is the new one.
     *
     * @param substitute the worker to start, null if there is none
     */
    void relieve(Worker worker, @Nullable Worker substitute) {
        lock.lock();
        try {
            worker.handOver();
            if (substitute != null) {
                substitute.safepoint().wanted(worker.safepoint().isWanted());
                substitute.start();
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Names the code a worker runs instead of reaching the safepoint.
     *
     * @param nanos how long ago it was called; its handler has run at least that long
     */
    private static SnapshotException tooLate(Worker worker, long nanos, Duration patience, String failure) {
        StackTraceElement[] stack = worker.stack();
        return new SnapshotException(failure + " within " + patience + ": " + worker.name() + " has run "
                + CodeLocation.of(stack) + " for at least " + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms, in its turn "
                + worker.turns()
                + ". Offload slow work in handlers, or raise kay.snapshot.patience. The worker is at "
                + Arrays.stream(stack).limit(FRAMES).map(Object::toString).collect(Collectors.joining(" < ")));
    }

    private void letGo(List<Worker> all, List<Worker> late) {
        all.forEach(worker -> worker.safepoint().wanted(late.contains(worker)));
        changed.signalAll();
    }

    /** Whether the condition becomes true before {@code until}, counted from {@code begin}. */
    private boolean await(BooleanSupplier condition, long begin, long until) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            long left = until - (System.nanoTime() - begin);
            if (left <= 0) {
                return false;
            }
            var _ = changed.awaitNanos(left);
        }
        return true;
    }
}
