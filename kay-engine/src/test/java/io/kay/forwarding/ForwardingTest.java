package io.kay.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.forwarding.Ledger.Content;
import io.kay.forwarding.Ledger.Enter;
import io.kay.forwarding.Ledger.Open;
import io.kay.internal.storage.file.Copies;
import io.kay.internal.storage.file.Disk;

/** The cases that {@link ForwardingRunsTest} does not reach. */
class ForwardingTest {

    private static final List<String> NAMES = IntStream.range(0, 24).mapToObj(i -> "L" + i).toList();
    private static final Path STORED = Path.of("src/test/resources/stored/forwarding/format-2");

    @TempDir private Path directory;

    private static void enterAll(Ledgers cluster, int domain, long entry) {
        cluster.send(domain, engine -> NAMES.forEach(name -> engine.send(new Open(name), new Enter(entry))));
    }

    private static void growOneByOne(Ledgers cluster, int domains) {
        for (int i = 0; i < domains; i++) {
            cluster.grow();
            cluster.settle();
        }
    }

    private static void assertAllHave(Ledgers cluster, Long... entries) {
        assertThat(cluster.contents()).containsOnlyKeys(NAMES)
                .allSatisfy((_, content) -> assertThat(content.entries()).containsExactly(entries));
    }

    @Test
    @Slow
    void afterACrashNothingOvertakesWhatTheSnapshotHadUnread() {
        long unread = 0;
        for (long seed = 0; seed < 20; seed++) {
            try (Ledgers cluster = new Ledgers(seed, directory.resolve("seed-" + seed))) {
                growOneByOne(cluster, 1);
                enterAll(cluster, 0, 1);
                unread += cluster.get(0).snapshot().join().messages();
                assertAllHave(cluster, 1L);

                cluster.restart(0, 2);
                NAMES.forEach(name -> cluster.get(0).send(Ledgers.key(name), new Ledger.Urge(2)));

                assertAllHave(cluster, 1L, 2L);
            }
        }
        assertThat(unread).isPositive();
    }

    /** The journal is empty. The start's own snapshot must not hide those messages from the start after it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void norDoesAnythingOvertakeThemAtASwitchFromAJournal(int crashes) throws IOException {
        for (long seed = 0; seed < 10; seed++) {
            try (Ledgers cluster = new Ledgers(seed, directory.resolve("seed-" + seed))) {
                growOneByOne(cluster, 1);
                cluster.crash(0);
                Disk.REAL.deleteTree(cluster.directory(0));
                KilledJournals.unpack("ledgers-unread", cluster.directory(0));

                for (int crash = 0; crash < crashes; crash++) {
                    cluster.restart(0, 2 + crash);
                }
                cluster.send(0, engine -> NAMES.forEach(name -> engine.send(Ledgers.key(name), new Ledger.Urge(2))));
                assertAllHave(cluster, 1L, 2L);
            }
        }
    }

    @Test
    void theRetryOfAParkedBirthTakesItsAttemptsToTheNewHomeOfItsKey() {
        try (Ledgers cluster = new Ledgers(1, directory)) {
            cluster.grow(cluster.withoutCommits(0, 1).park(Set.of("Open")).build());
            enterAll(cluster, 0, 1);
            cluster.settle();
            cluster.grow(cluster.withoutCommits(1, 1).park(Set.of("Open")).build());
            cluster.settle();

            var _ = cluster.get(0).parked().retry(_ -> true);
            cluster.settle();
            var parked = cluster.get(0).parked().list(100);
            cluster.settle();

            assertThat(parked.resultNow()).hasSameSizeAs(NAMES)
                    .allMatch(message -> message.attempts() == 2)
                    .anyMatch(message -> message.id().startsWith("1-"));
        }
    }

    @Test
    void birthsBeforeTheStartStayWhereTheyWereAfterGrowth() {
        try (Ledgers cluster = new Ledgers(1, directory)) {
            cluster.grow();
            Engine early = cluster.builder(1, 1).build();
            NAMES.forEach(name -> early.send(new Open(name), new Enter(1)));
            cluster.grow(early);
            Map<String, Content> before = cluster.contents();
            cluster.grow();
            cluster.restart(1, 2);

            assertAllHave(cluster, 1L);
            assertThat(cluster.contents()).isEqualTo(before);
        }
    }

    @Test
    void whatALaterDomainGetsBeforeItsStartReachesTheInstancesOfEarlierOnes() {
        try (Ledgers cluster = new Ledgers(1, directory)) {
            cluster.grow();
            enterAll(cluster, 0, 0);
            for (ActorSystemBuilder builder : List.of(cluster.builder(1, 1), cluster.withoutCommits(2, 1))) {
                cluster.settle();
                Engine late = builder.build();
                NAMES.forEach(name -> late.send(new Open(name), new Enter(late.domain())));
                cluster.grow(late);
            }
            cluster.settle();
            cluster.restart(1, 2);

            assertAllHave(cluster, 0L, 1L, 2L);
        }
    }

    /** The journal of the first domain has handlers that spawned before and after the second one joined. */
    @Test
    void replayedHandlersSpawnWhereTheyDidBeforeAndAfterGrowth() throws IOException {
        try (Ledgers cluster = new Ledgers(1, directory.resolve("cluster"))) {
            growOneByOne(cluster, 2);
            IntStream.range(0, 2).forEach(cluster::crash);
            Disk.REAL.deleteTree(directory.resolve("cluster"));
            List<String> later = KilledJournals.unpack("ledgers-grown", directory.resolve("cluster"));

            IntStream.range(0, 2).forEach(domain -> cluster.resume(cluster.builder(domain, 2).build()));

            assertAllHave(cluster, 1L);
            assertThat(cluster.contents(1)).isNotEmpty().map(Content::toString).hasSameElementsAs(later);
        }
    }

    @Test
    void aDomainThatResumesTwiceFromItsLastSnapshotIsHeardBothTimes() throws IOException {
        try (Ledgers cluster = new Ledgers(1, directory)) {
            growOneByOne(cluster, 1);
            enterAll(cluster, 0, 1);
            cluster.settle();
            cluster.grow(cluster.builder(1, 1).snapshots(SnapshotSettings.in(cluster.directory(1))).build());
            enterAll(cluster, 1, 2);
            cluster.settle();
            cluster.get(1).stop(Duration.ZERO);
            Copies.copy(cluster.directory(1), directory.resolve("backup"));
            for (long entry = 3; entry <= 4; entry++) {
                cluster.crash(1);
                Disk.REAL.deleteTree(cluster.directory(1));
                Copies.copy(directory.resolve("backup"), cluster.directory(1));
                cluster.resume(cluster.builder(1, 1).build());
                enterAll(cluster, 1, entry);
                cluster.settle();
            }

            assertAllHave(cluster, 1L, 2L, 3L, 4L);
        }
    }

    /** Entries are unconfirmed and unread in a snapshot, forwarded, and not forwarded yet. */
    @Test
    void storedJournalsOfFormatTwoOpenWithEachEntryOnce() throws IOException {
        try (Ledgers cluster = new Ledgers(2, directory)) {
            growOneByOne(cluster, 3);
            IntStream.range(0, 3).forEach(cluster::crash);
            for (int domain = 0; domain < 3; domain++) {
                Disk.REAL.deleteTree(cluster.directory(domain));
            }
            Copies.copy(STORED, directory);
            IntStream.range(0, 3).forEach(domain -> cluster.resume(cluster.builder(domain, 2).build()));

            assertAllHave(cluster, 1L, 2L, 3L, 4L, 5L);
        }
    }
}
