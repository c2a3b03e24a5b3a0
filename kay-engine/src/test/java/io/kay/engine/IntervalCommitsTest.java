package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.commits.CommitException;
import io.kay.commits.CommitSync;
import io.kay.dispatch.Dependencies;
import io.kay.engine.Purse.Cause;
import io.kay.engine.Purse.Cents;
import io.kay.engine.Purse.Effect;
import io.kay.engine.Purse.Open;
import io.kay.engine.Purse.Put;
import io.kay.engine.Purse.Take;
import io.kay.engine.Purse.TakeOnce;
import io.kay.internal.commit.Commits;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.CrashingSystem;
import io.kay.simulation.Simulation;

/** With {@code sync=interval}, callers do not wait for commits that keep up, and a crash loses a bounded time. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IntervalCommitsTest {

    private static final Duration INTERVAL = Duration.ofMillis(100);
    /** No commit comes unasked while a test with threads runs. */
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Open ANN = new Open("ann");

    @TempDir private Path directory;
    private final Purse.Outside outside = new Purse.Outside();

    private ActorSystemBuilder builder(Path in, Duration interval) {
        return new ActorSystemBuilder().actorType(ActorTypeDefinitions.of(Purse.class), new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> parameter) {
                return parameter.cast(outside);
            }
        })
                .workers(1)
                .partitions(1)
                .askTimeout(NEVER)
                .commitTimeout(NEVER)
                .snapshots(SnapshotSettings.in(in).onShutdown(false))
                .commits(true)
                .commitSync(CommitSync.INTERVAL)
                .commitInterval(interval);
    }

    private static long cents(Engine system) {
        return system.ask(ANN, new Cents()).join();
    }

    /** Whether a call has returned only once all before it was durable. */
    private static boolean waits(Engine system, Runnable call) {
        Commits commits = system.parts().commits;
        long open = commits.open();
        call.run();
        return commits.durable() >= open;
    }

    @Nested
    class WithThreads {

        private Engine start() {
            return start(builder(directory, NEVER));
        }

        /** The first commit releases its answer a moment before it opens the window. A call in between would still wait. */
        private Engine start(ActorSystemBuilder builder) {
            Engine system = builder.start();
            system.findOrSpawn(ANN).join();
            HeldCommits.settle(system);
            return system;
        }

        @Test
        void callersAreAcknowledgedWithoutACommitAndANormalStopKeepsAll() {
            try (Engine system = start()) {
                long durable = system.parts().commits.durable();

                system.send(ANN, new Put(1));
                system.together(() -> system.send(ANN, new Put(2)));
                system.sendAll(List.of(system.findOrSpawn(ANN).join()), id -> id, _ -> new Put(3));
                system.sendAfter(Duration.ofDays(1), system.findOrSpawn(ANN).join(), new Put(1)).cancel();
                for (long left = 105; left >= 6; left--) { // some answers are handed over, some come by a callback
                    assertThat(system.ask(ANN, new Take(1)).join()).isEqualTo(left);
                }

                assertThat(system.parts().commits.durable()).isEqualTo(durable);
                assertThat(system.crashCost()).contains("about the last 3600 s, at most 7200 s");
            }
            try (Engine system = start()) {
                assertThat(cents(system)).isEqualTo(6);
            }
        }

        @Test
        void aContinuationNeverRunsOnAWorker() {
            try (Engine system = start()) {
                for (int i = 0; i < 200; i++) {
                    CompletableFuture<Long> answer = system.ask(ANN, new Cents());
                    CompletableFuture<Long> again = answer.thenApply(_ -> cents(system)); // a worker could not wait
                    assertThat(answer.join()).isEqualTo(100);
                    assertThat(again.join()).isEqualTo(100);
                }
            }
        }

        @Test
        void offloadedWorkStillWaitsForItsCommit() {
            try (Engine system = start()) {
                try (HeldCommits commits = new HeldCommits(system)) {
                    assertThat(system.ask(ANN, new Cause(Effect.OFFLOAD)).join()).isEqualTo(100);
                    commits.awaitHeld(1);
                    assertThat(outside.worked).isNotDone();
                }
                assertThat(outside.worked.join()).isTrue();
            }
        }

        @Test
        void theFirstCommitAndCallsBeforeTheStartAreWaitedFor() {
            try (Engine system = builder(directory, NEVER).start()) {
                assertThat(waits(system, () -> system.send(ANN, new Put(1)))).isTrue();
            }
            try (Engine system = builder(directory, NEVER).build()) { // its stop makes no commit
                assertThat(waits(system, () -> system.send(ANN, new Put(1)))).isTrue();
                assertThat(waits(system, () -> system.send(ANN, new Put(1)))).isTrue();
            }
        }

        @Test
        void anAnswerWaitsOnceTheSystemStops() {
            CompletableFuture<Void> stopping = new CompletableFuture<>();
            outside.call = stopping::join;
            try (Engine system = start(); HeldCommits commits = new HeldCommits(system)) {
                CompletableFuture<Long> answer = system.ask(ANN, new Cause(Effect.CHANGE_AND_CALL));
                var _ = system.stopInBackground(NEVER);
                stopping.complete(null);

                commits.awaitHeld(1);
                assertThat(answer).isNotDone();
            }
        }

        @Test
        void afterAFailedCommitNothingIsAcknowledged() {
            AtomicBoolean full = new AtomicBoolean();
            try (Engine system = start(withDisk(full))) {
                system.send(ANN, new Put(1));
                full.set(true);
                HeldCommits.settle(system);

                assertThatThrownBy(() -> system.send(ANN, new Put(1))).isInstanceOfSatisfying(CommitException.class,
                        refused -> assertThat(refused.mayTakeEffect()).isFalse());
                full.set(false);
            }
            try (Engine system = start()) {
                assertThat(cents(system)).isEqualTo(101);
            }
        }

        @Test
        void anIdThatIsNotReservedOnDiskWaitsForItsCommit() {
            AtomicBoolean full = new AtomicBoolean();
            try (Engine system = withDisk(full).start()) {
                system.snapshot().join();
                HeldCommits.settle(system);
                try (HeldCommits commits = new HeldCommits(system)) {
                    full.set(true);
                    CompletableFuture<Id<Purse>> born = system.findOrSpawn(ANN);

                    commits.awaitHeld(1);
                    assertThat(born).isNotDone();
                    full.set(false);
                }
            }
        }

        private ActorSystemBuilder withDisk(AtomicBoolean full) {
            ActorSystemBuilder builder = builder(directory, NEVER);
            builder.launcher().opening(path -> SnapshotDirectory.open(path, new Disk() {
                @Override
                public void before(Call call) throws IOException {
                    if (call == Call.WRITE && full.get()) {
                        throw new IOException("No space left on device");
                    }
                }
            }));
            return builder;
        }
    }

    /** Time stands still unless a test moves it, and commits are made only in the steps that a test runs. */
    @Nested
    class InSimulatedTime {

        private final Simulation simulation = Simulation.inOrder();

        private void run(Consumer<CrashingSystem> test) {
            try (CrashingSystem process = new CrashingSystem(simulation, in -> builder(in, INTERVAL))) {
                process.engine().findOrSpawn(ANN).join();
                advance(INTERVAL);
                test.accept(process);
            }
        }

        private void advance(Duration time) {
            long end = simulation.time() + time.toNanos();
            do {
                while (simulation.step()) {
                    // all that is due
                }
            } while (simulation.moveToTimer(end));
            ClockProbe.skip(simulation, Duration.ofNanos(end - simulation.time()));
        }

        @Test
        void aCrashKeepsWhatIsAnIntervalOldAndLosesWhatIsYounger() {
            run(process -> {
                process.engine().send(ANN, new Put(1));
                advance(INTERVAL);
                process.engine().send(ANN, new Put(10));
                advance(INTERVAL.minusNanos(1));
                assertThat(cents(process.engine())).isEqualTo(111);

                process.crash();

                assertThat(cents(process.engine())).isEqualTo(101);
            });
        }

        @Test
        void theTimeOfACommitCountsTowardsTheIntervalOfTheNext() {
            run(process -> {
                Engine system = process.engine();
                Commits commits = system.parts().commits;
                system.send(ANN, new Put(1));
                long first = commits.open();
                commits.want(first);
                process.inject(() -> false, call -> {
                    if (call == Disk.Call.FORCE && commits.open() == first + 1) { // a change during a slow flush
                        commits.changed();
                        ClockProbe.skip(simulation, INTERVAL);
                    }
                    return false;
                });

                advance(INTERVAL);

                assertThat(commits.durable()).isEqualTo(first + 1);
            });
        }

        @Test
        void callersWaitWhileCommitsAreMoreThanTwoIntervalsBehind() {
            for (Consumer<Engine> call : List.<Consumer<Engine>>of(system -> system.send(ANN, new Put(1)),
                    system -> system.ask(ANN, new Take(1)).join())) {
                run(process -> {
                    Engine system = process.engine();
                    ClockProbe.skip(simulation, Duration.ofDays(1)); // an idle system is not behind
                    assertThat(waits(system, () -> call.accept(system))).isFalse();

                    ClockProbe.skip(simulation, INTERVAL.multipliedBy(2).plusNanos(1));
                    assertThat(waits(system, () -> call.accept(system))).isTrue();

                    assertThat(waits(system, () -> call.accept(system))).isFalse();
                });
            }
        }

        @Test
        void anOwnerThatMayBeDeposedAnswersOnlySoonAfterAFence() {
            run(process -> {
                Engine system = process.engine();
                system.parts().ingress.gate().fenceReads();
                ClockProbe.skip(simulation, Duration.ofDays(1));

                assertThat(waits(system, () -> cents(system))).isTrue();
                for (int i = 0; i < 10; i++) { // reads alone renew the proof
                    assertThat(waits(system, () -> cents(system))).isFalse();
                    advance(INTERVAL);
                }
            });
        }

        @Test
        void aLostIdIsNotGivenOutAgainAndALostRequestTakesEffectOnceWhenRepeated() {
            run(process -> {
                TakeOnce request = new TakeOnce(new UUID(1, 2));
                List<Id<Purse>> ids = new ArrayList<>();
                for (int crashes = 0; crashes < 3; crashes++) {
                    Engine system = process.engine();
                    assertThat(system.find(system.actors(Purse.class).key("bob")).join()).isEmpty();
                    ids.add(system.findOrSpawn(new Open("bob")).join());
                    assertThat(system.ask(ANN, request).join()).isEqualTo(99);
                    process.crash();
                }

                assertThat(ids).doesNotHaveDuplicates();
                assertThat(cents(process.engine())).isEqualTo(100);
            });
        }
    }

    @Test
    void settingsThatCannotHoldAreRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> builder(directory, Duration.ofNanos(5)))
                .withMessage("commitInterval is PT0.000000005S; use 1 ms to 1 hour");
        assertThatIllegalArgumentException().isThrownBy(() -> builder(directory, Duration.ofDays(1)));
        assertThatIllegalArgumentException().isThrownBy(builder(directory, INTERVAL).commits(false)::build)
                .withMessageContaining("commitSync is INTERVAL, but commits are off");
        assertThatIllegalArgumentException().isThrownBy(builder(directory, INTERVAL).launcher()::buildFront)
                .withMessageContaining("on pods each call");
    }
}
