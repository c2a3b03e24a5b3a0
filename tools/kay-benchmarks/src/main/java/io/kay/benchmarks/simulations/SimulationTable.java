package io.kay.benchmarks.simulations;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

import io.kay.benchmarks.harness.Markdown;
import io.kay.benchmarks.harness.Options;
import io.kay.benchmarks.harness.Report;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Spread;
import io.kay.benchmarks.simulations.Competitor.Kind;
import io.kay.benchmarks.simulations.Competitor.Model;

/**
 * The time of a step. The sides take turns step by step, as both the models and the speed of the machine change. They agree
 * only statistically, which {@code SimulationsTest} checks.
 */
public final class SimulationTable implements AutoCloseable {

    private record Case(String name, Model model, Scale scale) {}

    /** The herds grow and shrink by much, so they take the hundred steps that the comparison declares. */
    private static final List<Case> CASES = List.of(new Case("flocking", Model.FLOCK, new Scale(1_000_000, 1, 3, 5)),
            new Case("wolves and sheep", Model.HERDS, new Scale(1_000_000, 1, 3, 97)));

    /** For each side, the milliseconds of a step in each turn after the warm-up. */
    private final Map<Competitor, List<Double>> millis = new LinkedHashMap<>();

    private SimulationTable() {}

    /**
     * Measures the table.
     *
     * @param arguments the {@link Options}
     */
    public static String measure(List<String> arguments) throws IOException, InterruptedException, ExecutionException {
        Options options = Options.parse(arguments);
        List<Case> cases = CASES.stream().filter(one -> options.cases().matcher(one.name).find()).toList();
        if (cases.isEmpty()) {
            throw new IllegalArgumentException(
                    "No case of simulations matches; there are " + CASES.stream().map(Case::name).toList());
        }
        StringBuilder text = new StringBuilder("""
                ## Simulations

                %s. The median of the steps, and in brackets the lowest and the highest.

                | case | side | ms for a step | mean |
                | --- | --- | ---: | ---: |
                """.formatted(Report.machine()));
        for (Case one : cases) {
            try (SimulationTable table = new SimulationTable()) {
                table.start(one.model, options.scale(one.scale).count(), options);
                table.takeTurns(options.scale(one.scale));
                table.millis.forEach((side, steps) -> text.append(row(one, side.kind, steps)));
            }
        }
        return text.toString();
    }

    private void start(Model model, int agents, Options options)
            throws IOException, InterruptedException, ExecutionException {
        for (Kind kind : Stream.of(Kind.values()).filter(it -> options.sides().matcher(it.title).find()).toList()) {
            Competitor side = new Competitor(kind);
            millis.put(side, new ArrayList<>());
            side.start(model, agents);
        }
    }

    private void takeTurns(Scale scale) throws InterruptedException, ExecutionException {
        for (int turn = 0; turn < scale.warmups() + scale.repeats(); turn++) {
            for (Map.Entry<Competitor, List<Double>> side : millis.entrySet()) {
                long nanos = side.getKey().advance(scale.rounds());
                if (turn >= scale.warmups()) {
                    side.getValue().add(nanos / 1e6 / scale.rounds());
                }
            }
        }
    }

    private static String row(Case one, Kind side, List<Double> steps) {
        return String.format(Locale.ROOT, "| %s | %s | %s | %,.0f |\n", one.name, side.title,
                Markdown.cell(Spread.of(steps)), steps.stream().mapToDouble(step -> step).average().orElseThrow());
    }

    @Override
    public void close() throws IOException {
        for (Competitor side : millis.keySet()) {
            side.close();
        }
    }
}
