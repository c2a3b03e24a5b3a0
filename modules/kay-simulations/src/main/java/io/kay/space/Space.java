package io.kay.space;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

import io.kay.api.Internal;
import io.kay.internal.space.Cells;
import io.kay.internal.space.Content;
import io.kay.internal.space.Geometry;
import io.kay.internal.space.Layout;
import io.kay.internal.space.Pair;
import io.kay.internal.space.Puts;
import io.kay.internal.space.SharedSpace;
import io.kay.internal.space.Templates;

/**
 * A {@link Grid} or a {@link Plane}, in which agents leave small records for their neighbours. The components of a record
 * are primitives and enums.
 *
 * <p>A run says which of its phases <em>fill</em> a space. Only such a phase can put. When it has ended, what it has put
 * on all machines replaces the whole content. Until then, each handler sees the former content. A put cannot be undone,
 * so the phase fails if a handler that has put is undone, as are those that throw or take part in a transaction.
 *
 * <p>The records come in an order that depends on no thread or machine: row after row, in a row by x and then y, and at
 * one place by their components, from the first to the last, each in its natural order. The rows of a plane are bands
 * that are at least as high as its usual radius.
 *
 * <p>Any thread may read a space. A read that overlaps the replacement of the content throws a
 * {@link java.util.ConcurrentModificationException}. That never happens to the phases and records of its run.
 *
 * @param <T> the type of the records
 */
public abstract non-sealed class Space<T extends Record> implements Fillable {

    final Class<T> type;
    final Geometry geometry;
    final Cells cells;
    final Puts puts;
    private final int stride;
    private final Content content;

    Space(Class<T> type, Geometry geometry, Layout layout) {
        this.type = type;
        this.geometry = geometry;
        this.stride = layout.stride();
        this.cells = new Cells(name(type, geometry), geometry, stride);
        this.content = new Content(name(type, geometry), geometry, layout, cells);
        this.puts = content.next();
    }

    /** {@code (Space, double x, double y, double radius) Iterable}: the constructor of a layout's cursors. */
    static MethodHandle cursors(Layout layout) {
        return Templates.copy(MethodHandles.lookup(), Cursor.class,
                methodType(Iterable.class, Space.class, double.class, double.class, double.class), layout);
    }

    private static String name(Class<?> type, Geometry geometry) {
        return (geometry.isGrid() ? "the Grid<" : "the Plane<") + type.getSimpleName() + ">";
    }

    /** {@return the number of all records that the space shows} */
    public final int size() {
        int version = cells.version();
        int size = cells.size();
        cells.requireUnchanged(version);
        return size;
    }

    @Internal
    @Override
    public final SharedSpace shared() {
        return content;
    }

    /** Counts the records within a radius of a place that is checked and wrapped. */
    final int countWithin(double x, double y, double radius) {
        int version = cells.version();
        long columns = geometry.span(geometry.columns(), x, radius);
        long rows = geometry.span(geometry.rows(), y, radius);
        boolean mayCross = geometry.mayCross(columns, rows);
        int count = 0;
        for (int strip = geometry.strips(columns, rows) - 1; strip >= 0; strip--) {
            long entries = cells.strip(columns, rows, strip);
            int first = Pair.first(entries);
            int end = Pair.second(entries);
            count += geometry.isGrid() ? end - first : countWithin(first, end, x, y, radius, mayCross);
        }
        cells.requireUnchanged(version);
        return count;
    }

    private int countWithin(int first, int end, double x, double y, double radius, boolean mayCross) {
        int count = 0;
        for (int at = first; at < end; at += Long.SIZE) {
            count += Long.bitCount(
                    geometry.within(cells.words(), stride, at, Math.min(end - at, Long.SIZE), x, y, radius, mayCross));
        }
        return count;
    }

    /** Makes what {@code near} gives for the entry that begins at a word, seen from a place. */
    abstract Object neighbor(long[] words, int at, double x, double y, boolean mayCross, T value);

    final IllegalArgumentException negative(Number radius) {
        return new IllegalArgumentException("The radius " + radius + " cannot be used in " + name(type, geometry)
                + "; it must be 0 or more");
    }

    final IllegalArgumentException outside(Number x, Number y, String inside) {
        return new IllegalArgumentException("The place (" + x + ", " + y + ") lies outside " + name(type, geometry)
                + "; " + inside);
    }

    @Override
    public final String toString() {
        return name(type, geometry) + ", " + content.description();
    }
}
