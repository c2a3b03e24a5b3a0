package io.kay.scan;

/**
 * What one domain has found, or several.
 *
 * @param total the number of matches
 * @param found the rows or groups
 * @param next for a walk, the {@code SlotCursor} where it goes on
 */
record Partial(long total, Sink found, long next) {}
