package io.kay;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * A growable list of {@code int}s in the state of an instance, declared as a getter without a setter. It lies outside
 * the Java heap and is modified in place.
 *
 * <p>Like the actor object itself, this is a window onto the state of the instance whose handler runs. Only that
 * handler may use it, and only until it returns. Otherwise every method throws {@link IllegalStateException}.
 */
@SuppressWarnings({"overloads", "FunctionalInterfaceClash"}) // see Visitor
public interface IntList extends Iterable<Integer> {

    /** {@return the number of elements} */
    int size();

    /** {@return whether the list is empty} */
    default boolean isEmpty() {
        return size() == 0;
    }

    /**
     * {@return the element at an index}
     *
     * @param index 0 or more, less than the size
     * @throws IndexOutOfBoundsException if there is none
     */
    int get(int index);

    /**
     * Replaces the element at an index.
     *
     * @param index 0 or more, less than the size
     * @param value the new element
     * @throws IndexOutOfBoundsException if there is none
     */
    void set(int index, int value);

    /**
     * Appends an element.
     *
     * @param value the element to add
     */
    void add(int value);

    /**
     * Inserts an element before the one at an index, or at the end if the index equals the size.
     *
     * @param index 0 or more, at most the size
     * @param value the element to add
     * @throws IndexOutOfBoundsException if the index is negative or larger than the size
     */
    void insert(int index, int value);

    /**
     * Removes the element at an index and returns it; later elements move up.
     *
     * @param index 0 or more, less than the size
     * @return the removed element
     * @throws IndexOutOfBoundsException if there is none
     */
    int removeAt(int index);

    /** Removes all elements. */
    void clear();

    /**
     * {@return the index of the first element with this value, -1 if there is none}
     *
     * @param value the element to look for
     */
    int indexOf(int value);

    /**
     * {@return whether an element has this value}
     *
     * @param value the element to look for
     */
    default boolean contains(int value) {
        return indexOf(value) >= 0;
    }

    /**
     * Removes the first element with this value.
     *
     * @param value the element to look for
     * @return whether there was one
     */
    default boolean remove(int value) {
        int index = indexOf(value);
        if (index >= 0) {
            removeAt(index);
        }
        return index >= 0;
    }

    /**
     * Calls an action with each element in order, including those that the action adds.
     *
     * @param action receives each element
     */
    void forEach(IntConsumer action);

    /**
     * As {@link #forEach(IntConsumer)}.
     *
     * @param action receives each element
     */
    default void forEach(Visitor action) {
        forEach((IntConsumer) action);
    }

    /** Both kinds of consumer, so that a lambda for {@code forEach} is neither ambiguous nor given boxes. */
    @FunctionalInterface
    @SuppressWarnings("FunctionalInterfaceMethodChanged") // it only unboxes
    interface Visitor extends IntConsumer, Consumer<Integer> {

        @Override
        default void accept(Integer element) {
            accept(element.intValue());
        }
    }

    /** {@return a copy of the elements} */
    int[] toArray();

    /** {@return an iterator, which also visits added elements; remove elements only through it meanwhile} */
    @Override
    default Iterator<Integer> iterator() {
        return new ListCursor<>(this::size, this::get, this::removeAt);
    }

    /** {@return an unmodifiable copy, which may be kept or sent} */
    default List<Integer> toList() {
        List<Integer> copy = new ArrayList<>();
        for (Integer element : this) {
            copy.add(element);
        }
        return List.copyOf(copy);
    }
}
