package io.kay.benchmarks.jpa;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.benchmarks.harness.Options;
import io.kay.benchmarks.harness.Round;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Spread;

/** Has the sides answer as many requests as they can, by turns. */
final class Throughput {

    /** The articles, the milliseconds of a round, the most rounds to warm up, and those that count. */
    private static final Scale SCALE = new Scale(100_000, 500, 180, 11);

    private record Row(Contender.Setup setup, Contender.Load load, List<Round> rounds) {

        String name() {
            return load.mix().label + ", " + load.connections()
                    + (load.connections() == 1 ? " connection" : " connections");
        }
    }

    private Throughput() {}

    static String measure(List<Contender.Setup> setups, Options options) throws Exception {
        Scale scale = options.scale(SCALE);
        List<Row> rows = rows(setups, options);
        Map<Contender.Setup, Contender> sides = new HashMap<>();
        try {
            for (Contender.Setup setup : rows.stream().map(Row::setup).distinct().toList()) {
                Contender side = new Contender(setup, scale.count());
                sides.put(setup, side);
                side.warmUp(rows.stream().filter(row -> row.setup.equals(setup)).map(Row::load).toList(), scale);
            }
            for (int repeat = 0; repeat < scale.repeats(); repeat++) {
                for (Row row : repeat % 2 == 0 ? rows : rows.reversed()) {
                    Contender side = Objects.requireNonNull(sides.get(row.setup));
                    row.rounds.add(side.run(row.load, scale.rounds()));
                    side.awaitSnapshot();
                }
            }
            for (Contender side : sides.values()) {
                side.checkTotals();
            }
            return table(rows, scale);
        } finally {
            for (Contender side : sides.values()) {
                side.close();
            }
        }
    }

    private static List<Row> rows(List<Contender.Setup> setups, Options options) {
        List<Row> all = Stream.of(Mix.values())
                .flatMap(mix -> Stream.of(1, 8, 64).map(connections -> new Contender.Load(mix, connections)))
                .flatMap(load -> setups.stream().map(setup -> new Row(setup, load, new ArrayList<>())))
                .filter(row -> !row.setup.isPod() || row.load.mix() == Mix.NEWEST)
                .filter(row -> !row.setup.isJpa() || row.load.mix() != Mix.NOTHING)
                .toList();
        List<Row> wanted = all.stream().filter(row -> options.cases().matcher(row.name()).find()).toList();
        if (wanted.isEmpty()) {
            throw new IllegalArgumentException(
                    "--case=" + options.cases() + " finds nothing; use latency, or a part of "
                            + all.stream().map(Row::name).distinct().collect(Collectors.joining("; ")));
        }
        return wanted;
    }

    private static String table(List<Row> rows, Scale scale) {
        StringBuilder table = new StringBuilder(String.format(Locale.ROOT,
                """
                        %,d articles, medians of %d rounds of %d ms

                        | case | side | requests/s | slowest and fastest round | ratio to JPA | CPU us, service | CPU us, database \
                        | compilers, cores |
                        | --- | --- | ---: | ---: | ---: | ---: | ---: | ---: |
                        """,
                scale.count(), scale.repeats(), scale.rounds()));
        for (Row row : rows) {
            Spread rates = Round.rates(row.rounds);
            String ratio = rows.stream()
                    .filter(peer -> peer.setup.isJpa() && !row.setup.isJpa() && peer.load.equals(row.load))
                    .map(peer -> String.format(Locale.ROOT, "%.2f", rates.median() / Round.rates(peer.rounds).median()))
                    .findFirst()
                    .orElse("");
            double calls = Round.sum(row.rounds, Round::calls);
            table.append(String.format(Locale.ROOT, "| %s | %s | %,.0f | %,.0f to %,.0f | %s | %.0f | %.0f | %.2f |%n",
                    row.name(), row.setup.name(), rates.median(), rates.lowest(), rates.highest(), ratio,
                    Round.sum(row.rounds, Round::cpuNanos) / calls / 1e3,
                    Round.sum(row.rounds, Round::serverNanos) / calls / 1e3, Round.compilerCores(row.rounds)));
        }
        return table.toString();
    }
}
