package io.kay.stuck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.Message;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.start.StartNote;
import io.kay.internal.storage.start.StuckNote;
import io.kay.stuck.Report.Fault;
import io.kay.stuck.Report.Render;
import io.kay.test.ActorTestKit;

/** Handlers that never return, or that end the process. */
@Timeout(300)
@Slow
@Promise(page = "docs/troubleshooting.md#a-handler-is-slow-or-never-returns",
        value = "A call that outlasts kay.failures.stuck halts the process, and the next start parks its message")
class StuckTest {

    private static final Path STORED = Path.of("src", "test", "resources", "stored", "notes", "format-1");
    private static final String RENDER = "io.kay.stuck.Report.Render";
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int HALTED = 70;

    @TempDir private Path directory;
    @TempDir private Path logs;
    private Id<Report> bad = Id.none();
    private Id<Report> good = Id.none();

    /** Leaves acknowledged messages unread: this one for one report, and a harmless one for each of two. */
    private void store(Message<Report> message) {
        try (Engine system = Report.in(directory).start()) {
            bad = system.spawn(new Report.Begin());
            good = system.spawn(new Report.Begin());
        }
        try (Engine system = Report.in(directory).build()) {
            system.send(bad, message);
            system.send(system.all(Report.class), new Render(false));
        }
    }

    /** Runs a process to its end, and returns its output. */
    private String run(Fault fault, int stuckSeconds, int status, String... options) throws Exception {
        Path output = logs.resolve("output.txt");
        Process process = Jvm.quick(options)
                .options("-Xmx256m")
                .main(Report.class, directory.toString(), fault.name(), Integer.toString(stuckSeconds))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        var _ = process.waitFor(60, TimeUnit.SECONDS);
        assertThat(process.destroyForcibly().waitFor()).as(Files.readString(output)).isEqualTo(status);
        return Files.readString(output);
    }

    private static long pages(Engine system, Id<Report> report) {
        return system.ask(report, new Report.Pages()).join();
    }

    private void note(String... entries) throws IOException {
        try (SnapshotDirectory opened = SnapshotDirectory.open(directory)) {
            new StuckNote(opened).write(List.of(entries));
        }
    }

    private void awaitNoNotes() {
        await().until(() -> !Files.exists(directory.resolve("stuck")) && !Files.exists(directory.resolve("starting")));
    }

    @Test
    void anEndlessLoopHaltsOneProcessAndTheNextParksTheMessagesOfThatInstanceUntilARetry() throws Exception {
        store(new Render(true));

        assertThat(run(Fault.LOOP, 1, HALTED)).contains(RENDER + "@" + bad, "kay.failures.stuck", "Report.misbehave");
        assertThat(run(Fault.LOOP, 1, 0)).contains("The last process halted", "kay.failures.park=" + RENDER);

        try (Engine fixed = Report.in(directory).stuck(LIMIT).start()) {
            assertThat(pages(fixed, good)).isOne();
            assertThat(pages(fixed, bad)).isZero();
            assertThat(fixed.parked().retry(_ -> true).join()).isEqualTo(2);
            assertThat(pages(fixed, bad)).isEqualTo(2);
        }
    }

    @Test
    void aStuckAlarmIsPostponedAndAnEarlierNoteIsKept() throws Exception {
        store(new Report.Schedule());
        note(RENDER + "@" + good);

        run(Fault.LOOP, 1, HALTED);

        assertThat(Files.readString(directory.resolve("stuck"))).contains("Report.deadline@" + bad,
                RENDER + "@" + good);
        try (Engine system = Report.in(directory).stuck(LIMIT).start()) {
            awaitNoNotes();
            assertThat(pages(system, bad)).isOne();
        }
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void aProcessThatWasFrozenInAHandlerGoesOn() throws Exception {
        store(new Render(true));

        assertThat(run(Fault.FREEZE, 3, 0)).doesNotContain("kay.failures.stuck");
    }

    @Test
    void aProcessWithADebuggersAgentSaysThatItIsNotHalted() throws Exception {
        assertThat(run(Fault.NONE, 1, 0, "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0"))
                .contains("kay.failures.stuck does not halt");
    }

    @Test
    void theFourthStartNamesTheHandlerThatEndedThreeAndSetsNothingAside() throws Exception {
        store(new Render(true));
        String entry = RENDER + "@" + bad;

        assertThat(run(Fault.HALT, 0, Report.DIED) + run(Fault.HALT, 0, Report.DIED)).doesNotContain("starts died");
        assertThat(run(Fault.HALT, 0, Report.DIED)).contains("records which handlers run");
        assertThat(run(Fault.HALT, 0, Report.DIED)).contains("kay.failures.park=", entry);

        try (Engine system = Report.in(directory).park(Set.of(entry)).start()) {
            assertThat(pages(system, good)).isOne();
            assertThat(pages(system, bad)).isZero(); // unlike the count, this waits behind both messages
            assertThat(system.parked().count().join()).isEqualTo(2);
            awaitNoNotes();
        }
    }

    @Test
    void killsBlameNoHandlerAndTheCountBeginsAgain() throws Exception {
        store(new Render(true));
        try (SnapshotDirectory opened = SnapshotDirectory.open(directory)) {
            new StartNote(opened).write(2, List.of());
        }

        assertThat(run(Fault.KILL, 0, Report.DIED)).contains("records which handlers run");
        assertThat(run(Fault.KILL, 0, Report.DIED)).doesNotContain("starts died", "kay.failures.park");
    }

    @Test
    void aStartThatRecordsItsCallsHasTheSameResultsAndThenCallsHandlersDirectly() throws IOException {
        store(new Render(true));
        try (SnapshotDirectory opened = SnapshotDirectory.open(directory)) {
            new StartNote(opened).write(2, List.of());
        }
        try (Engine system = Report.in(directory).start()) {
            assertThat(pages(system, bad)).isEqualTo(2);
            assertThat(pages(system, good)).isOne();

            await().until(() -> !system.ask(bad, new Report.IsWatched()).join());

            awaitNoNotes();
            system.send(system.all(Report.class), new Render(false));
            assertThat(system.collect(system.all(Report.class), new Report.Pages(), Collectors.toList()).join())
                    .containsExactlyInAnyOrder(3L, 2L);
        }
    }

    @Test
    void aSystemThatHasNotCrashedHasNoNoteAndIsWatchedOnlyOnRequest() {
        try (Engine system = Report.in(directory).stuck(LIMIT).start()) {
            bad = system.spawn(new Report.Begin());
            assertThat(system.ask(bad, new Report.IsWatched()).join()).isTrue();
        }
        try (Engine system = Report.in(directory).start()) {
            assertThat(directory.resolve("starting")).doesNotExist();
            assertThat(system.ask(bad, new Report.IsWatched()).join()).isFalse();
        }
    }

    @Test
    void aNoteAppliesAfterItsFileIsGoneAndEndsWithARetryInTheSameProcess() throws IOException {
        store(new Render(true));
        note(RENDER + "@" + bad);

        try (Engine system = Report.in(directory).stuck(LIMIT).start()) {
            awaitNoNotes();
            system.send(bad, new Render(false));
            await().until(() -> system.parked().count().join() == 3);
            assertThat(system.parked().list(1).join().getFirst().causeMessage()).contains("kay.failures.stuck");

            assertThat(system.parked().retry(_ -> true).join()).isEqualTo(3);

            assertThat(pages(system, bad)).isEqualTo(3);
        }
    }

    private void assertNothingIsParked(ActorSystemBuilder builder) {
        try (Engine system = builder.start()) {
            assertThat(pages(system, bad)).isEqualTo(2);
            assertThat(pages(system, good)).isOne();
            awaitNoNotes();
        }
    }

    @Test
    void aNoteEndsWithTheSetting() throws IOException {
        store(new Render(true));
        note(RENDER + "@" + bad);

        assertNothingIsParked(Report.in(directory));
    }

    @Test
    void aNoteOfAClassThatIsGoneIsIgnored() throws IOException {
        store(new Render(true));
        note("io.kay.stuck.Report.Print@" + bad);

        assertNothingIsParked(Report.in(directory).stuck(LIMIT));
    }

    @Test
    void damagedNotesAreIgnored() throws IOException {
        store(new Render(true));
        note(RENDER + "@" + bad);
        Path file = directory.resolve("stuck");
        Files.writeString(file, Files.readString(file).replace("@" + bad, "@" + good));
        Files.writeString(directory.resolve("starting"), "kays");

        assertNothingIsParked(Report.in(directory).stuck(LIMIT));
    }

    @Test
    void storedNotesAreReadAndNoTornOneThrowsAnythingElse() throws IOException {
        byte[] starting = Files.readAllBytes(STORED.resolve("starting"));
        byte[] stuck = Files.readAllBytes(STORED.resolve("stuck"));
        try (SnapshotDirectory opened = SnapshotDirectory.open(directory)) {
            for (int length = 0; length <= starting.length; length++) {
                Files.write(directory.resolve("starting"), Arrays.copyOf(starting, length));
                assertThat(new StartNote(opened).read().deaths()).isIn(0, 3);
            }
            for (int length = 0; length < stuck.length; length++) {
                Files.write(directory.resolve("stuck"), Arrays.copyOf(stuck, length));
                assertThatThrownBy(new StuckNote(opened)::read).isInstanceOf(IOException.class);
            }
            Files.write(directory.resolve("stuck"), stuck);

            assertThat(new StuckNote(opened).read()).containsExactly(RENDER + "@0.1.0.1");
            assertThat(new StartNote(opened).read())
                    .isEqualTo(new StartNote.Found(3, true, List.of(RENDER + "@0.1.0.1")));
        }
    }

    @Test
    void theSettingNeedsCommitsAndASecondButASimulationIgnoresIt() {
        assertThatThrownBy(() -> Report.in(directory).commits(false).stuck(LIMIT).build())
                .hasMessageContainingAll("kay.failures.stuck", "kay.commits.enabled=true");
        assertThatThrownBy(() -> Report.in(directory).stuck(Duration.ofMillis(30)))
                .hasMessageContainingAll("kay.failures.stuck", "PT0.03S", "one second");
        assertThat(directory).isEmptyDirectory();

        try (ActorTestKit kay = ActorTestKit.of(Report.class).settings(builder -> builder.stuck(LIMIT)).inOrder()) {
            assertThat(kay.ask(kay.spawn(new Report.Begin()), new Report.IsWatched())).isFalse();
        }
    }
}
