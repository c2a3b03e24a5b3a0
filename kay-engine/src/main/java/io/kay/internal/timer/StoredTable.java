package io.kay.internal.timer;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.stream.IntStream;

import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.memory.ChunkLoader;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.StoreImage;
import io.kay.internal.memory.TimerTableImage;

/** One table of timers, as a snapshot and the commits after it have left it. Valid while its storage is open. */
public final class StoredTable {

    /** The number of tables that a partition has. */
    public static final int TABLES = PartitionTimers.NAMED + 1;

    final int table;
    private final TimerRows rows;
    private long lastNumber;

    /**
     * Loads a table into a storage.
     *
     * @param partition its {@link Section#key}
     */
    public StoredTable(int partition, int table, StoreImage snapshot, StoredCommits commits, ChunkStorage storage,
            ChunkLoader loader) {
        this.table = table;
        this.rows = new TimerRows(storage);
        for (TimerTableImage image : snapshot.timers()) {
            if (image.table() == table) {
                rows.open(image, loader);
                lastNumber = image.lastNumber();
            }
        }
        for (ByteBuffer section : commits.sections(Section.TIMERS, key(partition, table))) {
            lastNumber = rows.apply(section);
        }
    }

    /** Whether a table has ever had a timer. */
    public static boolean exists(int partition, int table, StoreImage snapshot, StoredCommits commits) {
        return snapshot.timers().stream().anyMatch(image -> image.table() == table)
                || !commits.sections(Section.TIMERS, key(partition, table)).isEmpty();
    }

    static int key(int partition, int table) {
        return partition << 2 | table;
    }

    /** The highest number that a timer in it has had. */
    public long lastNumber() {
        return lastNumber;
    }

    /** Its timers, which are copied to the heap one at a time. */
    public Iterator<StoredTimer> timers() {
        return IntStream.range(0, rows.count())
                .filter(row -> !rows.isFree(row))
                .mapToObj(row -> StoredTimer.at(rows, row))
                .iterator();
    }
}
