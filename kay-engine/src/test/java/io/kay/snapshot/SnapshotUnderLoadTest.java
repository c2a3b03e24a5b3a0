package io.kay.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Id;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.CutProbe;
import io.kay.engine.Engine;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.snapshot.Mill.Build;
import io.kay.snapshot.Mill.Grind;
import io.kay.snapshot.Mill.Ground;
import io.kay.snapshot.Mill.Jam;
import io.kay.snapshot.Mill.Miller;

/** A snapshot needs no pause in the work: workers come to it between two handlers, whatever is queued. */
@Slow
class SnapshotUnderLoadTest {

    private static final int MICROS = 5_000;
    /** Together they take longer than the patience. */
    private static final int MESSAGES = 1_000;
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    @TempDir private Path directory;
    private final Miller miller = new Miller();

    /** How many messages come to be queued in one turn. */
    enum Backlog {
        MESSAGES, QUESTIONS, BROADCAST, COLLECT
    }

    private ActorSystemBuilder builder(Duration patience) {
        return builder(patience, false);
    }

    private ActorSystemBuilder builder(Duration patience, boolean onShutdown) {
        return new ActorSystemBuilder().name("mill")
                .workers(2)
                .askTimeout(Duration.ofMinutes(5))
                .snapshots(SnapshotSettings.in(directory).onShutdown(onShutdown).patience(patience))
                .actorType(ActorTypeDefinitions.of(Mill.class), new Dependencies() {

                    @Override
                    public <T> T get(int index, Class<T> parameter) {
                        return parameter.cast(miller);
                    }
                });
    }

    @Test
    void workersWaitForHardlyAnyClassAtTheFirstCut() throws Exception {
        Process process = Jvm.ordinary("-Xmx64m", "-Xlog:class+load:stdout:tid")
                .main(FirstCut.class, directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> fromTheCutOn = process.inputReader(StandardCharsets.UTF_8)
                .readAllLines()
                .stream()
                .dropWhile(line -> !line.contains(FirstCut.Begins.class.getName()))
                .toList();
        // Watchdogs load classes on their own threads at any moment, and nobody waits for those.
        String cuttingThread = fromTheCutOn.getFirst().split("]")[0] + "]";

        assertThat(process.waitFor()).isZero();
        assertThat(fromTheCutOn.stream()
                .skip(1)
                .takeWhile(line -> !line.contains(FirstCut.Ends.class.getName()))
                .filter(line -> line.startsWith(cuttingThread))).as("45 without a rehearsal").hasSizeLessThan(10);
    }

    @ParameterizedTest
    @EnumSource
    void aBacklogOfSlowMessagesDoesNotKeepASnapshotWaitingAndIsInIt(Backlog backlog) {
        long ground;
        try (Engine system = builder(PATIENCE).start()) {
            int mills = fill(system, backlog);
            await().until(() -> miller.ground.get() > 0);
            AtomicLong atCut = new AtomicLong(); // a slow disk may take longer than all the work
            CutProbe.atCut(system, () -> atCut.set(miller.ground.get()));

            Snapshot snapshot = system.snapshot().join();

            ground = atCut.get();
            assertThat(ground).as("what was ground by then").isLessThan(MESSAGES);
            assertThat(snapshot.instances()).isEqualTo(mills);
            kill(system);
        }
        try (Engine system = builder(PATIENCE).start()) {
            long sacks = system.collect(system.all(Mill.class), new Ground(0), Collectors.summingLong(each -> each))
                    .orTimeout(1, TimeUnit.MINUTES)
                    .join();

            if (backlog == Backlog.COLLECT) {
                assertThat(sacks).as("nobody waits for the rest of a collect").isLessThanOrEqualTo(ground);
            } else {
                assertThat(sacks).isEqualTo(MESSAGES);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void nothingIsHandledAfterTheLastCut(Backlog backlog) {
        AtomicLong atCut = new AtomicLong();
        try (Engine system = builder(PATIENCE, true).start()) {
            var _ = fill(system, backlog);
            await().until(() -> miller.ground.get() > 0);
            CutProbe.atCut(system, () -> atCut.set(miller.ground.get()));

            kill(system);
        }

        assertThat(miller.ground.get()).as("else the next system would do it again").isEqualTo(atCut.get());
        assertThat(atCut.get()).isBetween(1L, MESSAGES - 1L);
    }

    /** Queues more than is handled during a test, and returns the number of instances. */
    private static int fill(Engine system, Backlog backlog) {
        Id<Mill> mill = system.spawn(new Build());
        int mills = backlog == Backlog.BROADCAST || backlog == Backlog.COLLECT ? MESSAGES : 1;
        for (int i = 1; i < mills; i++) {
            var _ = system.spawn(new Build());
        }
        await().until(() -> system.actors(Mill.class).count() == mills); // else births wait beside the backlog
        switch (backlog) {
            case MESSAGES -> repeat(() -> system.send(mill, new Grind(MICROS)));
            case QUESTIONS -> repeat(() -> {
                var _ = system.ask(mill, new Ground(MICROS));
            });
            case BROADCAST -> system.send(system.all(Mill.class), new Grind(MICROS));
            case COLLECT -> {
                var _ = system.collect(system.all(Mill.class), new Ground(MICROS), Collectors.counting());
            }
        }
        return mills;
    }

    private static void repeat(Runnable action) {
        for (int i = 0; i < MESSAGES; i++) {
            action.run();
        }
    }

    private static void kill(Engine system) {
        var _ = system.stop(Duration.ZERO);
    }

    @Test
    void aSlowHandlerHoldsUpASnapshotButNoOtherInstance() throws Exception {
        try (Engine system = builder(Duration.ofMinutes(5)).start()) {
            Id<Mill> mill = system.spawn(new Build());
            Id<Mill> other = otherPartition(system, mill);
            system.send(mill, new Jam());
            assertThat(miller.jammed.await(1, TimeUnit.MINUTES)).isTrue();

            CompletableFuture<Snapshot> taking = system.snapshot();
            await().until(() -> CutProbe.isCutWanted(system));
            for (int i = 0; i < 100; i++) {
                system.ask(other, new Ground(1)).join();
            }

            assertThat(taking).isNotDone();
            miller.cleared.countDown();
            long instances = taking.join().instances();
            await().until(() -> system.actors(Mill.class).count() == instances); // the count is up to a turn old
        }
    }

    @Test
    void aHandlerThatDoesNotReturnInTimeIsNamed() throws Exception {
        try (Engine system = builder(PATIENCE).start()) {
            Id<Mill> mill = system.spawn(new Build());
            system.send(mill, new Jam());
            assertThat(miller.jammed.await(1, TimeUnit.MINUTES)).isTrue();

            assertThatThrownBy(() -> system.snapshot().join()).isInstanceOf(CompletionException.class)
                    .cause()
                    .isInstanceOf(SnapshotException.class)
                    .hasMessageContaining("No snapshot was taken within PT2S: mill-worker-")
                    .hasMessageContaining(" has run Mill.jam at Mill.java:")
                    .hasMessageContaining("kay.snapshot.patience");

            miller.cleared.countDown();
            assertThat(system.snapshot().join().instances()).isEqualTo(1);
        }
    }

    private static Id<Mill> otherPartition(Engine system, Id<Mill> mill) {
        Id<Mill> other = system.spawn(new Build());
        while (Id.slot(other.bits()) % 2 == Id.slot(mill.bits()) % 2) {
            other = system.spawn(new Build());
        }
        return other;
    }
}
