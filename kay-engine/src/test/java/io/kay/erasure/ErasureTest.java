package io.kay.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.ActorSystem;
import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.Timer;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** Each test first finds the marks in the files, and finds none when as many snapshots as are kept have followed. */
@Slow
@Promise(page = "docs/personal-data.md#erase-data", value = "Erased values leave all files")
class ErasureTest {

    static final Set<Mark> FIELDS = EnumSet.range(Mark.STRING, Mark.TEXT_MAP);

    private static final Duration YEAR = Duration.ofDays(365);

    @TempDir Path directory;

    enum Way {
        SNAPSHOTS, COMMITS
    }

    /** Chunks are small, so that most are full: only those are linked from one snapshot to the next. */
    static ActorSystemBuilder builder(Way way, SnapshotSettings settings) {
        return new ActorSystemBuilder().name("clinic")
                .actorType(Patient.class)
                .actorType(Sample.class)
                .workers(1)
                .chunkBytes(4096)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(settings)
                .commits(way == Way.COMMITS);
    }

    private Engine start(Way way) {
        return builder(way, SnapshotSettings.in(directory)).start();
    }

    private Engine startWithPanics(Way way) {
        return builder(way, SnapshotSettings.in(directory)).failurePolicy(FailurePolicy.PANIC).start();
    }

    static KeyAddress<Patient> patient(String key) {
        return new KeyAddress<>(Patient.class, key);
    }

    static KeyAddress<Patient> admit(ActorSystem system, String key, boolean stays) {
        system.trySpawn(new Patient.Admit(key, stays)).join();
        return patient(key);
    }

    static List<String> read(ActorSystem system, KeyAddress<Patient> patient) {
        return system.ask(patient, new Patient.Read()).join();
    }

    /** Admits the first, a middle and the last of ten with marks, and returns those. */
    static List<KeyAddress<Patient>> admitTen(ActorSystem system, String prefix) {
        List<KeyAddress<Patient>> marked = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            if (i == 0 || i == 4 || i == 9) {
                marked.add(admit(system, prefix + i, false));
            } else {
                admit(system, "stays " + i, true);
            }
        }
        return marked;
    }

    private Set<Mark> inNextSnapshot(ActorSystem system) {
        return Mark.in(directory.resolve(system.snapshot().join().name()));
    }

    private void assertErased(ActorSystem system) {
        system.snapshot().join();
        system.snapshot().join();
        assertThat(Mark.in(directory)).containsExactly(Mark.STAYS);
    }

    @ParameterizedTest
    @EnumSource
    void deadInstancesLeaveNeitherKeyNorField(Way way) {
        List<String> before;
        try (Engine system = start(way)) {
            List<KeyAddress<Patient>> marked = admitTen(system, Mark.KEY.text(20));
            before = read(system, patient("stays 8"));
            assertThat(inNextSnapshot(system)).containsAll(FIELDS).contains(Mark.KEY);

            marked.reversed().forEach(patient -> system.send(patient, new Patient.Die()));
            await().until(() -> system.actors(Patient.class).count() == 7);

            assertErased(system);
        }
        try (Engine again = start(way)) {
            assertThat(read(again, patient("stays 8"))).isEqualTo(before);
            assertErased(again);
        }
    }

    /** Its death writes to no row and no tail. */
    @ParameterizedTest
    @EnumSource
    void theLastInstanceLeavesChunksThatWereRestored(Way way) {
        try (Engine system = start(way)) {
            IntStream.range(0, 29).forEach(i -> admit(system, "stays " + i, true));
            admit(system, Mark.KEY.text(9), false);
        }
        try (Engine system = start(way)) {
            assertThat(inNextSnapshot(system)).containsAll(FIELDS).contains(Mark.KEY);

            system.send(patient(Mark.KEY.text(9)), new Patient.Die());
            await().until(() -> system.actors(Patient.class).count() == 29);

            assertErased(system);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shortenedValuesAndRemovedElementsLeave(Way way) {
        try (Engine system = start(way)) {
            List<KeyAddress<Patient>> marked = admitTen(system, "marked ");
            assertThat(inNextSnapshot(system)).containsAll(FIELDS);

            system.ask(marked.get(0), new Patient.Shorten(false)).join();
            system.ask(marked.get(1), new Patient.Grow()).join();
            system.ask(marked.get(1), new Patient.Shorten(false)).join();
            system.ask(marked.get(2), new Patient.Empty()).join();

            assertErased(system);
        }
    }

    @ParameterizedTest
    @EnumSource
    void whatARefusedHandlerWroteReachesNoSnapshot(Way way) {
        try (Engine system = start(way)) {
            KeyAddress<Patient> patient = admit(system, "first", true);
            admit(system, "second", true);
            List<String> before = read(system, patient);

            assertThatThrownBy(system.ask(patient, new Patient.FillAndRefuse())::join)
                    .hasCauseInstanceOf(RefusedException.class);

            assertThat(inNextSnapshot(system)).containsExactly(Mark.STAYS);
            assertThat(read(system, patient)).isEqualTo(before);
        }
    }

    @Test
    void clearingALargeValueTakesLittleRoomInACommit() {
        try (Engine system = start(Way.COMMITS)) {
            KeyAddress<Patient> patient = admit(system, "stays", true);
            system.ask(patient, new Patient.Rename("-".repeat(200_000))).join();
            long before = system.snapshots().orElseThrow().commits().orElseThrow().written();

            system.ask(patient, new Patient.Rename("-".repeat(100_000))).join();

            assertThat(system.snapshots().orElseThrow().commits().orElseThrow().written() - before).isBetween(100_000L,
                    120_000L);
        }
    }

    @Test
    void memoryThatIsUsedAgainBringsNothingBack() {
        try (Engine system = start(Way.SNAPSHOTS)) {
            List<KeyAddress<Patient>> marked =
                    IntStream.range(0, 100).mapToObj(i -> admit(system, "marked " + i, false)).toList();
            assertThat(inNextSnapshot(system)).containsAll(FIELDS);
            marked.reversed().forEach(patient -> system.send(patient, new Patient.Die()));
            await().until(() -> system.actors(Patient.class).count() == 0);

            for (int i = 0; i < 50; i++) {
                KeyAddress<Patient> patient = admit(system, "stays " + i, true);
                system.ask(patient, new Patient.Grow()).join();
                system.sendAfter(YEAR, patient, new Patient.Note(""));
            }

            assertErased(system);
        }
    }

    @ParameterizedTest
    @EnumSource
    void columnsKeepNothingOfDeadInstancesAndShortenedTexts(Way way) {
        try (Engine system = start(way)) {
            Id<Sample> shortened = system.trySpawn(new Sample.Take(false)).join();
            system.trySpawn(new Sample.Take(true)).join();
            Id<Sample> last = system.trySpawn(new Sample.Take(false)).join();
            system.send(shortened, new Sample.Shorten());
            system.trySpawn(new Sample.Take(false)).thenAccept(id -> system.send(id, new Sample.Die())).join();
            await().until(() -> system.actors(Sample.class).count() == 3);
            assertThat(inNextSnapshot(system)).contains(Mark.NUMBER, Mark.BOUNDED_TEXT);

            system.send(last, new Sample.Die());
            await().until(() -> system.actors(Sample.class).count() == 2);

            assertErased(system);
        }
    }

    @ParameterizedTest
    @EnumSource
    void cancelledTimersLeaveNeitherMessageNorName(Way way) {
        try (Engine system = start(way)) {
            KeyAddress<Patient> patient = admit(system, "stays", true);
            Timer timer = system.sendAfter(YEAR, patient, new Patient.Note(Mark.TIMER.text(20)));
            system.timer(Mark.TIMER_NAME.text(20)).sendAfter(YEAR, patient, new Patient.Note(""));
            assertThat(inNextSnapshot(system)).contains(Mark.TIMER, Mark.TIMER_NAME);

            timer.cancel();
            system.timer(Mark.TIMER_NAME.text(20)).cancel();

            assertErased(system);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aTimerToADeadInstanceBecomesADeadLetterAndLeavesBeforeItIsDue(Way way) {
        List<DeadLetter> dead = new CopyOnWriteArrayList<>();
        try (Engine system = builder(way, SnapshotSettings.in(directory)).deadLetters(dead::add).start()) {
            KeyAddress<Patient> other = admit(system, "stays", true);
            Id<Patient> dying = system.trySpawn(new Patient.Admit("dies", true)).join();
            system.sendAfter(YEAR, dying, new Patient.Note(Mark.TIMER.text(20)));
            assertThat(inNextSnapshot(system)).contains(Mark.TIMER);

            system.send(dying, new Patient.Die());
            read(system, other); // answered when the turn of the death has ended
            system.snapshot().join();
            await().until(() -> !dead.isEmpty());

            assertErased(system);
        }
        assertThat(dead).extracting(DeadLetter::message).containsExactly(new Patient.Note(Mark.TIMER.text(20)));
    }

    @ParameterizedTest
    @EnumSource
    void aRestoredTimerToADeadInstanceLeavesToo(Way way) {
        try (Engine system = start(way)) {
            KeyAddress<Patient> other = admit(system, "stays", true);
            Id<Patient> dead = system.trySpawn(new Patient.Admit("dies", true)).join();
            system.send(dead, new Patient.Die());
            read(system, other);
            system.snapshot().join();
            system.sendAfter(YEAR, dead, new Patient.Note(Mark.TIMER.text(20)));
        }
        assertThat(Mark.in(directory)).contains(Mark.TIMER);
        List<DeadLetter> dead = new CopyOnWriteArrayList<>();
        try (Engine again = builder(way, SnapshotSettings.in(directory)).deadLetters(dead::add).start()) {
            again.snapshot().join();
            await().until(() -> !dead.isEmpty());

            assertErased(again);
        }
    }

    @ParameterizedTest
    @EnumSource
    void evidenceAndWaitingMessagesLeaveWhenThePanicIsResolved(Way way) {
        try (Engine system = startWithPanics(way)) {
            KeyAddress<Patient> failing = admit(system, "fails", true);
            KeyAddress<Patient> other = admit(system, "stays", true);
            system.send(failing, new Patient.Fail(Mark.EVIDENCE.text(60)));
            await().until(system::isPanicked);
            system.send(failing, new Patient.Note(Mark.MESSAGE.text(20))); // becomes a dead letter
            system.send(other, new Patient.Note(Mark.MESSAGE.text(20)));
            assertThat(inNextSnapshot(system)).contains(Mark.EVIDENCE, Mark.MESSAGE);

            system.resume(_ -> true, ResumeAction.KILL_INSTANCE).join();
            read(system, other);

            assertErased(system);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRollbackBringsBackWhatWasCleared(Way way) {
        List<String> before;
        try (Engine system = startWithPanics(way)) {
            KeyAddress<Patient> patient = admit(system, "first", false);
            admit(system, "second", true);
            before = read(system, patient);
            var _ = system.ask(patient, new Patient.Shorten(true));
            await().until(system::isPanicked);
        }
        try (Engine again = startWithPanics(way)) {
            await().until(again::isPanicked);
            again.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
            await().until(again::isPanicked);

            // Shortening fails halfway if an element that it removes is missing.
            assertThat(again.panics().getFirst().cause()).hasMessage("After shortening");
            assertThat(again.panics().getFirst().before()).containsEntry("string", before.get(0))
                    .containsEntry("boundedText", before.get(1))
                    .hasEntrySatisfying("textList", list -> assertThat(list).hasToString(before.get(8)))
                    .hasEntrySatisfying("textMap", map -> assertThat(map).hasToString(before.get(9)));
        }
    }

    @ParameterizedTest
    @EnumSource
    void anIdleSystemErasesWithinTwoIntervals(Way way) {
        try (Engine system = builder(way, SnapshotSettings.in(directory).interval(Duration.ofMillis(20))).start()) {
            KeyAddress<Patient> patient = admit(system, "marked", false);
            admit(system, "stays", true);
            system.ask(patient, new Patient.Empty()).join();

            long taken = system.snapshots().orElseThrow().taken();
            await().until(() -> system.snapshots().orElseThrow().taken() >= taken + 3); // one may have been under way

            await().ignoreExceptions() // the next snapshots remove files meanwhile
                    .untilAsserted(() -> assertThat(Mark.in(directory)).containsExactly(Mark.STAYS));
        }
    }

    @Test
    void keptAnswersLeaveAQuarterAfterTheirTime() {
        try (ActorTestKit kit = ActorTestKit.of(Patient.class)
                .settings(builder -> builder.snapshots(SnapshotSettings.in(directory)))
                .inOrder()) {
            Id<Patient> patient = kit.trySpawn(new Patient.Admit("stays", true));
            kit.ask(patient, new Patient.Request(new UUID(Mark.REQUEST_ID.number(), 1), false));
            assertThatThrownBy(() -> kit.ask(patient, new Patient.Request(new UUID(0, 2), true)))
                    .isInstanceOf(RefusedException.class);
            assertThat(afterTwoSnapshots(kit)).contains(Mark.REQUEST_ID, Mark.ANSWER, Mark.REFUSAL);

            kit.advance(Duration.ofMinutes(30));
            for (int i = 3; i < 6; i++) { // these stay, so the table shrinks in its place
                kit.ask(patient, new Patient.Request(new UUID(0, i), false));
            }
            kit.advance(Duration.ofMinutes(45));

            assertThat(afterTwoSnapshots(kit)).containsExactly(Mark.STAYS);
        }
    }

    private Set<Mark> afterTwoSnapshots(ActorTestKit kit) {
        for (int i = 0; i < 2; i++) {
            var snapshot = kit.system().snapshot();
            kit.run();
            assertThat(snapshot).isCompleted();
        }
        return Mark.in(directory);
    }
}
