package io.kay.plain;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.state.ValueCodec;

/**
 * A stored list of mutable elements, for one call. It remembers each object that the handler has got or added. So an
 * index gives the same object each time, and {@link #flush} looks only at those elements.
 */
public final class TrackingList<E> extends ListView<E> {

    private final ListView<E> stored;
    private final ValueCodec<E> codec;
    /** The objects of the elements from {@link #first} on; null for an element that the handler does not have. */
    private final List<@Nullable E> known = new ArrayList<>();
    private int first;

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

    private boolean spans(int index) {
        return index >= first && index - first < known.size();
    }

    private void remember(int index, E element) {
        if (known.isEmpty()) {
            first = index;
        } else if (index < first) { // doubles the room, so that a loop from the end takes linear time
            int start = Math.clamp(first - known.size(), 0, index);
            known.addAll(0, Collections.<@Nullable E>nCopies(first - start, null));
            first = start;
        }
        while (!spans(index)) {
            known.add(null);
        }
        known.set(index - first, element);
    }

    @Override
    protected E read(int index) {
        E element = spans(index) ? known.get(index - first) : null;
        if (element == null) {
            element = stored.read(index);
            remember(index, element);
        }
        return element;
    }

    @Override
    protected void write(int index, E element) {
        stored.write(index, element);
        remember(index, element);
    }

    @Override
    protected void insert(int index, E element) {
        stored.insert(index, element);
        if (spans(index)) {
            known.add(index - first, null);
        } else if (index < first) {
            first++;
        }
        remember(index, element);
    }

    @Override
    protected void append(E element) {
        stored.append(element);
        remember(count() - 1, element);
    }

    @Override
    protected E delete(int index) {
        E element = read(index);
        var _ = stored.delete(index);
        known.remove(index - first);
        return element;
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
        for (int i = 0; i < known.size(); i++) {
            E element = known.get(i);
            if (element != null && CallScope.differs(codec, element, stored.read(first + i))) {
                stored.write(first + i, element);
            }
        }
    }
}
