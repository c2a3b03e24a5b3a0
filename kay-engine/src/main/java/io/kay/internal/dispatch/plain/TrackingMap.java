package io.kay.internal.dispatch.plain;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.ValueCodec;

/** A stored map of mutable values, for one call. It remembers the objects that the handler has, as {@link TrackingList} does. */
public final class TrackingMap<K, V> extends MapView<K, V> {

    private final MapView<K, V> stored;
    private final ValueCodec<V> codec;
    private final Map<K, @Nullable V> known = new LinkedHashMap<>();
    private int remembered;
    private @Nullable HeldObjects many;

    public TrackingMap(MapView<K, V> stored, ValueCodec<V> codec) {
        super(stored.scope);
        this.stored = stored;
        this.codec = codec;
    }

    @Override
    protected String field() { return stored.field(); }

    @Override
    protected boolean takesNull() { return stored.takesNull(); }

    @Override
    protected int count() { return stored.count(); }

    @Override
    protected boolean holdsNull(@Nullable Object key) { return stored.holdsNull(key); }

    @Override
    protected Object row() { return stored.row(); }

    @Override
    protected K key(Object key) { return stored.key(key); }

    @Override
    @SuppressWarnings("unchecked") // only a K has a value
    protected @Nullable V read(@Nullable Object key) {
        V value = known.get(key);
        if (value == null && key != null) {
            value = stored.read(key);
            if (value != null) {
                remember((K) key, value);
            }
        }
        return value;
    }

    private void remember(K key, @Nullable V value) {
        known.put(key, value);
        if (value != null && ++remembered % HeldObjects.SAMPLE == 0) {
            if (many == null) {
                many = new HeldObjects(field());
            }
            many.addSample(value);
        }
    }

    @Override
    protected void write(K key, V value) {
        stored.write(key, value);
        remember(key, value);
    }

    @Override
    protected void delete(K key) {
        stored.delete(key);
        known.remove(key);
    }

    @Override
    protected void deleteAll() {
        stored.deleteAll();
        known.clear();
    }

    /** Stores what the handler has changed inside the values. */
    public void flush() {
        if (many != null) {
            many.requireWithinLimit();
        }
        known.forEach((key, value) -> {
            if (value != null && CallScope.differs(codec, value, stored.read(key))) {
                stored.write(key, value);
            }
        });
    }
}
