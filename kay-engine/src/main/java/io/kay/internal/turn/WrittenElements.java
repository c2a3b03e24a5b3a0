package io.kay.internal.turn;

import java.lang.foreign.MemorySegment;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Function;
import java.util.function.ToIntFunction;

import io.kay.internal.extension.CallRecorder;
import io.kay.internal.row.ElementChanges;
import io.kay.internal.row.ElementChanges.Splice;
import io.kay.internal.row.Leaves;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StoredElements;
import io.kay.internal.row.Tails;

/** Joins the changes of one call to a large list or map into the part that a recorder is shown. Owner only. */
final class WrittenElements {

    private final Tails tails;
    private final MemorySegment chunk;
    private final long row;
    private final StateField field;
    private final List<Splice> splices;

    WrittenElements(Tails tails, MemorySegment chunk, long row, StateField field) {
        this.tails = tails;
        this.chunk = chunk;
        this.row = row;
        this.field = field;
        this.splices = ElementChanges.ofCall(tails, chunk, row, field);
    }

    CallRecorder.Part part() {
        if (splices.isEmpty()) {
            return new CallRecorder.Part(List.of(), List.of(), 0);
        }
        Splice first = splices.getFirst();
        if (first.added() instanceof Map) {
            return new CallRecorder.Part(entries(Splice::removed), entries(Splice::added), 0);
        }
        return new CallRecorder.Part(new Range(Splice::indexBefore, Splice::removed),
                new Range(Splice::indexAfter, Splice::added), first.indexAfter());
    }

    private Map<?, ?> entries(Function<Splice, Object> side) {
        List<Map<?, ?>> maps = splices.stream().<Map<?, ?>>map(splice -> (Map<?, ?>) side.apply(splice)).toList();
        return maps.size() == 1 ? maps.getFirst()
                : StoredElements.asMap(new Joined(maps), maps.stream().mapToInt(Map::size).sum());
    }

    /** The entries of several maps. The iterator of a stream would read each map whole. */
    private record Joined(List<Map<?, ?>> maps) implements Iterable<Object> {

        @Override
        public Iterator<Object> iterator() {
            return new Iterator<>() {
                private final Iterator<Map<?, ?>> later = maps.iterator();
                private Iterator<?> entries = Collections.emptyIterator();

                @Override
                public boolean hasNext() {
                    while (!entries.hasNext() && later.hasNext()) {
                        entries = later.next().entrySet().iterator();
                    }
                    return entries.hasNext();
                }

                @Override
                public Object next() {
                    var _ = hasNext();
                    return entries.next();
                }
            };
        }
    }

    /** The earlier or later elements from the first change to the last. Those between changes are read on demand. */
    private final class Range extends AbstractList<Object> implements RandomAccess {

        private final int[] starts;
        private final Function<Splice, Object> side;

        Range(ToIntFunction<Splice> start, Function<Splice, Object> side) {
            this.starts = splices.stream().mapToInt(start).toArray();
            this.side = side;
        }

        @Override
        public int size() {
            return starts[starts.length - 1] + ((List<?>) side.apply(splices.getLast())).size() - starts[0];
        }

        @Override
        public Object get(int index) {
            int inList = starts[0] + Objects.checkIndex(index, size());
            int found = Arrays.binarySearch(starts, inList);
            int number = found >= 0 ? found : -found - 2;
            Splice splice = splices.get(number);
            List<?> changed = (List<?>) side.apply(splice);
            int within = inList - starts[number];
            if (within < changed.size()) {
                return changed.get(within);
            }
            int now = splice.indexAfter() + ((List<?>) splice.added()).size() + within - changed.size();
            return ((List<?>) Leaves.range(tails, chunk, row, field, now, now + 1)).getFirst();
        }
    }
}
