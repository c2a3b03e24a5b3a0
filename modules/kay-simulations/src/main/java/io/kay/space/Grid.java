package io.kay.space;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

import io.kay.internal.space.Geometry;
import io.kay.internal.space.Layout;
import io.kay.internal.space.Pair;
import io.kay.internal.space.Templates;

/**
 * A {@link Space} of cells, each of which holds any number of records. Columns and rows are numbered from 0. Unless the
 * grid is {@linkplain #wrapped wrapped}, nothing can be put outside it, and a cell outside it is empty.
 *
 * {@snippet :
 * record Ticket(int lot) {}
 *
 * grid.put(x, y, ticket);                         // in a phase that fills the grid
 * boolean eats = grid.rank(x, y, ticket) == 0;    // in a later phase
 * }
 *
 * @param <T> the type of the records
 */
public abstract class Grid<T extends Record> extends Space<T> {

    private static final int OUTSIDE = -1;
    private static final ClassValue<MethodHandle> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected MethodHandle computeValue(Class<?> type) {
            Layout layout = Layout.of(type, Geometry.GRID_BITS);
            return Templates.copy(MethodHandles.lookup(), TypedGrid.class,
                    methodType(Grid.class, Class.class, Geometry.class), layout, cursors(layout));
        }
    };

    private final int columns;
    private final int rows;

    /**
     * A record, and where it lies. In a wrapped grid, the offsets are those of the shortest way.
     *
     * @param <T> the type of the record
     * @param dx its column, less the one that was asked for
     * @param dy its row, less the one that was asked for
     * @param value what was put
     */
    public record Neighbor<T>(int dx, int dy, T value) {}

    Grid(Class<T> type, Geometry geometry, Layout layout) {
        super(type, geometry, layout);
        this.columns = geometry.columns().cells();
        this.rows = geometry.rows().cells();
    }

    /**
     * Makes an empty grid.
     *
     * @param <T> the type of the records
     * @param type a record whose components are primitives and enums
     * @param columns the number of cells from left to right
     * @param rows the number of cells from top to bottom
     * @return the grid
     * @throws IllegalArgumentException if a component has another type, or the cells are not 1 to 2<sup>28</sup>
     */
    public static <T extends Record> Grid<T> of(Class<T> type, int columns, int rows) {
        return of(type, Geometry.ofGrid(columns, rows));
    }

    @SuppressWarnings("unchecked") // the constructor gets the type
    private static <T extends Record> Grid<T> of(Class<T> type, Geometry geometry) {
        try {
            return (Grid<T>) CONSTRUCTORS.get(type).invokeExact(type, geometry);
        } catch (Throwable thrown) {
            throw Templates.unchecked(thrown);
        }
    }

    /** {@return a new, empty grid of this size whose opposite edges are joined} All its methods wrap their coordinates. */
    public final Grid<T> wrapped() {
        return of(type, geometry.wrapped());
    }

    /** {@return the number of cells from left to right} */
    public final int columns() {
        return columns;
    }

    /** {@return the number of cells from top to bottom} */
    public final int rows() {
        return rows;
    }

    /**
     * {@return a column modulo the number of columns}
     *
     * @param x any number
     */
    public final int wrapX(int x) {
        return x >= 0 && x < columns ? x : Math.floorMod(x, columns);
    }

    /**
     * {@return a row modulo the number of rows}
     *
     * @param y any number
     */
    public final int wrapY(int y) {
        return y >= 0 && y < rows ? y : Math.floorMod(y, rows);
    }

    /**
     * Adds a record to a cell. It is seen once the running phase has ended.
     *
     * @param x the column
     * @param y the row
     * @param value the record
     * @throws IllegalArgumentException if the cell lies outside the grid
     * @throws IllegalStateException if no phase that fills this grid is running, or in a transaction
     */
    public abstract void put(int x, int y, T value);

    /**
     * Finds the records in a square of cells, each once and in {@linkplain Space the order of the space}. In an enhanced
     * {@code for} loop, the JIT makes no object for them.
     *
     * @param x the column of the middle
     * @param y the row of the middle
     * @param radius 0 for that cell alone, 1 for it and the eight around it, and so on
     * @return the records, with their offsets
     * @throws IllegalArgumentException if the radius is negative
     */
    public abstract Iterable<Neighbor<T>> near(int x, int y, int radius);

    /**
     * Counts the records of a cell that come before a given one, by their components. If all agents in a cell have put a
     * random number, the one with rank 0 has won that lottery. Equal records have the same rank.
     *
     * @param x the column
     * @param y the row
     * @param value a record, which need not be in the cell
     * @return from 0 to the {@linkplain #count(int, int) count} of the cell
     */
    public abstract int rank(int x, int y, T value);

    /**
     * {@return the number of records in a cell}
     *
     * @param x the column
     * @param y the row
     */
    public final int count(int x, int y) {
        int version = cells.version();
        long entries = entries(x, y);
        cells.requireUnchanged(version);
        return Pair.second(entries) - Pair.first(entries);
    }

    /**
     * {@return the number of records that {@link #near} finds} Its time does not depend on that number.
     *
     * @param x the column of the middle
     * @param y the row of the middle
     * @param radius 0 for that cell alone, 1 for it and the eight around it, and so on
     * @throws IllegalArgumentException if the radius is negative
     */
    public final int count(int x, int y, int radius) {
        return countWithin(geometry.columns().place(x), geometry.rows().place(y), checked(radius));
    }

    final int checked(int radius) {
        if (radius < 0) {
            throw negative(radius);
        }
        return radius;
    }

    /** See {@link io.kay.internal.space.Cells#entries}. */
    final long entries(int x, int y) {
        int cell = cell(x, y);
        return cell == OUTSIDE ? 0 : cells.entries(cell);
    }

    final int cellInside(int x, int y) {
        int cell = cell(x, y);
        if (cell == OUTSIDE) {
            throw outside(x, y, "keep x below " + columns + ", y below " + rows + " and both at 0 or more, or make it"
                    + " wrapped()");
        }
        return cell;
    }

    private int cell(int x, int y) {
        if (x >= 0 && x < columns && y >= 0 && y < rows) {
            return y * columns + x;
        }
        return geometry.columns().isWrapped() ? wrapY(y) * columns + wrapX(x) : OUTSIDE;
    }

    @Override
    final Object neighbor(long[] words, int at, double x, double y, boolean mayCross, T value) {
        int cell = Pair.first(words[at]);
        return new Neighbor<>((int) geometry.columns().offset(x, cell % columns, mayCross),
                (int) geometry.rows().offset(y, Math.floorDiv(cell, columns), mayCross), value);
    }
}
