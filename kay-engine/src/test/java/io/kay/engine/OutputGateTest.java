package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.ActorSystemStoppedException;
import io.kay.AnswerPage;
import io.kay.AskTimeoutException;
import io.kay.Id;
import io.kay.JournalException;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.Timer;
import io.kay.dispatch.Dependencies;
import io.kay.engine.Purse.Cause;
import io.kay.engine.Purse.Cents;
import io.kay.engine.Purse.Effect;
import io.kay.engine.Purse.Open;
import io.kay.engine.Purse.Put;
import io.kay.engine.Purse.Take;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.internal.commit.Commits;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.door.OutputGate;
import io.kay.internal.reply.SystemFuture;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.simulation.Simulation;

/** With commits, no output leaves before its cause is durable, and nothing else waits. */
@Slow
class OutputGateTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir private Path directory;
    private final Purse.Outside outside = new Purse.Outside();
    private Engine system;
    private Id<Purse> ann;

    private ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(ActorTypeDefinitions.of(Purse.class), new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> parameter) {
                return parameter.cast(outside);
            }
        })
                .workers(1)
                .partitions(1)
                .failurePolicy(FailurePolicy.PANIC)
                .panicScope(PanicScope.TYPE)
                .askTimeout(LONG)
                .inboxWait(LONG)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .commits(true);
    }

    @BeforeEach
    void start() {
        system = builder().start();
        ann = system.findOrSpawn(new Open("ann")).join();
    }

    private void restart(ActorSystemBuilder builder) {
        stop();
        system = builder.start();
    }

    @AfterEach
    void stop() {
        system.stop(LONG);
    }

    private KeyAddress<Purse> key(String owner) {
        return system.actors(Purse.class).key(owner);
    }

    private long cents() {
        return system.ask(ann, new Cents()).join();
    }

    private static CompletableFuture<Void> elsewhere(Runnable call) {
        return CompletableFuture.runAsync(call, Thread::startVirtualThread);
    }

    /** The outcomes of calls, each of which must wait for a commit; of a failure, its class. */
    private List<Object> held(List<Supplier<CompletableFuture<?>>> calls) {
        List<CompletableFuture<?>> results = new ArrayList<>();
        try (HeldCommits commits = new HeldCommits(system)) {
            for (Supplier<CompletableFuture<?>> call : calls) {
                results.add(call.get());
                commits.awaitHeld(results.size());
            }
            assertThat(results).noneMatch(CompletableFuture::isDone);
        }
        return results.stream()
                .map(result -> result.<
                        Object>handle((value, thrown) -> thrown == null ? value : cause(thrown).getClass()))
                .map(CompletableFuture::join)
                .toList();
    }

    private static Throwable cause(Throwable thrown) {
        return thrown instanceof CompletionException ? Objects.requireNonNull(thrown.getCause()) : thrown;
    }

    private static void assertFails(Runnable call, Class<? extends KayException> type, boolean mayTakeEffect) {
        assertThat(cause(catchThrowable(call::run))).isInstanceOfSatisfying(type,
                failure -> assertThat(failure.mayTakeEffect()).isEqualTo(mayTakeEffect));
    }

    private List<Runnable> callsThatAddFive() {
        Timer timer = system.sendAfter(Duration.ofDays(1), ann, new Put(1));
        return List.of(() -> system.send(ann, new Put(1)), () -> system.send(key("ann"), new Put(1)),
                () -> system.send(new Open("ann"), new Put(1)), () -> system.send(system.all(Purse.class), new Put(1)),
                () -> system.sendAll(List.of(ann, ann), id -> id, _ -> new Put(1)), () -> system.together(() -> {
                    var _ = system.ask(ann, new Take(1)).cancel(false);
                }), () -> system.sendAfter(Duration.ofDays(1), ann, new Put(1)), timer::cancel,
                () -> system.timer("interest").sendEvery(Duration.ofDays(1), ann, new Put(1)),
                () -> system.timer("interest").cancel());
    }

    @Test
    void callsReturnAfterTheirCommit() {
        for (Runnable call : callsThatAddFive()) {
            assertThat(held(List.of(() -> elsewhere(call)))).containsOnlyNulls();
        }
        assertThat(cents()).isEqualTo(105);
    }

    @Test
    void everyResultThatCouldShowAnUncommittedChangeWaits() {
        Id<Purse> all = system.all(Purse.class);
        Purse.TakeOnce once = new Purse.TakeOnce(new UUID(1, 2));

        assertThat(held(List.of(() -> system.ask(ann, once), () -> system.ask(ann, once),
                () -> system.ask(key("ann"), new Cents()), () -> system.ask(ann, new Take(100)),
                () -> system.find(key("ann")), () -> system.findOrSpawn(new Open("ann")),
                () -> system.trySpawn(new Open("ann")), () -> system.collect(all, new Cents(), Collectors.toList()),
                () -> system.collect(all, new Take(100), Collectors.toList()),
                () -> system.askNext(all, new Cents(), AnswerPage.START, 9).thenApply(AnswerPage::answers),
                () -> new ReactiveActorSystem(system).askEach(all, new Cents()).next().toFuture(),
                () -> system.ask(ann, new Purse.Close()), () -> system.ask(ann, new Cents()))))
                .containsExactly(99L, 99L, 99L, RefusedException.class, Optional.of(ann), ann, KeyTakenException.class,
                        List.of(99L), RefusedException.class, List.of(99L), 99L, 99L, NoSuchInstanceException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"SEND", "SET_TIMER", "CANCEL_TIMER", "CALL"})
    void aQuestionWithAnEffectIsNoReadEvenIfItsInstanceStaysTheSame(Effect effect) {
        system.timer("interest").sendEvery(Duration.ofDays(1), ann, new Put(1));
        outside.call = system.sendAfter(Duration.ofDays(1), ann, new Put(1))::cancel;

        assertThat(held(List.of(() -> system.ask(ann, new Cause(effect))))).containsExactly(100L);
    }

    @Test
    void readsOfCommittedStateNeedNoCommit() {
        Id<Purse> all = system.all(Purse.class);
        try (HeldCommits _ = new HeldCommits(system)) {
            assertThat(cents()).isEqualTo(100);
            assertThat(system.ask(new Open("ann"), new Take(0)).join()).isEqualTo(100);
            assertFails(system.ask(ann, new Take(101))::join, RefusedException.class, false);
            assertThat(system.find(key("bob")).join()).isEmpty();
            assertThat(system.findOrSpawn(new Open("ann")).join()).isEqualTo(ann);
            assertThat(system.collect(all, new Cents(), Collectors.toList()).join()).containsExactly(100L);
            assertThat(system.askNext(all, new Cents(), AnswerPage.START, 9).join().answers()).containsExactly(100L);
            assertThat(system.parts().commits.hasChanged()).isFalse();
        }
    }

    @Test
    void aRefusalWaitsIfARestoreWouldHandleItsQuestionAgain() {
        stop();
        system = builder().build();
        CompletableFuture<Long> refused = system.ask(ann, new Take(101));
        system.together(() -> {
            var _ = system.ask(ann, new Cents());
        });
        Commits commits = system.parts().commits;
        long withQuestion = commits.durable();
        CompletableFuture<Long> durableThen = refused.handle((_, _) -> commits.durable());

        system.start();

        assertThat(durableThen.join()).isGreaterThan(withQuestion);
    }

    @Test
    void aCutWithinATurnDoesNotHideItsChanges() {
        Assembly parts = system.parts();
        outside.call = () -> {
            CutProbe.partition(system, "Purse").turn().dispatcher().flush(); // as at the end of a handler
            long commit = parts.commits.open();
            parts.commits.want(commit);
            while (parts.commits.open() == commit) { // as between this handler and the next
                parts.workers.all().getFirst().standIfWanted();
                Thread.onSpinWait();
            }
        };

        assertThat(held(List.of(() -> system.ask(ann, new Cause(Effect.CHANGE_AND_CALL))))).containsExactly(0L);
    }

    @Test
    void aPanicAndItsResolutionAreToldOnceTheyAreDurable() {
        assertThat(held(List.of(() -> system.ask(ann, new Cause(Effect.PANIC)), () -> system.ask(ann, new Cents()),
                () -> system.find(key("ann")))))
                .containsExactly(PanickedException.class, PanickedException.class, Optional.of(ann));
        assertThat(held(List.of(() -> system.resume(_ -> true, ResumeAction.SKIP_MESSAGE)))).containsExactly(1L);
    }

    @Test
    void offloadedWorkBeginsAfterTheCommitAndAStopWaitsForIt() {
        CompletableFuture<Long> answer;
        CompletableFuture<Long> stopped;
        try (HeldCommits commits = new HeldCommits(system)) {
            answer = system.ask(ann, new Cause(Effect.OFFLOAD));
            commits.awaitHeld(2);
            stopped = system.stopInBackground(LONG);
            assertThat(outside.worked).isNotDone();
        }
        stopped.join();
        restart(builder());

        assertThat(answer.join()).isEqualTo(100);
        assertThat(cents()).isEqualTo(101);
    }

    @Test
    void theQuestionsOfHandlersDoNotWait() {
        try (HeldCommits _ = new HeldCommits(system)) {
            var _ = system.ask(ann, new Cause(Effect.ASK_OTHERS));

            await().untilAsserted(() -> assertThat(system.actors(Purse.class).inspect(ann).join().orElseThrow().state())
                    .containsEntry("cents", 104L));
        }
    }

    @Test
    void aContinuationMaySendAndWaitForAnotherAnswer() {
        CompletableFuture<Long> after;
        try (HeldCommits commits = new HeldCommits(system)) {
            CompletableFuture<Long> first = system.ask(ann, new Take(1));
            CompletableFuture<Long> second = system.ask(ann, new Take(1));
            after = first.thenApply(_ -> {
                system.send(ann, new Put(second.join()));
                return cents();
            });
            commits.awaitHeld(2);
        }
        assertThat(after.join()).isEqualTo(196);
    }

    @Test
    void aResultThatIsOnlyAwaitedWaitsForItsCommitButNeedsNoCallbackThread() {
        CompletableFuture<Long> answer;
        CompletableFuture<Boolean> completedByGate;
        try (HeldCommits commits = new HeldCommits(system)) {
            answer = system.ask(ann, new Take(1));
            SystemFuture.onlyAwait(answer);
            completedByGate = answer.thenApply(_ -> StackWalker.getInstance()
                    .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(OutputGate.class.getName()))));
            commits.awaitHeld(1);
            assertThat(answer).isNotDone();
        }
        assertThat(completedByGate.join()).isTrue();
        assertThat(answer.join()).isEqualTo(99);
    }

    @Test
    void manySendersShareTheirCommitsAndKeepTheirInterrupts() {
        long before = system.parts().commits.durable();
        List<CompletableFuture<Void>> senders;
        try (HeldCommits commits = new HeldCommits(system)) {
            senders = Stream.generate(() -> elsewhere(() -> {
                Thread.currentThread().interrupt();
                system.send(ann, new Put(1));
                assertThat(Thread.interrupted()).isTrue();
            })).limit(1024).toList();
            commits.awaitHeld(1024);
        }
        senders.forEach(CompletableFuture::join);

        assertThat(cents()).isEqualTo(1124);
        assertThat(system.parts().commits.durable() - before).isLessThan(64);
        await().until(() -> system.parts().ingress.gate().statistics().released() >= 1024);
    }

    @Test
    void whatIsHeldTooLongFailsAndStillTakesEffect() {
        restart(builder().inboxWait(Duration.ZERO).askTimeout(Duration.ofMillis(100)));
        try (HeldCommits _ = new HeldCommits(system)) {
            CompletableFuture<Long> one = system.ask(ann, new Take(1));
            CompletableFuture<Long> many = system.collect(system.all(Purse.class), new Take(1), Collectors.counting());

            assertFails(() -> system.send(ann, new Put(10)), JournalException.class, true);
            assertFails(one::join, AskTimeoutException.class, true);
            assertFails(many::join, AskTimeoutException.class, true);
            assertThat(system.parts().ingress.gate().isIdle()).isTrue();
        }
        assertThat(system.ask(ann, new Cents(), LONG).join()).isEqualTo(108);
    }

    @Test
    void whileCommitsFailCallsAreRefusedWithoutEffect() {
        List<Runnable> calls = callsThatAddFive();
        try (HeldCommits _ = new HeldCommits(system)) {
            system.parts().commits.refuse(new IOException("disk full"));

            calls.forEach(call -> assertFails(call, JournalException.class, false));
        }
        HeldCommits.settle(system);
        assertThat(cents()).isEqualTo(100);
    }

    @Test
    void aDeposedOwnerReleasesNothing() {
        try (HeldCommits commits = new HeldCommits(system)) {
            CompletableFuture<Long> answer = system.ask(ann, new Cause(Effect.OFFLOAD));
            CompletableFuture<Void> sent = elsewhere(() -> system.send(ann, new Put(1)));
            commits.awaitHeld(3);

            commits.depose();

            assertFails(answer::join, JournalException.class, true);
            assertFails(sent::join, JournalException.class, true);
            assertFails(this::cents, JournalException.class, false);
        }
        stop();
        assertThat(outside.worked).isNotDone();
    }

    @Test
    void anAnswerThatMissesTheLastCommitIsInDoubt() {
        try (HeldCommits commits = new HeldCommits(system)) {
            CompletableFuture<Long> answer = system.ask(ann, new Take(1));
            commits.awaitHeld(1);

            system.parts().commits.end(system.parts().lifeCycle.stopped());

            assertFails(answer::join, ActorSystemStoppedException.class, true);
        }
    }

    @Test
    void aSimulatedSenderRunsStepsUntilItsCommitWhileTimeStandsStill() {
        Simulation simulation = Simulation.seeded(1);
        restart(simulation.drive(builder()));
        long time = simulation.time();
        long commit = system.parts().commits.open();

        system.sendAll(Collections.nCopies(3, ann), id -> id, _ -> new Put(1));

        assertThat(system.parts().commits.durable()).isEqualTo(commit);
        assertThat(simulation.time()).isEqualTo(time);
        system.ask(ann, new Take(1)).thenAccept(left -> system.send(ann, new Put(left))).join();
        assertThat(cents()).isEqualTo(204);
    }
}
