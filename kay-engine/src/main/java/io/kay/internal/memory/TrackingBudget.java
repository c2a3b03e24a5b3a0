package io.kay.internal.memory;

import java.util.concurrent.atomic.AtomicLong;

/** The heap that all {@link DirtyWords} of a system may take. Any thread. */
public final class TrackingBudget {

    private final int limit;
    /** Only a count; it orders nothing. */
    private final AtomicLong taken = new AtomicLong();

    public TrackingBudget(int limit) {
        this.limit = limit;
    }

    /** A sixteenth of the heap, and at most 256 MiB. */
    public static TrackingBudget ofHeap() {
        return new TrackingBudget((int) Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 16));
    }

    int limit() {
        return limit;
    }

    boolean take(long bytes) {
        if (taken.addAndGet(bytes) <= limit) {
            return true;
        }
        release(bytes);
        return false;
    }

    void release(long bytes) {
        taken.addAndGet(-bytes);
    }
}
