package io.kay.internal.lifecycle;

import java.time.Duration;

/**
 * Keeps repeated work to a share of a thread, by a pause in proportion to each piece of it. Any thread.
 *
 * <p>The time of a piece includes any time in which its thread stood still, for the collector or for another process. The
 * longest pause keeps such a stall from being multiplied.
 *
 * @param factor ratio of a pause to the work before it
 * @param shortest no pause is shorter
 * @param longest no pause is longer
 */
public record DutyCycle(int factor, Duration shortest, Duration longest) {

    /** The pause after work that took this many nanoseconds. */
    public Duration pauseAfter(long nanos) {
        return Duration.ofNanos(Math.clamp(factor * nanos, shortest.toNanos(), longest.toNanos()));
    }
}
