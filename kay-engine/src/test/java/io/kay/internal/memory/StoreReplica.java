package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.SlottedPage;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/** A copy of a store that learns of changes only through commits. For the owner of the store. */
public final class StoreReplica {

    private final InstanceStore store;
    private final InstanceStore copy;
    private final StoreImage image;
    private final CommitOutput out = new CommitOutput(Integer.MAX_VALUE);
    private int count;

    /** Begins with a snapshot, so no other one may be under way. */
    public StoreReplica(InstanceStore store, @Nullable KeyFormat key, ChunkStorage storage) {
        this.store = store;
        store.track(TrackingBudget.ofHeap());
        // Otherwise restored chunks would be linked, not saved.
        store.image("replica", ChunkSink.NONE).parts().forEach(part -> part.saved(null));
        HeapSnapshot snapshot = new HeapSnapshot();
        image = store.image("replica", snapshot);
        copy = new InstanceStore(storage, store.layout(), 0, new SlotReservations(0, 1, "Replica"), key);
        copy.restore(image, snapshot.complete(store::saveNext, storage));
        count = image.count();
    }

    /** Makes a commit and applies it. Returns its size. */
    public int commit() {
        out.clear();
        store.writeChanges(out, 0);
        StoredCommits stored = new StoredCommits();
        stored.add(out.finish());
        for (ByteBuffer section : stored.sections(Section.STORE, 0)) {
            count = StoreChanges.count(image, List.of(section));
            StoreChanges.apply(section, copy);
        }
        return out.finish().remaining();
    }

    /** Compares every byte that a snapshot would save of rows in use, tails, slots and keys. */
    public void requireEqual() {
        require(count == store.count(), "the count", count);
        StateLayout layout = store.layout();
        List<StateField> growing = layout.growing();
        for (int row = 0; row < count; row++) {
            require(Arrays.equals(layout.copy(store.chunk(row), store.offset(row)),
                    layout.copy(copy.chunk(row), copy.offset(row))), "row", row);
            for (StateField field : growing) {
                require(isEqual(row, field), field.name(), row);
            }
            requireCleared(row);
        }
        for (int slot = 0; slot < Math.max(store.slotLimit(), copy.slotLimit()); slot++) {
            require(store.slots.get(slot) == copy.slots.get(slot), "slot", slot);
        }
        for (int number = 0; number < store.tails.classes.length; number++) {
            SizeClass of = store.tails.classes[number];
            if (of != null) {
                requireEqual(of, Objects.requireNonNull(copy.tails.classes[number]));
            }
        }
        KeyedRows keys = store.keys();
        if (keys != null) {
            requireEqual(keys.index, Objects.requireNonNull(copy.keys()).index);
        }
    }

    /** Snapshots save unused bytes too, so nothing may be left in them. */
    private void requireCleared(int row) {
        MemorySegment bytes = MemorySegment.ofArray(store.layout().copy(store.chunk(row), store.offset(row)));
        for (StateField field : store.layout().fields()) {
            String what = "the unused bytes of " + field.name() + " in row";
            int first =
                    bytes.byteSize() - field.offset() < Integer.BYTES ? 0 : bytes.get(RowAccess.INT, field.offset());
            if (field.kind() == FieldKind.TEXT) {
                require(isZero(bytes, field.offset() + Integer.BYTES + 2L * first, field.offset() + field.size()), what,
                        row);
            } else if (field.hasTail() && first != 0 && bytes.get(RowAccess.LONG, field.offset()) > 0) {
                MemorySegment tail = store.tails.chunk(first);
                long start = store.tails.offset(first);
                int used = store.tails.used(store.chunk(row), store.offset(row), field);
                boolean paged = store.tails.hasPages(store.chunk(row), store.offset(row), field);
                require(isZero(tail, start + used, start + store.tails.capacity(first)), what, row);
                require(used == 0 || paged || !field.kind().isSlotted() || isZero(tail,
                        start + SlottedPage.freeStart(tail, start), start + SlottedPage.freeEnd(tail, start, used)),
                        what,
                        row);
            }
        }
    }

    private static boolean isZero(MemorySegment bytes, long from, long to) {
        return bytes.asSlice(from, to - from).mismatch(MemorySegment.ofArray(new byte[(int) (to - from)])) < 0;
    }

    private boolean isEqual(int row, StateField field) {
        if (store.tails.hasPages(store.chunk(row), store.offset(row), field)) {
            return InstanceBytes.value(store.chunk(row), store.offset(row), field, store.tails)
                    .mismatch(InstanceBytes.value(copy.chunk(row), copy.offset(row), field, copy.tails)) < 0;
        }
        if (field.kind().hasTail()) {
            return Arrays.equals(store.tails.content(store.chunk(row), store.offset(row), field),
                    copy.tails.content(copy.chunk(row), copy.offset(row), field));
        }
        int handle = copy.chunk(row).get(RowAccess.INT, copy.offset(row) + copy.layout().distance(field.offset()));
        return handle < copy.tails.companions().limit();
    }

    private static void requireEqual(SizeClass one, SizeClass other) {
        require(one.count() == other.count() && one.firstHole == other.firstHole && one.holes == other.holes,
                "the counts of the size class", one.bytes());
        requireEqual(one.elements, other.elements, one.count(), one.bytes(), "tail");
        for (int i = 0; i < one.count(); i++) {
            require(!one.isHole(i)
                    || isZero(one.chunk(i), one.offset(i) + SizeClass.HEADER, one.offset(i) + one.bytes()),
                    "the content of hole", i);
        }
    }

    private static void requireEqual(KeyIndex one, KeyIndex other) {
        require(one.count() == other.count() && one.depth() == other.depth(), "the key segments", one.count());
        requireEqual(one.segments, other.segments, one.count(), 1024 * Long.BYTES, "key segment");
        requireEqual(one.directory, other.directory, one.count() == 0 ? 0 : 1 << one.depth(), Integer.BYTES,
                "key directory entry");
    }

    private static void requireEqual(Chunks one, Chunks other, int elements, int bytes, String what) {
        for (int i = 0; i < elements; i++) {
            require(MemorySegment.mismatch(one.chunk(i), one.offset(i), one.offset(i) + bytes, other.chunk(i),
                    other.offset(i), other.offset(i) + bytes) < 0, what, i);
        }
    }

    private static void require(boolean equal, String what, int number) {
        if (!equal) {
            throw new AssertionError("The replica differs: " + what + " " + number);
        }
    }
}
