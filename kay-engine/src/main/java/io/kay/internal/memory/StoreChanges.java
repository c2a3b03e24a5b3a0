package io.kay.internal.memory;

import java.nio.ByteBuffer;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.Section;

/**
 * What has changed in the instances of one partition since the last cut, and its section in a commit. Owner only, or at
 * a cut.
 *
 * <pre>
 * section:    instances (4) | limit of companions (4) | slots (4) | key depth (4) | key segments (4)
 *             | size classes | 0 (1) | pages of {@link DirtyWords}
 * size class: number (1) | places (4) | first hole (4) | holes (4)
 * </pre>
 */
public final class StoreChanges {

    // The stored numbers of the tables. Size classes of tails have 1 to 63.
    static final int ROWS = 0;
    static final int SLOTS = 64;
    static final int KEY_SEGMENTS = 65;
    static final int KEY_DIRECTORY = 66;

    private final InstanceStore store;
    private final DirtyWords dirty;
    final TouchedRows touched;

    StoreChanges(InstanceStore store, TrackingBudget budget) {
        this.store = store;
        this.dirty = new DirtyWords(budget);
        this.touched = new TouchedRows(store, store.rows);
        store.rows.track(dirty, ROWS);
        store.slots.entries.track(dirty, SLOTS);
        store.tails.track(dirty);
        KeyIndex keys = keys(store);
        if (keys != null) {
            keys.segments.track(dirty, KEY_SEGMENTS);
            keys.directory.track(dirty, KEY_DIRECTORY);
        }
    }

    private static @Nullable KeyIndex keys(InstanceStore store) {
        KeyedRows keys = store.keys();
        return keys == null ? null : keys.index;
    }

    boolean isEmpty() {
        if (dirty.isEmpty()) {
            touched.compare();
        }
        return dirty.isEmpty();
    }

    void reset() {
        store.tails.shrink();
        touched.settle();
        dirty.reset();
    }

    void write(CommitOutput out, int key) {
        store.tails.shrink(); // as for a snapshot: the list of shrinking tails is not stored
        touched.settle();
        if (!dirty.isEmpty()) {
            KeyIndex keys = keys(store);
            out.section(Section.STORE, key);
            out.writeInt(store.count());
            out.writeInt(store.tails.companions().limit());
            out.writeInt(store.slots.size());
            out.writeInt(keys == null ? 0 : keys.depth());
            out.writeInt(keys == null ? 0 : keys.count());
            store.tails.writeCounts(out);
            dirty.write(out);
        }
        dirty.clear();
    }

    /** The number of instances after the sections that follow a snapshot. */
    public static int count(StoreImage image, List<ByteBuffer> sections) {
        return sections.isEmpty() ? image.count() : sections.getLast().getInt(0);
    }

    /** Applies a section to a store with the same layout. One without a key leaves out the index. */
    static void apply(ByteBuffer section, InstanceStore store) {
        @Nullable
        Chunks[] tables = new Chunks[KEY_DIRECTORY + 1];
        tables[ROWS] = store.rows;
        tables[SLOTS] = store.slots.entries;
        store.rows.restoreCount(section.getInt());
        store.tails.companions().limit(section.getInt());
        store.slots.restoreSize(section.getInt());
        int depth = section.getInt();
        int segments = section.getInt();
        KeyIndex keys = keys(store);
        if (keys != null) {
            keys.restoreCounts(depth, segments);
            tables[KEY_SEGMENTS] = keys.segments;
            tables[KEY_DIRECTORY] = keys.directory;
        }
        store.tails.restoreCounts(section, tables);
        DirtyWords.apply(section, tables);
    }

    /** Applies only what a section says of the slots. */
    static void apply(ByteBuffer section, SlotMap slots) {
        @Nullable
        Chunks[] tables = new Chunks[KEY_DIRECTORY + 1];
        tables[SLOTS] = slots.entries;
        slots.restoreSize(section.getInt(2 * Integer.BYTES));
        section.position(5 * Integer.BYTES);
        while (section.get() != 0) { // skips a size class
            section.position(section.position() + 3 * Integer.BYTES);
        }
        DirtyWords.apply(section, tables);
    }
}
