package io.kay.internal.lifecycle;

import java.time.Duration;

/** An exponential backoff: each pause before a retry is a factor longer than the one before, up to the longest. */
public record Pauses(Duration first, double factor, Duration longest) {

    public static Pauses doubling(Duration first, Duration longest) {
        return new Pauses(first, 2, longest);
    }

    /** The pause after so many failures in a row. The first pause follows the first failure. */
    public Duration after(long failures) {
        double nanos = first.toNanos() * Math.pow(factor, (double) Math.max(0, failures - 1));
        return nanos < longest.toNanos() ? Duration.ofNanos(Math.round(nanos)) : longest;
    }

    /** The pause that follows another one, both in nanoseconds. The first pause follows 0. */
    public long next(long nanos) {
        return Math.clamp(Math.round(nanos * factor), first.toNanos(), longest.toNanos());
    }
}
