package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.RefusedException;
import io.kay.SnapshotException;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RowAccess;

/** The instances of one partition by key. Only the owner of the partition may use it. */
public final class KeyedRows {

    private final InstanceStore store;
    private final KeyFormat format;
    final KeyIndex index;
    private final int partitions;
    /** Where the searches of {@link #prefetch} begin. */
    private long[] starts = {};
    /** A sum of what {@link #prefetch} read. Without it the JIT would leave the reads out. */
    @SuppressWarnings("UnusedVariable") private long prefetched;

    KeyedRows(InstanceStore store, KeyFormat format, KeyIndex index, int partitionBits) {
        this.store = store;
        this.format = format;
        this.index = index;
        this.partitions = 1 << partitionBits;
    }

    /** The part of a hash that the index uses. The other part says which partition the key belongs to. */
    private static int inPartition(long hash) {
        return (int) (hash >>> Integer.SIZE);
    }

    /**
     * The row of the instance with a key, or {@link InstanceStore#NONE}.
     *
     * @param bytes contains the key
     * @param at offset of the key
     * @param length its size in bytes
     * @param hash its hash
     */
    public int find(MemorySegment bytes, long at, int length, long hash) {
        int wanted = inPartition(hash);
        for (long entry = index.first(wanted); entry != KeyIndex.NONE; entry = index.next(entry, wanted)) {
            int row = index.row(entry);
            if (hasKey(row, bytes, at, length)) {
                return row;
            }
        }
        return InstanceStore.NONE;
    }

    /** Whether a row has the key that lies at an offset. */
    public boolean hasKey(int row, MemorySegment bytes, long at, int length) {
        return format.matches(store.chunk(row), store.offset(row), store.tails(), bytes, at, length);
    }

    /** The rows whose keys have a hash with this upper half. Rarely more than one. */
    public List<Integer> candidates(int upperHalf) {
        List<Integer> rows = new ArrayList<>();
        for (long entry = index.first(upperHalf); entry != KeyIndex.NONE; entry = index.next(entry, upperHalf)) {
            rows.add(index.row(entry));
        }
        return rows;
    }

    /** All keys of a type whose key is one number. */
    public LongStream numbers() {
        return IntStream.range(0, store.count()).mapToLong(row -> KeyFormat.number(key(row)));
    }

    /** The hash of the key in a row. */
    public long keyHash(int row) {
        return format.hashIn(store.chunk(row), store.offset(row), store.tails());
    }

    /**
     * Brings into the processor's caches what {@link #find} will read for several keys: their entries, then their rows,
     * then their texts. No read of a step depends on another, so they wait for memory together (group prefetching: Chen,
     * Ailamaki, Gibbons and Mowry, 2004).
     *
     * @param hashes of the keys; overwritten
     * @param count how many they are
     * @param likely receives the first row with each hash, or {@link InstanceStore#NONE}; it may have another key
     */
    public void prefetch(long[] hashes, int count, int[] likely) {
        if (index.count() == 0) {
            Arrays.fill(likely, InstanceStore.NONE);
            return;
        }
        if (starts.length < count) {
            starts = new long[hashes.length];
        }
        for (int i = 0; i < count; i++) {
            starts[i] = index.start(inPartition(hashes[i]));
        }
        long sum = 0;
        for (int i = 0; i < count; i++) { // the shorter this loop is, the more of its reads are under way at once
            sum += index.get(starts[i]);
        }
        long[] rows = hashes;
        int found = 0;
        for (int i = 0; i < count; i++) {
            long entry = index.same(inPartition(hashes[i]), starts[i]);
            likely[i] = entry == KeyIndex.NONE ? InstanceStore.NONE : index.row(entry);
            if (entry != KeyIndex.NONE) {
                rows[found++] = likely[i];
            }
        }
        for (int i = 0; i < found; i++) {
            int row = (int) rows[i];
            sum += store.id(row) + store.chunk(row).get(RowAccess.BYTE, store.offset(row) + format.lastByte());
        }
        for (int i = 0; i < found; i++) {
            int row = (int) rows[i];
            sum += format.firstByteInTail(store.chunk(row), store.offset(row), store.tails());
        }
        prefetched = sum;
    }

    /**
     * Gives a key to an instance that is being born, and again if its birth is repeated. The row must be touched.
     *
     * @throws RefusedException if too many keys have nearly the same hash, which happens only by intent
     */
    public void put(int row, byte[] key, long hash) {
        format.write(key, store.chunk(row), store.offset(row), store.tails());
        if (!index.contains(inPartition(hash), row) && !index.add(inPartition(hash), row)) {
            throw new RefusedException("Too many keys have nearly the same hash as that of this " + format.type());
        }
    }

    /** The instance in a row dies. */
    void remove(int row) {
        int last = store.count() - 1;
        index.remove(hash(row), row);
        if (last == 0) {
            index.clear();
        } else if (row != last) { // the last one takes its place
            index.moved(hash(last), last, row);
        }
    }

    private int hash(int row) {
        return inPartition(keyHash(row));
    }

    /** The key in a row. */
    public byte[] key(int row) {
        return format.read(store.chunk(row), store.offset(row), store.tails());
    }

    /** A key as people write it. */
    public String show(byte[] key) {
        return format.show(key);
    }

    /** The key in a row, as people write it. */
    public String showKeyOf(int row) {
        return format.show(key(row));
    }

    long bytes() {
        return index.bytes();
    }

    // Snapshots

    KeyIndexImage image(String name, ChunkSink snapshot) {
        return index.image(name, snapshot);
    }

    boolean saveNext() {
        return index.saveNext();
    }

    /** Whether the index was made from the keys that a format finds in the rows. Reads all of them if so. */
    public boolean isIndexOf(KeyFormat candidate) {
        return index.hasOnly(
                row -> inPartition(KeyFormat.hash(candidate.read(store.chunk(row), store.offset(row), store.tails()))),
                store.count());
    }

    /** Takes over the index of a snapshot, or makes one if the type had no key then. */
    void restore(@Nullable KeyIndexImage image, ChunkLoader loader) {
        if (image == null) {
            rebuild();
        } else {
            index.restore(image, loader);
        }
    }

    /**
     * Makes the index from the rows.
     *
     * @throws SnapshotException if two instances have one key, or if a key belongs to another partition
     */
    void rebuild() {
        for (int row = 0; row < store.count(); row++) {
            byte[] key = key(row);
            long hash = KeyFormat.hash(key);
            int other = find(MemorySegment.ofArray(key), 0, key.length, hash);
            if (other != InstanceStore.NONE) {
                throw new SnapshotException(format.type() + " " + new Id<>(store.id(other)) + " and "
                        + new Id<>(store.id(row)) + " have the same key"
                        + ". Start the version that wrote the snapshot again and remove one of them, then upgrade");
            }
            if ((hash & partitions - 1) != (Id.slot(store.id(row)) & partitions - 1)) {
                throw new SnapshotException(format.type() + " " + new Id<>(store.id(row))
                        + " has a key but cannot be found by it, because it was born without the key or with another"
                        + " one, and lives in another partition than its key."
                        + " Keep the key as it was, or declare a new actor type and move the instances there");
            }
            if (!index.add(inPartition(hash), row)) {
                throw new SnapshotException("Too many keys of " + format.type() + " have nearly the same hash as "
                        + new Id<>(store.id(row)) + "; they were chosen to do harm. Remove these instances");
            }
        }
    }
}
