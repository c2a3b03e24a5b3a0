package io.kay.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Measures a table and says where and how that was. */
public final class Report {

    private static final Path CPU_INFO = Path.of("/proc/cpuinfo");
    private static final String BASELINE = "--baseline=";

    private Report() {}

    /**
     * Measures and gives the section for RESULTS.md.
     *
     * @param arguments the {@link Options}, and {@code --baseline=} with the class path of another build
     */
    public static String of(Forks forks, Table table, List<String> arguments) throws InterruptedException, IOException {
        Options options = Options.parse(withoutBaseline(arguments));
        Optional<Forks> baseline = baseline(arguments).map(forks::ofBuild);
        List<String> shown =
                arguments.stream().map(word -> word.startsWith(BASELINE) ? BASELINE + "CLASSPATH" : word).toList();
        List<Comparison> comparisons = new ArrayList<>();
        for (Case one : table.cases()) {
            if (options.includes(one)) {
                comparisons.add(Comparison.run(forks, baseline, table, one, options));
            }
        }
        if (comparisons.isEmpty()) {
            throw new IllegalArgumentException("No case of " + table.name() + " matches; there are "
                    + table.cases().stream().map(Case::name).toList());
        }
        return """
                ## %s

                `tools/kay-benchmarks/run %s`, %s, %s, flags `%s`%s, %d forks of each side

                %s""".formatted(table.title(), String.join(" ", prepend(table.name(), shown)),
                LocalDate.now(ZoneOffset.UTC), machine(), String.join(" ", table.jvmFlags()), peerFlags(table),
                options.forks(), Markdown.of(table, comparisons) + summary(table, comparisons));
    }

    /** The class path that {@code --baseline=} gives. */
    public static Optional<String> baseline(List<String> arguments) {
        return arguments.stream()
                .filter(word -> word.startsWith(BASELINE))
                .findFirst()
                .map(word -> word.substring(BASELINE.length()));
    }

    /** The other arguments. */
    public static List<String> withoutBaseline(List<String> arguments) {
        return arguments.stream().filter(word -> !word.startsWith(BASELINE)).toList();
    }

    private static List<String> prepend(String first, List<String> rest) {
        List<String> all = new ArrayList<>(List.of(first));
        all.addAll(rest);
        return all;
    }

    private static String peerFlags(Table table) {
        List<String> found = table.cases()
                .stream()
                .flatMap(one -> one.sides().stream())
                .filter(side -> !side.jvmFlags().isEmpty())
                .map(side -> ", " + side.name() + " also `" + String.join(" ", side.jvmFlags()) + "`")
                .distinct()
                .toList();
        return String.join("", found);
    }

    /** One figure for each side over all cases, if they all compare the same sides. */
    private static String summary(Table table, List<Comparison> comparisons) {
        List<String> sides = comparisons.getFirst().sides().stream().map(Side::name).toList();
        boolean alike = comparisons.stream()
                .allMatch(comparison -> comparison.sides().stream().map(Side::name).toList().equals(sides));
        if (!alike || comparisons.size() < 3 || !table.metrics().getFirst().compared()) {
            return "";
        }
        Metric metric = table.metrics().getFirst();
        StringBuilder means = new StringBuilder();
        for (int side = 1; side < sides.size(); side++) {
            means.append("%nGeometric mean of %s to %s, %s: %s%n".formatted(sides.get(side), sides.getFirst(),
                    metric.name(), Markdown.number(Comparison.geometricMean(comparisons, side, metric))));
        }
        return means.toString();
    }

    /** Cores, processor, operating system and JVM. */
    public static String machine() throws IOException {
        String processor = System.getProperty("os.arch");
        if (Files.isReadable(CPU_INFO)) {
            processor = Files.readAllLines(CPU_INFO)
                    .stream()
                    .filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(processor);
        }
        return Runtime.getRuntime().availableProcessors() + " cores " + processor + ", "
                + System.getProperty("os.name") + ", Java " + Runtime.version();
    }
}
