package io.kay.runs;

import static io.kay.runs.Gate.inBackground;
import static io.kay.runs.Gate.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import io.kay.ActorSystem;
import io.kay.ActorSystemStoppedException;
import io.kay.SnapshotSettings;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.runs.Flu.Person;
import io.kay.space.Layer;

/** The files of a run in one process. */
@Slow
@Timeout(600)
@Promise(page = "docs/simulations.md#stop-and-go-on",
        value = "A run goes on from its checkpoint with the same CSV file")
class CheckpointsTest {

    private final Flu flu = new Flu();
    private final ActorSystem system = flu.builder().start();
    private final Gate gate = new Gate();

    @TempDir private Path folder;

    @AfterEach
    void stop() {
        gate.open();
        system.close();
    }

    private Path csv() {
        return folder.resolve("flu.csv");
    }

    private Path directory() {
        return folder.resolve("flu");
    }

    private RunBuilder saving(RunBuilder builder) {
        return builder.csv(csv()).checkpoints(directory(), 4);
    }

    /** Returns the tick at which the run has begun. */
    private static long until(long tick, RunBuilder builder) {
        try (Run run = builder.start()) {
            long first = run.tick();
            run.until(tick);
            return first;
        }
    }

    @Test
    void aLayerGoesOnWithItsNumbers() {
        Layer ticks = Layer.ofSums(2, 2);
        UnaryOperator<RunBuilder> counting = builder -> saving(builder.phase(() -> ticks.put(1, 0, 1)).fills(ticks));
        until(6, counting.apply(flu.run(system)));
        assertThat(ticks.get(1, 0)).isZero();

        try (Run run = counting.apply(flu.run(system)).start()) {
            assertThat(ticks.get(1, 0)).isEqualTo(6);
            run.until(11);
            assertThat(ticks.get(1, 0)).isEqualTo(11);
        }
    }

    @Test
    void aClosedRunGoesOnWhereItWas() throws IOException {
        until(6, saving(flu.run(system)));

        assertThat(until(11, saving(flu.run(system)))).isEqualTo(6);
        assertThat(until(11, saving(flu.run(system)))).isEqualTo(11);
        assertThat(csv()).hasContent(Flu.undisturbed(42, 11, folder));
    }

    @Test
    void aFailedTickIsNotSavedAndTheRowsAfterTheCheckpointAreCutOff() throws IOException {
        UnaryOperator<RunBuilder> fainting =
                builder -> builder.phase(system.actors(Person.class), person -> person.faint(7));
        assertThatThrownBy(() -> until(9, saving(fainting.apply(flu.run(system)).when(tick -> tick == 7))))
                .isInstanceOf(RunFailedException.class);
        Files.writeString(csv(), "7,peop", StandardOpenOption.APPEND);
        Files.writeString(Files.createDirectory(directory().resolve("checkpoint-next")).resolve("instances"), "half");

        assertThat(until(9, saving(fainting.apply(flu.run(system)).when(_ -> false)))).isEqualTo(4);
        assertThat(csv()).hasContent(Flu.undisturbed(42, 9, folder));
    }

    @Test
    void aStopLetsTheTickEndAndSavesIt() throws IOException {
        Flu stopped = new Flu();
        ActorSystem first = stopped.builder().start();
        Run run = gate.in(6, saving(stopped.run(first))).start();
        CompletableFuture<Void> until = inBackground(() -> run.until(9));
        gate.awaitReached();
        CompletableFuture<Void> stop = inBackground(first::close);
        await().until(() -> run.between(() -> 0).isCompletedExceptionally());
        gate.open();
        result(stop);

        assertThatThrownBy(() -> result(until)).hasCauseInstanceOf(ActorSystemStoppedException.class);
        assertThat(until(9, gate.in(6, saving(flu.run(system))))).isEqualTo(6);
        assertThat(csv()).hasContent(Flu.undisturbed(42, 9, folder));
    }

    @Test
    void aBranchBeginsAtAnotherRunsCheckpointAndThenNeedsItNoMore() throws IOException {
        until(5, saving(flu.run(system)));
        String trunk = Files.readString(csv());
        Path file = folder.resolve("branch.csv");
        UnaryOperator<RunBuilder> branch =
                builder -> builder.from(directory()).csv(file).checkpoints(folder.resolve("branch"), 100);

        assertThatThrownBy(() -> branch.apply(flu.run(system).seed(1)).start()).hasMessageContaining("seed 42");
        assertThat(until(7, branch.apply(flu.run(system).parameters("other")))).isEqualTo(5);
        assertThat(csv()).hasContent(trunk);
        FileSystemUtils.deleteRecursively(directory());
        assertThat(until(9, branch.apply(flu.run(system).parameters("other")))).isEqualTo(7);

        assertThat(file).hasContent(Flu.undisturbed(42, 9, folder).replaceAll("(?m)^[0-4],.*\n", ""));
        assertThatThrownBy(() -> flu.run(system).from(directory()).start()).hasMessageContaining("has no checkpoint");
    }

    @Test
    void theCheckpointOfAnotherModelIsRefusedAndNoFileChanges() throws IOException {
        until(5, saving(flu.run(system).parameters(0.3)));
        String rows = Files.readString(csv());

        refused(saving(flu.run(system).parameters(0.3).seed(7)), "the seed 42 in place of 7");
        refused(saving(flu.run(system).parameters(0.4)), "the parameters [0.3] in place of [0.4]");
        refused(saving(flu.run(system).parameters(0.3).phase(() -> {})), "the phases");
        refused(flu.run(system).parameters(0.3).checkpoints(directory(), 4), "with a CSV file");

        assertThat(csv()).hasContent(rows);
        assertThat(until(5, saving(flu.run(system).parameters(0.3)))).isEqualTo(5);
    }

    @Test
    void damagedFilesAreRefused() throws IOException {
        until(3, saving(flu.run(system)));
        Path manifest = directory().resolve("checkpoint-1/run");

        Files.writeString(csv(), Files.readString(csv()).replace("1,people", "9,people"));
        refused(saving(flu.run(system)), "lacks the rows");
        Files.writeString(manifest, Files.readString(manifest).replace("tick=3", "tick=4"));
        refused(saving(flu.run(system)), "is damaged");
    }

    @Test
    void twoRunsShareNeitherADirectoryNorAFile() {
        Flu other = new Flu();
        try (ActorSystem second = other.builder().start(); Run _ = saving(flu.run(system)).start()) {
            refused(other.run(second).checkpoints(directory(), 1), "Another run uses " + directory());
            refused(other.run(second).csv(csv()), "Another run uses " + csv());
        }
    }

    @Test
    void instancesThatTheStorageHasKeptAreReplacedOnlyByTheRunThatHasMadeThem() throws IOException {
        Path image = folder.resolve("image");
        Path live = folder.resolve("live");
        Flu killed = new Flu();
        try (ActorSystem first = killed.builder().snapshots(SnapshotSettings.in(live.resolve("state"))).start();
                Run run = withFilesIn(live, killed.run(first)).start()) {
            run.until(6);
            first.snapshot().join();
            FileSystemUtils.copyRecursively(live, image);
        }

        Flu next = new Flu();
        try (ActorSystem second = next.builder().snapshots(SnapshotSettings.in(image.resolve("state"))).start()) {
            refused(saving(next.run(second)), Flu.PEOPLE + " instances of [Person] that it has not made");
            assertThat(until(9, withFilesIn(image, next.run(second)))).isEqualTo(4);
        }
        assertThat(image.resolve("flu.csv")).hasContent(Flu.undisturbed(42, 9, folder));
    }

    @Test
    void aStoredCheckpointGoesOn() throws IOException {
        FileSystemUtils.copyRecursively(Path.of("src/test/resources/stored/runs/version-1"), folder);

        assertThat(until(9, saving(flu.run(system)))).isEqualTo(3);
        assertThat(csv()).hasContent(Flu.undisturbed(42, 9, folder));
    }

    private static RunBuilder withFilesIn(Path root, RunBuilder builder) {
        return builder.csv(root.resolve("flu.csv")).checkpoints(root.resolve("flu"), 4);
    }

    private static void refused(RunBuilder builder, String reason) {
        assertThatThrownBy(builder::start).isInstanceOf(RunFailedException.class).hasMessageContaining(reason);
    }
}
