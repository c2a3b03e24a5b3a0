package io.kay.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.JournalException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.commits.CommitException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Copies;
import io.kay.internal.storage.file.FaultyDisk;

/**
 * Every call to the file system fails once, one after the other: while the system starts, commits, takes
 * snapshots, and stops. It continues each time, and a restart has everything that was acknowledged.
 *
 * <p>The commit picks the calls that fail. With {@code -Dtest.effort=12}, each does.
 */
@Slow
@Promise(page = "docs/commits.md", value = "A failing disk neither loses nor doubles what commits have acknowledged")
class DiskFaultsTest {

    private static final String SYSTEM = "faults";
    private static final int ACCOUNTS = 2;
    private static final String TEXT = "x".repeat(25_000);
    private static final int NOTES = 4;
    private static final int LOANS = 200;
    private static final int STEP = Effort.stride(12, 8);

    static {
        System.setProperty("org.slf4j.simpleLogger.log.io.kay", "off");
    }

    @TempDir Path root;

    /** What was acknowledged, and what may have been sent. */
    private static final class Life {

        private final Path directory;
        private final FaultyDisk disk;
        private final List<Id<Account>> accounts = new ArrayList<>();
        private final List<Long> kept = new ArrayList<>();
        private final List<Long> unsure = new ArrayList<>();
        private int refused;
        private boolean hasGrown;

        Life(Path directory, FaultyDisk disk) {
            this.directory = directory;
            this.disk = disk;
        }

        /** Nothing may fail but by saying so; nothing may be refused twice in a row behind a snapshot. */
        void live() {
            try (Engine system = start(directory, disk)) {
                for (int i = 0; i < ACCOUNTS; i++) {
                    spawn(system, i);
                }
                grow(system);
                for (int round = 0; round < 2; round++) {
                    for (long number = 1; number <= NOTES; number++) {
                        note(system, round * NOTES + number);
                    }
                    snapshot(system);
                }
                note(system, 4 * NOTES);
                assertThat(refused).as("what one fault refuses, until the next snapshot")
                        .isLessThanOrEqualTo(ACCOUNTS + 1 + 2 * NOTES);
                requireAlive(system);
                Copies.copy(directory, directory.resolveSibling("killed"));
            }
        }

        private void spawn(Engine system, int number) {
            try {
                accounts.add(system.spawn(new Account.Open(number, 0)));
            } catch (JournalException e) {
                refused++;
            }
        }

        /** More than a chunk, so that snapshots link what has not changed. */
        private void grow(Engine system) {
            try {
                system.send(accounts.getLast(), new Account.Grow(LOANS));
                hasGrown = true;
            } catch (JournalException | NoSuchElementException e) {
                refused++;
            }
        }

        private void note(Engine system, long number) {
            if (accounts.isEmpty()) {
                return;
            }
            try {
                system.send(accounts.getFirst(), new Account.Memo(number, TEXT));
                kept.add(number);
            } catch (JournalException e) {
                refused++;
                assertThat(e.mayTakeEffect()).isEqualTo(String.valueOf(e.getMessage()).contains("was sent"));
                if (e.mayTakeEffect()) {
                    unsure.add(number);
                }
            }
        }

        private static void snapshot(Engine system) {
            try {
                system.snapshot().join();
            } catch (CompletionException e) {
                assertThat(e).hasCauseInstanceOf(SnapshotException.class);
                system.snapshot().join(); // the next one is taken
            }
        }

        /** A commit for which nobody waits can fail too. The snapshot that ends its refusal may then still be under way. */
        private void requireAlive(Engine system) {
            assertThat(system.isPanicked()).isFalse();
            Pod.EVENTUALLY.ignoreException(CommitException.class)
                    .untilAsserted(() -> assertThat(
                            system.collect(system.all(Account.class), new Account.Tell(), Collectors.counting()).join())
                            .isGreaterThanOrEqualTo(accounts.size()));
        }

        /** In its order, and nothing twice. */
        void requireKept(Path where) {
            try (Engine next = start(where, new FaultyDisk(0))) {
                if (accounts.isEmpty()) {
                    return;
                }
                String told = next.ask(accounts.getFirst(), new Account.Tell()).join();
                String numbers = told.substring(told.indexOf('=') + 1, told.lastIndexOf(" ="));
                List<Long> found = numbers.isEmpty() ? new ArrayList<>()
                        : Stream.of(numbers.split(","))
                                .map(Long::valueOf)
                                .collect(Collectors.toCollection(ArrayList::new));
                found.removeAll(unsure);
                assertThat(found).isEqualTo(kept);
                for (Id<Account> account : accounts) {
                    assertThat(next.ask(account, new Account.Tell()).join()).startsWith(account + " ");
                }
                if (hasGrown) {
                    await().untilAsserted(() -> assertThat(next.actors(Loan.class).count()).isEqualTo(LOANS));
                }
            }
        }
    }

    private static Engine start(Path directory, FaultyDisk disk) {
        ActorSystemBuilder builder = new ActorSystemBuilder().name(SYSTEM)
                .workers(1)
                .partitions(1)
                .chunkBytes(4096)
                .askTimeout(Duration.ofMinutes(1))
                .actorType(Account.class)
                .actorType(Loan.class)
                .snapshots(SnapshotSettings.in(directory))
                .commits(true);
        disk.use(builder);
        return builder.start();
    }

    @Test
    void whicheverCallFailsTheSystemGoesOnAndARestartHasWhatWasAcknowledged() {
        FaultyDisk whole = new FaultyDisk(0);
        Life unhurt = new Life(root.resolve("0").resolve("state"), whole);
        unhurt.live();
        assertThat(unhurt.refused).isZero();
        unhurt.requireKept(unhurt.directory);
        long points = whole.calls();

        int started = 0;
        for (long point : Seeds.everyNth(STEP, points).toArray()) {
            FaultyDisk disk = new FaultyDisk(point);
            Life life = new Life(root.resolve(Long.toString(point)).resolve("state"), disk);
            try {
                try {
                    life.live();
                    started++;
                    life.requireKept(life.directory.resolveSibling("killed"));
                } catch (SnapshotException | JournalException e) {
                    assertThat(life.accounts).as("refused but at the start: %s", e).isEmpty();
                    assertThat(e).hasMessageContaining("fails on purpose");
                    assertThat(Thread.getAllStackTraces().keySet()).as("threads of a system that did not start")
                            .noneMatch(thread -> thread.getName().equals(SYSTEM + "-commit"));
                }
                life.requireKept(life.directory);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("Call " + point + " of " + points + ", " + disk.failed(), e);
            }
        }
        System.out.printf("%d calls, each %d. failed: %s; %d times the system had started%n", points, STEP,
                whole.kinds(), started);
        assertThat(points).isGreaterThan(100);
    }
}
