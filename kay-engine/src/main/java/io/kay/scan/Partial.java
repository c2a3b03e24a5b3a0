package io.kay.scan;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What a worker or a domain has found.
 *
 * @param total the number of matches
 * @param tuples rows or groups, as their {@link Sink} lays them out
 * @param next for a walk, the {@code SlotCursor} where it goes on
 */
record Partial(long total, List<List<@Nullable Object>> tuples, long next) {}
