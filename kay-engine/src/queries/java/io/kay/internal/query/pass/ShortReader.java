package io.kay.internal.query.pass;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.access.FirstRows;
import io.kay.internal.query.access.Lookup;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filter;
import io.kay.internal.query.result.Sink;
import io.kay.internal.query.result.TopSink;
import io.kay.internal.transaction.EarlierRows;
import io.kay.internal.transaction.RowCopy;
import io.kay.internal.turn.run.Partition;

/**
 * Reads partitions for a {@link ShortPass}, one after the other. Its sink has the best rows of all of them, so an order
 * reads ever fewer of each. One thread at a time.
 */
final class ShortReader {

    /** What an order may test in one partition. */
    static final int MOST_TESTED = 4 * ShortPass.MOST_ROWS;
    /** Only long values make so few rows take so long. */
    private static final long LONGEST_READ_NANOS = 1_000_000;

    final Sink sink;
    long matches;
    private final AccessPath access;
    private final TimeSource time;
    private final Filter filter;
    private final Batch batch = new Batch(1);
    private final int[] offset = new int[1];
    /** For the copies of a read view; null until there is one. */
    private @Nullable MemorySegment chunk;

    ShortReader(Filter filter, Sink sink, AccessPath access, TimeSource time) {
        this.access = access;
        this.time = time;
        this.filter = filter;
        this.sink = sink;
        batch.heap = sink.heap;
    }

    /**
     * Returns false if this is not the usual case. The partition's owner only.
     *
     * @param named as {@code Route.namedIn}
     * @param earlier as {@link Sight#enter}
     */
    boolean read(Partition partition, @Nullable Lookup named, @Nullable EarlierRows earlier) {
        InstanceStore store = partition.store();
        Set<Long> changed = earlier == null ? Set.of() : earlier.ids();
        if (hasPanic(partition) || changed.size() > ShortPass.MOST_ROWS || access.catchUp(store)) {
            return false;
        }
        if (earlier != null) {
            earlier.hideSuccessors(store);
        }
        FirstRows first = access.first();
        int budget = access.budgetOfOrder(store, MOST_TESTED);
        int[] best = first == null || budget == 0 ? null
                : first.find(store, filter, batch, (TopSink) sink, changed, budget);
        if (first != null && best != null) {
            matches += first.uncounted(store, best);
            return read(store, best, earlier);
        }
        Lookup lookup = named != null ? named : access.lookup();
        long count = lookup == null ? Lookup.UNKNOWN : lookup.count(store);
        if (lookup == null || (count == 0 && changed.isEmpty()) || count > ShortPass.MOST_ROWS) {
            return count == 0;
        }
        int[] rows = new int[(int) count];
        int[] size = {0};
        lookup.find(store, row -> rows[size[0]++] = row);
        return read(store, Lookup.distinct(Arrays.copyOf(rows, size[0])), earlier);
    }

    /**
     * Reads the fields of deferred rows. The partition's owner only.
     *
     * @return false if one has died, matches no longer or has other keys, or if this is not the usual case
     */
    boolean complete(Partition partition, List<TopSink.Deferred> rows, @Nullable EarlierRows earlier) {
        if (hasPanic(partition)) {
            return false;
        }
        InstanceStore store = partition.store();
        long start = time.nanoTime();
        for (int i = 0; i < rows.size(); i++) {
            long id = rows.get(i).id();
            RowCopy copy = earlier == null ? null : earlier.copyOf(id);
            int row = store.find(id);
            if ((i > 0 && time.nanoTime() - start > LONGEST_READ_NANOS) || (copy == null && row == InstanceStore.NONE)
                    || (copy == null ? select(store, row) : select(store, copy)) == 0
                    || !((TopSink) sink).complete(rows.get(i), batch, offset[0])) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasPanic(Partition partition) {
        return partition.isPaused() || !partition.turn().paused().isEmpty();
    }

    /** Points the batch at one row. Returns 1 if that matches, and otherwise 0. */
    private int select(InstanceStore store, int row) {
        batch.tails = store.tails();
        batch.chunk = store.chunk(row);
        batch.externals = null;
        offset[0] = Math.toIntExact(store.offset(row));
        return filter.select(batch, offset, 1);
    }

    private int select(InstanceStore store, RowCopy copy) {
        if (chunk == null) {
            chunk = EarlierRow.newChunk(store);
        }
        EarlierRow.show(store, copy, chunk, batch);
        offset[0] = 0;
        return filter.select(batch, offset, 1);
    }

    private void accept(int count) {
        sink.accept(batch, offset, count);
        sink.rowsRead++;
        matches += count;
    }

    private boolean read(InstanceStore store, int[] candidates, @Nullable EarlierRows earlier) {
        long start = candidates.length > 1 ? time.nanoTime() : 0;
        for (int i = 0; i < candidates.length; i++) {
            if (i > 0 && time.nanoTime() - start > LONGEST_READ_NANOS) {
                return false;
            }
            if (earlier == null || !earlier.ids().contains(store.id(candidates[i]))) {
                accept(select(store, candidates[i]));
            }
        }
        if (earlier != null) {
            for (long id : earlier.ids()) {
                RowCopy copy = earlier.copyOf(id);
                if (copy != null) {
                    accept(select(store, copy));
                }
            }
        }
        return true;
    }
}
