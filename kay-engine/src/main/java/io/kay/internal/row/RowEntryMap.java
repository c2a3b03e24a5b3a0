package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Objects;
import java.util.Optional;

/** A map whose keys or values are texts, sorted by key. A key is a {@link String} or a {@link Long}. */
abstract class RowEntryMap<K, V> extends RowEntries {

    private final ValueCodec<K> keys;
    private final ValueCodec<V> values;

    RowEntryMap(Tails tails, MemorySegment chunk, long row, int offset, ValueCodec<K> keys, ValueCodec<V> values) {
        super(tails, chunk, row, offset);
        this.keys = keys;
        this.values = values;
    }

    final K key(int index) {
        long at = entry(index);
        return keys.decode(SlottedPage.key(tail(), at));
    }

    @Override
    public final Object keyAt(int index) {
        return key(index);
    }

    final V value(int index) {
        long at = entry(index);
        return SlottedPage.value(tail(), at, values);
    }

    /** The index of a key; if it is absent, {@code -index - 1} of the place where it belongs. */
    static int search(Tails tails, long word, Object key) {
        if (Tails.size(word) == 0) {
            return -1;
        }
        MemorySegment tail = tails.chunk((int) word);
        long page = tails.offset((int) word);
        int count = tail.get(RowAccess.INT, page + SlottedPage.COUNT);
        return count != Pages.MARK ? SlottedPage.search(tail, page, Tails.size(word), count, key)
                : tails.elements(word, 0).search((leaf, entry) -> SlottedPage.compare(leaf, entry, key));
    }

    private static <K> K present(K key) {
        return Objects.requireNonNull(key, "The key for a map is null; state carries no nulls");
    }

    /** The JIT compiles it by itself, and it gets no view, for the reasons that {@link ElementWrites} gives. */
    private static <V> V lookUp(Tails tails, MemorySegment chunk, long row, int offset, Object key,
            ValueCodec<V> values, V other) {
        long word = tails.word(chunk, row, offset);
        int index = search(tails, word, key);
        return index < 0 ? other : SlottedPage.value(tails.chunk((int) word), entry(tails, word, index), values);
    }

    final Optional<V> findKey(K key) {
        int index = search(tails, word(), present(key));
        return index < 0 ? Optional.empty() : Optional.of(value(index));
    }

    final V getKey(K key, V other) {
        check();
        return lookUp(tails, chunk, row, offset, present(key), values, other);
    }

    final boolean containsKey(K key) {
        return search(tails, word(), present(key)) >= 0;
    }

    final void putKey(K key, V value) {
        check();
        ElementWrites.put(tails, chunk, row, offset, keys, present(key), values, value);
    }

    final boolean removeKey(K key) {
        int index = search(tails, word(), present(key));
        if (index >= 0) {
            removeEntry(index);
        }
        return index >= 0;
    }
}
