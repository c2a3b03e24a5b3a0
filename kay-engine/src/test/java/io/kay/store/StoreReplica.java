package io.kay.store;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.commit.CommitOutput;
import io.kay.commit.Section;
import io.kay.commit.StoredCommits;
import io.kay.state.KeyFormat;
import io.kay.state.RowAccess;
import io.kay.state.StateField;
import io.kay.state.StateLayout;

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

    /** Compares every byte that has a meaning. */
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

    private boolean isEqual(int row, StateField field) {
        if (field.kind().hasTail()) {
            return Arrays.equals(store.tails.content(store.chunk(row), store.offset(row), field),
                    copy.tails.content(copy.chunk(row), copy.offset(row), field));
        }
        int handle = copy.chunk(row).get(RowAccess.INT, copy.offset(row) + copy.layout().distance(field.offset()));
        return handle < copy.tails.externalLimit();
    }

    private static void requireEqual(SizeClass one, SizeClass other) {
        require(one.count() == other.count() && one.firstHole == other.firstHole && one.holes == other.holes,
                "the counts of the size class", one.bytes());
        requireEqual(one.elements, other.elements, one.count(), SizeClass.HEADER, "the header of tail");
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
