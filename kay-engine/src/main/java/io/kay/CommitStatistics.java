package io.kay;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Figures of the commits of a system, since its start.
 *
 * @param commits number of commits written to the log, each with one flush
 * @param written their total size in bytes
 * @param logBytes size of the commits that a restart would read
 * @param pauseTime total time for which no handler ran because of commits
 * @param flushTime total time of writing and flushing them
 * @param failures number of failed attempts
 * @param problem why nothing is acknowledged at present; null if there is no problem
 */
public record CommitStatistics(long commits, long written, long logBytes, Duration pauseTime, Duration flushTime,
        long failures, @Nullable Throwable problem) {}
