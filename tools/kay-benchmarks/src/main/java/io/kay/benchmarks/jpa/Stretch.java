package io.kay.benchmarks.jpa;

import java.util.BitSet;
import java.util.Locale;

import org.HdrHistogram.Histogram;

/**
 * What a side did at a fixed rate.
 *
 * @param snapshot the seconds in which one was under way
 * @param moreMemory the most bytes that the process had above those at the beginning
 * @param walPerByte the bytes of PostgreSQL's WAL for each byte of a new body
 */
record Stretch(String side, double capacity, OpenLoop loop, long errors, BitSet snapshot, long stateBytes,
        long moreMemory, double walPerByte) {

    static final String HEADER = """
            | side | capacity, requests/s | rate | seconds | p50 | p99 | p99.9 | max | errors | with a snapshot, s \
            | state, MB | more memory, MB | WAL for each changed byte | worst seconds |
            | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | --- |
            """;

    String row() {
        Histogram delays = loop.delays;
        return String.format(Locale.ROOT,
                "| %s | %,.0f | %,d | %d | %,.2f | %,.1f | %,.1f | %,.1f | %,d | %d | %,.0f | %,.0f | %.1f | %s |%n",
                side, capacity, loop.rate, loop.seconds(), delays.getValueAtPercentile(50) / 1e6,
                delays.getValueAtPercentile(99) / 1e6, delays.getValueAtPercentile(99.9) / 1e6,
                delays.getMaxValue() / 1e6, errors, snapshot.cardinality(), stateBytes / 1e6, moreMemory / 1e6,
                walPerByte, loop.worstSeconds());
    }
}
