package io.kay.benchmarks.viewers;

import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.kay.benchmarks.harness.JvmFlags;
import io.kay.benchmarks.harness.Options;
import io.kay.benchmarks.harness.Report;
import io.kay.benchmarks.harness.ResidentJvm;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Spread;
import io.kay.benchmarks.viewers.Viewers.Command;

/** The CPU of a process with no viewer of a list, with one and with a thousand. They take turns in that process. */
public final class ViewerTable {

    /** The trips of the larger case, milliseconds of a round, the rounds to warm up, and those that count. */
    private static final Scale SCALE = new Scale(1_000_000, 2_000, 8, 5);
    private static final int FEW_TRIPS = 1_000;

    private record Side(int viewers, List<Double> cpuMillis, List<Double> results) {

        Side(int viewers) {
            this(viewers, new ArrayList<>(), new ArrayList<>());
        }

        double cpu() {
            return Spread.of(cpuMillis).median();
        }
    }

    private ViewerTable() {}

    /** Returns a section in Markdown. */
    public static String measure(List<String> arguments) throws Exception {
        Options options = Options.parse(JvmFlags.without(arguments));
        Scale scale = options.scale(SCALE);
        StringBuilder section = new StringBuilder(String.format(Locale.ROOT, """
                ## Viewers of the newest 20 trips

                `tools/kay-benchmarks/run viewers %s`, %s, %s, a change every %d ms, a period of %d ms, \
                %d rounds of %d ms

                | case | viewers | results/s | CPU ms/s | ratio to one viewer |
                | --- | ---: | ---: | ---: | ---: |
                """, String.join(" ", arguments), LocalDate.now(ZoneOffset.UTC), Report.machine(),
                Viewers.PAUSE.toMillis(), Viewers.PERIOD.toMillis(), scale.repeats(), scale.rounds()));
        for (int trips : List.of(FEW_TRIPS, scale.count())) {
            String name = String.format(Locale.ROOT, "%,d trips", trips);
            if (options.cases().matcher(name).find()) {
                section.append(lines(name, scale.withCount(trips), JvmFlags.of(arguments)));
            }
        }
        return section.toString();
    }

    private static String lines(String name, Scale scale, List<String> flags) throws IOException {
        Side one = new Side(1);
        List<Side> sides = List.of(new Side(0), one, new Side(1_000));
        try (ResidentJvm process = new ResidentJvm(Viewers.class, System.getProperty("java.class.path"), flags)) {
            var _ = process.ask(Command.START, scale.count());
            for (int round = 0; round < scale.warmups(); round++) {
                var _ = process.ask(Command.RUN, sides.getLast().viewers, scale.rounds());
            }
            for (int round = 0; round < scale.repeats(); round++) {
                for (Side side : sides) {
                    side.cpuMillis.add(process.ask(Command.RUN, side.viewers, scale.rounds()) / 1e6);
                    side.results.add((double) process.ask(Command.RESULTS));
                }
            }
        }
        StringBuilder lines = new StringBuilder();
        for (Side side : sides) {
            lines.append(String.format(Locale.ROOT, "| %s | %,d | %,.0f | %.1f | %.2f |%n", name, side.viewers,
                    Spread.of(side.results).median(), side.cpu(), side.cpu() / one.cpu()));
        }
        return lines.toString();
    }
}
