package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.List;

import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/**
 * Tells where alarms may be due: for each group of {@value #ROWS} rows, a time that none of its alarms precedes. So
 * postponing or cancelling an alarm needs no update. The index is derived from the rows, and in no snapshot. Times are
 * microseconds since 1970. Owner only.
 */
public final class AlarmIndex {
    /** Rows in a group. */
    public static final int ROWS = 256;
    /** The bound of rows that nobody has looked at; earlier than every alarm. */
    public static final long UNKNOWN = 0;
    /** Instead of a row. */
    public static final int NONE = -1;

    private final Rows rows;
    private final long[] distances;
    /** By alarm: whether it is hidden, and so holds a time of the expiry clock. */
    private final boolean[] hidden;
    private long expiryLag;
    /** A tournament tree: node n is the minimum of nodes 2n and 2n + 1, and the second half holds the groups' bounds. */
    private long[] tree = {RowAlarm.NEVER, RowAlarm.NEVER};

    AlarmIndex(StateLayout layout, Rows rows) {
        this.rows = rows;
        List<StateField> alarms = layout.fields().stream().filter(field -> field.kind() == FieldKind.ALARM).toList();
        this.distances = alarms.stream().mapToLong(field -> layout.distance(field.offset())).toArray();
        this.hidden = new boolean[distances.length];
        for (int alarm = 0; alarm < hidden.length; alarm++) {
            hidden[alarm] = alarms.get(alarm).isHidden();
        }
    }

    /** Sets by how much the expiry clock is behind the wall clock. A change makes the bounds of all rows unknown. */
    public void expiryLag(long lag, int count) {
        if (lag != expiryLag) {
            expiryLag = lag;
            loaded(count);
        }
    }

    /** A time that no alarm precedes; {@link RowAlarm#NEVER} only if none is set. */
    public long bound() {
        return tree[1];
    }

    /** The time of a row's earliest alarm; {@link RowAlarm#NEVER} if none is set. */
    public long earliest(int row) {
        MemorySegment chunk = rows.chunk(row);
        long offset = rows.offset(row);
        long earliest = RowAlarm.NEVER;
        for (int alarm = 0; alarm < distances.length; alarm++) {
            long due = chunk.get(RowAccess.LONG, offset + distances[alarm]);
            if (due != RowAlarm.UNSET) {
                earliest = Math.min(earliest, hidden[alarm] ? Math.max(UNKNOWN + 1, due + expiryLag) : due);
            }
        }
        return earliest;
    }

    /** Covers the alarms of a row that was written as a whole: moved, rolled back or replaced. */
    public void include(int row) {
        if (distances.length > 0) {
            lower(row, earliest(row));
        }
    }

    /** Covers an alarm of a row. */
    public void lower(int row, long due) {
        for (int node = leaf(row); node > 0 && due < tree[node]; node /= 2) {
            tree[node] = due;
        }
    }

    /** Replaces the bound of a row's group, after a look at all its rows. */
    public void replace(int row, long bound) {
        int leaf = leaf(row);
        tree[leaf] = bound;
        for (int node = leaf / 2; node > 0; node /= 2) {
            tree[node] = Math.min(tree[2 * node], tree[2 * node + 1]);
        }
    }

    /** The first rows were loaded. Reading them now would page in all of a mapped snapshot. */
    void loaded(int count) {
        for (int row = 0; distances.length > 0 && row < count; row += ROWS) {
            lower(row, UNKNOWN);
        }
    }

    /** The first row at or after one whose group may have an alarm due at a time, or {@link #NONE}. It may be vacant. */
    public int next(int from, long time) {
        int groups = tree.length / 2;
        if (from / ROWS >= groups) {
            return NONE;
        }
        int node = groups + from / ROWS;
        while (tree[node] > time) {
            node = (node + 1) >> Integer.numberOfTrailingZeros(node + 1); // the largest subtree that begins after it
            if (node == 1) {
                return NONE;
            }
        }
        while (node < groups) {
            node = tree[2 * node] <= time ? 2 * node : 2 * node + 1;
        }
        return Math.max(from, (node - groups) * ROWS);
    }

    private int leaf(int row) {
        while (row / ROWS >= tree.length / 2) {
            grow();
        }
        return tree.length / 2 + row / ROWS;
    }

    /** The tree becomes the left half of a new one. */
    private void grow() {
        long[] larger = new long[2 * tree.length];
        Arrays.fill(larger, RowAlarm.NEVER);
        larger[1] = tree[1];
        for (int level = 1; level < tree.length; level *= 2) {
            System.arraycopy(tree, level, larger, 2 * level, level);
        }
        tree = larger;
    }
}
