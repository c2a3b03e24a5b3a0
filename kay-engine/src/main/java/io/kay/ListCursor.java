package io.kay;

import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;

/** Iterates a growing list by index. Each step asks the list, which refuses once its handler has returned. */
final class ListCursor<E> implements Iterator<E> {

    private final IntSupplier size;
    private final IntFunction<E> get;
    private final IntConsumer removeAt;
    private int next;
    private int lastSize;
    private boolean removable;

    ListCursor(IntSupplier size, IntFunction<E> get, IntConsumer removeAt) {
        this.size = size;
        this.get = get;
        this.removeAt = removeAt;
    }

    @Override
    public boolean hasNext() {
        requireNotShrunk();
        return next < lastSize;
    }

    @Override
    public E next() {
        if (!hasNext()) {
            throw new NoSuchElementException("The list has only " + lastSize + " elements; ask hasNext() first");
        }
        removable = true;
        return get.apply(next++);
    }

    @Override
    public void remove() {
        if (!removable) {
            throw new IllegalStateException("There is no element to remove; call next() before each remove()");
        }
        requireNotShrunk();
        removable = false;
        removeAt.accept(--next);
        lastSize--;
    }

    private void requireNotShrunk() {
        int now = size.getAsInt();
        if (now < lastSize) {
            throw new ConcurrentModificationException(
                    "A list has shrunk within a loop over it; use Iterator.remove(), or loop over toList()");
        }
        lastSize = now;
    }
}
