package io.kay.plain;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.function.ObjIntConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.state.ValueCodec;

/**
 * A stored list of mutable elements, for one call. It remembers each object that the handler has got or added. So an
 * index gives the same object each time, and {@link #flush} looks only at those elements.
 */
public final class TrackingList<E> extends ListView<E> {

    private final ListView<E> stored;
    private final ValueCodec<E> codec;
    private final KnownElements<E> known = new KnownElements<>();

    public TrackingList(ListView<E> stored, ValueCodec<E> codec) {
        super(stored.scope());
        this.stored = stored;
        this.codec = codec;
    }

    @Override
    protected CallScope scope() { return stored.scope(); }

    @Override
    protected String field() { return stored.field(); }

    @Override
    protected boolean takesNull() { return stored.takesNull(); }

    @Override
    protected int count() { return stored.count(); }

    @Override
    protected @Nullable Object row() { return stored.row(); }

    @Override
    E decode(int index) { return stored.read(index); }

    @Override
    protected E read(int index) {
        E element = known.get(index);
        if (element == null) {
            element = stored.read(index);
            known.put(index, element);
        }
        return element;
    }

    @Override
    protected void write(int index, E element) {
        stored.write(index, element);
        known.put(index, element);
    }

    @Override
    protected void insert(int index, E element) {
        stored.insert(index, element);
        known.shift(index, 1);
        known.put(index, element);
    }

    @Override
    protected void append(E element) {
        stored.append(element);
        known.put(count() - 1, element);
    }

    @Override
    protected E delete(int index) {
        E element = read(index);
        var _ = stored.delete(index);
        known.remove(index, index + 1);
        return element;
    }

    @Override
    void deleteRange(int from, int to) {
        stored.deleteRange(from, to);
        known.remove(from, to);
    }

    @Override
    protected void deleteAll() {
        stored.deleteAll();
        known.clear();
    }

    @Override
    protected Iterator<E> cursor() {
        return new AbstractList<E>() {
            @Override
            public int size() { return count(); }

            @Override
            public E get(int index) { return read(index); }

            @Override
            public E remove(int index) { return delete(index); }
        }.iterator();
    }

    @Override
    public void flush() {
        flush((element, index) -> stored.write(index, element));
    }

    /** Has each element written that the handler has changed. */
    void flush(ObjIntConsumer<E> writer) {
        known.forEach((element, index) -> {
            if (CallScope.differs(codec, element, stored.read(index))) {
                writer.accept(element, index);
            }
        });
    }
}
