package io.kay.benchmarks.ordinary;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.benchmarks.harness.JvmFlags;
import io.kay.benchmarks.harness.Markdown;
import io.kay.benchmarks.harness.Options;
import io.kay.benchmarks.harness.Report;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Spread;
import io.kay.benchmarks.ordinary.Contender.Kind;

/** Steps, queries, sends and births on a million plain instances. Each side has one JVM, and the sides take turns. */
public final class OrdinaryTable implements AutoCloseable {

    private static final Scale USUAL = new Scale(1_000_000, 1, 3, 5);

    private final List<Contender> sides = new ArrayList<>();
    private final Scale scale;

    private OrdinaryTable(Scale scale) {
        this.scale = scale;
    }

    /**
     * Measures the table.
     *
     * @param arguments the {@link Options}, {@link JvmFlags}, and {@code --baseline=} with the class path of another build
     * @throws IllegalStateException if the sides differ in a result
     */
    public static String measure(List<String> arguments) throws IOException {
        Options options = Options.parse(Report.withoutBaseline(JvmFlags.without(arguments)));
        List<Operation> operations =
                Stream.of(Operation.values()).filter(one -> options.cases().matcher(one.title).find()).toList();
        if (operations.isEmpty()) {
            throw new IllegalArgumentException("No case of ordinary matches; there are "
                    + Stream.of(Operation.values()).map(one -> one.title).toList());
        }
        try (OrdinaryTable table = new OrdinaryTable(options.scale(USUAL))) {
            table.start(options, Report.baseline(arguments), JvmFlags.of(arguments));
            StringBuilder text = new StringBuilder(table.head());
            for (Operation operation : operations) {
                String row = table.row(operation, table.takeTurns(operation));
                System.err.print(row);
                text.append(row);
            }
            return text.toString();
        }
    }

    private void start(Options options, Optional<String> baseline, List<String> moreFlags) throws IOException {
        String classPath = System.getProperty("java.class.path");
        List<String> flags = Stream.concat(Contender.OWN_FLAGS.stream(), moreFlags.stream()).toList();
        sides.add(new Contender("kay", Kind.KAY, classPath, flags));
        if (baseline.isPresent()) {
            sides.add(new Contender("baseline", Kind.KAY, baseline.get(), flags));
        }
        if (options.sides().matcher("objects").find()) {
            sides.add(new Contender("objects", Kind.OBJECTS, classPath, flags));
        }
        if (options.sides().matcher("DuckDB").find()) {
            sides.add(new Contender("DuckDB", Kind.DUCKDB, classPath, flags));
        }
        for (Contender side : sides) {
            side.fill(scale.count());
        }
    }

    /** Returns the nanoseconds of one run, for each side and each turn after the warm-up. */
    private Map<Contender, List<Double>> takeTurns(Operation operation) throws IOException {
        List<Contender> taking = sides.stream().filter(side -> side.takesPartIn(operation)).toList();
        Map<Contender, List<Double>> nanos = new LinkedHashMap<>();
        int runs = operation.runs * scale.rounds();
        for (int turn = 0; turn < scale.warmups() + scale.repeats(); turn++) {
            for (Contender side : taking) {
                double each = side.run(operation, 1 + turn * runs, runs) / (double) runs;
                if (turn < scale.warmups()) {
                    side.distract();
                } else {
                    nanos.computeIfAbsent(side, _ -> new ArrayList<>()).add(each);
                }
            }
        }
        requireEqualResults(operation, taking);
        return nanos;
    }

    private static void requireEqualResults(Operation operation, List<Contender> taking) throws IOException {
        Map<String, Long> digests = new LinkedHashMap<>();
        for (Contender side : taking) {
            digests.put(side.name, side.digest());
        }
        if (Set.copyOf(digests.values()).size() > 1) {
            throw new IllegalStateException(
                    "The sides of '" + operation.title + "' have different results: " + digests);
        }
    }

    private String head() throws IOException {
        return """
                ## Ordinary operations

                %,d instances, %s. The median of %d turns, and in brackets the lowest and the highest.

                | ms | %s |
                | --- |%s
                """.formatted(scale.count(), Report.machine(), scale.repeats(),
                sides.stream().map(side -> side.name).collect(Collectors.joining(" | ")),
                " ---: |".repeat(sides.size()));
    }

    private String row(Operation operation, Map<Contender, List<Double>> nanos) {
        double unit = (double) operation.unit().toNanos(1);
        return sides.stream()
                .map(nanos::get)
                .map(turns -> turns == null ? "" : Markdown.cell(Spread.of(turns.stream().map(x -> x / unit).toList())))
                .collect(Collectors.joining(" | ", "| " + operation.title + " | ", " |\n"));
    }

    @Override
    public void close() throws IOException {
        for (Contender side : sides) {
            side.close();
        }
    }
}
