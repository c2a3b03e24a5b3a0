package io.kay.space;

import java.lang.invoke.MethodHandles;
import java.util.Iterator;
import java.util.NoSuchElementException;

import io.kay.internal.space.Layout;
import io.kay.internal.space.Pair;
import io.kay.internal.space.Templates;

/**
 * Goes through the records near a place: strip by strip, and in each 64 entries at a time. Its methods are small and hand
 * {@code this} to nobody, so that the JIT keeps its fields in registers. Only {@linkplain Templates copies} of this class
 * are used. For one thread.
 */
@SuppressWarnings("IterableAndIterator") // each iterator is a new object, and a second class would need copies too
final class Cursor<T extends Record> implements Iterable<Object>, Iterator<Object> {

    private static final Layout LAYOUT = Templates.constant(MethodHandles.lookup(), Layout.class, 0);

    private final Space<T> space;
    private final double x;
    private final double y;
    private final double radius;
    private int version;
    private long columns;
    private long rows;
    private boolean mayCross;
    private int strips;
    private int strip;
    /** The entries of the present strip that are not tested yet. */
    private int untested;
    private int end;
    /** One bit for each entry from {@link #first} on that is still to be given out. */
    private long found;
    private int first;

    Cursor(Space<T> space, double x, double y, double radius) {
        this.space = space;
        this.x = x;
        this.y = y;
        this.radius = radius;
    }

    @Override
    public Iterator<Object> iterator() {
        Cursor<T> cursor = new Cursor<>(space, x, y, radius);
        cursor.version = space.cells.version();
        cursor.columns = space.geometry.span(space.geometry.columns(), x, radius);
        cursor.rows = space.geometry.span(space.geometry.rows(), y, radius);
        cursor.mayCross = space.geometry.mayCross(cursor.columns, cursor.rows);
        cursor.strips = space.geometry.strips(cursor.columns, cursor.rows);
        return cursor;
    }

    @Override
    public boolean hasNext() {
        while (found == 0) {
            if (untested < end) {
                first = untested;
                untested = Math.min(end, first + Long.SIZE);
                found = space.geometry.within(space.cells.words(), LAYOUT.stride(), first, untested - first, x, y,
                        radius, mayCross);
            } else if (strip < strips) {
                long entries = space.cells.strip(columns, rows, strip++);
                untested = Pair.first(entries);
                end = Pair.second(entries);
            } else {
                space.cells.requireUnchanged(version);
                return false;
            }
        }
        return true;
    }

    @Override
    @SuppressWarnings("unchecked") // the layout is that of the space's type
    public Object next() {
        if (found == 0 && !hasNext()) {
            throw new NoSuchElementException();
        }
        int at = (first + Long.numberOfTrailingZeros(found)) * LAYOUT.stride();
        found &= found - 1;
        space.cells.requireSame(version);
        long[] words = space.cells.words();
        return space.neighbor(words, at, x, y, mayCross, (T) LAYOUT.read(words, at));
    }
}
