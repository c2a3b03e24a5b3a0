package io.kay.internal.sample;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The instances of one type that have the most of something: calls, waiting messages or bytes.
 *
 * @param total what all instances have together
 * @param notCounted the part of the total whose instances were not looked up
 * @param top the highest value is first
 */
public record Ranking(long total, long notCounted, List<Entry> top) {

    /** Of two equal backlogs, the older is the worse. */
    public static final Comparator<Entry> HIGHEST_FIRST = Comparator.comparingLong(Entry::value)
            .thenComparingLong(Entry::waitedNanos)
            .reversed()
            .thenComparingLong(Entry::id);

    /**
     * One instance.
     *
     * @param error how far the true value may be from {@code value}
     * @param waitedNanos for waiting messages, the age of the oldest
     * @param field for bytes, the field that has the most
     */
    public record Entry(long id, long value, long error, long waitedNanos, @Nullable String field) {}

    /** A ranking by the calls within a time. */
    public record Calls(Duration covered, Ranking ranking) {}

    /** What keeps an instance from handling messages. */
    public enum Status {
        PAUSED, DEAD
    }

    /**
     * What a list says of an instance beside its value.
     *
     * @param key as people write it; null if it has none
     */
    public record Label(@Nullable String key, @Nullable Status status) {}

    /** Keeps the highest of some entries. */
    public static Ranking of(long total, long notCounted, int limit, Stream<Entry> entries) {
        return new Ranking(total, notCounted, entries.sorted(HIGHEST_FIRST).limit(limit).toList());
    }

    /** Joins the rankings of several partitions. */
    public static Ranking merge(List<Ranking> parts, int limit) {
        return of(parts.stream().mapToLong(Ranking::total).sum(), parts.stream().mapToLong(Ranking::notCounted).sum(),
                limit, parts.stream().flatMap(part -> part.top.stream()));
    }
}
