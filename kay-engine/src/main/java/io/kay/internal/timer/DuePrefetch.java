package io.kay.internal.timer;

import io.kay.internal.guard.Durations;

/**
 * Brings the timers of a large table that fire next into the processor's caches. Tree, row and body of a timer cost a
 * cache miss each; for many timers together, the processor waits only once for each. One thread at a time.
 */
final class DuePrefetch {

    private static final int MAX_GROUPS = 128;

    private final int[] groups = new int[2 * MAX_GROUPS];
    private final int[] spare = new int[2 * MAX_GROUPS];
    /** How far it looks ahead, in nanoseconds. Follows the density of the timers. */
    private long window = SystemTime.MILLISECOND;
    /** Firings until the next prefetch. */
    private int left;
    /** A sum of what was read. Without it the JIT would leave the reads out. */
    @SuppressWarnings("UnusedVariable") private long sum;

    /** Called before each firing, with the time of its tick. */
    void beforeFiring(DueTree tree, TimerRows rows, long now) {
        if (--left <= 0) {
            fetch(tree, rows, now);
        }
    }

    private void fetch(DueTree tree, TimerRows rows, long now) {
        long until = Math.min(now, SystemTime.plus(tree.earliest(), window));
        int count = tree.leavesUntil(until, groups, spare);
        if (count > MAX_GROUPS) {
            window /= 2;
            left = MAX_GROUPS;
            return;
        }
        for (int i = 0; i < count; i++) {
            sum += rows.prefetchGroup(groups[i]);
        }
        left = 0;
        for (int i = 0; i < count; i++) {
            int due = rows.dueInGroup(groups[i], until);
            left += Integer.bitCount(due);
            spare[i] = groups[i] * TimerRows.GROUP + Integer.numberOfTrailingZeros(due);
        }
        for (int i = 0; i < count; i++) {
            sum += rows.prefetchBody(spare[i]);
        }
        if (until < now && count < MAX_GROUPS / 4) {
            window = Math.min(Durations.MAX_NANOS, 2 * window + 1);
        }
    }
}
