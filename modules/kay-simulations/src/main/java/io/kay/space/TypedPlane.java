package io.kay.space;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.Objects;

import io.kay.internal.space.Geometry;
import io.kay.internal.space.Layout;
import io.kay.internal.space.Puts;
import io.kay.internal.space.Templates;

/** The methods of a plane that touch records. Only {@linkplain Templates copies} of this class are used. */
final class TypedPlane<T extends Record> extends Plane<T> {

    private static final Layout LAYOUT = Templates.constant(MethodHandles.lookup(), Layout.class, 0);
    private static final MethodHandle CURSOR = Templates.constant(MethodHandles.lookup(), MethodHandle.class, 1);

    TypedPlane(Class<T> type, Geometry geometry) {
        super(type, geometry, LAYOUT);
    }

    @Override
    public void put(double x, double y, T value) {
        Objects.requireNonNull(value, "value");
        requireInside(x, y);
        double placeX = geometry.columns().place(x);
        double placeY = geometry.rows().place(y);
        long[] page = puts.page(geometry.cell(placeX, placeY));
        int at = Puts.end(page);
        page[at] = Double.doubleToRawLongBits(placeX);
        page[at + 1] = Double.doubleToRawLongBits(placeY);
        for (int word = Geometry.PLANE_BITS / Long.SIZE; word < LAYOUT.stride(); word++) {
            page[at + word] = LAYOUT.word(word, value);
        }
        Puts.end(page, at + LAYOUT.stride());
    }

    @Override
    @SuppressWarnings("unchecked") // the cursor gets its elements from this plane
    public Iterable<Neighbor<T>> near(double x, double y, double radius) {
        requireCircle(x, y, radius);
        try {
            return (Iterable<Neighbor<T>>) CURSOR.invokeExact((Space<T>) this, geometry.columns().place(x),
                    geometry.rows().place(y), radius);
        } catch (Throwable thrown) {
            throw Templates.unchecked(thrown);
        }
    }
}
