package io.kay.benchmarks.transactions;

import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

import io.kay.benchmarks.harness.JvmFlags;
import io.kay.benchmarks.harness.Options;
import io.kay.benchmarks.harness.Report;
import io.kay.benchmarks.harness.ResidentJvm;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Spread;
import io.kay.benchmarks.stores.Site;
import io.kay.benchmarks.transactions.Payers.Command;
import io.kay.benchmarks.transactions.Payers.Pairs;

/**
 * What transfers and a loop of sums cost each other, and whether the sums are exact. One side runs after the other. With
 * {@code --case=calls}, each transfer is a plain call to one account instead.
 */
public final class SumTable {

    /** Accounts, milliseconds of each part of a round, the rounds to warm up, and those that count. */
    private static final Scale SCALE = new Scale(1_000_000, 600, 25, 8);

    private record Transfers(double perSecond, long longestNanos) {}

    private record Sums(long count, long wrong, long medianNanos, long longestNanos) {}

    private record Round(Transfers transfersAlone, Sums sumsAlone, Transfers transfers, Sums sums) {}

    private SumTable() {}

    /** Returns a section in Markdown. */
    public static String measure(List<String> arguments) throws Exception {
        Options options = Options.parse(JvmFlags.without(arguments));
        Scale scale = options.scale(SCALE);
        List<Integer> sides = TransactionTable.sides(options);
        if (sides.isEmpty()) {
            throw new IllegalArgumentException("No side matches " + arguments + "; use --side=kay or --side=JDBC");
        }
        Command work = options.cases().pattern().equals("calls") ? Command.CALL : Command.RUN;
        StringBuilder section = new StringBuilder(String.format(Locale.ROOT, """
                ## Sums in a loop beside 64 clients that transfer

                `tools/kay-benchmarks/run sums %s`, %s, %s, %,d accounts, %d rounds of %d ms

                | side | transfers/s, alone | beside sums | longest transfer ms, alone | beside sums \
                | a sum ms, alone | beside transfers | longest | wrong sums |
                | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |
                """, String.join(" ", arguments), LocalDate.now(ZoneOffset.UTC), Report.machine(), scale.count(),
                scale.repeats(), scale.rounds()));
        for (int domains : sides) {
            try (Site site = new Site(); ResidentJvm process =
                    new ResidentJvm(Payers.class, System.getProperty("java.class.path"), JvmFlags.of(arguments))) {
                var _ = process.ask(Command.START, domains, site.url(), site.directory(), scale.count());
                List<Round> rounds = new ArrayList<>();
                while (rounds.size() < scale.warmups() + scale.repeats()) {
                    rounds.add(round(process, work, scale.rounds()));
                }
                section.append(line(TransactionTable.label(domains), rounds, scale.warmups()));
            }
        }
        return section.toString();
    }

    private static Round round(ResidentJvm process, Command work, int millis) throws IOException, InterruptedException {
        Transfers transfersAlone = transfer(process, work, millis);
        var _ = process.ask(Command.BEGIN_SUMS);
        Thread.sleep(millis / 2);
        Sums sumsAlone = endSums(process);
        if (sumsAlone.wrong > 0) {
            throw new IllegalStateException("A sum is wrong although nobody transfers");
        }
        var _ = process.ask(Command.BEGIN_SUMS);
        Transfers transfers = transfer(process, work, millis);
        return new Round(transfersAlone, sumsAlone, transfers, endSums(process));
    }

    private static Transfers transfer(ResidentJvm process, Command work, int millis) throws IOException {
        var _ = process.ask(Command.RESET);
        long start = System.nanoTime();
        long count = process.ask(work, Pairs.ANY, millis);
        return new Transfers(1e9 * count / (System.nanoTime() - start), process.ask(Command.LATENCY, Pairs.ANY, 100));
    }

    private static Sums endSums(ResidentJvm process) throws IOException {
        return new Sums(process.ask(Command.END_SUMS), process.ask(Command.WRONG_SUMS),
                process.ask(Command.SUM_LATENCY, 50), process.ask(Command.SUM_LATENCY, 100));
    }

    /** A wrong sum also counts while the side warms up. */
    private static String line(String side, List<Round> all, int warmups) {
        List<Round> rounds = all.subList(warmups, all.size());
        return String.format(Locale.ROOT, "| %s | %,.0f | %,.0f | %.1f | %.1f | %.1f | %.1f | %.1f | %,d of %,d |%n",
                side, spread(rounds, round -> round.transfersAlone.perSecond).median(),
                spread(rounds, round -> round.transfers.perSecond).median(),
                spread(rounds, round -> round.transfersAlone.longestNanos / 1e6).highest(),
                spread(rounds, round -> round.transfers.longestNanos / 1e6).highest(),
                spread(rounds, round -> round.sumsAlone.medianNanos / 1e6).median(),
                spread(rounds, round -> round.sums.medianNanos / 1e6).median(),
                spread(rounds, round -> round.sums.longestNanos / 1e6).highest(),
                all.stream().mapToLong(round -> round.sums.wrong).sum(),
                all.stream().mapToLong(round -> round.sums.count).sum());
    }

    private static Spread spread(List<Round> rounds, ToDoubleFunction<Round> figure) {
        return Spread.of(rounds.stream().map(figure::applyAsDouble).toList());
    }
}
