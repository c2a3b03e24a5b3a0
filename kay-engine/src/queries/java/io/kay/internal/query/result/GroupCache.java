package io.kay.internal.query.result;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.filter.Ranks;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.HeapSize;
import io.kay.internal.row.FieldKind;
import io.kay.query.FieldPath;

/**
 * Finds the numbers of the groups of rows by the {@link Ranks} of their keys, without an object. The ranks of a row are
 * packed into as few longs as hold them, which are the key of a hash table with open addressing. A search gives up after
 * a few places, so keys that collide on purpose only miss the cache. One thread at a time.
 */
final class GroupCache {

    /** The group of a row whose keys are not in the cache. */
    static final int UNKNOWN = -1;

    private static final long MIXER = 0x9E3779B97F4A7C15L;
    private static final int FIRST_PLACES = 16;
    private static final int MOST_PROBES = 16;

    /**
     * Some bits of one of the longs of a row.
     *
     * @param absence whether it is the bit that says that the key is absent, and not its rank
     */
    private record Part(Ranks key, boolean absence, int word, int shift, int bits) {}

    private final List<Part> parts = new ArrayList<>();
    /** The number of longs of one row. */
    private final int width;
    private final HeapAccount heap;
    /** Those longs for the rows of the latest batch, one row after the other. */
    private long[] ofBatch = {};
    /** Each place has the number of its group plus one, and then the longs of the keys. */
    private long[] places = {};
    private int mask;
    private int size;

    GroupCache(Filters filters, List<FieldPath> fields, HeapAccount heap) {
        for (FieldPath field : fields) {
            addPart(filters.ranks(field), false, bitsOfRank(field.kind()));
            if (field.stored().mayBeAbsent()) {
                addPart(filters.ranks(field), true, 1);
            }
        }
        this.width = parts.getLast().word + 1;
        this.heap = heap;
    }

    /** Whether equal ranks mean equal keys. They do not if a value has a rest in another field, such as its zone. */
    static boolean suits(List<FieldPath> fields) {
        for (FieldPath field : fields) {
            if (!field.isSingle() || !Ranks.existFor(field) || field.stored().rest() != null) {
                return false;
            }
        }
        return !fields.isEmpty();
    }

    private static int bitsOfRank(FieldKind kind) {
        return kind == FieldKind.FLOAT ? Long.SIZE : kind.size() * Byte.SIZE;
    }

    private void addPart(Ranks key, boolean absence, int bits) {
        int word = parts.isEmpty() ? 0 : parts.getLast().word;
        int used = parts.isEmpty() ? 0 : parts.getLast().shift + parts.getLast().bits;
        parts.add(used + bits <= Long.SIZE ? new Part(key, absence, word, used, bits)
                : new Part(key, absence, word + 1, 0, bits));
    }

    /** The heap that it has counted. */
    long bytes() {
        return bytesOf(places.length) + bytesOf(ofBatch.length);
    }

    private static long bytesOf(int longs) {
        return longs == 0 ? 0 : HeapSize.longs(longs);
    }

    /** Finds the group of each row, or {@link #UNKNOWN}. Returns whether it knows all. */
    boolean findAll(Batch batch, int[] rows, int count, int[] groups) {
        if (places.length == 0) {
            resize(FIRST_PLACES);
        }
        load(batch, rows, count);
        int all = 0;
        for (int i = 0; i < count; i++) {
            groups[i] = width == 1 ? findByOneLong(i) : find(i);
            all |= groups[i];
        }
        return all >= 0;
    }

    private void load(Batch batch, int[] rows, int count) {
        if (ofBatch.length < count * width) {
            heap.take(bytesOf(count * width) - bytesOf(ofBatch.length));
            ofBatch = new long[count * width];
        }
        if (parts.size() == 1) {
            System.arraycopy(parts.getFirst().key.load(batch, rows, count), 0, ofBatch, 0, count);
            return;
        }
        Arrays.fill(ofBatch, 0, count * width, 0);
        for (Part part : parts) {
            pack(part, valuesOf(part, batch, rows, count), count);
        }
    }

    /** The rank of an absent value is zero, whatever bits its row has. */
    private static long[] valuesOf(Part part, Batch batch, int[] rows, int count) {
        long[] values = part.absence ? batch.scratch : part.key.load(batch, rows, count);
        for (int i = 0; i < count && part.key.field().stored().mayBeAbsent(); i++) {
            boolean absent = batch.isAbsent(part.key.field(), rows[i]);
            values[i] = part.absence ? (absent ? 1 : 0) : absent ? 0 : values[i];
        }
        return values;
    }

    private void pack(Part part, long[] values, int count) {
        long bits = -1L >>> (Long.SIZE - part.bits);
        for (int i = 0; i < count; i++) {
            ofBatch[i * width + part.word] |= (values[i] & bits) << part.shift;
        }
    }

    /** Most keys fit into one long and lie in the first place that is tried, which needs no loop. */
    private int findByOneLong(int index) {
        int at = 2 * placeOf(ofBatch[index] * MIXER);
        return places[at + 1] == ofBatch[index] ? (int) places[at] - 1 : find(index);
    }

    /** The group of a row of the latest batch, or {@link #UNKNOWN}. */
    int find(int index) {
        int from = index * width;
        int home = home(ofBatch, from);
        for (int probe = 0; probe < MOST_PROBES; probe++) {
            int at = ((home + probe) & mask) * (width + 1);
            if (places[at] == 0 || holds(at, from)) {
                return (int) places[at] - 1;
            }
        }
        return UNKNOWN;
    }

    private boolean holds(int at, int from) {
        for (int word = 0; word < width; word++) {
            if (places[at + 1 + word] != ofBatch[from + word]) {
                return false;
            }
        }
        return true;
    }

    private int home(long[] longs, int from) {
        long hash = 0;
        for (int word = 0; word < width; word++) {
            hash = (Long.rotateLeft(hash, Integer.SIZE) + longs[from + word]) * MIXER;
        }
        return placeOf(hash);
    }

    /** The highest bits of a product depend on all bits of the key. */
    private int placeOf(long hash) {
        return (int) (hash >>> Long.numberOfLeadingZeros(mask));
    }

    /** Remembers the group of a row of the latest batch that was {@link #UNKNOWN}. */
    void put(int index, int group) {
        if (2 * size > mask) {
            resize(2 * (mask + 1));
        }
        enter(ofBatch, index * width, group + 1L);
    }

    private void enter(long[] longs, int from, long groupPlusOne) {
        int home = home(longs, from);
        for (int probe = 0; probe < MOST_PROBES; probe++) {
            int at = ((home + probe) & mask) * (width + 1);
            if (places[at] == 0) {
                places[at] = groupPlusOne;
                System.arraycopy(longs, from, places, at + 1, width);
                size++;
                return;
            }
        }
    }

    private void resize(int count) {
        long[] before = places;
        heap.take(bytesOf(count * (width + 1)));
        places = new long[count * (width + 1)];
        mask = count - 1;
        size = 0;
        for (int at = 0; at < before.length; at += width + 1) {
            if (before[at] != 0) {
                enter(before, at + 1, before[at]);
            }
        }
        heap.free(bytesOf(before.length));
    }
}
