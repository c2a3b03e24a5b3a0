package io.kay.internal.dispatch.plain;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.StoredCollection;

/** A stored list as a {@link List}, for one call. A generated subclass reaches the row. */
public abstract class ListView<E> extends AbstractList<E> implements RandomAccess {

    /** So many single changes cost less than one pass over a flat list. */
    static final int FEW = 16;

    final CallScope scope;
    private final long call;
    private @Nullable List<E> detached;

    protected ListView(CallScope scope) {
        this.scope = scope;
        this.call = scope.call;
    }

    /** The name of the field, with its class. */
    protected abstract String field();

    protected abstract int count();

    protected abstract E read(int index);

    protected abstract void write(int index, E element);

    protected abstract void insert(int index, E element);

    protected abstract void append(E element);

    protected abstract Iterator<E> cursor();

    protected abstract E delete(int index);

    protected abstract void deleteAll();

    /** The stored list. */
    protected abstract Object row();

    /** Returns null unless the view shows a collection in a tail. */
    final @Nullable StoredCollection collection() {
        return detached == null && stored().row() instanceof StoredCollection collection ? collection : null;
    }

    final boolean isPaged() {
        StoredCollection collection = collection();
        return collection != null && collection.isPaged();
    }

    /** A new object for an element as it is stored, whatever the handler has done to its own. */
    E decode(int index) {
        return read(index);
    }

    /** An element that is only compared, and that the handler does not get. */
    E peek(int index) {
        return get(index);
    }

    final boolean isDetached() {
        return detached != null;
    }

    /** Removes at least one element. */
    protected void deleteRange(int from, int to) {
        StoredCollection collection = collection();
        if (collection != null) {
            collection.removeRange(from, to);
        } else {
            for (int i = to - 1; i >= from; i--) {
                var _ = delete(i);
            }
        }
    }

    protected boolean takesNull() {
        return false;
    }

    private E allowed(E element) {
        return takesNull() ? element : present(element);
    }

    private ListView<E> stored() {
        if (call != scope.call) {
            throw CallScope.kept(field());
        }
        return this;
    }

    private <T> T present(@Nullable T value) {
        if (value == null) {
            throw new NullPointerException(
                    field() + " is state, so neither it nor an element can be null; use an empty value, or mark the type of the"
                            + " elements @Nullable");
        }
        return value;
    }

    @Override
    public final int size() {
        return detached != null ? detached.size() : stored().count();
    }

    @Override
    public final E get(int index) {
        return detached != null ? detached.get(index) : stored().read(index);
    }

    @Override
    public final E set(int index, E element) {
        E before = get(index);
        stored().write(index, allowed(element));
        return before;
    }

    @Override
    public final void add(int index, E element) {
        stored().insert(index, allowed(element));
        modCount++;
    }

    @Override
    public final boolean add(E element) { stored().append(allowed(element)); modCount++; return true; }

    /** The cursor of the stored list is faster than a {@code get} for each element. */
    @Override
    public final Iterator<E> iterator() {
        return detached != null ? detached.iterator() : new Elements(stored().cursor());
    }

    @Override
    public final E remove(int index) {
        E removed = stored().delete(index);
        modCount++;
        return removed;
    }

    @Override
    public final void clear() {
        stored().deleteAll();
        modCount++;
    }

    @Override
    public final boolean addAll(Collection<? extends E> elements) {
        return addAll(size(), elements);
    }

    /** The elements are copied first, as they may be this list. */
    @Override
    public final boolean addAll(int index, Collection<? extends E> elements) {
        List<E> added = new ArrayList<>(elements);
        int size = size();
        if (added.size() <= FEW || index < 0 || index >= size || isPaged()) {
            return super.addAll(index, added);
        }
        try {
            return super.addAll(size, added);
        } finally { // those before a null or a bound still belong at the index
            Collections.rotate(subList(index, size()), size() - size);
        }
    }

    @Override
    protected final void removeRange(int from, int to) {
        if (from < to) {
            stored().deleteRange(from, to);
            modCount++;
        }
    }

    @Override
    public final boolean removeAll(Collection<?> elements) {
        return removeIf(elements::contains);
    }

    @Override
    public final boolean retainAll(Collection<?> elements) {
        return removeIf(Predicate.not(elements::contains));
    }

    /** Asks the filter about all elements before it changes any, as {@link ArrayList} does, and takes linear time. */
    @Override
    public final boolean removeIf(Predicate<? super E> filter) {
        BitSet removed = matching(filter);
        removeEach(removed);
        return !removed.isEmpty();
    }

    final BitSet matching(Predicate<? super E> filter) {
        Objects.requireNonNull(filter);
        BitSet matching = new BitSet();
        int index = 0;
        for (E element : this) {
            matching.set(index++, filter.test(element));
        }
        return matching;
    }

    /** Pages lose only these elements. A flat list is written again, as each removal would shift it. */
    final void removeEach(BitSet indexes) {
        if (indexes.cardinality() <= FEW || isPaged()) {
            for (int last = indexes.length() - 1; last >= 0;) {
                int kept = indexes.previousClearBit(last);
                removeRange(kept + 1, last + 1);
                last = indexes.previousSetBit(kept);
            }
        } else {
            List<E> kept = new ArrayList<>();
            for (int i = indexes.nextClearBit(0); i < size(); i = indexes.nextClearBit(i + 1)) {
                kept.add(get(i));
            }
            clear();
            addAll(kept);
        }
    }

    /** Shows a copy of the present elements from now on. What is assigned to a field may be this view, or a part of it. */
    public final void detach() {
        detached = new ArrayList<>(this);
    }

    /** Stores what the handler has changed inside the elements. */
    public void flush() {}

    /** Stores what was assigned to the field. */
    public final void assign(@Nullable Collection<? extends E> elements) {
        List<E> copy = new ArrayList<>(present(elements));
        deleteAll();
        copy.forEach(element -> append(allowed(element)));
    }

    private final class Elements implements Iterator<E> {

        private final Iterator<E> cursor;
        private int expected = modCount;

        Elements(Iterator<E> cursor) { this.cursor = cursor; }

        @Override
        public boolean hasNext() { return stored().modCount != expected || cursor.hasNext(); }

        @Override
        public E next() { requireUnchanged(); return cursor.next(); }

        @Override
        public void remove() { requireUnchanged(); cursor.remove(); expected = ++modCount; }

        private void requireUnchanged() {
            if (stored().modCount != expected) {
                throw new ConcurrentModificationException(field() + " was changed during a loop over it");
            }
        }
    }
}
