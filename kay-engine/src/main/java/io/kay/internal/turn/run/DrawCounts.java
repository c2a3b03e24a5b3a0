package io.kay.internal.turn.run;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.message.Moment;

/**
 * Counts the UUIDs that were drawn for each call under the newest causes, in bounded memory. It never gives one count twice
 * for a cause and a call. Owner only.
 */
final class DrawCounts {

    /** Instead of a count: the cause is too old. */
    static final long UNKNOWN = -1;
    static final int MOST_CALLS = 2048;
    static final int MOST_CALLS_OF_CAUSE = 1024;

    private static final class OfCause {
        final Map<Long, Long> calls = new HashMap<>();
        /** The calls without room share a count, so a replay repeats theirs if they come in the same order. */
        long others;
    }

    private final TreeMap<Moment, OfCause> causes =
            new TreeMap<>((one, other) -> one.isAfter(other) ? 1 : other.isAfter(one) ? -1 : 0);
    private int calls;
    private @Nullable Moment forgotten;

    /** Gives no more counts for this cause and those before it. */
    void forgetUpTo(Moment cause) {
        forgotten = cause;
    }

    /** A count that the call has not had under this cause, or {@link #UNKNOWN}. */
    long next(Moment cause, long call) {
        if (forgotten != null && !cause.isAfter(forgotten)) {
            return UNKNOWN;
        }
        OfCause drawn = causes.computeIfAbsent(cause, _ -> new OfCause());
        if (drawn.calls.size() == MOST_CALLS_OF_CAUSE && !drawn.calls.containsKey(call)) {
            return drawn.others++;
        }
        long count = drawn.calls.merge(call, 1L, Long::sum) - 1;
        if (count == 0 && ++calls > MOST_CALLS) {
            Map.Entry<Moment, OfCause> oldest = causes.pollFirstEntry();
            calls -= oldest.getValue().calls.size();
            forgetUpTo(oldest.getKey());
        }
        return count;
    }
}
