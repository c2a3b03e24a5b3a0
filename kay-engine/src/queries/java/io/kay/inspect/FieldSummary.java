package io.kay.inspect;

import java.lang.foreign.MemorySegment;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.internal.query.pass.BackgroundScan;
import io.kay.internal.query.result.RowSink;
import io.kay.internal.row.Tails;

/** Statistics of one field. The first pass finds the range of the values, the second fills the histogram. */
final class FieldSummary extends RowSink {

    private final String type;
    private final NumericField field;
    private final int buckets;

    private final DoubleSummaryStatistics values = new DoubleSummaryStatistics();
    private long notNumbers;
    private double lowest = Double.POSITIVE_INFINITY;
    private double highest = Double.NEGATIVE_INFINITY;
    private @Nullable Histogram histogram;

    FieldSummary(String type, NumericField field, int buckets) {
        this.type = type;
        this.field = field;
        this.buckets = buckets;
    }

    CompletableFuture<FieldStatistics> read(BackgroundScan scan) {
        return scan.pass(this).thenCompose(_ -> fillHistogram(scan)).thenApply(FieldSummary::statistics);
    }

    private CompletableFuture<FieldSummary> fillHistogram(BackgroundScan scan) {
        if (lowest > highest) {
            return CompletableFuture.completedFuture(this); // no value is finite
        }
        histogram = new Histogram(lowest, highest, buckets);
        return scan.pass(this);
    }

    @Override
    protected void accept(MemorySegment chunk, long row, Tails tails) {
        if (field.isAbsent(chunk, row)) {
            return;
        }
        double value = field.read(chunk, row, tails);
        if (histogram != null) {
            if (!Double.isNaN(value)) {
                histogram.add(value);
            }
        } else if (Double.isNaN(value)) {
            notNumbers++;
        } else {
            values.accept(value);
            if (Double.isFinite(value)) {
                lowest = Math.min(lowest, value);
                highest = Math.max(highest, value);
            }
        }
    }

    private FieldStatistics statistics() {
        boolean none = values.getCount() == 0;
        return new FieldStatistics(type, field.name(), values.getCount(), notNumbers,
                none ? Double.NaN : values.getMin(), none ? Double.NaN : values.getMax(),
                none ? Double.NaN : values.getAverage(), histogram == null ? List.of() : histogram.buckets());
    }
}
