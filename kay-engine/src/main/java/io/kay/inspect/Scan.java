package io.kay.inspect;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.lifecycle.DutyCycle;
import io.kay.lifecycle.TimeSource;
import io.kay.store.InstanceStore;
import io.kay.store.SlotCursor;
import io.kay.store.SlotScan;
import io.kay.timer.Timers;
import io.kay.turn.Partition;

/**
 * Shows all instances of an actor type to a visitor, partition by partition in slot order. An instance that is alive
 * throughout is seen exactly once, even if rows move meanwhile.
 *
 * <p>A scan runs in slices. Each is a task of the owner between two turns, followed by a pause proportional to the time
 * it took. Many instances make a scan longer, but cost concurrent turns no more.
 */
final class Scan<V> {

    /** Duration of a slice. */
    private static final long SLICE_NANOS = 250_000;
    /** Instances between two clock reads. */
    private static final int STEP = 256;
    /** A scan takes 3 % of one worker. Its shortest pause is long enough for a turn. */
    private static final DutyCycle SHARE = new DutyCycle(32, Duration.ofNanos(10_000), Duration.ofMillis(50));

    private final Timers timers;
    private final TimeSource time;
    private final List<Partition> partitions;
    private final ScanVisitor<V> visitor;
    private final CompletableFuture<V> result;

    /** Written by a slice, read by the next. The queues of clock and partition order the two. */
    private SlotCursor at = SlotCursor.START;

    /** A scan that runs until its result is complete or cancelled. */
    Scan(Timers timers, TimeSource time, List<Partition> partitions, ScanVisitor<V> visitor,
            CompletableFuture<V> result) {
        this.timers = timers;
        this.time = time;
        this.partitions = partitions;
        this.visitor = visitor;
        this.result = result;
    }

    void next() {
        if (!result.isDone()) {
            Partition partition = partitions.get(at.partition());
            partition.mailbox().execute(() -> run(partition), this::fail);
        }
    }

    private void run(Partition partition) {
        if (result.isDone()) {
            return;
        }
        try {
            long start = time.nanoTime();
            slice(partition, start);
            Duration pause = SHARE.pauseAfter(time.nanoTime() - start);
            V found = at.equals(SlotCursor.END) ? finish() : null;
            if (found != null) {
                partition.turn().completions().show(() -> result.complete(found));
            } else {
                timers.after(pause, this::next);
            }
        } catch (Throwable thrown) { // any of them: an inspection must not panic the system
            partition.turn().completions().show(() -> fail(thrown));
        }
    }

    /** Ends the scan without a result. Any thread. */
    void fail(Throwable reason) {
        result.completeExceptionally(reason);
    }

    private void slice(Partition partition, long start) {
        InstanceStore store = partition.store();
        SlotScan slots = new SlotScan(store, at.slot());
        int row = slots.next();
        for (int seen = 1; row != InstanceStore.NONE; seen++) {
            visitor.visit(store.chunk(row), store.offset(row), store.tails());
            if (seen % STEP == 0 && time.nanoTime() - start >= SLICE_NANOS) {
                break;
            }
            row = slots.next();
        }
        visitor.pause(id -> partition.image(new Id<>(id)).map(instance -> instance));
        at = slots.cursor(at, partitions.size());
    }

    /** The visitor's result, null if it wants to visit all instances again. */
    private @Nullable V finish() {
        at = SlotCursor.START;
        return visitor.finish();
    }
}
