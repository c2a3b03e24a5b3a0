package io.kay.internal.turn.failure;

import java.time.Duration;

import io.kay.internal.lifecycle.Pauses;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.RowAccess;
import io.kay.internal.turn.Alarms;
import io.kay.internal.turn.TurnState;

/**
 * When an alarm is due again after its handler has failed: after a second, and twice as long after each further failure,
 * up to an hour.
 *
 * <p>A million alarms may fail, so the count is not kept on the heap, and a field for it would change each stored row. It lies in the due time itself, in the microseconds
 * of its last tenth of a second: they are a hash of the rest, plus the count. So it also survives a restart. One in eight
 * thousand other times looks like that too, and then a first failure waits longer than a second.
 *
 * <p>An alarm that has only met a limit must fire soon after there is room, so its pause does not grow. Such alarms line up
 * instead, and a thousand of them try in a second, however many wait. Each partition has its own line. Owner only.
 */
final class AlarmBackoff {

    private static final Pauses PAUSES = Pauses.doubling(Duration.ofSeconds(1), Duration.ofHours(1));
    private static final long TENTH = 100_000;
    /** The first count whose delay is an hour. */
    private static final int MOST_FAILURES = 12;
    private static final long SECOND = 10 * TENTH;
    private static final long BETWEEN_TRIES = SECOND / 1000;
    /** A line that seems longer was begun under a clock that was ahead, or has millions of alarms. */
    private static final long LONGEST_LINE = 3600 * SECOND;

    private final TurnState turn;
    /** The time for the last alarm in the line. */
    private long endOfLine;

    AlarmBackoff(TurnState turn) {
        this.turn = turn;
    }

    /**
     * Moves the failed alarm of an instance that has been rolled back, and returns the pause.
     *
     * @param atLimit whether it has found no room, rather than failed by itself
     */
    Duration postpone(long instance, int alarm, boolean atLimit) {
        InstanceStore store = turn.store();
        Alarms alarms = turn.alarms();
        int row = store.find(instance);
        long now = alarms.now() - (alarms.rules().isIdle(alarm) ? alarms.expiryLag() : 0);
        long due = atLimit ? now + lineUp(alarms.now())
                : next(alarms.rules().due(alarm, store.chunk(row), store.offset(row)), now);
        long distance = store.layout().distance(turn.type().definition().alarms().get(alarm).offset());
        store.chunk(row).set(RowAccess.LONG, store.offset(row) + distance, due);
        alarms.include(instance);
        return Duration.ofNanos((due - now) * 1000);
    }

    /** Returns the pause. The alarms of a tenth of a second share a tick, and so a commit. */
    private long lineUp(long now) {
        endOfLine = endOfLine > now + LONGEST_LINE ? now + SECOND : Math.max(now + SECOND, endOfLine + BETWEEN_TRIES);
        return Math.ceilDiv(endOfLine, TENTH) * TENTH - now;
    }

    /**
     * The next due time. All times are microseconds.
     *
     * @param due when the alarm that has failed was due
     */
    static long next(long due, long now) {
        long before = Math.floorMod(due, TENTH) - hash(Math.floorDiv(due, TENTH));
        long failures = before < 0 || before > MOST_FAILURES ? 0 : Math.min(MOST_FAILURES, before + 1);
        long tenths = Math.ceilDiv(now + PAUSES.after(failures + 1).toNanos() / 1000, TENTH);
        return tenths * TENTH + hash(tenths) + failures;
    }

    /** Never 0, as round times are common. */
    private static long hash(long tenths) {
        return 1 + ((tenths * 0x9E3779B97F4A7C15L) >>> 32) % (TENTH - MOST_FAILURES - 1);
    }
}
