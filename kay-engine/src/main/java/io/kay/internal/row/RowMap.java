package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Optional;

/** Entries sorted by an eight-byte key; in each, the record follows its key. */
abstract class RowMap<R> extends RowValue {

    private final ElementCodec<R> codec;

    RowMap(Tails tails, MemorySegment chunk, long row, int offset, ElementCodec<R> codec) {
        super(tails, chunk, row, offset);
        this.codec = codec;
    }

    /** Generated code returns a constant, so that the JIT inlines the codec. */
    protected ElementCodec<R> codec() {
        return codec;
    }

    @Override
    final int elementBytes() {
        return Long.BYTES + codec().bytes();
    }

    final long key(int index) {
        long word = word();
        long at = at(word, index);
        return tail(word).get(RowAccess.LONG, at);
    }

    @Override
    public final Object keyAt(int index) {
        return key(index);
    }

    final R value(int index) {
        return value(word(), index);
    }

    private R value(long word, int index) {
        long at = at(word, index);
        return codec().read(tail(word), at + Long.BYTES);
    }

    private int search(long word, long key) {
        return search(tails, word, elementBytes(), key);
    }

    /** The index of a key; if it is absent, {@code -index - 1} of the place where it belongs. */
    static int search(Tails tails, long word, long entryBytes, long key) {
        if (Tails.isPaged(word)) {
            return tails.elements(word, (int) entryBytes)
                    .search((tail, entry) -> Long.compare(tail.get(RowAccess.LONG, entry), key));
        }
        int size = Tails.size(word);
        if (size == 0) {
            return -1;
        }
        MemorySegment tail = tails.chunk((int) word);
        long start = tails.offset((int) word);
        int low = 0;
        int high = size - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long found = tail.get(RowAccess.LONG, start + middle * entryBytes);
            if (found == key) {
                return middle;
            }
            if (found < key) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    final Optional<R> findKey(long key) {
        long word = word();
        int index = search(word, key);
        return index < 0 ? Optional.empty() : Optional.of(value(word, index));
    }

    /** It calls no helper that it can do without, as HotSpot inlines only fifteen levels of calls. */
    final R getKey(long key, R other) {
        long word = word();
        int index = search(tails, word, elementBytes(), key);
        if (index < 0) {
            return other;
        }
        long at = at(word, index);
        return codec().read(tail(word), at + Long.BYTES);
    }

    final boolean containsKey(long key) {
        return search(word(), key) >= 0;
    }

    final void putKey(long key, R value) {
        check();
        ElementWrites.put(tails, chunk, row, offset, key, codec().encode(value));
    }

    final boolean removeKey(long key) {
        int index = search(word(), key);
        if (index >= 0) {
            remove(index, 1);
        }
        return index >= 0;
    }
}
