package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.NoSuchElementException;

import org.jspecify.annotations.Nullable;

/**
 * Iterates a growing list whose elements have one size. Each step asks the list, which refuses once its handler has
 * returned. Each kind of list has its own subclass, so that the JIT knows what it calls and creates no objects.
 */
abstract class RowCursor<E> implements Iterator<E> {

    private final RowValue list;
    private final int step;

    /**
     * Where the elements were at the beginning, which holds for as long as {@link Tails#changes()} has this value. These
     * fields never change, so the JIT can test that once, before a loop that only reads.
     */
    private final long changes;
    private final MemorySegment tail;
    private final long start;
    private final @Nullable Elements pages;

    private int next;
    private int size;
    private boolean removable;

    RowCursor(RowValue list) {
        long word = list.word();
        this.list = list;
        this.step = list.elementBytes();
        this.changes = list.tails.changes();
        this.pages = Tails.isPaged(word) ? list.tails.newElements(word, step) : null;
        this.size = list.size(word);
        this.tail = size == 0 ? list.chunk : list.tail(word); // of an empty list, nothing is read
        this.start = size == 0 ? 0 : list.tails.offset((int) word);
    }

    abstract E element(MemorySegment tail, long at);

    @Override
    public final boolean hasNext() {
        if (isOutdated()) {
            follow();
        }
        return next < size;
    }

    @Override
    public final E next() {
        boolean outdated = isOutdated();
        long word = outdated ? follow() : 0;
        if (next >= size) {
            throw new NoSuchElementException("The list has only " + size + " elements; ask hasNext() first");
        }
        removable = true;
        int index = next++;
        long at = outdated ? list.at(word, index) : pages != null ? pages.locate(index) : start + (long) index * step;
        return element(outdated ? list.tail(word) : tail, at);
    }

    @Override
    public final void remove() {
        if (!removable) {
            throw new IllegalStateException("There is no element to remove; call next() before each remove()");
        }
        follow();
        removable = false;
        ElementWrites.remove(list.tails, list.chunk, list.row, list.offset, step, --next, 1);
        size--;
    }

    private boolean isOutdated() {
        list.check();
        return changes != list.tails.changes();
    }

    /** Takes over the size of the list, and returns its word. */
    private long follow() {
        long word = list.word();
        int now = list.size(word);
        if (now < size) {
            throw new ConcurrentModificationException(
                    "A list has shrunk within a loop over it; use Iterator.remove(), or loop over toList()");
        }
        size = now;
        return word;
    }
}
