package io.kay.internal.query.result;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers at which rank recent ordered lists have ended. Any thread.
 *
 * <p>Partitions are read one after the other, and the rows of later ones displace most rows of earlier ones: 16 partitions
 * read about 70 rows for a list of 20. But a list that is asked for again seldom ends later than before. So a
 * {@code ShortPass} reads no row beyond that <em>cutoff</em>. If the rows up to it fill the list, they are the right ones.
 * If not, the pass is repeated without a cutoff. So a wrong cutoff costs time, and never changes a result.
 */
public final class Cutoffs {

    /** No rank lies beyond it. A list that is not full ends here. */
    public static final long NONE = Long.MAX_VALUE;

    private static final int MOST_LISTS = 1024;

    /** By a hash of each list, so that it keeps no values of conditions. */
    private final Map<Integer, End> ends = new ConcurrentHashMap<>();

    /**
     * Where a list has ended.
     *
     * @param steady whether that was no later than the time before. A list whose rows keep leaving, as those of a queue of
     *     work do, would miss each cutoff
     */
    private record End(long rank, boolean steady) {}

    /** A number that plans share if they ask for the same rows. */
    public static int listOf(Plan plan) {
        return Objects.hash(plan.scope().where(), plan.scope().domain(), plan.keys(), plan.after(), plan.limit());
    }

    /** The cutoff for the next pass of a list, or {@link #NONE}. */
    public long of(int list) {
        End last = ends.get(list);
        return last != null && last.steady ? last.rank : NONE;
    }

    /**
     * Notes where a pass of a list has ended, and returns whether its result is whole.
     *
     * @param cutoff the one that the pass has used, or {@link #NONE}
     * @param rank that of its last row, or {@link #NONE} if it has found fewer rows than its limit
     */
    public boolean confirm(int list, long cutoff, long rank) {
        if (rank > cutoff) {
            ends.remove(list);
            return false;
        }
        End last = ends.get(list);
        if (last == null && ends.size() >= MOST_LISTS) {
            ends.clear();
        }
        End end = new End(rank, last != null && rank <= last.rank);
        if (!end.equals(last)) {
            ends.put(list, end);
        }
        return true;
    }
}
