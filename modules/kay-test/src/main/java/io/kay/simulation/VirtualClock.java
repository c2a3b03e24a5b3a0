package io.kay.simulation;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.Clock;

/** The timers of one system in virtual time. One thread. */
final class VirtualClock implements Clock {

    private final VirtualTime time;
    private final PriorityQueue<Entry> entries = new PriorityQueue<>(
            Comparator.<Entry>comparingLong(entry -> entry.due).thenComparingLong(entry -> entry.number));
    private long numbers;

    VirtualClock(VirtualTime time) {
        this.time = time;
    }

    private final class Entry extends FutureTask<Void> {

        private final long number = ++numbers;
        private final long due;

        Entry(Runnable action, long delay) {
            super(action, null);
            this.due = time.nanos() + delay;
        }
    }

    private @Nullable Entry next() {
        Entry next = entries.peek();
        while (next != null && next.isCancelled()) {
            entries.poll();
            next = entries.peek();
        }
        return next;
    }

    /** When the next action is due; {@link Long#MAX_VALUE} if there is none. */
    long nextDue() {
        Entry next = next();
        return next == null ? Long.MAX_VALUE : next.due;
    }

    boolean isDue() {
        return nextDue() <= time.nanos();
    }

    /** Runs the next action. */
    void fire() {
        Entry next = next();
        if (next != null) {
            entries.remove(next);
            next.run();
        }
    }

    @Override
    public Future<?> after(long nanos, Runnable action) {
        Entry entry = new Entry(action, nanos);
        entries.add(entry);
        return entry;
    }

    @Override
    public void stop() {
        entries.clear();
    }
}
