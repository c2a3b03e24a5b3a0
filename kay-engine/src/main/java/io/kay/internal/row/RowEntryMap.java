package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Objects;
import java.util.Optional;

/** A map whose keys or values are texts, sorted by key. */
abstract class RowEntryMap<K extends Comparable<K>, V> extends RowEntries {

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
        return values.decode(valueBytes(index));
    }

    /** The index of a key; if it is absent, {@code -index - 1} of the place where it belongs. */
    private int search(K key) {
        Objects.requireNonNull(key, "The key for a map is null; state carries no nulls");
        if (isPaged()) {
            return tails.elements(word(), 0)
                    .search((tail, entry) -> keys.decode(SlottedPage.key(tail, entry)).compareTo(key));
        }
        int low = 0;
        int high = size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = key(middle).compareTo(key);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    final Optional<V> findKey(K key) {
        int index = search(key);
        return index < 0 ? Optional.empty() : Optional.of(value(index));
    }

    final V getKey(K key, V other) {
        int index = search(key);
        return index < 0 ? other : value(index);
    }

    final boolean containsKey(K key) {
        return search(key) >= 0;
    }

    final void putKey(K key, V value) {
        int index = search(key);
        SlottedPage.Entry entry = new SlottedPage.Entry(keys.encode(key), values.encode(value));
        if (index < 0) {
            insertEntry(-index - 1, entry);
            if (StateInvariants.areChecked()) {
                StateInvariants.require(search(key) == -index - 1, "a map finds the key that was put");
            }
        } else {
            setEntry(index, entry);
        }
    }

    final boolean removeKey(K key) {
        int index = search(key);
        if (index >= 0) {
            removeEntry(index);
        }
        return index >= 0;
    }
}
