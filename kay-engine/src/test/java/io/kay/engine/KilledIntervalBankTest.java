package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.engine.IntervalBank.Acknowledged;
import io.kay.engine.IntervalBank.Statement;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/**
 * Real processes with {@code sync=interval} are killed under load. "The interval plus one commit" is counted in commits:
 * a kill may lose the open one, which fills for an interval, and the one that is being written. That an interval is as
 * long as it says is left to {@link IntervalCommitsTest}.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Slow
@Promise(page = "docs/commits.md#answer-without-waiting-for-the-disk",
        value = "Commits at intervals lose only the last moments")
class KilledIntervalBankTest {

    private static final int KILLS = Integer.getInteger("test.kills", Effort.count(2, 10));

    @TempDir private Path directory;
    private final SplittableRandom random = new SplittableRandom(Seeds.first());

    /** What a process has acknowledged, and when it was killed, by the clock that all processes of a machine share. */
    private record Run(List<Acknowledged> orders, long killedAt) {}

    @Test
    void killsKeepTheSumAndLoseOnlyTheOpenCommitAndTheOneUnderWay() throws Exception {
        statements(); // opens the accounts
        LongSummaryStatistics ages = new LongSummaryStatistics();
        long lostOrders = 0;
        for (int kill = 1; kill <= KILLS; kill++) {
            boolean stalls = kill % 5 == 1;
            Run run = runAndKill(stalls);
            List<Statement> kept = statements();

            assertThat(kept.stream().mapToLong(Statement::balance).sum())
                    .isEqualTo(IntervalBank.ACCOUNTS * IntervalBank.OPENING_BALANCE);
            assertThat(kept).allMatch(account -> account.orders() == account.lastOrder());
            List<Acknowledged> lost =
                    run.orders().stream().filter(one -> one.order() > kept.get(one.client()).orders()).toList();
            long open = run.orders().stream().mapToLong(Acknowledged::open).max().orElseThrow();
            assertThat(lost.stream().mapToLong(Acknowledged::open).min().orElse(open)).as("the oldest lost commit")
                    .isGreaterThanOrEqualTo(open - 1);
            lostOrders += lost.size();
            if (!stalls) {
                lost.stream().mapToLong(one -> run.killedAt() - one.nanos()).max().ifPresent(ages);
            }
        }
        assertThat(lostOrders).as("orders acknowledged before their commit").isPositive();
        System.out.printf("%d kills with an interval of %d ms lost %d orders; the oldest of a kill was %.0f ms old on"
                + " average, at most %.0f%n", KILLS, IntervalBank.INTERVAL.toMillis(), lostOrders,
                ages.getAverage() / 1e6, ages.getMax() / 1e6);
    }

    private List<Statement> statements() {
        try (Engine system = IntervalBank.builder(directory.resolve("state")).start()) {
            HeldCommits.settle(system); // money under way is in no account
            return IntStream.range(0, IntervalBank.ACCOUNTS)
                    .mapToObj(number -> system.ask(new IntervalBank.Open(number), new IntervalBank.Look()).join())
                    .toList();
        }
    }

    private Run runAndKill(boolean stalls) throws Exception {
        Process child = Jvm
                .quick("-ea", "-Xmx256m", "-XX:-UsePerfData", "-Xlog:disable",
                        "-Dtest.interval.millis=" + IntervalBank.INTERVAL.toMillis(), "-Djava.io.tmpdir=" + directory)
                .main(IntervalBank.class, directory.resolve("state").toString())
                .redirectError(directory.resolve("errors").toFile())
                .start();
        List<Acknowledged> orders = new ArrayList<>();
        try (BufferedReader lines = child.inputReader(StandardCharsets.US_ASCII)) {
            long commit = 5 + random.nextInt(4);
            do {
                orders.add(Acknowledged.parse(next(lines)));
            } while (orders.getLast().open() < commit);
            for (int more = random.nextInt(orders.size() / 2 + 1); more > 0; more--) { // to anywhere in an interval
                orders.add(Acknowledged.parse(next(lines)));
            }
            if (stalls) {
                stallDisk(child, lines, orders);
            }
            assertThat(child.isAlive()).as(this::errors).isTrue();
            child.toHandle().destroyForcibly(); // unlike that of Process, it leaves the output open
            long killedAt = System.nanoTime();
            lines.lines().map(Acknowledged::parse).forEach(orders::add);
            return new Run(orders, killedAt);
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    /** Returns only if the process stops acknowledging. */
    private void stallDisk(Process child, BufferedReader lines, List<Acknowledged> orders) throws IOException {
        child.getOutputStream().write(0);
        child.getOutputStream().flush();
        for (String line = next(lines); !line.equals(IntervalBank.HELD); line = next(lines)) {
            orders.add(Acknowledged.parse(line));
        }
    }

    private String next(BufferedReader lines) throws IOException {
        return Objects.requireNonNull(lines.readLine(), this::errors);
    }

    private String errors() {
        return "The process has ended by itself: " + contentOf(directory.resolve("errors").toFile());
    }
}
