package io.kay.space;

import io.kay.api.Internal;
import io.kay.internal.space.Content;
import io.kay.internal.space.Geometry;
import io.kay.internal.space.Numbers;
import io.kay.internal.space.Pair;
import io.kay.internal.space.Puts;
import io.kay.internal.space.SharedSpace;

/**
 * An {@code int} in each cell of a grid, such as the height of the grass. It is 0 at first, and outlasts the ticks.
 * Columns and rows are numbered from 0.
 *
 * <p>As with a {@link Space}, only a phase that fills the layer can put, and a put cannot be undone. When that phase has
 * ended, the puts of all machines are combined with the numbers of their cells. Until then, each handler sees the former
 * numbers. Any thread may read; outside the phases and records of the run, it may see only some puts of a phase.
 */
public final class Layer implements Fillable {

    private static final String NAME = "the Layer";

    private final int columns;
    private final int rows;
    private final Numbers numbers;
    private final Content content;
    private final Puts puts;

    private Layer(int columns, int rows, boolean sums) {
        Geometry geometry = Geometry.ofGrid(columns, rows);
        this.columns = columns;
        this.rows = rows;
        this.numbers = new Numbers(columns * rows, sums);
        this.content = new Content(NAME, geometry, numbers);
        this.puts = content.next();
    }

    /**
     * Makes a layer in which a put adds to its cell. A sum overflows as that of two ints does.
     *
     * @param columns the number of cells from left to right
     * @param rows the number of cells from top to bottom
     * @return the layer
     * @throws IllegalArgumentException if the cells are not 1 to 2<sup>28</sup>
     */
    public static Layer ofSums(int columns, int rows) {
        return new Layer(columns, rows, true);
    }

    /**
     * Makes a layer in which a cell keeps the greatest of 0 and all that was put into it.
     *
     * @param columns the number of cells from left to right
     * @param rows the number of cells from top to bottom
     * @return the layer
     * @throws IllegalArgumentException if the cells are not 1 to 2<sup>28</sup>
     */
    public static Layer ofMaxima(int columns, int rows) {
        return new Layer(columns, rows, false);
    }

    /** {@return the number of cells from left to right} */
    public int columns() {
        return columns;
    }

    /** {@return the number of cells from top to bottom} */
    public int rows() {
        return rows;
    }

    /**
     * Combines a number with that of a cell, once the running phase has ended.
     *
     * @param x the column
     * @param y the row
     * @param number what is added, or what the cell is raised to
     * @throws IllegalArgumentException if the cell lies outside the layer
     * @throws IllegalStateException if no phase that fills this layer is running, or in a transaction
     */
    public void put(int x, int y, int number) {
        int cell = cell(x, y);
        long[] page = puts.page(cell);
        int at = Puts.end(page);
        page[at] = Pair.of(cell, number);
        Puts.end(page, at + 1);
    }

    /**
     * {@return the number in a cell}
     *
     * @param x the column
     * @param y the row
     * @throws IllegalArgumentException if the cell lies outside the layer
     */
    public int get(int x, int y) {
        return numbers.get(cell(x, y));
    }

    private int cell(int x, int y) {
        if (x < 0 || x >= columns || y < 0 || y >= rows) {
            throw outside(x, y);
        }
        return y * columns + x;
    }

    private IllegalArgumentException outside(int x, int y) {
        return new IllegalArgumentException("The place (" + x + ", " + y + ") lies outside " + NAME + "; keep x below "
                + columns + ", y below " + rows + " and both at 0 or more");
    }

    @Internal
    @Override
    public SharedSpace shared() {
        return content;
    }

    @Override
    public String toString() {
        return NAME + ", " + content.description();
    }
}
