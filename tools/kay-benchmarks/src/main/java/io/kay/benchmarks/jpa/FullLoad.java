package io.kay.benchmarks.jpa;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.kay.benchmarks.harness.Options;
import io.kay.benchmarks.harness.Round;
import io.kay.benchmarks.harness.Scale;

/** Runs each side as fast as it can, through a snapshot. Then it kills the service, and measures its start and its stop. */
final class FullLoad {

    private FullLoad() {}

    static String measure(List<Contender.Setup> setups, Options options, int seconds) throws Exception {
        Scale scale = options.scale(Latency.SCALE);
        StringBuilder table = new StringBuilder(String.format(Locale.ROOT, """
                %,d articles, %s, %d connections, %d seconds. kay is asked for a snapshot at the beginning.

                | side | requests/s | slowest second | snapshots | state, MB | longest log, MB \
                | WAL for each changed byte | log at the kill, MB | bare read, s | start without state, s \
                | start with its cache, s | without its cache, s | last snapshot, s |
                | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |
                """, scale.count(), Latency.LOAD.mix().label, Latency.LOAD.connections(), seconds));
        for (Contender.Setup setup : setups) {
            try (Contender side = new Contender(setup, scale.count())) {
                side.warmUp(Latency.WARM_UP, scale);
                table.append(load(side, seconds)).append(crash(side));
            }
        }
        return table.toString();
    }

    private static String load(Contender side, int seconds) throws Exception {
        long wal = side.walBytes();
        long changed = side.changedBytes();
        long snapshots = side.ask(Service.Command.SNAPSHOTS);
        var _ = side.ask(Service.Command.SNAPSHOT);
        List<Round> rounds = new ArrayList<>();
        long longestLog = 0;
        while (rounds.size() < seconds) {
            rounds.add(side.run(Latency.LOAD, 1000));
            longestLog = Math.max(longestLog, side.ask(Service.Command.LOG_BYTES));
        }
        return String.format(Locale.ROOT, "| %s | %,.0f | %,.0f | %d | %,.0f | %,.0f | %.1f ", side.setup.name(),
                1e9 * Round.sum(rounds, Round::calls) / Round.sum(rounds, Round::nanos), Round.rates(rounds).lowest(),
                side.ask(Service.Command.SNAPSHOTS) - snapshots, side.ask(Service.Command.SNAPSHOT_BYTES) / 1e6,
                longestLog / 1e6, (double) (side.walBytes() - wal) / Math.max(1, side.changedBytes() - changed));
    }

    private static String crash(Contender side) throws Exception {
        long empty = side.startNanos();
        side.kill();
        long bare = side.bareReadNanos();
        side.startAgain(true);
        long cached = side.startNanos();
        long log = side.ask(Service.Command.LOG_BYTES);
        side.kill();
        side.startAgain(false);
        side.checkTotals();
        return String.format(Locale.ROOT, "| %,.0f | %.1f | %.1f | %.1f | %.1f | %.1f |%n", log / 1e6, bare / 1e9,
                empty / 1e9, cached / 1e9, side.startNanos() / 1e9, side.ask(Service.Command.STOP) / 1e9);
    }
}
