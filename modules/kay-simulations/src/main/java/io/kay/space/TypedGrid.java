package io.kay.space;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.Objects;

import io.kay.internal.space.Geometry;
import io.kay.internal.space.Layout;
import io.kay.internal.space.Pair;
import io.kay.internal.space.Puts;
import io.kay.internal.space.Templates;

/** The methods of a grid that touch records. Only {@linkplain Templates copies} of this class are used. */
final class TypedGrid<T extends Record> extends Grid<T> {

    private static final Layout LAYOUT = Templates.constant(MethodHandles.lookup(), Layout.class, 0);
    private static final MethodHandle CURSOR = Templates.constant(MethodHandles.lookup(), MethodHandle.class, 1);

    TypedGrid(Class<T> type, Geometry geometry) {
        super(type, geometry, LAYOUT);
    }

    @Override
    public void put(int x, int y, T value) {
        Objects.requireNonNull(value, "value");
        int cell = cellInside(x, y);
        long[] page = puts.page(cell);
        int at = Puts.end(page);
        page[at] = ((long) cell << Geometry.GRID_BITS) | LAYOUT.word(0, value);
        for (int word = 1; word < LAYOUT.stride(); word++) {
            page[at + word] = LAYOUT.word(word, value);
        }
        Puts.end(page, at + LAYOUT.stride());
    }

    @Override
    @SuppressWarnings("unchecked") // the cursor gets its elements from this grid
    public Iterable<Neighbor<T>> near(int x, int y, int radius) {
        try {
            return (Iterable<Neighbor<T>>) CURSOR.invokeExact((Space<T>) this, geometry.columns().place(x),
                    geometry.rows().place(y), (double) checked(radius));
        } catch (Throwable thrown) {
            throw Templates.unchecked(thrown);
        }
    }

    @Override
    public int rank(int x, int y, T value) {
        int version = cells.version();
        long entries = entries(x, y);
        int low = Pair.first(entries);
        for (int high = Pair.second(entries); low < high;) {
            int middle = (low + high) >>> 1;
            if (isBefore(cells.words(), middle * LAYOUT.stride(), value)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        cells.requireUnchanged(version);
        return low - Pair.first(entries);
    }

    private static boolean isBefore(long[] words, int at, Object value) {
        int order = Integer.compareUnsigned(Pair.second(words[at]), Pair.second(LAYOUT.word(0, value)));
        for (int word = 1; order == 0 && word < LAYOUT.stride(); word++) {
            order = Long.compareUnsigned(words[at + word], LAYOUT.word(word, value));
        }
        return order < 0;
    }
}
