package io.kay.spring.boot.actuate.endpoint;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.spring.boot.actuate.endpoint.DataRequest.Spread;
import io.kay.spring.boot.actuate.endpoint.DataRequest.Swept;

/** The finite values of a column, merged from the quantiles of its domains. */
final class Distribution {

    /**
     * What the header of a picture says of them.
     *
     * @param unset instances with NaN, an absent value, or an alarm that is not set
     */
    record Figures(long unset, @Nullable Double min, @Nullable Double p50, @Nullable Double p99,
            @Nullable Double max) {}

    /** A value, and the number of instances that it stands for. */
    private record Point(double value, double weight) {}

    /** An outlier is further from the bulk of the values than this many times its width. */
    private static final int FENCE = 50;

    /** Makes up for the rounding in a sum of weights. */
    private static final double SLACK = 1e-9;

    private final List<Point> points = new ArrayList<>();
    private final double min;
    private final double max;
    private long values;
    private long unset;

    Distribution(List<Swept> sweeps) {
        min = sweeps.stream().mapToDouble(Swept::lowest).filter(Double::isFinite).min().orElse(Double.NaN);
        max = sweeps.stream().mapToDouble(Swept::highest).filter(Double::isFinite).max().orElse(Double.NaN);
        for (Swept sweep : sweeps) {
            Spread spread = sweep.spread();
            values += spread.values();
            unset += spread.unset();
            double weight = (double) spread.values() / spread.quantiles().size();
            spread.quantiles().forEach(value -> points.add(new Point(value, weight)));
        }
        points.sort(Comparator.comparingDouble(Point::value));
    }

    Figures figures() {
        return new Figures(unset, present(min), present(atRank(0.5 * values)), present(atRank(0.99 * values)),
                present(max));
    }

    private static @Nullable Double present(double value) {
        return Double.isNaN(value) ? null : value;
    }

    /** The lowest value, or with {@code trim} that of the bulk if the lowest is an outlier; 0 without values. */
    double from(boolean trim) {
        return trim && isOutlier(low() - min) ? low() : Double.isNaN(min) ? 0 : min;
    }

    double to(boolean trim) {
        return trim && isOutlier(max - high()) ? high() : Double.isNaN(max) ? 0 : max;
    }

    private boolean isOutlier(double distance) {
        return high() > low() && distance > FENCE * (high() - low());
    }

    /** The bulk lacks one value in a hundred at each end, and at least one. */
    private double low() {
        return atRank(Math.max(1, Math.floor(0.01 * values)) + 1);
    }

    private double high() {
        return atRank(values - Math.max(1, Math.floor(0.01 * values)));
    }

    /** The lowest value that this many instances do not exceed; NaN if there is none. */
    private double atRank(double rank) {
        double seen = 0;
        for (Point point : points) {
            seen += point.weight();
            if (seen >= rank * (1 - SLACK)) {
                return point.value();
            }
        }
        return Double.NaN;
    }
}
