package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import io.kay.Id;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/**
 * The request tables that the dead instances of one partition have left. They are rows of a store of their own, so
 * snapshots and commits keep them like instances, and nothing that looks at instances meets them. Owner only.
 *
 * <pre>
 *                          name              target            digest      requests
 * instance without a key   its id            0                 0           its table
 * key                      hash of the key   0                 of the key  the tables of all who died with it
 * link from an id to it    the id            hash of the key   of the key  none
 * </pre>
 *
 * <p>No row has a value of an instance, not even its key. Files do not describe the layout, so it never changes.
 *
 * <p>Files keep the tombstones of an actor type as stores under the type's number plus 1024.
 */
public final class Tombstones {

    /** In the place of the digest of a key. */
    public static final UUID NO_KEY = new UUID(0, 0);

    private static final int NAME = 8;
    private static final int TARGET = 16;
    private static final int DIGEST = 24;
    private static final StateLayout LAYOUT = new StateLayout(List.of(StateField.of("name", FieldKind.LONG, NAME),
            StateField.of("target", FieldKind.LONG, TARGET), StateField.of("digest", FieldKind.UUID, DIGEST),
            StateField.of(RequestTable.FIELD, FieldKind.BYTES, 40),
            StateField.of(RequestTable.ALARM, FieldKind.ALARM, 48)), 56);
    private static final KeyFormat BY_NAME = new KeyFormat("tombstone", "name", LAYOUT);

    private final InstanceStore store;
    private final KeyedRows names;
    /** Where the search for a free slot goes on. */
    private int slot;

    public Tombstones(ChunkStorage storage) {
        store = new InstanceStore(storage, LAYOUT, 0, new SlotReservations(0, 0, "tombstone"), BY_NAME);
        names = Objects.requireNonNull(store.keys());
    }

    /** The number under which snapshots and commits have the tombstones of an actor type. No type has it. */
    public static int storedNumber(int type) {
        return Id.MAX_TYPE + 1 + type;
    }

    /** The rows. Only this class adds and removes them. */
    public InstanceStore store() {
        return store;
    }

    /** The row with the table of a key, or of an instance without one; {@link InstanceStore#NONE} if there is none. */
    public int find(long name, UUID digest) {
        for (int row : tables(name)) {
            if (digest(row).equals(digest)) {
                return row;
            }
        }
        return InstanceStore.NONE;
    }

    /** The row with the table of a dead instance; {@link InstanceStore#NONE} if there is none. */
    public int find(long id) {
        for (int row : named(id)) {
            if (isLink(row)) {
                return find(get(row, TARGET), digest(row));
            }
        }
        return find(id, NO_KEY);
    }

    /** The rows with a table under a name. Rarely more than one. */
    public List<Integer> tables(long name) {
        List<Integer> rows = named(name);
        rows.removeIf(this::isLink);
        return rows;
    }

    private List<Integer> named(long name) {
        List<Integer> rows = names.candidates((int) (KeyFormat.hash(key(name)) >>> Integer.SIZE));
        rows.removeIf(row -> get(row, NAME) != name);
        return rows;
    }

    private static byte[] key(long name) {
        return BY_NAME.encode(new Object[] {name});
    }

    public long name(int row) {
        return get(row, NAME);
    }

    /** Whether a row leads from an id to a key. */
    public boolean isLink(int row) {
        return get(row, TARGET) != 0;
    }

    /** Adds a row with an empty table, and returns it. It needs no touch. */
    public int add(long name, UUID digest) {
        return link(name, 0, digest);
    }

    /** Adds a row that leads from an id to the table of a key, and returns it. It needs no touch. */
    public int link(long id, long target, UUID digest) {
        store.settle();
        store.tails().enter();
        int row = store.spawn(freeId());
        try {
            byte[] key = key(id);
            names.put(row, key, KeyFormat.hash(key));
        } catch (RuntimeException | OutOfMemoryError e) {
            remove(row);
            throw e;
        }
        MemorySegment chunk = store.chunk(row);
        chunk.set(RowAccess.LONG, store.offset(row) + TARGET, target);
        chunk.set(RowAccess.LONG, store.offset(row) + DIGEST, digest.getMostSignificantBits());
        chunk.set(RowAccess.LONG, store.offset(row) + DIGEST + Long.BYTES, digest.getLeastSignificantBits());
        return row;
    }

    /**
     * Only tails refer to these ids, so slots need no versions and no list of free ones. With the last version, the store
     * does not collect an id for reuse. At least half of the slots that are searched are free.
     */
    private long freeId() {
        do {
            slot = slot < 2 * store.count() ? slot + 1 : 0;
        } while (store.slotEntry(slot) != 0);
        return Id.bits(0, 0, slot, Id.MAX_VERSION);
    }

    /** Removes a row. The last one takes its place. */
    public void remove(int row) {
        int freed = Id.slot(store.id(row));
        store.settle();
        store.remove(row);
        store.slots.set(freed, 0);
    }

    /** Makes the bound of the group of alarms that begins with a row exact. */
    public void reindex(int first) {
        long bound = RowAlarm.NEVER;
        for (int row = first; row < Math.min(first + AlarmIndex.ROWS, store.count()); row++) {
            bound = Math.min(bound, store.alarms().earliest(row));
        }
        store.alarms().replace(first, bound);
    }

    /** Loads a snapshot, and applies the sections of later commits. Only while there are no rows. */
    public void restore(StoreImage image, ChunkLoader loader, List<ByteBuffer> sections) {
        store.restore(image, loader, sections);
        for (int first = 0; first < store.count(); first += AlarmIndex.ROWS) {
            reindex(first);
        }
    }

    private UUID digest(int row) {
        return new UUID(get(row, DIGEST), get(row, DIGEST + Long.BYTES));
    }

    private long get(int row, int field) {
        return store.chunk(row).get(RowAccess.LONG, store.offset(row) + field);
    }
}
