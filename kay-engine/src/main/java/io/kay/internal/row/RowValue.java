package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Objects;

/**
 * A view of one growing value of the instance whose handler is running. Rejected once that handler has returned, and on
 * other threads.
 *
 * <p>HotSpot inlines only about twenty accesses to segments into a loop. So each method reads the row once, by
 * {@link #word}, and leaves writing to {@link ElementWrites}.
 */
abstract class RowValue implements StoredCollection {

    final Tails tails;
    final MemorySegment chunk;
    final long row;
    final int offset;
    private final long call;
    private final Thread thread = Thread.currentThread();

    RowValue(Tails tails, MemorySegment chunk, long row, int offset) {
        this.tails = tails;
        this.chunk = chunk;
        this.row = row;
        this.offset = offset;
        this.call = tails.call();
    }

    final void check() {
        if (tails.call() != call || call == 0 || thread != Thread.currentThread()) {
            throw tails.stale(offset);
        }
    }

    /** Where the value is now, and its size. It holds until anything is added or removed, through whichever view. */
    final long word() {
        check();
        return tails.word(chunk, row, offset);
    }

    public int size() {
        return size(word());
    }

    final int size(long word) {
        return Tails.isPaged(word) ? tails.elements(word, elementBytes()).number(Pages.COUNT) : Tails.size(word);
    }

    public final void clear() {
        if (Tails.size(word()) > 0) {
            ElementWrites.remove(tails, chunk, row, offset, elementBytes());
        }
    }

    abstract int elementBytes();

    final MemorySegment tail() {
        return tails.chunk(tails.ref(chunk, row, offset));
    }

    final MemorySegment tail(long word) {
        return tails.chunk((int) word);
    }

    /** The location of an element in {@link #tail(long)}. */
    final long at(long word, int index) {
        if (Tails.isPaged(word)) {
            return tails.elements(word, elementBytes()).locate(index);
        }
        Objects.checkIndex(index, Tails.size(word));
        return tails.offset((int) word) + (long) index * elementBytes();
    }

    final void remove(int index, int count) {
        ElementWrites.remove(tails, chunk, row, offset, elementBytes(), index, count);
    }

    /** The width of its {@link Pages}. */
    int width() {
        return elementBytes();
    }

    final PageTree tree() {
        return new PageTree(tails, chunk, row, offset, width());
    }

    @Override
    public boolean isPaged() {
        return Tails.isPaged(word());
    }

    @Override
    public final boolean isLarge() {
        return Tails.isLarge(word(), elementBytes()) || isPaged();
    }

    @Override
    public void removeRange(int from, int to) {
        check();
        remove(from, to - from);
    }

    @Override
    public final PageHashes hashes(long stamp) {
        check();
        return new PageHashes(tails, chunk, row, offset, width(), stamp);
    }

    @Override
    public Object keyAt(int index) {
        throw new UnsupportedOperationException("A list has no keys");
    }
}
