package io.kay.plain;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/** A stored map as a {@link Map} in the order of its keys, for one call. A generated subclass reaches the row. */
public abstract class MapView<K, V> extends AbstractMap<K, V> {

    private final long call;
    private @Nullable Map<K, V> detached;
    /** How often a key was added or removed. */
    private int changes;

    protected MapView(CallScope scope) {
        this.call = scope.call;
    }

    protected abstract CallScope scope();

    /** The name of the field, with its class. */
    protected abstract String field();

    protected abstract int count();

    /** Returns null if the map lacks the key, or if that has another class than its keys. */
    protected abstract @Nullable V read(@Nullable Object key);

    protected abstract void readKeys(List<K> keys);

    protected abstract void write(K key, V value);

    protected abstract void delete(K key);

    protected abstract void deleteAll();

    protected boolean takesNull() {
        return false;
    }

    /** Whether a key for which {@link #read} has returned null is there nevertheless. */
    protected boolean holdsNull(@Nullable Object key) {
        return false;
    }

    @SuppressWarnings("NullAway") // the user has marked V as nullable
    private V allowed(@Nullable V value) {
        return takesNull() ? value : present(value);
    }

    private boolean has(@Nullable Object key, @Nullable V value) {
        return value != null || (detached != null ? detached.containsKey(key) : holdsNull(key));
    }

    /** Brings keys that are stored as texts into their natural order, if they have one. */
    protected static void sort(List<?> keys) {
        if (keys.stream().allMatch(Comparable.class::isInstance)) {
            keys.sort(null);
        }
    }

    private MapView<K, V> stored() {
        scope().require(call, field());
        return this;
    }

    private <T> T present(@Nullable T value) {
        if (value == null) {
            throw new NullPointerException(
                    field() + " is state, so neither it nor a key or value can be null; use an empty value, or mark the type"
                            + " of the values @Nullable");
        }
        return value;
    }

    @Override
    public final int size() {
        return detached != null ? detached.size() : stored().count();
    }

    @Override
    public final @Nullable V get(@Nullable Object key) {
        return detached != null ? detached.get(key) : stored().read(key);
    }

    @Override
    public final @Nullable V getOrDefault(@Nullable Object key, @Nullable V other) {
        V value = get(key);
        return has(key, value) ? value : other;
    }

    @Override
    public final boolean containsKey(@Nullable Object key) {
        return has(key, get(key));
    }

    @Override
    public final @Nullable V put(K key, V value) {
        V before = get(key);
        boolean had = has(key, before);
        stored().write(present(key), allowed(value));
        changes += had ? 0 : 1;
        return before;
    }

    @Override
    @SuppressWarnings("unchecked") // only a K has a value
    public final @Nullable V remove(Object key) {
        V before = get(key);
        if (has(key, before)) {
            stored().delete((K) key);
            changes++;
        }
        return before;
    }

    @Override
    public final void clear() {
        stored().deleteAll();
        changes++;
    }

    @Override
    public final Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return MapView.this.size();
            }

            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return detached != null ? detached.entrySet().iterator() : new Entries();
            }
        };
    }

    /** Shows a copy of the present entries from now on. What is assigned to a field may be this view, or a part of it. */
    public final void detach() {
        detached = new LinkedHashMap<>(this);
    }

    /** Stores what was assigned to the field. */
    public final void assign(@Nullable Map<? extends K, ? extends V> entries) {
        Map<K, V> copy = new LinkedHashMap<>(present(entries));
        deleteAll();
        copy.forEach((key, value) -> write(present(key), allowed(value)));
    }

    private final class Entries implements Iterator<Map.Entry<K, V>> {

        private final Iterator<K> keys;
        private @Nullable K last;
        private int expected = changes;

        Entries() {
            List<K> all = new ArrayList<>();
            stored().readKeys(all);
            keys = all.iterator();
        }

        @Override
        public boolean hasNext() {
            return keys.hasNext();
        }

        @Override
        public Map.Entry<K, V> next() {
            requireUnchanged();
            K key = keys.next();
            last = key;
            return new AbstractMap.SimpleEntry<>(key, allowed(get(key))) {
                @Override
                public V setValue(V value) {
                    replace(key, allowed(value));
                    return super.setValue(value);
                }
            };
        }

        @Override
        public void remove() {
            K key = last;
            if (key == null) {
                throw new IllegalStateException("Call next before each remove");
            }
            requireUnchanged();
            MapView.this.remove(key);
            last = null;
            expected = changes;
        }

        private void requireUnchanged() {
            if (expected != changes) {
                throw new ConcurrentModificationException(field() + " was changed during a loop over it");
            }
        }
    }
}
