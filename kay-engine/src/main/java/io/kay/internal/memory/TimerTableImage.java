package io.kay.internal.memory;

/**
 * One of a partition's tables of timers at a cut.
 *
 * @param table which of them
 * @param count number of rows, including free ones
 * @param lastNumber the highest number that a timer in it has had
 * @param rows the times and recipients
 * @param bodies the periods, names and messages
 */
public record TimerTableImage(int table, int count, long lastNumber, ChunkImage rows, ChunkImage bodies) {}
