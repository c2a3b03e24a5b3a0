package io.kay.internal.row;

import java.util.Objects;

import io.kay.ListFullException;

/**
 * A view of a list that lies in the row of the instance whose handler is running; see {@link ListWords}. Rejected once
 * that handler has returned, and on other threads. Generated code has a subclass for each list, which knows where the
 * words are and how to undo a write.
 */
public abstract class BoundedList {

    private final Tails tails;
    private final int offset;
    private final int maxLength;
    private final String name;
    private final long call;
    private final Thread thread = Thread.currentThread();

    BoundedList(Tails tails, int offset, int maxLength, String name) {
        this.tails = tails;
        this.offset = offset;
        this.maxLength = maxLength;
        this.name = name;
        this.call = tails.call();
    }

    /** Reads a word, counted from the start of the list. */
    protected abstract long word(int index);

    /** Writes a word. */
    protected abstract void word(int index, long value);

    /** Copies an element to another index. */
    abstract void copy(int from, int to);

    /** Sets the bytes of an element to zero. */
    abstract void erase(int index);

    public final int size() {
        if (tails.call() != call || call == 0 || thread != Thread.currentThread()) {
            throw tails.stale(offset);
        }
        return (int) word(0);
    }

    public final void clear() {
        for (int i = size() - 1; i >= 0; i--) {
            erase(i);
        }
        word(0, 0);
    }

    final int existing(int index) {
        return Objects.checkIndex(index, size());
    }

    /** Makes room before the element at an index. */
    final void open(int index) {
        int size = size();
        Objects.checkIndex(index, size + 1);
        if (size == maxLength) {
            throw full(name, maxLength);
        }
        for (int i = size; i > index; i--) {
            copy(i - 1, i);
        }
        word(0, ListWords.withSize(word(0), size + 1));
    }

    /** Static, so that the view does not escape. */
    private static ListFullException full(String name, int maxLength) {
        return new ListFullException(name + " is full: @MaxLength declares " + maxLength
                + " elements; raise it or remove an element first");
    }

    /** Removes an element that exists. */
    final void close(int index) {
        int last = size() - 1;
        for (int i = index; i < last; i++) {
            copy(i + 1, i);
        }
        erase(last);
        word(0, ListWords.withSize(word(0), last));
    }
}
