package io.kay.space;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

import io.kay.internal.space.Axis;
import io.kay.internal.space.Geometry;
import io.kay.internal.space.Layout;
import io.kay.internal.space.Templates;

/**
 * A continuous {@link Space}: a rectangle from (0, 0) to (width, height), with its edges. Unless it is
 * {@linkplain #wrapped wrapped}, nothing can be put outside it, but one can look at it from there.
 *
 * {@snippet :
 * record Dot(boolean ill) {}
 *
 * plane.put(x, y, new Dot(ill));               // in a phase that fills the plane
 * for (var other : plane.near(x, y, 2)) {      // in a later phase
 *     exposed |= other.value().ill();
 * }
 * }
 *
 * @param <T> the type of the records
 */
public abstract class Plane<T extends Record> extends Space<T> {

    /** Each fill goes through the index of all cells, so a vast plane gets larger ones. */
    private static final int MOST_CELLS = 1 << 24;
    /** A query reads the cells of a row in one piece, so narrow ones cost little and leave fewer records to test. */
    private static final int NARROWER = 8;
    /** Within these bounds, the square of a length neither overflows nor vanishes. */
    private static final double LEAST = 1e-100;
    private static final double MOST = 1e100;
    private static final ClassValue<MethodHandle> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected MethodHandle computeValue(Class<?> type) {
            Layout layout = Layout.of(type, Geometry.PLANE_BITS);
            return Templates.copy(MethodHandles.lookup(), TypedPlane.class,
                    methodType(Plane.class, Class.class, Geometry.class), layout, cursors(layout));
        }
    };

    /**
     * A record, and where it lies. In a wrapped plane, the offsets are those of the shortest way.
     *
     * @param <T> the type of the record
     * @param dx its x, less the one that was asked for
     * @param dy its y, less the one that was asked for
     * @param distance how far away it lies
     * @param value what was put
     */
    public record Neighbor<T>(double dx, double dy, double distance, T value) {}

    Plane(Class<T> type, Geometry geometry, Layout layout) {
        super(type, geometry, layout);
    }

    /**
     * Makes an empty plane.
     *
     * @param <T> the type of the records
     * @param type a record whose components are primitives and enums
     * @param width the extent of x
     * @param height the extent of y
     * @param usualRadius the radius that should be the fastest. It sets the height of the rows, and so the order of the
     *     records. Any other radius works too.
     * @return the plane
     * @throws IllegalArgumentException if a component has another type, or a length is not from 1e-100 to 1e100
     */
    public static <T extends Record> Plane<T> of(Class<T> type, double width, double height, double usualRadius) {
        requireLength("width", width);
        requireLength("height", height);
        requireLength("usual radius", usualRadius);
        double row = Math.max(usualRadius, Math.sqrt(width * height * NARROWER / MOST_CELLS));
        return of(type, new Geometry(axis(width, row / NARROWER), axis(height, row), false));
    }

    private static void requireLength(String name, double length) {
        if (!(length >= LEAST && length <= MOST)) {
            throw new IllegalArgumentException("The " + name + " of a plane cannot be " + length + "; give one from "
                    + LEAST + " to " + MOST);
        }
    }

    private static Axis axis(double length, double cell) {
        return Axis.of(length, (int) Math.clamp(length / cell, 1, MOST_CELLS));
    }

    @SuppressWarnings("unchecked") // the constructor gets the type
    private static <T extends Record> Plane<T> of(Class<T> type, Geometry geometry) {
        try {
            return (Plane<T>) CONSTRUCTORS.get(type).invokeExact(type, geometry);
        } catch (Throwable thrown) {
            throw Templates.unchecked(thrown);
        }
    }

    /** {@return a new, empty plane of this size whose opposite edges are joined} All its methods wrap their coordinates. */
    public final Plane<T> wrapped() {
        return of(type, geometry.wrapped());
    }

    /** {@return the extent of x} */
    public final double width() {
        return geometry.columns().length();
    }

    /** {@return the extent of y} */
    public final double height() {
        return geometry.rows().length();
    }

    /**
     * {@return a coordinate modulo the width, from 0 to below the width}
     *
     * @param x any finite number
     */
    public final double wrapX(double x) {
        return geometry.columns().wrap(x);
    }

    /**
     * {@return a coordinate modulo the height, from 0 to below the height}
     *
     * @param y any finite number
     */
    public final double wrapY(double y) {
        return geometry.rows().wrap(y);
    }

    /**
     * Adds a record at a place. It is seen once the running phase has ended.
     *
     * @param x the first coordinate
     * @param y the second coordinate
     * @param value the record
     * @throws IllegalArgumentException if the place lies outside the plane, or is NaN or infinite
     * @throws IllegalStateException if no phase that fills this plane is running, or in a transaction
     */
    public abstract void put(double x, double y, T value);

    /**
     * Finds the records in a circle, each once and in {@linkplain Space the order of the space}. That includes the rim,
     * and the caller's own record. In an enhanced {@code for} loop, the JIT makes no object for them.
     *
     * @param x the first coordinate of the centre
     * @param y the second coordinate of the centre
     * @param radius 0 or more; infinity finds all records
     * @return the records, with their offsets
     * @throws IllegalArgumentException if a number is NaN, a coordinate infinite, or the radius negative
     */
    public abstract Iterable<Neighbor<T>> near(double x, double y, double radius);

    /**
     * {@return the number of records that {@link #near} finds}
     *
     * @param x the first coordinate of the centre
     * @param y the second coordinate of the centre
     * @param radius 0 or more
     * @throws IllegalArgumentException if a number is NaN, a coordinate infinite, or the radius negative
     */
    public final int count(double x, double y, double radius) {
        requireCircle(x, y, radius);
        return countWithin(geometry.columns().place(x), geometry.rows().place(y), radius);
    }

    final void requireCircle(double x, double y, double radius) {
        requireFinite(x, y);
        if (!(radius >= 0)) {
            throw negative(radius);
        }
    }

    final void requireInside(double x, double y) {
        if (geometry.columns().isWrapped()) {
            requireFinite(x, y);
        } else if (!(x >= 0 && x <= width() && y >= 0 && y <= height())) {
            requireFinite(x, y);
            throw outside(x, y, "keep x from 0 to " + width() + " and y from 0 to " + height()
                    + ", or make it wrapped()");
        }
    }

    private void requireFinite(double x, double y) {
        if (!(Math.abs(x) <= 2 * MOST && Math.abs(y) <= 2 * MOST)) {
            throw outside(x, y, "look for a division by zero or an overflow in the code that has computed it");
        }
    }

    @Override
    final Object neighbor(long[] words, int at, double x, double y, boolean mayCross, T value) {
        double dx = geometry.columns().offset(x, Geometry.x(words, at), mayCross);
        double dy = geometry.rows().offset(y, Geometry.y(words, at), mayCross);
        // The JIT drops an unused root. A method instead would need a real object wherever it is rarely called.
        return new Neighbor<>(dx, dy, Math.sqrt(dx * dx + dy * dy), value);
    }
}
