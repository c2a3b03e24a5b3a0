package io.kay.index;

/**
 * One {@link Index} in one system, over all partitions of its actor type.
 *
 * @param field its name, as in a query
 * @param bytes the memory that it takes outside the heap
 * @param ready whether queries can use it in all partitions. They scan one that builds it, or has no memory for it
 */
public record IndexView(String field, long bytes, boolean ready) {}
