package io.kay.internal.inspect;

/**
 * The memory of one process outside the heap.
 *
 * @param usedBytes what its domains and links have taken
 * @param limitBytes what they may take
 * @param roomBytes what new work can still take
 * @param full whether new work fails if it needs more memory
 */
public record MemoryView(long usedBytes, long limitBytes, long roomBytes, boolean full) {}
