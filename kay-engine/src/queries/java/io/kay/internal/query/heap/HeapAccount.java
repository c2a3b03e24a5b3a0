package io.kay.internal.query.heap;

import io.kay.internal.query.heap.HeapBudget.Lease;

/** Counts the bytes of one part of a query. It gets them from the lease in steps, as that takes a lock. One thread at a time. */
public final class HeapAccount {

    private static final long SMALLEST_STEP = 2 << 10;
    private static final long LARGEST_STEP = 64 << 10;

    private final Lease lease;
    private long used;
    private long spare;

    public HeapAccount(Lease lease) {
        this.lease = lease;
    }

    public long used() {
        return used;
    }

    /** Counts bytes, or throws a {@link Shortage}. */
    public void take(long bytes) {
        requireRoom(bytes);
        spare -= bytes;
        used += bytes;
    }

    /** Makes sure that something of this size may be built. */
    public void requireRoom(long bytes) {
        if (bytes > spare) {
            long more = Math.max(bytes - spare, step());
            lease.take(more);
            spare += more;
        }
    }

    public void free(long bytes) {
        used -= bytes;
        spare += bytes;
        if (spare > 2 * step()) {
            lease.free(spare - step());
            spare = step();
        }
    }

    private long step() {
        return Math.clamp(used / 8, SMALLEST_STEP, LARGEST_STEP);
    }

    /** What another account of the same lease has counted becomes this one's. */
    public void takeOver(HeapAccount other) {
        used += other.used;
        other.used = 0;
        other.clear();
    }

    public void clear() {
        lease.free(used + spare);
        used = 0;
        spare = 0;
    }
}
