package io.kay.internal.timer;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.HeapSnapshot;
import io.kay.internal.memory.TrackingBudget;

/** A copy of a table of timers that learns of changes only through commits. Needs the lock of the table. */
public final class TimerReplica {

    private final TimerTable table;
    private final TimerRows copy;
    private final CommitOutput out = new CommitOutput(Integer.MAX_VALUE);
    private long lastNumber;

    TimerReplica(TimerTable table, ChunkStorage storage) {
        this.table = table;
        table.rows.track(TrackingBudget.ofHeap());
        lastNumber = table.lastNumber();
        HeapSnapshot snapshot = new HeapSnapshot();
        copy = new TimerRows(storage);
        copy.open(table.rows.image("replica", 0, lastNumber, snapshot),
                snapshot.complete(table.rows::saveNext, storage));
    }

    /** One for each table. They begin with a snapshot, so no other one may be under way. */
    public static List<TimerReplica> of(PartitionTimers timers, ChunkStorage storage) {
        return Arrays.stream(timers.tables).map(table -> new TimerReplica(table, storage)).toList();
    }

    /** Makes a commit, applies it, and compares all timers. */
    public void check() {
        out.clear();
        table.rows.writeChanges(out, 0, table.lastNumber());
        StoredCommits stored = new StoredCommits();
        stored.add(out.finish());
        for (ByteBuffer section : stored.sections(Section.TIMERS, 0)) {
            lastNumber = copy.apply(section);
        }
        if (lastNumber != table.lastNumber()) {
            throw new AssertionError("The replica differs: last timer " + lastNumber);
        }
        for (int row = 0; row < Math.max(table.rows.count(), copy.count()); row++) {
            if (!timer(table.rows, row).equals(timer(copy, row))) {
                throw new AssertionError("The replica differs: timer " + row);
            }
        }
    }

    private static List<Object> timer(TimerRows rows, int row) {
        if (row >= rows.count() || rows.isFree(row)) {
            return List.of();
        }
        TimerSpec spec = rows.spec(row);
        return List.of(rows.number(row), rows.due(row), rows.lag(row), rows.downtime(row), rows.isEnding(row),
                String.valueOf(spec.name()), spec.repeat(), spec.interval(), ByteBuffer.wrap(spec.letter()));
    }
}
