package io.kay.index;

/**
 * How a query found its matches, on all machines together.
 *
 * @param usedIndex whether an {@link Index}, the key or the id led to the instances everywhere, so that nothing was
 *     scanned
 * @param rowsRead how many instances were compared with the condition
 * @param matches how many of them met it
 */
public record Explanation(boolean usedIndex, long rowsRead, long matches) {}
