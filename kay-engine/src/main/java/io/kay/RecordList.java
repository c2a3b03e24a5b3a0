package io.kay;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * A growable list of records in the state of an instance, declared as a getter without a setter. The records'
 * components are of fixed size: primitives, enums, {@link Id}, {@code String} with {@code @MaxLength}, and records of
 * these. They lie contiguously outside the Java heap; {@link #get} makes a copy.
 *
 * <p>Like the actor object itself, this is a window onto the state of the instance whose handler runs. Only that
 * handler may use it, and only until it returns. Otherwise every method throws {@link IllegalStateException}.
 *
 * @param <R> the record
 */
public interface RecordList<R> extends Iterable<R> {

    /** {@return the number of records} */
    int size();

    /** {@return whether the list is empty} */
    default boolean isEmpty() {
        return size() == 0;
    }

    /**
     * {@return a copy of the record at an index}
     *
     * @param index 0 or more, less than the size
     * @throws IndexOutOfBoundsException if there is none
     */
    R get(int index);

    /**
     * Replaces the record at an index.
     *
     * @param index 0 or more, less than the size
     * @param value the new element
     * @throws IndexOutOfBoundsException if there is none
     */
    void set(int index, R value);

    /**
     * Appends a record.
     *
     * @param value the element to add
     */
    void add(R value);

    /**
     * Inserts a record before the one at an index, or at the end if the index equals the size.
     *
     * @param index 0 or more, at most the size
     * @param value the element to add
     * @throws IndexOutOfBoundsException if the index is negative or larger than the size
     */
    void insert(int index, R value);

    /**
     * Removes the record at an index and returns it; later records move up.
     *
     * @param index 0 or more, less than the size
     * @return the removed element
     * @throws IndexOutOfBoundsException if there is none
     */
    R removeAt(int index);

    /** Removes all records. */
    void clear();

    /**
     * Calls an action with a copy of each record in order, including those that the action adds.
     *
     * @param action receives each element
     */
    @Override
    void forEach(Consumer<? super R> action);

    /** {@return an iterator, which also visits added elements; remove elements only through it meanwhile} */
    @Override
    default Iterator<R> iterator() {
        return new ListCursor<>(this::size, this::get, this::removeAt);
    }

    /** {@return an unmodifiable copy, which may be kept or sent} */
    default List<R> toList() {
        List<R> copy = new ArrayList<>();
        for (R element : this) {
            copy.add(element);
        }
        return List.copyOf(copy);
    }
}
