package io.kay;

import java.time.Duration;

/**
 * How outputs have waited for commits since the start. Those that needed no commit are not counted.
 *
 * @param waiting outputs that wait now: calls, answers, offloaded work and blocks of messages to pages
 * @param released outputs that have left after their commit
 * @param waited how long these have waited, in sum
 * @param failed outputs that timed out, or whose commit never came
 */
public record GateStatistics(long waiting, long released, Duration waited, long failed) {}
