package io.kay.space;

import java.util.ArrayList;
import java.util.List;

/** Does to a space what a run does. */
final class Fills {

    private Fills() {}

    static void fill(Fillable space, Runnable phase) {
        space.shared().open();
        phase.run();
        space.shared().seal();
        space.shared().show(List.of());
    }

    static <T> Plane.Neighbor<T> neighbor(double dx, double dy, T value) {
        return new Plane.Neighbor<>(dx, dy, Math.sqrt(dx * dx + dy * dy), value);
    }

    static <N> List<N> list(Iterable<N> neighbors) {
        List<N> all = new ArrayList<>();
        neighbors.forEach(all::add);
        return all;
    }
}
