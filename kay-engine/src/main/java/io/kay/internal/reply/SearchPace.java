package io.kay.internal.reply;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.internal.lifecycle.DutyCycle;

/**
 * Says when a partition may search for expired replies again. A search reads all of them, and overtakes messages. So
 * searches that were queued faster than they end would keep the answers waiting until all replies have expired. Any
 * thread.
 */
final class SearchPace {

    /** Searches take about 1/20 of the partition's time. */
    private static final DutyCycle SHARE = new DutyCycle(20, Duration.ZERO, Duration.ofSeconds(1));

    /** True while a search waits or runs. Clearing it publishes the two other fields. */
    private final AtomicBoolean open = new AtomicBoolean();
    private long endedAt;
    private long pauseNanos;

    /** Whether the caller is to queue a search now, which must then call {@link #ended}. */
    boolean tryBegin(long now) {
        if (!open.compareAndSet(false, true)) {
            return false;
        }
        if (pauseNanos > 0 && now - endedAt < pauseNanos) {
            open.set(false);
            return false;
        }
        return true;
    }

    void ended(long start, long end) {
        endedAt = end;
        pauseNanos = SHARE.pauseAfter(end - start).toNanos();
        open.set(false);
    }
}
