package io.kay.internal.space;

/**
 * One direction of a space, divided into cells of equal size.
 *
 * @param scale the cells for each unit of length
 * @param half the distance beyond which the way across the edge is shorter; infinite unless the edges are joined
 */
public record Axis(double length, int cells, double scale, double half) {

    public static Axis of(double length, int cells) {
        return new Axis(length, cells, cells / length, Double.POSITIVE_INFINITY);
    }

    Axis wrapped() {
        return new Axis(length, cells, scale, length / 2);
    }

    public boolean isWrapped() {
        return half < length;
    }

    /** The cell of a coordinate from 0 to the length. */
    int cell(double at) {
        return Math.min((int) (at * scale), cells - 1);
    }

    /** Brings a finite coordinate into the range from 0 to below the length. Negative zero becomes zero. */
    public double wrap(double at) {
        if (at >= 0 && at < length) {
            return at + 0.0;
        }
        double rest = at % length;
        double wrapped = rest < 0 ? rest + length : rest + 0.0;
        return wrapped == length ? 0 : wrapped; // the sum is rounded up if the rest is tiny
    }

    /** Wraps a coordinate if the edges are joined. */
    public double place(double at) {
        return isWrapped() ? wrap(at) : at + 0.0;
    }

    /** Whether a joined edge may lie within a {@link #span}. */
    boolean mayCross(long span) {
        return isWrapped() && (Pair.first(span) == 0 || Pair.first(span) + Pair.second(span) >= cells);
    }

    /** The shortest way between two {@linkplain #place places}. It is the direct one unless it {@link #mayCross}. */
    public double offset(double from, double to, boolean mayCross) {
        double offset = to - from;
        return mayCross && Math.abs(offset) > half ? offset - Math.copySign(length, offset) : offset;
    }

    /** The first cell within reach of a place, and the number of such cells. They may go on at cell 0. */
    long span(double at, double reach) {
        long first = (int) Math.floor((at - reach) * scale);
        long last = (int) Math.floor((at + reach) * scale);
        if (first >= 0 && last < cells) {
            return Pair.of((int) first, (int) (last - first) + 1);
        }
        return spanAtEdge(first, last);
    }

    private long spanAtEdge(long first, long last) {
        if (isWrapped()) {
            return last - first + 1 >= cells ? Pair.of(0, cells)
                    : Pair.of(Math.floorMod(first, cells), (int) (last - first) + 1);
        }
        int inside = Math.clamp(first, 0, cells);
        return Pair.of(inside, Math.clamp(last + 1, 0, cells) - inside);
    }
}
