package io.kay.benchmarks.harness;

import java.util.List;
import java.util.Locale;

/** A table for RESULTS.md: medians, in brackets the lowest and highest fork, ratios of medians. */
public final class Markdown {

    private Markdown() {}

    static String of(Table table, List<Comparison> comparisons) {
        StringBuilder text = new StringBuilder("| case | side |");
        for (Metric metric : table.metrics()) {
            text.append(' ').append(metric.name()).append(metric.compared() ? " | ratio |" : " |");
        }
        text.append("\n| --- | --- |");
        for (Metric metric : table.metrics()) {
            text.append(metric.compared() ? " ---: | ---: |" : " ---: |");
        }
        text.append('\n');
        for (Comparison comparison : comparisons) {
            for (Side side : comparison.sides()) {
                text.append(row(table, comparison, side)).append('\n');
            }
        }
        return text.toString();
    }

    private static String row(Table table, Comparison comparison, Side side) {
        StringBuilder row = new StringBuilder("| " + comparison.one().name() + " | " + side.name() + " |");
        for (Metric metric : table.metrics()) {
            row.append(' ').append(cell(comparison.spread(side, metric))).append(" |");
            if (metric.compared()) {
                row.append(' ').append(number(comparison.ratio(side, metric))).append(" |");
            }
        }
        return row.toString();
    }

    /** The median, and in brackets the lowest and the highest figure. */
    public static String cell(Spread spread) {
        return number(spread.median()) + " (" + number(spread.lowest()) + "–" + number(spread.highest()) + ")";
    }

    /** Three digits that mean something. */
    static String number(double value) {
        double size = Math.abs(value);
        if (size >= 100) {
            return String.format(Locale.ROOT, "%,.0f", value);
        }
        return String.format(Locale.ROOT, size >= 10 ? "%.1f" : "%.2f", value);
    }
}
