package io.kay.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Copies;

/** Which ids a system gives out that is started on a copy of the directory of a running one, as after a kill. */
@Slow
class CrashedIdsTest {

    private static final int MANY = 1000;

    @TempDir Path root;

    private static ActorSystemBuilder builder(Path directory) {
        return new ActorSystemBuilder().workers(2)
                .partitions(2)
                .askTimeout(Duration.ofMinutes(1))
                .actorType(Account.class)
                .actorType(Loan.class)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false));
    }

    private Path copy(Path directory) throws IOException {
        Path copy = Files.createTempDirectory(root, "copy");
        Copies.copy(directory, copy);
        return copy;
    }

    private static Set<Id<Loan>> loans(Engine system, int count) {
        Set<Id<Loan>> ids = new HashSet<>();
        for (int i = 0; i < count; i++) {
            ids.add(system.spawn(Loan.Take.of(Id.none(), 1)));
        }
        return ids;
    }

    private List<Id<Loan>> unpack(String journal) {
        return KilledJournals.unpack(journal, root).stream().map(Id::<Loan>parse).toList();
    }

    /** Its run knew only loans. */
    @Test
    void idsKeepTheirMeaningWhenATypeIsAddedAndThereIsOnlyAJournal() {
        Id<Loan> loan = unpack("one-loan").getFirst();

        try (Engine next = builder(root).start()) {
            assertThat(next.ask(loan, new Loan.HowMuch()).join()).isEqualTo(7);
            assertThat(next.ask(next.spawn(new Account.Open(8, 0)), new Account.Tell()).join()).endsWith(" 8 = =");
        }
    }

    /** The snapshot has the first half of the loans. The journal ends them, and spawns the second half. */
    @Test
    void whoeverWasBornInAJournalIsBornAgainUnderTheSameIdWhoeverDiedMeanwhile() {
        List<Id<Loan>> given = unpack("loans-reborn");

        try (Engine next = builder(root).start()) {
            assertThat(visible(next)).isEqualTo(Set.copyOf(given.subList(MANY, 2 * MANY)));
            assertThat(loans(next, MANY)).doesNotContainAnyElementsOf(given);
        }
    }

    /** The ids that are visible to somebody who asks all. */
    private static Set<Id<Loan>> visible(Engine system) {
        return system.collect(system.all(Loan.class), new Loan.Who(), Collectors.toSet()).join();
    }

    /** A journal lacks the births of handlers. They run again, and must not hand out an id that somebody has seen. */
    @Test
    void theIdOfAnInstanceThatAHandlerSpawnedIsNeverGivenToAnother() {
        List<Id<Loan>> seen = unpack("loans-of-a-handler");

        try (Engine next = builder(root).start()) {
            assertThat(visible(next)).hasSize(MANY).doesNotContainAnyElementsOf(seen);
        }
    }

    /** What was spawned after the last snapshot is lost without commits; but somebody may have its id. */
    @Test
    void withSnapshotsAloneNoIdIsGivenOutAgain() throws Exception {
        Set<Id<Loan>> seen = new HashSet<>();
        Path directory = root.resolve("a");
        for (int crash = 0; crash < 5; crash++) {
            try (Engine system = builder(directory).start()) {
                Set<Id<Loan>> ids = loans(system, MANY);
                assertThat(ids).noneMatch(seen::contains);
                seen.addAll(ids);
                if (crash == 1) {
                    system.snapshot().get(1, TimeUnit.MINUTES);
                }
                if (crash >= 1) {
                    visible(system).forEach(loan -> system.send(loan, new Loan.Return()));
                    await().until(() -> system.actors(Loan.class).count() == 0);
                    ids = loans(system, MANY);
                    assertThat(ids).noneMatch(seen::contains);
                    seen.addAll(ids);
                }
                directory = copy(directory);
            }
        }
    }

    /** Without the file that says how far ids were given out nobody knows: many are left out. */
    @Test
    void whereTheNoteOfIdsIsGoneTheyBeginFarBehindAlsoAfterMoreCrashes() throws Exception {
        Set<Id<Loan>> seen;
        Path copy;
        try (Engine system = builder(root.resolve("a")).start()) {
            loans(system, 10);
            system.snapshot().get(1, TimeUnit.MINUTES);
            seen = loans(system, 2 * MANY);
            copy = copy(root.resolve("a"));
        }
        Files.delete(copy.resolve("ids"));

        crashThrice(copy, seen);
    }

    /** The process died between its snapshot and the note that follows it. */
    @Test
    void noIdIsGivenOutAgainIfTheNoteOfIdsIsOlderThanTheSnapshot() throws Exception {
        Path directory = root.resolve("a");
        Set<Id<Loan>> seen = spawnAndCrash(directory);
        byte[] note = Files.readAllBytes(directory.resolve("ids"));
        try (Engine system = builder(directory).start()) {
            system.snapshot().get(1, TimeUnit.MINUTES);
        }
        Files.write(directory.resolve("ids"), note);

        crashThrice(directory, seen);
    }

    @Test
    void noIdIsGivenOutAgainIfOnlyADamagedNoteOfIdsIsLeft() throws Exception {
        Path directory = root.resolve("a");
        Set<Id<Loan>> seen = spawnAndCrash(directory);
        Files.writeString(directory.resolve("ids"), "damaged");

        crashThrice(directory, seen);
    }

    /** Without a snapshot at its end, a process leaves what a killed one leaves. */
    private static Set<Id<Loan>> spawnAndCrash(Path directory) {
        try (Engine system = builder(directory).start()) {
            return loans(system, 10 * MANY);
        }
    }

    private static void crashThrice(Path directory, Set<Id<Loan>> seen) {
        for (int crash = 0; crash < 3; crash++) {
            Set<Id<Loan>> ids = spawnAndCrash(directory);
            assertThat(ids).noneMatch(seen::contains);
            seen.addAll(ids);
        }
    }

    /** The journal has messages to the highest slots, which nobody ever had. */
    @Test
    void messagesToIdsThatNeverWereCostARestartNothing() {
        KilledJournals.unpack("made-up-ids", root);

        try (Engine next = builder(root).start()) {
            assertThat(loans(next, MANY)).allMatch(loan -> Id.slot(loan.bits()) < 2 << 20);
        }
    }
}
