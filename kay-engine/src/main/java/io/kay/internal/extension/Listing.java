package io.kay.internal.extension;

import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * One part of a diagnosis.
 *
 * @param <T> an entry
 * @param total how many were found, with those that are left out; null if nothing was read
 * @param entries the first ones, at most {@link #MAX_ENTRIES}
 * @param unknown why there may be more than were found; null if all was read
 */
public record Listing<T>(@Nullable Long total, List<T> entries, @Nullable String unknown) {

    public static final int MAX_ENTRIES = 20;

    public Listing {
        entries = List.copyOf(entries.subList(0, Math.min(entries.size(), MAX_ENTRIES)));
    }

    /** A part that has these entries and no others. */
    public static <T> Listing<T> of(List<T> all) {
        return new Listing<>((long) all.size(), all, null);
    }

    /** A part that could not be read. */
    public static <T> Listing<T> unread(String reason) {
        return new Listing<>(null, List.of(), reason);
    }

    /** The total, or 0 if nothing was read. */
    public long found() {
        return total == null ? 0 : total;
    }

    public <R> Listing<R> map(Function<T, R> function) {
        return new Listing<>(total, entries.stream().map(function).toList(), unknown);
    }
}
