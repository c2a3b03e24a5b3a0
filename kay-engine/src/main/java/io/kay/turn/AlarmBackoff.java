package io.kay.turn;

/**
 * When an alarm is due again after its handler has failed: after a second, and twice as long after each further failure,
 * up to an hour.
 *
 * <p>A million alarms may fail, so the count is not kept on the heap. It lies in the due time itself, in the microseconds
 * of its last tenth of a second: they are a hash of the rest, plus the count. So it also survives a restart. One in eight
 * thousand other times looks like that too, and then a first failure waits longer than a second.
 */
final class AlarmBackoff {

    private static final long SECOND = 1_000_000;
    private static final long HOUR = 3600 * SECOND;
    private static final long TENTH = SECOND / 10;
    /** The first count whose delay is an hour. */
    private static final int MOST_FAILURES = 12;

    private AlarmBackoff() {}

    /**
     * The next due time. All times are microseconds.
     *
     * @param due when the alarm that has failed was due
     */
    static long next(long due, long now) {
        long before = Math.floorMod(due, TENTH) - hash(Math.floorDiv(due, TENTH));
        long failures = before < 0 || before > MOST_FAILURES ? 0 : Math.min(MOST_FAILURES, before + 1);
        long tenths = Math.ceilDiv(now + Math.min(HOUR, SECOND << failures), TENTH);
        return tenths * TENTH + hash(tenths) + failures;
    }

    /** Never 0, as round times are common. */
    private static long hash(long tenths) {
        return 1 + ((tenths * 0x9E3779B97F4A7C15L) >>> 32) % (TENTH - MOST_FAILURES - 1);
    }
}
