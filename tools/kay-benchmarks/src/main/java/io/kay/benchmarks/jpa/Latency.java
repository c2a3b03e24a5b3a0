package io.kay.benchmarks.jpa;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

import io.kay.benchmarks.harness.Options;
import io.kay.benchmarks.harness.Round;
import io.kay.benchmarks.harness.Scale;

/**
 * Measures the delays of each side at half of what the first side can do, and then at half of what it can do itself. Only
 * one side exists at a time.
 */
final class Latency {

    /** The articles, the milliseconds of a round, the most rounds to warm up, and those that measure the capacity. */
    static final Scale SCALE = new Scale(1_000_000, 500, 120, 11);
    static final Contender.Load LOAD = new Contender.Load(Mix.HALF_UPDATES, 64);
    /** A single connection leaves a core to the compilers, so they are done sooner. */
    static final List<Contender.Load> WARM_UP = List.of(new Contender.Load(LOAD.mix(), 1), LOAD);

    private Latency() {}

    /** @param rate the only one to measure; empty for the two halves */
    static String measure(List<Contender.Setup> setups, Options options, int seconds, Optional<Long> rate,
            Optional<Path> plot) throws Exception {
        Scale scale = options.scale(SCALE);
        List<Stretch> stretches = new ArrayList<>();
        for (Contender.Setup setup : setups) {
            try (Contender side = new Contender(setup, scale.count())) {
                double capacity = capacity(side, scale);
                long half = Math.max(1, Math.round(capacity / 2));
                if (rate.isEmpty() && !stretches.isEmpty()) {
                    stretches.add(run(side, capacity, stretches.getFirst().loop().rate, seconds));
                }
                stretches.add(run(side, capacity, rate.orElse(half), seconds));
                side.checkTotals();
            }
            if (plot.isPresent()) {
                Files.writeString(plot.get(), DelayPlot.of(stretches));
            }
        }
        return String.format(Locale.ROOT, """
                %,d articles, %s, %d connections; delays in ms from when a request was due. \
                kay is asked for a snapshot of each domain, and the load lasts until these have ended.

                """, scale.count(), LOAD.mix().label, LOAD.connections()) + Stretch.HEADER
                + stretches.stream().map(Stretch::row).collect(Collectors.joining());
    }

    private static double capacity(Contender side, Scale scale) throws Exception {
        side.warmUp(WARM_UP, scale);
        List<Round> rounds = new ArrayList<>();
        while (rounds.size() < scale.repeats()) {
            rounds.add(side.run(LOAD, scale.rounds()));
            side.awaitSnapshot();
        }
        return Round.rates(rounds).median();
    }

    private static Stretch run(Contender side, double capacity, long rate, int seconds) throws Exception {
        // New connections and blocking reads run code that is not compiled yet, so a first stretch does not count.
        var _ = side.atRate(rate).run(LOAD.mix(), LOAD.connections(), second -> second < Math.min(seconds, 10));
        side.awaitSnapshot();
        long wal = side.walBytes();
        long changed = side.changedBytes();
        long memory = side.memoryBytes();
        long[] mostMemory = {memory};
        BitSet snapshot = new BitSet();
        OpenLoop loop = side.atRate(rate);
        long errors = loop.run(LOAD.mix(), LOAD.connections(), second -> {
            // At a low rate, the log would take too long to cause a snapshot.
            boolean underWay = side.ask(second == seconds / 20 ? Service.Command.SNAPSHOT
                    : Service.Command.UNDER_WAY) > 0;
            snapshot.set(second, underWay);
            mostMemory[0] = Math.max(mostMemory[0], side.memoryBytes());
            return second < seconds || underWay;
        });
        Stretch stretch = new Stretch(side.setup.name(), capacity, loop, errors, snapshot,
                side.ask(Service.Command.SNAPSHOT_BYTES), mostMemory[0] - memory,
                (double) (side.walBytes() - wal) / Math.max(1, side.changedBytes() - changed));
        System.err.print(stretch.row()); // the whole table takes half an hour
        return stretch;
    }
}
