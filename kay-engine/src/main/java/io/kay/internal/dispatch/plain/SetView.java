package io.kay.internal.dispatch.plain;

import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.PageHashes;
import io.kay.internal.row.RowIntList;
import io.kay.internal.row.RowLongList;
import io.kay.internal.row.StoredCollection;

/**
 * A stored list as a {@link java.util.Set} in the order of insertion, for one call. A large one finds its elements by
 * {@link PageHashes}. Only a change builds that table, as a call that reads must not write; until then, it searches.
 */
public final class SetView<E> extends AbstractSet<E> {

    private final ListView<E> elements;
    private final Class<?> type;
    /** How many elements this call has appended, of which it may have removed some. */
    private int appended;

    public SetView(ListView<E> elements, Class<?> type) {
        this.elements = elements;
        this.type = type;
    }

    /** Returns null for a small set, or one that needs no table. */
    private @Nullable PageHashes table() {
        StoredCollection stored = elements.collection();
        return stored != null && stored.isLarge() && !holdsIdentities() ? stored.hashes(ElementHash.of(type).stamp())
                : null;
    }

    private @Nullable PageHashes validTable() {
        return ifValid(table());
    }

    private static @Nullable PageHashes ifValid(@Nullable PageHashes table) {
        return table != null && table.isValid() ? table : null;
    }

    private void ensureTable() {
        PageHashes table = table();
        if (table != null) {
            table.ensure(this::hashAt);
        }
    }

    /** Comes before a change, as the undo would have to save a set that is packed afterwards. */
    private @Nullable PageHashes tableForChange() {
        PageHashes table = table();
        if (table != null) {
            table.ensure(this::hashAt);
        }
        return ifValid(table);
    }

    /** Two copies of an element differ in their hashes if these depend on identity. */
    private long hashAt(int index) {
        ElementHash function = ElementHash.of(type);
        long hash = function.hash(elements.decode(index));
        return function.isOwn() || hash == function.hash(elements.decode(index)) ? hash : ElementHash.NONE;
    }

    private int indexOf(@Nullable Object element, @Nullable PageHashes table) {
        long hash = table == null ? ElementHash.NONE : ElementHash.of(type).hash(element);
        if (table != null && hash != ElementHash.NONE) {
            return element instanceof Number number && holdsBareNumbers() ? table.findNumber(hash, number.longValue())
                    : table.find(hash, index -> Objects.equals(element, elements.peek(index)));
        } else if (elements instanceof TrackingList) {
            return elements.indexOf(element);
        }
        for (int index = 0, size = size(); index < size; index++) {
            if (Objects.equals(element, elements.get(index))) {
                return index;
            }
        }
        return -1;
    }

    /** Whether the elements are objects that equal only themselves, so that a search needs to read none. */
    private boolean holdsIdentities() {
        return elements instanceof TrackingList && ElementHash.of(type).hashesIdentity();
    }

    private boolean holdsBareNumbers() {
        return type == Integer.class ? elements.row() instanceof RowIntList
                : type == Long.class && elements.row() instanceof RowLongList;
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return indexOf(element, validTable()) >= 0;
    }

    @Override
    public Iterator<E> iterator() {
        return new Iterator<>() {
            private final Iterator<E> cursor = elements.iterator();
            private int next;

            @Override
            public boolean hasNext() {
                return cursor.hasNext();
            }

            @Override
            public E next() {
                E element = cursor.next();
                next++;
                return element;
            }

            @Override
            public void remove() {
                takeOut(next - 1, cursor::remove);
                next--;
                ensureTable();
            }
        };
    }

    @Override
    public Spliterator<E> spliterator() {
        return Spliterators.spliterator(this, Spliterator.DISTINCT | Spliterator.ORDERED);
    }

    @Override
    public boolean add(E element) {
        PageHashes large = table();
        if (indexOf(element, ifValid(large)) >= 0) {
            return false;
        }
        PageHashes table = large == null ? null : tableForChange();
        elements.add(element);
        appended++;
        if (table != null) {
            table.added(size() - 1, hashAt(size() - 1));
        }
        ensureTable();
        return true;
    }

    @Override
    public boolean addAll(Collection<? extends E> added) {
        if (isSlowToSearchFor(added)) {
            if (containsAll(added)) {
                return false;
            }
            ensureTable();
        }
        if (added.size() <= ListView.FEW || validTable() != null || holdsIdentities()) {
            return super.addAll(added);
        }
        ElementHash function = ElementHash.of(type);
        List<E> all = new ArrayList<>(elements);
        int before = all.size();
        all.addAll(added);
        // A class with equals but without hashCode shows that only once an element is stored.
        if (before == 0) {
            elements.add(all.getFirst());
        }
        boolean hashed = hashAt(0) != ElementHash.NONE;
        Map<Long, List<E>> seen = new HashMap<>();
        for (int i = 0, stored = size(); i < all.size(); i++) {
            E element = all.get(i);
            List<E> alike = seen.computeIfAbsent(hashed ? function.hash(element) : 0, _ -> new ArrayList<>(1));
            if (i < stored || (!alike.contains(element) && elements.add(element))) {
                alike.add(element);
            }
        }
        appended += size() - before;
        if (size() > before) {
            ensureTable();
        }
        return size() > before;
    }

    @Override
    public boolean remove(@Nullable Object element) {
        int index = indexOf(element, validTable());
        if (index >= 0) {
            takeOut(index, () -> elements.removeRange(index, index + 1));
            ensureTable();
        }
        return index >= 0;
    }

    /** Runs a change that removes or replaces an element, and takes that out of the table. */
    private void takeOut(int index, Runnable change) {
        PageHashes table = tableForChange();
        if (table == null || index < 0 || index >= size()) {
            change.run();
            return;
        }
        long hash = hashAt(index);
        int slot = table.slot(index, hash);
        change.run();
        table.removed(slot, hash);
    }

    @Override
    public boolean removeIf(Predicate<? super E> filter) {
        BitSet removed = elements.matching(filter);
        if (removed.isEmpty()) {
            return false;
        }
        if (removed.cardinality() > size() / 4 || tableForChange() == null) {
            elements.removeEach(removed);
        } else {
            for (int i = removed.length() - 1; i >= 0; i = removed.previousSetBit(i - 1)) {
                int index = i;
                takeOut(index, () -> elements.removeRange(index, index + 1));
            }
        }
        ensureTable();
        return true;
    }

    /** Unlike {@link AbstractSet}, it never searches a long list once for each element. */
    @Override
    public boolean removeAll(Collection<?> removed) {
        if (removed instanceof Set && removed.size() >= size()) {
            return removeIf(removed::contains);
        }
        if (isSlowToSearchFor(removed)) {
            return removeIf(new HashSet<>(removed)::contains);
        }
        boolean changed = false;
        for (Object element : new ArrayList<>(removed)) {
            changed |= remove(element);
        }
        return changed;
    }

    @Override
    public boolean retainAll(Collection<?> kept) {
        return removeIf(Predicate.not(kept::contains));
    }

    @Override
    public boolean containsAll(Collection<?> others) {
        if (!isSlowToSearchFor(others)) {
            return super.containsAll(others);
        }
        Set<Object> missing = new HashSet<>(others);
        elements.forEach(missing::remove);
        return missing.isEmpty();
    }

    private boolean isSlowToSearchFor(Collection<?> others) {
        return others.size() > ListView.FEW && table() != null && validTable() == null && hashAt(0) != ElementHash.NONE;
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
        if (mayRepeat(assigned)) {
            BitSet all = new BitSet();
            all.set(0, elements.count());
            var _ = new RepeatedElements(elements, this::hashAt, all).remove(null);
        }
        if (elements.row() instanceof StoredCollection stored && stored.isLarge()) { // the view may be detached
            stored.hashes(ElementHash.of(type).stamp()).ensure(this::hashAt);
        }
    }

    /** A set may compare by identity or by a comparator, and its mutable elements may have changed. */
    private boolean mayRepeat(@Nullable Collection<?> assigned) {
        return elements.count() > 1 && !holdsIdentities()
                && (elements instanceof TrackingList || !(assigned instanceof HashSet || assigned instanceof SetView));
    }

    public void flush() {
        if (!(elements instanceof TrackingList<E> tracking)) {
            return;
        }
        boolean hasTable = validTable() != null;
        BitSet suspects = new BitSet();
        tracking.flush((element, index) -> {
            suspects.set(index, isOtherThanStored(element, index));
            if (hasTable) {
                rewrite(element, index);
            } else {
                elements.write(index, element);
            }
        });
        for (int index = Math.max(0, size() - appended); index < size(); index++) {
            suspects.set(index, suspects.get(index) || isOtherThanStored(elements.peek(index), index));
        }
        if (hasTable || !suspects.isEmpty()) {
            ensureTable();
        }
        if (new RepeatedElements(elements, this::hashAt, suspects).remove(validTable())) {
            ensureTable();
        }
    }

    /** An element whose copies do not even equal each other can equal no other element. */
    private boolean isOtherThanStored(@Nullable E element, int index) {
        if (holdsIdentities()) {
            return false;
        }
        E stored = elements.decode(index);
        return !Objects.equals(element, stored) && Objects.equals(stored, elements.decode(index));
    }

    private void rewrite(E element, int index) {
        takeOut(index, () -> elements.write(index, element));
        PageHashes table = validTable();
        if (table != null) {
            table.added(index, hashAt(index));
        }
    }
}
