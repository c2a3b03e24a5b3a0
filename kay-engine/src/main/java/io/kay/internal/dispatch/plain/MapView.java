package io.kay.internal.dispatch.plain;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.StoredCollection;

/** A stored map as a {@link Map} in the order of its keys, for one call. A generated subclass reaches the row. */
public abstract class MapView<K, V> extends AbstractMap<K, V> {

    final CallScope scope;
    private final long call;
    private @Nullable Map<K, V> detached;
    /** How often a key was added or removed. */
    private int changes;
    /** The entry that was read last, which spares a {@code put} its search. The key is null after each write. */
    private @Nullable Object lastKey;
    private @Nullable V lastValue;

    protected MapView(CallScope scope) {
        this.scope = scope;
        this.call = scope.call;
    }

    /** The name of the field, with its class. */
    protected abstract String field();

    protected abstract int count();

    /** Returns null if the map lacks the key, or if that has another class than its keys. */
    protected abstract @Nullable V read(@Nullable Object key);

    /** The stored map. */
    protected abstract Object row();

    /** Returns null unless the view shows a collection in a tail. */
    final @Nullable StoredCollection collection() {
        return detached == null && stored().row() instanceof StoredCollection collection ? collection : null;
    }

    /** The key for what {@link StoredCollection#keyAt} gives. */
    protected abstract K key(Object stored);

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
        return value != null || (detached != null ? detached.containsKey(key) : holdsNull(UriKeys.spelled(key, this)));
    }

    private MapView<K, V> stored() {
        if (call != scope.call) {
            throw CallScope.kept(field());
        }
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
        return detached != null ? detached.get(key) : noted(key, stored().read(UriKeys.spelled(key, this)));
    }

    /** Notes only keys that cannot change. */
    private @Nullable V noted(@Nullable Object key, @Nullable V value) {
        lastKey = key instanceof Long || key instanceof Integer || key instanceof String ? key : null;
        lastValue = value;
        return value;
    }

    /** The value of a key that is about to be written or removed. */
    private @Nullable V replaced(@Nullable Object key) {
        V value = lastKey != null && lastKey.equals(key) && call == scope.call ? lastValue : get(key);
        lastKey = null;
        return value;
    }

    /** It repeats {@link #get}, as HotSpot inlines only fifteen levels of calls. */
    @Override
    public final @Nullable V getOrDefault(@Nullable Object key, @Nullable V other) {
        V value = detached != null ? detached.get(key) : noted(key, stored().read(UriKeys.spelled(key, this)));
        return has(key, value) ? value : other;
    }

    @Override
    public final boolean containsKey(@Nullable Object key) {
        return has(key, get(key));
    }

    @Override
    public final @Nullable V put(K key, V value) {
        V before = replaced(key);
        boolean had = has(key, before);
        stored().write(UriKeys.spelled(present(key), this), allowed(value));
        changes += had ? 0 : 1;
        return before;
    }

    @Override
    @SuppressWarnings("unchecked") // only a K has a value
    public final @Nullable V remove(Object key) {
        V before = replaced(key);
        if (has(key, before)) {
            stored().delete(UriKeys.spelled((K) key, this));
            changes++;
        }
        return before;
    }

    @Override
    public final void clear() {
        lastKey = null;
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
                return detached != null ? detached.entrySet().iterator() : new Cursor<Map.Entry<K, V>>() {
                    @Override
                    public Map.Entry<K, V> next() {
                        return entry(nextKey());
                    }
                };
            }

            @Override
            public boolean contains(@Nullable Object other) {
                return other instanceof Map.Entry<?, ?> entry && containsKey(entry.getKey())
                        && Objects.equals(entry.getValue(), get(entry.getKey()));
            }

            @Override
            public boolean remove(@Nullable Object other) {
                return other instanceof Map.Entry<?, ?> entry && MapView.this.remove(entry.getKey(), entry.getValue());
            }

            @Override
            public void clear() {
                MapView.this.clear();
            }
        };
    }

    @Override
    public final Set<K> keySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return MapView.this.size();
            }

            @Override
            public Iterator<K> iterator() {
                return detached != null ? detached.keySet().iterator() : new Cursor<K>() {
                    @Override
                    public K next() {
                        return nextKey();
                    }
                };
            }

            @Override
            public boolean contains(@Nullable Object key) {
                return containsKey(key);
            }

            @Override
            public boolean remove(Object key) {
                int before = changes;
                MapView.this.remove(key);
                return changes != before;
            }

            @Override
            public void clear() {
                MapView.this.clear();
            }
        };
    }

    /** Shows a copy of the present entries from now on. What is assigned to a field may be this view, or a part of it. */
    public final void detach() {
        detached = new LinkedHashMap<>(this);
        lastKey = null;
    }

    /** Stores what was assigned to the field. */
    public final void assign(@Nullable Map<? extends K, ? extends V> entries) {
        Map<K, V> copy = new LinkedHashMap<>(present(entries));
        lastKey = null;
        deleteAll();
        copy.forEach((key, value) -> write(present(key), allowed(value)));
    }

    private Map.Entry<K, V> entry(K key) {
        return new AbstractMap.SimpleEntry<>(key, allowed(get(key))) {
            @Override
            public V setValue(V value) {
                replace(key, allowed(value));
                return super.setValue(value);
            }
        };
    }

    private abstract class Cursor<T> implements Iterator<T> {

        private final MapKeys<K> keys = new MapKeys<>(MapView.this);
        private @Nullable K last;
        private int expected = changes;

        @Override
        public boolean hasNext() {
            return keys.hasNext();
        }

        K nextKey() {
            requireUnchanged();
            K key = keys.next();
            last = key;
            return key;
        }

        @Override
        public void remove() {
            K key = last;
            if (key == null) {
                throw new IllegalStateException("Call next before each remove");
            }
            requireUnchanged();
            MapView.this.remove(key);
            keys.removed();
            last = null;
            expected = changes;
        }

        private void requireUnchanged() {
            if (expected != stored().changes) {
                throw new ConcurrentModificationException(field() + " was changed during a loop over it");
            }
        }
    }
}
