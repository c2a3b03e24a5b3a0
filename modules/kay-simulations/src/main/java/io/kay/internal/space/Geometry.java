package io.kay.internal.space;

/**
 * The cells of a space, which are numbered row by row, and where an entry lies. An entry is a few words, which begin
 * with its place:
 *
 * <pre>
 * grid    | cell: 32 bits | components ...
 * plane   | x: 64 bits | y: 64 bits | components ...
 * </pre>
 */
public record Geometry(Axis columns, Axis rows, boolean isGrid) {

    public static final int GRID_BITS = Integer.SIZE;
    public static final int PLANE_BITS = 2 * Long.SIZE;

    private static final int MOST_CELLS = 1 << 28;
    /** Times the length of a side, this is more than all rounding errors in a distance or in the border of a cell. */
    private static final double SLACK = 0x1p-46;

    /** Refuses a grid with no cells or too many. */
    public static Geometry ofGrid(int columns, int rows) {
        if (columns < 1 || rows < 1 || (long) columns * rows > MOST_CELLS) {
            throw new IllegalArgumentException("A grid cannot have " + columns + " by " + rows + " cells; give it 1 to "
                    + MOST_CELLS + " in all, or use a Plane, which may be larger");
        }
        return new Geometry(Axis.of(columns, columns), Axis.of(rows, rows), true);
    }

    public Geometry wrapped() {
        return new Geometry(columns.wrapped(), rows.wrapped(), isGrid);
    }

    int cells() {
        return columns.cells() * rows.cells();
    }

    /** The cell of a place inside a plane. */
    public int cell(double x, double y) {
        return rows.cell(y) * columns.cells() + columns.cell(x);
    }

    /** The cell of the entry that begins at a word. */
    public int cell(long[] words, int at) {
        return isGrid ? Pair.first(words[at]) : cell(x(words, at), y(words, at));
    }

    /** Of an entry of a plane. */
    public static double x(long[] words, int at) {
        return Double.longBitsToDouble(words[at]);
    }

    /** Of an entry of a plane. */
    public static double y(long[] words, int at) {
        return Double.longBitsToDouble(words[at + 1]);
    }

    /** The {@linkplain Axis#span span} of all cells of an axis that may have something within a radius of a place. */
    public long span(Axis axis, double at, double radius) {
        return axis.span(at, isGrid ? radius : radius + SLACK * (axis.length() + radius));
    }

    /** Whether the way to something within two spans may lead across an edge. Most queries are spared that test. */
    public boolean mayCross(long ofColumns, long ofRows) {
        return columns.mayCross(ofColumns) || rows.mayCross(ofRows);
    }

    /** In how many {@linkplain Cells#strip strips} two spans have their cells: one in each row, or two across an edge. */
    public int strips(long ofColumns, long ofRows) {
        return Pair.second(ofColumns) == 0 ? 0 : Pair.second(ofRows) * (beyond(columns, ofColumns) > 0 ? 2 : 1);
    }

    /** The first cell of a strip, and the one after its last. The strips are numbered in the order of their cells. */
    long strip(long ofColumns, long ofRows, int strip) {
        int atLeft = beyond(columns, ofColumns);
        int atTop = beyond(rows, ofRows);
        int nth = atLeft > 0 ? strip / 2 : strip;
        int rowStart = columns.cells() * (nth < atTop ? nth : Pair.first(ofRows) + nth - atTop);
        if (atLeft > 0 && strip % 2 == 0) {
            return Pair.of(rowStart, rowStart + atLeft);
        }
        int first = rowStart + Pair.first(ofColumns);
        return Pair.of(first, first + Pair.second(ofColumns) - atLeft);
    }

    /** How many cells of a span lie across the edge. */
    private static int beyond(Axis axis, long span) {
        return Math.max(0, Pair.first(span) + Pair.second(span) - axis.cells());
    }

    /**
     * One bit for each of 1 to 64 entries of a strip, set if it lies within the radius. No branch depends on the distance,
     * as the processor would often guess it wrong.
     */
    public long within(long[] words, int stride, int first, int count, double x, double y, double radius,
            boolean mayCross) {
        long all = -1L >>> -count;
        if (isGrid) {
            return all;
        }
        double limit = radius * radius;
        long outside = 0;
        for (int at = (first + count - 1) * stride, end = first * stride; at >= end; at -= stride) {
            double dx = columns.offset(x, x(words, at), mayCross);
            double dy = rows.offset(y, y(words, at), mayCross);
            outside = (outside << 1) | (Double.doubleToRawLongBits(limit - (dx * dx + dy * dy)) >>> (Long.SIZE - 1));
        }
        return all & ~outside;
    }
}
