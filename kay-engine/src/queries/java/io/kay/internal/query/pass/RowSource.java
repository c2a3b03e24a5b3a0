package io.kay.internal.query.pass;

import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.SlotCursor;
import io.kay.internal.memory.UnreadRows;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.transaction.EarlierRows;
import io.kay.internal.transaction.RowCopy;

/** Brings the rows of one partition in batches, over several turns. Owner only. */
abstract class RowSource {

    static final int END = -1;

    final InstanceStore store;

    private RowSource(InstanceStore store) {
        this.store = store;
    }

    /** Selects the next rows, and returns their number, which may be 0; or {@link #END}. */
    abstract int next(Batch batch, int[] rows, int most);

    /** Learns which rows of the last batch match. */
    void matched(Batch batch, int[] rows, int count) {}

    void close() {}

    /** Whether the last batch is a copy of a row, and not the row. */
    boolean isCopy() {
        return false;
    }

    /** Leaves an instance out, and returns whether it would have come. */
    boolean skip(long id) {
        throw new IllegalStateException("A walk leaves instances out by itself");
    }

    final int select(Batch batch, int[] rows, int first, int count) {
        batch.chunk = store.chunk(first);
        batch.tails = store.tails();
        batch.externals = null;
        int offset = Math.toIntExact(store.offset(first));
        int step = store.layout().step();
        for (int i = 0; i < count; i++) {
            rows[i] = offset + i * step;
        }
        return count;
    }

    /** All rows as they lie. The newest come first: if values grow with the births, the best are then known at once. */
    static final class Sweep extends RowSource {

        private final UnreadRows unread;
        private int newest;

        Sweep(InstanceStore store, int newestFirst) {
            super(store);
            unread = store.beginReading();
            newest = Math.max(0, store.count() - newestFirst);
        }

        @Override
        int next(Batch batch, int[] rows, int most) {
            boolean ahead = newest < store.count();
            int first = ahead ? newest : unread.first();
            if (first < 0) {
                return END;
            }
            int count = unread.take(first, Math.min(most, store.contiguous(first)));
            newest = ahead && count > 0 ? first + count : Integer.MAX_VALUE;
            return select(batch, rows, first, count);
        }

        @Override
        boolean skip(long id) {
            int row = store.find(id);
            return row != InstanceStore.NONE && unread.take(row, 1) > 0;
        }

        @Override
        void close() {
            store.endReading(unread);
        }
    }

    /** The rows of some ids. */
    static final class Listed extends RowSource {

        private SequencedCollection<Long> ids;

        Listed(InstanceStore store, List<Long> ids) {
            super(store);
            this.ids = new ArrayDeque<>(ids);
        }

        /** The instances that are in some rows now. They may move before they are read. */
        static Listed inRows(InstanceStore store, int[] rows) {
            List<Long> ids = new ArrayList<>(rows.length);
            for (int row : rows) {
                ids.add(store.id(row));
            }
            return new Listed(store, ids);
        }

        @Override
        int next(Batch batch, int[] rows, int most) {
            if (ids.isEmpty()) {
                return END;
            }
            int row = store.find(ids.removeFirst());
            return row == InstanceStore.NONE ? 0 : select(batch, rows, row, 1);
        }

        @Override
        boolean skip(long id) {
            if (!(ids instanceof Set)) {
                ids = new LinkedHashSet<>(ids);
            }
            return ids.remove(id);
        }
    }

    /** The rows of another source, with the copies of a read view in the place of those that have changed. */
    static final class InView extends RowSource implements EarlierRows.Reader {

        private final RowSource present;
        private final EarlierRows earlier;
        private final Queue<RowCopy> copies = new ArrayDeque<>();
        private boolean joined;
        private @Nullable MemorySegment chunk;
        private boolean isCopy;

        InView(RowSource present, EarlierRows earlier) {
            super(present.store);
            this.present = present;
            this.earlier = earlier;
            earlier.join(this);
            joined = true;
        }

        /** An instance that has changed before the source was made may be dead, or missing in an index. */
        @Override
        public void replace(long id, @Nullable RowCopy copy) {
            if ((present.skip(id) || !joined) && copy != null) {
                copies.add(copy);
            }
        }

        @Override
        int next(Batch batch, int[] rows, int most) {
            isCopy = !copies.isEmpty();
            if (!isCopy) {
                return present.next(batch, rows, most);
            }
            if (chunk == null) {
                chunk = EarlierRow.newChunk(store);
            }
            EarlierRow.show(store, copies.remove(), chunk, batch);
            rows[0] = 0;
            return 1;
        }

        @Override
        boolean isCopy() {
            return isCopy;
        }

        @Override
        void close() {
            earlier.leave(this);
            present.close();
        }
    }

    /** One page of matches in the order of slots. Those never move, so a number says where the next page begins. */
    static final class Walk extends RowSource implements EarlierRows.Reader {

        private static final int PAGE_ROWS = 2000;
        private static final int PAGE_BYTES = 1 << 20;
        /** A page ends between two batches, so they are small. */
        private static final int STEP = 32;

        private final long pageBytes;
        /** The only slots to read, ascending; null for all. */
        private final int @Nullable [] candidates;
        private int slot;
        private int matches;
        private long bytes;
        private final List<StateField> growing;
        private boolean atEnd;
        /** Null unless it reads a view. The copies that are still to come lie by their slots. */
        private @Nullable EarlierRows earlier;
        private final NavigableMap<Integer, RowCopy> copies = new TreeMap<>();
        private int partitionBits;
        private @Nullable MemorySegment chunk;
        private boolean isCopy;

        /** Without the rows of candidates, it reads all. */
        Walk(InstanceStore store, int slot, long mostBytes, int @Nullable [] candidateRows) {
            super(store);
            this.candidates =
                    candidateRows == null ? null
                            : Arrays.stream(candidateRows).map(store::slotOfRow).sorted().toArray();
            this.pageBytes = Math.min(PAGE_BYTES, mostBytes);
            this.slot = slot;
            this.growing = store.layout()
                    .fields()
                    .stream()
                    .filter(field -> field.hasTail() && field.kind() != FieldKind.DECIMAL && !field.isHidden())
                    .toList();
        }

        /** Returns false if the view has not kept all that it needs, as for a page that is read again. */
        boolean readThrough(EarlierRows view, int partitions) {
            earlier = view;
            partitionBits = Integer.numberOfTrailingZeros(partitions);
            view.pass(slot << partitionBits);
            view.join(this);
            return view.hasAllFrom(slot << partitionBits);
        }

        @Override
        public void replace(long id, @Nullable RowCopy copy) {
            if (copy != null && Id.slot(id) >>> partitionBits >= slot) {
                copies.put(Id.slot(id) >>> partitionBits, copy);
            }
        }

        @Override
        boolean isCopy() {
            return isCopy;
        }

        @Override
        void close() {
            if (earlier != null) {
                earlier.leave(this);
                earlier.pass(atEnd ? Integer.MAX_VALUE : slot << partitionBits);
            }
        }

        @Override
        int next(Batch batch, int[] rows, int most) {
            int ofCopy = copies.isEmpty() ? Integer.MAX_VALUE : copies.firstKey();
            slot = Math.min(nextToRead(), ofCopy);
            atEnd = slot >= store.slotLimit();
            if (atEnd || matches >= PAGE_ROWS || bytes >= pageBytes) {
                return END;
            }
            isCopy = slot == ofCopy;
            if (isCopy) {
                chunk = chunk == null ? EarlierRow.newChunk(store) : chunk;
                EarlierRow.show(store, Objects.requireNonNull(copies.remove(slot++)), chunk, batch);
                rows[0] = 0;
                return 1;
            }
            int end = Math.min(Math.min(store.slotLimit(), ofCopy),
                    slot + (candidates == null ? Math.min(most, STEP) : 1));
            int count = 0;
            for (long read = 0; slot < end && read < pageBytes; slot++) {
                int row = store.rowOfSlot(slot);
                if (row == InstanceStore.NONE || (earlier != null && earlier.ids().contains(store.id(row)))) {
                    continue;
                }
                if (count == 0) {
                    count = select(batch, rows, row, 1);
                } else if (store.chunk(row).equals(batch.chunk)) {
                    rows[count++] = Math.toIntExact(store.offset(row));
                } else {
                    break;
                }
                read += bytes(batch, rows[count - 1]);
            }
            return count;
        }

        private int nextToRead() {
            if (candidates == null) {
                return slot;
            }
            int found = Arrays.binarySearch(candidates, slot);
            return found >= 0 ? slot : ~found < candidates.length ? candidates[~found] : store.slotLimit();
        }

        @Override
        void matched(Batch batch, int[] rows, int count) {
            matches += count;
            for (int i = 0; i < count; i++) {
                bytes += bytes(batch, rows[i]);
            }
        }

        private long bytes(Batch batch, int row) {
            long stored = store.layout().stride();
            for (int i = 0; i < growing.size(); i++) {
                stored += (long) batch.tails.count(batch.chunk, row, growing.get(i)) * growing.get(i).elementBytes();
            }
            return stored;
        }

        SlotCursor after(int partition, int partitions) {
            if (!atEnd) {
                return new SlotCursor(partition, slot);
            }
            return partition + 1 < partitions ? new SlotCursor(partition + 1, 0) : SlotCursor.END;
        }
    }
}
