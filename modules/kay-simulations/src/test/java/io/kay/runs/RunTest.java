package io.kay.runs;

import static io.kay.runs.Gate.inBackground;
import static io.kay.runs.Gate.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystemStoppedException;
import io.kay.Actors;
import io.kay.engine.Engine;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.tick.Tickers;
import io.kay.runs.Flu.Person;
import io.kay.runs.RunStatus.State;
import io.kay.sim.SeededRandom;
import io.kay.space.Grid;
import io.kay.space.Layer;
import io.kay.test.ActorTestKit;

/** A run in one process. */
@Timeout(600)
class RunTest {

    private final Flu flu = new Flu();
    private final Engine system = flu.builder().start();
    private final Actors<Person> people = system.actors(Person.class);
    private final Gate gate = new Gate();

    @TempDir private Path folder;

    @AfterEach
    void stop() {
        gate.open();
        system.close();
    }

    private RunBuilder idle() {
        return Run.of(system).phase(() -> {});
    }

    @Test
    void phasesRunInTheirOrderAndOnlyInTheirTicks() {
        List<String> done = new ArrayList<>();
        try (Run run = Run.of(system)
                .phase(() -> done.add("a"))
                .phase(() -> CompletableFuture.runAsync(() -> done.add("b")))
                .when(tick -> tick == 2)
                .phase(() -> done.add("c"))
                .start()) {
            assertThat(run.status()).isEqualTo(new RunStatus("simulation", 0, State.PAUSED, "", "", true));
            run.until(3);
            run.until(1);

            assertThat(done).containsExactly("a", "c", "a", "b", "c", "a", "c");
            assertThat(run.tick()).isEqualTo(3);
        }
    }

    @Test
    void theTestKitIsRefusedInsteadOfHanging() {
        try (ActorTestKit kit = ActorTestKit.of(Person.class).dependency(Grid.class, flu.grid).inOrder()) {
            assertThatIllegalStateException().isThrownBy(Run.of(kit.system()).phase(() -> {})::start)
                    .withMessageContaining("@SpringBootTest");
        }
    }

    @Test
    void theReadingsReachTheFileTheSubscribersAndTheCurves() throws IOException {
        AtomicInteger ticks = new AtomicInteger();
        Path file = folder.resolve("new/run.csv");
        CompletableFuture<List<Reading>> published;
        try (Run run = Run.of(system)
                .phase(ticks::incrementAndGet)
                .record("n", () -> CompletableFuture.completedFuture(Map.of("half, or so", ticks.get() / 2.0)))
                .csv(file)
                .start()) {
            published = run.readings().collectList().toFuture();
            run.until(2);

            assertThat(Files.readString(file)).isEqualTo("""
                    tick,series,value
                    0,"n.half, or so",0.0
                    1,"n.half, or so",0.5
                    2,"n.half, or so",1.0
                    """);
            assertThat(run.latest()).isEqualTo(Map.of("n.half, or so", 1.0));
            assertThat(run.curves().get("n.half, or so")).extracting(Reading::value).containsExactly(0.0, 0.5, 1.0);
        }
        assertThat(result(published)).extracting(Reading::tick).containsExactly(0L, 1L, 2L);
    }

    @Test
    void aSweepIsALoopAndOneSeedGivesOneResult() {
        List<Number> loads = new ArrayList<>();
        for (long seed : new long[] {1, 2, 1}) {
            try (Run run = flu.run(system).seed(seed).start()) {
                run.until(5);
                loads.add(run.latest().get("load"));
                assertThat(people.count()).isEqualTo(Flu.PEOPLE);
                assertThat(Runs.of(system)).containsExactly(run);
            }
            assertThat(people.count()).isZero();
            assertThat(Runs.of(system)).isEmpty();
        }
        assertThat(loads.getFirst()).isEqualTo(loads.getLast()).isNotEqualTo(loads.get(1));
    }

    @Test
    void aPauseLetsTheTickEndAndHoldsUntil() {
        try (Run run = gate.in(3, idle()).start()) {
            CompletableFuture<Void> until = inBackground(() -> run.until(10));
            gate.awaitReached();
            CompletableFuture<Long> pausedAt = Gate.supplyInBackground(() -> {
                run.pause();
                return run.tick();
            });
            await().until(() -> run.status().state() == State.PAUSED);
            gate.open();
            assertThat(result(pausedAt)).isEqualTo(3);

            run.step();
            assertThat(result(run.between(run::tick))).isEqualTo(4);
            assertThat(until).isNotDone();

            run.resume();
            result(until);
            assertThat(result(run.between(run::status))).extracting(RunStatus::tick, RunStatus::state)
                    .containsExactly(10L, State.PAUSED);
        }
    }

    @Test
    void aPaceHoldsTheNextTickButNotAStepOrTheClose() {
        try (Run run = idle().start()) {
            run.pace(Duration.ofDays(1));
            run.resume();
            await().until(() -> run.tick() == 1);
            assertThat(result(run.between(run::status))).extracting(RunStatus::tick, RunStatus::state)
                    .containsExactly(1L, State.RUNNING);
            run.step();
            assertThat(run.tick()).isEqualTo(2);

            run.pace(Duration.ZERO);
            run.resume();
            await().until(() -> run.tick() > 100);
            run.pace(Duration.ofDays(1));
        }
    }

    @Test
    void aPhaseMayPauseItsRunButNotWaitForIt() {
        AtomicReference<Run> own = new AtomicReference<>();
        try (Run run = idle().phase(() -> {
            assertThatIllegalStateException().isThrownBy(() -> own.get().until(9)).withMessageContaining("a phase");
            own.get().pause();
        }).when(tick -> tick == 2).start()) {
            own.set(run);
            run.resume();
            await().until(() -> run.tick() == 2);

            assertThat(result(run.between(run::status))).extracting(RunStatus::tick, RunStatus::state)
                    .containsExactly(2L, State.PAUSED);
        }
    }

    @Test
    void aFailedHandlerEndsTheRunAndNothingOfItsTickIsRecorded() throws IOException {
        Path file = folder.resolve("flu.csv");
        try (Run run =
                flu.run(system).phase(people, person -> person.faint(7)).when(tick -> tick == 3).csv(file).start()) {
            assertThatThrownBy(() -> run.until(5)).isInstanceOf(RunFailedException.class)
                    .hasMessageStartingWith("The run flu has failed in tick 3: ")
                    .hasCauseInstanceOf(HandlerFailedException.class);

            assertThat(run.status().state()).isEqualTo(State.FAILED);
            assertThatThrownBy(run::resume).isInstanceOf(RunFailedException.class);
            assertThatThrownBy(() -> run.readings().blockLast()).isInstanceOf(RunFailedException.class);
            assertThat(result(run.between(people::count))).isEqualTo(Flu.PEOPLE);
        }
        assertThat(Files.readString(file)).isEqualTo(Flu.undisturbed(42, 2, folder));
        assertThat(people.count()).isZero();
    }

    @Test
    void aRunWithoutAPopulationGoesOnAfterAFailureAndRemovesNothing() {
        try (Run maker = flu.run(system).start()) {
            AtomicInteger who = new AtomicInteger(7);
            try (Run run = Run.of(system).phase(() -> people.step(person -> person.faint(who.get()))).start()) {
                assertThatThrownBy(() -> run.until(2)).isInstanceOf(RunFailedException.class);
                assertThat(run.tick()).isZero();

                who.set(-1);
                run.resume();
                run.until(2);
                assertThat(run.status().state()).isEqualTo(State.PAUSED);
            }
            assertThat(people.count()).isEqualTo(maker.latest().get("people"));
            assertThat(Tickers.of(system).failedTick()).isEmpty();
        }
    }

    @Test
    void theStopHearsOfAFailedTickThatStaysInTheInstances() {
        try (Run _ = flu.run(system).start();
                Run run = Run.of(system).name("ward").phase(() -> people.step(person -> person.faint(7))).start()) {
            assertThatThrownBy(() -> run.until(2)).isInstanceOf(RunFailedException.class);
        }

        assertThat(Tickers.of(system).failedTick()).contains("Tick 1 of the run ward");
    }

    @Test
    void instancesThatOthersHaveMadeAreRefusedAndKept() throws IOException {
        flu.grid.shared().open();
        people.of(3).born(new SeededRandom(1));
        Path file = Files.writeString(folder.resolve("flu.csv"), "precious");

        assertThatThrownBy(() -> flu.run(system).csv(file).start()).isInstanceOf(RunFailedException.class)
                .hasMessageContaining("1 instances of [Person] that it has not made");

        assertThat(people.count()).isOne();
        assertThat(file).hasContent("precious");
        assertThat(Runs.of(system)).isEmpty();
    }

    @Test
    void aCloseLetsTheTickEndAndReleasesUntil() {
        Run run = gate.in(2, idle()).start();
        CompletableFuture<Void> until = inBackground(() -> run.until(10));
        gate.awaitReached();
        CompletableFuture<Void> close = inBackground(run::close);
        await().until(() -> run.between(() -> 0).isCompletedExceptionally());
        gate.open();

        result(close);
        result(until);
        assertThat(run.status()).extracting(RunStatus::tick, RunStatus::state).containsExactly(2L, State.CLOSED);
        assertThatIllegalStateException().isThrownBy(run::step).withMessageContaining("is closed");
    }

    @Test
    void aRunWaitsForTheStartOfItsSystemAndEndsWithIt() {
        Flu other = new Flu();
        AtomicBoolean ticked = new AtomicBoolean();
        try (Engine later = other.builder().build()) {
            Run run = other.run(later).phase(() -> ticked.set(true)).start();
            run.resume();
            assertThat(run.status().state()).isEqualTo(State.WAITING);

            later.start();
            await().untilTrue(ticked);
            later.stop(Duration.ZERO);

            assertThat(run.status().state()).isEqualTo(State.CLOSED);
            assertThatThrownBy(() -> run.until(Long.MAX_VALUE)).isInstanceOf(ActorSystemStoppedException.class);
        }
    }

    @Test
    void anIncompleteOrCollidingRunIsRefused() {
        refused(Run.of(system), "has no phase");
        refused(idle().csv(folder.resolve("a.csv")), "no record");
        refused(idle().checkpoints(folder, 1), "has no population");
        refused(idle().fills(Layer.ofSums(1, 1)), "fills a layer but has no population");
        refused(flu.run(system).from(folder).checkpoints(folder, 1), "its own directory");
        refused(flu.run(system).local(), "is local");
        assertThatIllegalStateException().isThrownBy(() -> Run.of(system).fills(flu.grid));
        assertThatIllegalArgumentException().isThrownBy(() -> idle().record("=1+1", CompletableFuture::new));
        assertThatIllegalArgumentException().isThrownBy(() -> flu.run(system).record("load", CompletableFuture::new));
        assertThatIllegalArgumentException().isThrownBy(() -> idle().checkpoints(folder, 0));
        try (Run _ = flu.run(system).start()) {
            refused(idle().name("flu"), "the same name");
            refused(Run.of(system).phase(people, Person::cure), "the same type");
        }
    }

    private static void refused(RunBuilder builder, String reason) {
        assertThatIllegalStateException().isThrownBy(builder::start).withMessageContaining(reason);
    }
}
