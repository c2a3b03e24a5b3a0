package io.kay.internal.sample;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** Counts timers or alarms by the time until they are due, in microseconds. One thread at a time. */
public final class DueCounts {

    private static final long MICROS = 1_000_000;
    private static final long[] SECONDS = {0, 1, 10, 60, 600, 3600, 86_400};

    private final long[] counts = new long[SECONDS.length + 1];
    private long next = Long.MAX_VALUE;

    /** The inclusive upper bounds of all counts but the last. */
    public static List<Duration> bounds() {
        return Arrays.stream(SECONDS).mapToObj(Duration::ofSeconds).toList();
    }

    public void add(long dueIn) {
        int bucket = 0;
        while (bucket < SECONDS.length && dueIn > SECONDS[bucket] * MICROS) {
            bucket++;
        }
        counts[bucket]++;
        next = Math.min(next, dueIn);
    }

    public List<Long> counts() {
        return Arrays.stream(counts).boxed().toList();
    }

    public long total() {
        return Arrays.stream(counts).sum();
    }

    /** The time until the first is due; null if there is none. */
    public @Nullable Duration next() {
        return total() == 0 ? null : Duration.ofSeconds(next / MICROS, next % MICROS * 1000);
    }
}
