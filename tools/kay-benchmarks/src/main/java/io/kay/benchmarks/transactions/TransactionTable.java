package io.kay.benchmarks.transactions;

import java.io.IOException;
import java.lang.IllegalArgumentException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.kay.benchmarks.harness.JvmFlags;
import io.kay.benchmarks.harness.Options;
import io.kay.benchmarks.harness.Report;
import io.kay.benchmarks.harness.ResidentJvm;
import io.kay.benchmarks.harness.Round;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Spread;
import io.kay.benchmarks.stores.Site;
import io.kay.benchmarks.transactions.Payers.Command;
import io.kay.benchmarks.transactions.Payers.Pairs;

/** A transfer as a transaction of kay and of JDBC. Each side has a process and a PostgreSQL of its own, and they take turns. */
public final class TransactionTable {

    /** Accounts, milliseconds of a round, the most rounds to warm up, and the rounds that count. */
    private static final Scale SCALE = new Scale(100_000, 600, 120, 8);
    /** The domains of each side; none stands for JDBC. */
    private static final List<Integer> DOMAINS = List.of(1, 8, 0);

    private record Contender(int domains, Site site, ResidentJvm process, Map<Pairs, List<Round>> rounds) {

        Round run(Pairs pairs, int millis) throws IOException {
            return Round.of(List.of(process), site::serverNanos, () -> process.ask(Command.RUN, pairs, millis));
        }

        List<Round> rounds(Pairs pairs) {
            return rounds.computeIfAbsent(pairs, _ -> new ArrayList<>());
        }
    }

    private TransactionTable() {}

    /** The numbers of domains of the chosen sides. */
    static List<Integer> sides(Options options) {
        return DOMAINS.stream().filter(domains -> options.sides().matcher(label(domains)).find()).toList();
    }

    static String label(int domains) {
        return domains == 0 ? "JDBC" : "kay, " + domains + (domains == 1 ? " domain" : " domains");
    }

    /** Returns a section in Markdown. */
    public static String measure(List<String> arguments) throws Exception {
        Options options = Options.parse(JvmFlags.without(arguments));
        Scale scale = options.scale(SCALE);
        List<Pairs> cases =
                Stream.of(Pairs.values()).filter(pairs -> options.cases().matcher(pairs.label).find()).toList();
        List<Integer> chosen = sides(options);
        if (cases.isEmpty() || chosen.isEmpty()) {
            throw new IllegalArgumentException("Nothing matches " + arguments + "; the cases are "
                    + Stream.of(Pairs.values()).map(pairs -> pairs.label).toList()
                    + ", and the sides " + DOMAINS.stream().map(TransactionTable::label).toList());
        }
        List<Contender> sides = new ArrayList<>();
        try {
            for (int domains : chosen) {
                sides.add(new Contender(domains, new Site(),
                        new ResidentJvm(Payers.class, System.getProperty("java.class.path"), JvmFlags.of(arguments)),
                        new EnumMap<>(Pairs.class)));
                warmUp(sides.getLast(), cases, scale);
            }
            for (int repeat = 0; repeat < scale.repeats(); repeat++) {
                for (Pairs pairs : cases) {
                    for (Contender side : sides) {
                        side.rounds(pairs).add(side.run(pairs, scale.rounds()));
                    }
                }
            }
            return section(arguments, cases, sides, scale);
        } finally {
            for (Contender side : sides) {
                try (Site _ = side.site) {
                    side.process.close();
                }
            }
        }
    }

    private static void warmUp(Contender side, List<Pairs> cases, Scale scale) throws IOException {
        var _ = side.process.ask(Command.START, side.domains, side.site.url(), side.site.directory(), scale.count());
        List<Round> rounds = new ArrayList<>();
        while (rounds.size() < scale.warmups() && !Round.isWarm(rounds)) {
            rounds.add(side.run(cases.get(rounds.size() % cases.size()), scale.rounds()));
        }
        var _ = side.process.ask(Command.RESET);
    }

    private static String section(List<String> arguments, List<Pairs> cases, List<Contender> sides, Scale scale)
            throws IOException {
        for (Contender side : sides) {
            long wrong = side.process.ask(Command.AUDIT);
            if (wrong > 0) {
                throw new IllegalStateException(label(side.domains) + " has " + wrong + " wrong balances");
            }
        }
        StringBuilder section = new StringBuilder(String.format(Locale.ROOT, """
                ## A transfer as a transaction, with 64 clients

                `tools/kay-benchmarks/run transactions %s`, %s, %s, %,d accounts, %d rounds of %d ms

                | case | side | transfers/s | p50 ms | p99 ms | CPU us | rate to JDBC | compilers, cores |
                | --- | --- | ---: | ---: | ---: | ---: | ---: | ---: |
                """, String.join(" ", arguments), LocalDate.now(ZoneOffset.UTC), Report.machine(), scale.count(),
                scale.repeats(), scale.rounds()));
        for (Pairs pairs : cases) {
            for (Contender side : sides) {
                section.append(line(pairs, side, sides.getLast()));
            }
        }
        return section.toString();
    }

    private static String line(Pairs pairs, Contender side, Contender peer) throws IOException {
        List<Round> rounds = side.rounds(pairs);
        Spread rates = Round.rates(rounds);
        return String.format(Locale.ROOT, "| %s | %s | %,.0f (%,.0f–%,.0f) | %.1f | %.1f | %,.0f | %s | %.2f |%n",
                pairs.label, label(side.domains), rates.median(), rates.lowest(), rates.highest(),
                side.process.ask(Command.LATENCY, pairs, 50) / 1e6, side.process.ask(Command.LATENCY, pairs, 99) / 1e6,
                Round.sum(rounds, round -> round.cpuNanos() + round.serverNanos())
                        / (1e3 * Round.sum(rounds, Round::calls)),
                peer.domains == 0
                        ? String.format(Locale.ROOT, "%.2f", rates.median() / Round.rates(peer.rounds(pairs)).median())
                        : "",
                Round.compilerCores(rounds));
    }
}
