package io.kay.benchmarks.jpa;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/** Draws the longest delay of each second as SVG, with a panel for each stretch. All panels have the same axes. */
final class DelayPlot {

    private static final int LEFT = 70;
    private static final int WIDTH = 720;
    private static final int TITLE = 30;
    /** The height of a factor of ten. The axis runs from 1 ms to 10 s. */
    private static final int DECADE = 24;
    private static final List<String> DECADES = List.of("1 ms", "10 ms", "100 ms", "1 s", "10 s");
    private static final int PANEL = TITLE + DECADE * (DECADES.size() - 1);

    private final StringBuilder svg = new StringBuilder();
    private final int seconds;

    private DelayPlot(int seconds) {
        this.seconds = seconds;
    }

    static String of(List<Stretch> stretches) {
        DelayPlot plot = new DelayPlot(stretches.stream().mapToInt(one -> one.loop().seconds()).max().orElse(1));
        int bottom = PANEL * stretches.size();
        plot.add("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif' font-size='12'>",
                LEFT + WIDTH + 30, bottom + 30);
        plot.add("<rect width='100%%' height='100%%' fill='white'/>");
        for (int i = 0; i < stretches.size(); i++) {
            plot.panel(stretches.get(i), PANEL * (i + 1));
        }
        for (int second = 0; second <= plot.seconds; second += 60) {
            plot.add("<text x='%.0f' y='%d' text-anchor='middle'>%d min</text>", plot.x(second), bottom + 18,
                    second / 60);
        }
        return plot.svg.append("</svg>\n").toString();
    }

    private void panel(Stretch stretch, int bottom) {
        add("<text x='%d' y='%d' font-weight='bold'>%s, %,d requests a second</text>", LEFT,
                bottom - PANEL + TITLE - 6, stretch.side(), stretch.loop().rate);
        BitSet shaded = stretch.snapshot();
        for (int from = shaded.nextSetBit(0); from >= 0; from = shaded.nextSetBit(shaded.nextClearBit(from))) {
            add("<rect x='%.0f' y='%d' width='%.0f' height='%d' fill='#fdf0d5'/>", x(from), bottom - PANEL + TITLE,
                    x(shaded.nextClearBit(from)) - x(from), PANEL - TITLE);
        }
        for (int i = 0; i < DECADES.size(); i++) {
            int y = bottom - i * DECADE;
            add("<path d='M%d %dh%d' stroke='#ccc'/><text x='%d' y='%d' text-anchor='end'>%s</text>", LEFT, y, WIDTH,
                    LEFT - 6, y + 4, DECADES.get(i));
        }
        svg.append("<polyline fill='none' stroke='#1d4e89' points='");
        for (int second = 0; second < stretch.loop().seconds(); second++) {
            double decades = Math.clamp(Math.log10(stretch.loop().worstOf(second) / 1e6), 0, DECADES.size() - 1);
            svg.append(String.format(Locale.ROOT, "%.1f,%.0f ", x(second), bottom - decades * DECADE));
        }
        add("'/>");
    }

    private double x(int second) {
        return LEFT + (double) WIDTH * second / seconds;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
