package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Shows a list or map as {@link StateReader} does, but reads each element only when it is asked for. So a collection of
 * any size needs no heap. A view is valid until the value changes or moves. One thread.
 */
public final class StoredElements {

    /** Values up to this size are cheaper to read whole. */
    private static final int SMALL_BYTES = 32 << 10;

    private StoredElements() {}

    /** A view of a field of a row; null unless that is a large list or map. */
    public static @Nullable Object ifLarge(Tails tails, MemorySegment chunk, long row, StateField field) {
        return isCollection(field) ? ifLarge(field, tails.elements(chunk, row, field)) : null;
    }

    /** The same for the state before the current or last handler call. */
    public static @Nullable Object ifLargeBefore(Tails tails, MemorySegment chunk, long row, StateField field) {
        TailUndo.Image undo = isCollection(field) ? tails.lastUndo(chunk, row, field) : null;
        return undo == null ? ifLarge(tails, chunk, row, field)
                : undo.used() <= SMALL_BYTES ? null : ifLarge(field, undo.before(tails.elements(chunk, row, field)));
    }

    private static boolean isCollection(StateField field) {
        return field.hasTail() && field.kind().compareTo(FieldKind.STRING) < 0 && field.form() == null
                && !field.mayBeAbsent();
    }

    private static @Nullable Object ifLarge(StateField field, Elements elements) {
        return elements.bytes > SMALL_BYTES ? of(field, elements, 0, elements.count()) : null;
    }

    /** A view of a range. That of a map finds a key only by a search. */
    static Object of(StateField field, Elements elements, int from, int to) {
        List<Object> range = new Range(field, elements, from, to - from);
        return StateReader.growing(field, new byte[0]) instanceof Map ? asMap(range, range.size()) : range;
    }

    /** A map of some entries with distinct keys. */
    @SuppressWarnings("unchecked") // the caller says so
    public static Map<Object, Object> asMap(Iterable<?> entries, int size) {
        return new AbstractMap<>() {
            @Override
            public Set<Map.Entry<Object, Object>> entrySet() {
                return new AbstractSet<>() {
                    @Override
                    public int size() { return size; }

                    @Override
                    public Iterator<Map.Entry<Object, Object>> iterator() {
                        return ((Iterable<Map.Entry<Object, Object>>) entries).iterator();
                    }
                };
            }
        };
    }

    /** The elements of a list, or the entries of a map. */
    private static final class Range extends AbstractList<Object> implements RandomAccess {

        private final StateField field;
        private final Elements elements;
        private final int from;
        private final int size;

        Range(StateField field, Elements elements, int from, int size) {
            this.field = field;
            this.elements = elements;
            this.from = from;
            this.size = size;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public Object get(int index) {
            int at = from + Objects.checkIndex(index, size);
            Object one = StateReader.growing(field, elements.flat(at, at + 1));
            return one instanceof Map<?, ?> map ? map.entrySet().iterator().next() : ((List<?>) one).getFirst();
        }
    }
}
