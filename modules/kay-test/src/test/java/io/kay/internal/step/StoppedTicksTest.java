package io.kay.internal.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.tick.Ticker;
import io.kay.internal.tick.Tickers;
import io.kay.sim.StepTimer;

/** A timer of steps at the start and at the stop of its system, on real threads. */
@Slow
@Timeout(300)
@Promise(page = "docs/steps.md", value = "A stop lets the tick of a timer of steps end")
class StoppedTicksTest {

    @ActorType(partitions = 1)
    public static class Sheep {

        @Key private int number;
        private boolean alive;
        private int walks;
        private int meals;

        public void bear() {
            alive = true;
        }

        public void walk() {
            walks++;
        }

        public void eat() {
            meals++;
        }

        public String counts() {
            return walks + " walks, " + meals + " meals";
        }
    }

    @TempDir private Path folder;

    private final CompletableFuture<Thread> reached = new CompletableFuture<>();
    private final CompletableFuture<Boolean> goesOn = new CompletableFuture<>();
    private Engine system;
    private Actors<Sheep> sheep;

    private void build() {
        system = new ActorSystemBuilder().actorType(Sheep.class)
                .workers(1)
                .askTimeout(Duration.ofMinutes(2))
                .snapshots(SnapshotSettings.in(folder))
                .build();
        sheep = system.actors(Sheep.class);
    }

    private void start() {
        build();
        system.start();
        sheep.of(1).bear();
    }

    private String countsAfterRestart() {
        start();
        return sheep.of(1).counts();
    }

    @AfterEach
    void stop() {
        goesOn.complete(true);
        system.close();
    }

    private CompletableFuture<Void> walk() {
        return sheep.step(Sheep::walk);
    }

    private CompletableFuture<Void> eat() {
        return sheep.step(Sheep::eat);
    }

    private CompletableFuture<Boolean> hold() {
        reached.complete(Thread.currentThread());
        return goesOn;
    }

    /** Completes when the stop has asked the tickers that were added before it. */
    private CompletableFuture<Boolean> asked() {
        CompletableFuture<Boolean> asked = new CompletableFuture<>();
        assertThat(system.tickers().add(new Idle(asked))).isTrue();
        return asked;
    }

    private record Idle(CompletableFuture<Boolean> asked) implements Ticker {

        @Override
        public CompletableFuture<?> finish() {
            asked.complete(true);
            return asked;
        }

        @Override
        public Thread thread() {
            return null;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopLetsTheTickEndAndBeginsNoOther(boolean inBackground) {
        start();
        StepTimer timer = StepTimer.every(Duration.ZERO, this::walk, this::hold, this::eat);
        reached.join();
        CompletableFuture<Boolean> asked = asked();

        CompletableFuture<?> stop = inBackground ? system.stopInBackground(Duration.ZERO)
                : CompletableFuture.runAsync(system::close, Thread::startVirtualThread);
        asked.join();
        goesOn.complete(true);
        stop.join();

        timer.ended().join();
        assertThat(timer.ticks()).isOne();
        assertThat(countsAfterRestart()).isEqualTo("1 walks, 1 meals");
    }

    @Test
    void aStopAtAnyMomentSavesWholeTicks() {
        start();
        long ticks = 0;
        for (int round = 0; round < 5; round++) {
            StepTimer timer = StepTimer.every(Duration.ZERO, this::walk, this::eat);
            if (round > 0) { // the first stop races with the first step
                await().atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO).until(() -> timer.ticks() > 0);
            }

            system.close();

            timer.ended().join();
            ticks += timer.ticks();
            assertThat(countsAfterRestart()).isEqualTo(ticks + " walks, " + ticks + " meals");
        }
    }

    @Test
    void theLastPhaseMayStopTheSystem() {
        start();
        try (CapturedLog log = new CapturedLog()) {
            StepTimer timer = StepTimer.every(Duration.ZERO, this::walk, this::eat,
                    () -> CompletableFuture.completedFuture(system.stop(Duration.ofDays(1))));

            timer.ended().join();

            assertThat(log.lines("a part of that tick")).isEmpty();
        }
        assertThat(countsAfterRestart()).isEqualTo("1 walks, 1 meals");
    }

    @Test
    void aStopSaysThatATickHasFailed() {
        start();
        StepTimer timer = StepTimer.every(Duration.ZERO, this::walk,
                () -> CompletableFuture.failedFuture(new IllegalStateException("Planned")));
        assertThatThrownBy(timer.ended()::join).hasRootCauseMessage("Planned");

        try (CapturedLog log = new CapturedLog()) {
            system.close();

            assertThat(log.lines("a part of that tick")).singleElement().asString().contains("ERROR", "Tick 1 of");
        }
    }

    @Test
    void aStopThatMustNotWaitSaysThatItHasCutATickShort() {
        start();
        StepTimer timer = StepTimer.every(Duration.ZERO, this::walk, this::hold, this::eat);
        reached.join();
        system.tickers().abandon();

        try (CapturedLog log = new CapturedLog()) {
            system.stop(Duration.ofDays(1));

            assertThat(log.lines("in the middle of a tick of a StepTimer")).singleElement()
                    .asString()
                    .contains("ERROR");
        }
        goesOn.complete(true);
        assertThatThrownBy(timer.ended()::join).hasCauseInstanceOf(ActorSystemStoppedException.class);
    }

    @Test
    void theWaitForATickHasALimit() {
        start();
        StepTimer timer = StepTimer.every(Duration.ZERO, this::walk, this::hold);
        reached.join();

        assertThat(Tickers.of(system).finish(Duration.ofMillis(10), _ -> false, () -> {})).hasSize(1);

        goesOn.complete(true);
        timer.ended().join();
    }

    /** Returns when the first phase waits, which it can only do for the start. */
    private StepTimer beforeTheStart(StepTimer.Phase first) {
        build();
        sheep.send(1, Sheep::bear);
        StepTimer timer = StepTimer.every(Duration.ofDays(1), () -> {
            reached.complete(Thread.currentThread());
            return first.begin();
        }, this::eat);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> timer.ended().isDone() || reached.join().getState() == Thread.State.WAITING);
        return timer;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstTickWaitsForTheStart(boolean beginsWithAQuestion) {
        StepTimer timer = beforeTheStart(
                beginsWithAQuestion ? () -> sheep.ask(1, Sheep::counts).thenCompose(_ -> walk()) : this::walk);

        system.start();
        await().atMost(Duration.ofMinutes(2)).until(() -> timer.ticks() > 0 || timer.ended().isDone());

        timer.close();
        assertThat(timer.ended()).isCompleted();
        assertThat(sheep.of(1).counts()).isEqualTo("1 walks, 1 meals");
    }

    @Test
    void aTimerThatIsClosedBeforeTheStartNeverTicks() {
        StepTimer timer = beforeTheStart(this::walk);

        timer.close();

        assertThat(timer.ended()).isCompleted();
        system.start();
        assertThat(sheep.of(1).counts()).isEqualTo("0 walks, 0 meals");
    }

    @Test
    void aStopBeforeTheStartEndsTheTimer() {
        StepTimer timer = beforeTheStart(this::walk);

        system.close();

        timer.ended().join();
        assertThat(timer.ticks()).isZero();
    }
}
