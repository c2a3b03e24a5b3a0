package io.kay.plain;

import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.Spliterators;

import org.jspecify.annotations.Nullable;

/** A stored list as a {@link java.util.Set} in the order of insertion, for one call. */
public final class SetView<E> extends AbstractSet<E> {

    private final ListView<E> elements;

    public SetView(ListView<E> elements) {
        this.elements = elements;
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public Iterator<E> iterator() {
        return elements.iterator();
    }

    @Override
    public Spliterator<E> spliterator() {
        return Spliterators.spliterator(this, Spliterator.DISTINCT | Spliterator.ORDERED);
    }

    @Override
    public boolean add(E element) {
        return !elements.contains(element) && elements.add(element);
    }

    @Override
    public void clear() {
        elements.clear();
    }

    public void detach() {
        elements.detach();
    }

    public void assign(@Nullable Collection<? extends E> assigned) {
        elements.assign(assigned);
    }

    public void flush() {
        elements.flush();
    }
}
