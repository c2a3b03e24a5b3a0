package io.kay.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** Under the policy panic, the changes of a call and its effects stay together, whatever resolves its panic. */
@Promise(page = "docs/failures.md", value = "A call that panics has sent nothing")
class UndonePanicsTest {

    private static final int STEP = 1;
    private static final int OTHER_STEP = 2;

    @ActorType
    static class Purse {
        private World world;
        @Key private String owner;
        private long cents = 100;

        public void give(String friend, long amount) {
            cents -= amount;
            world.send(Purse.class, friend, purse -> purse.credit(amount));
            if (cents < 0) {
                throw new RefusedException("Too little");
            }
        }

        public void credit(long amount) {
            cents += amount;
        }

        public long share(int people) {
            return cents / people;
        }
    }

    private final Stage stage = new Stage();
    @TempDir private Path directory;

    private ActorTestKit start(ActorTestKitBuilder kit) {
        return kit.settings(builder -> builder.failurePolicy("Doer", FailurePolicy.PANIC)).inOrder().allowPanics();
    }

    /** The step tells the witness, and throws only the first time. */
    private void failsOnce(ActorTestKit kay, int step) {
        Id<Witness> witness = kay.findOrSpawn(new Witness.Come("ann"));
        stage.notes.seen.clear();
        stage.fails(step, world -> {
            stage.does(step, again -> again.send(witness, new Witness.See("sent")));
            world.send(witness, new Witness.See("sent"));
        });
    }

    private static ActorSystemBuilder purses() {
        return new ActorSystemBuilder().actorType(Purse.class).workers(1).askTimeout(Duration.ofMinutes(1));
    }

    private static List<Long> cents(ActorSystem system) {
        Actors<Purse> purses = system.actors(Purse.class);
        return List.of(purses.of("ann").share(1), purses.of("bob").share(1));
    }

    private static void giveTooMuch(ActorSystem system) {
        assertThatThrownBy(() -> system.actors(Purse.class).of("ann").give("bob", 500))
                .isInstanceOf(RefusedException.class);
    }

    @Test
    void aRefusedTransferMakesNoMoney() {
        try (ActorTestKit kay = ActorTestKit.of(Purse.class).failurePolicy(FailurePolicy.PANIC).inOrder()) {
            giveTooMuch(kay.system());
            kay.run();
            assertThat(cents(kay.system())).containsExactly(100L, 100L);

            kay.system().actors(Purse.class).of("ann").give("bob", 30);
            kay.run();
            assertThat(cents(kay.system())).containsExactly(70L, 130L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"message", "question", "broadcast", "step", "alarm", "birth"})
    void aRetryChangesAndSendsOnce(String call) {
        try (ActorTestKit kay = start(stage.kit())) {
            ActorSystem system = kay.system();
            failsOnce(kay, call.equals("alarm") ? Doer.RING : STEP);
            Id<Doer> doer = kay.spawn(new Doer.Begin(call.equals("birth") ? STEP : 0));
            switch (call) {
                case "message" -> system.send(doer, new Doer.Do(STEP));
                case "question" -> ignore(system.ask(doer, new Doer.Ask(STEP)));
                case "broadcast" -> system.send(system.all(Doer.class), new Doer.Do(STEP));
                case "step" -> ignore(system.step(system.all(Doer.class), new Doer.Do(STEP)));
                case "alarm" -> system.send(doer, new Doer.Wind());
                default -> assertThat(call).isEqualTo("birth");
            }
            kay.advance(Duration.ofSeconds(1));
            assertThat(kay.panics()).hasSize(1);

            system.resume(1, ResumeAction.RETRY_MESSAGE).join();
            kay.advance(Duration.ofSeconds(1));

            assertThat(stage.notes.seen).containsExactly("sent");
            assertThat(kay.ask(doer, new Doer.Calls())).isEqualTo(call.equals("birth") ? 1 : 2);
        }
    }

    private static void ignore(CompletableFuture<?> failing) {
        var _ = failing.exceptionally(_ -> null);
    }

    @ParameterizedTest
    @EnumSource
    void thePanicShowsTheChangeAndARestartKeepsNeitherItNorTheMessage(ResumeAction action) {
        try (ActorTestKit kay = start(stage.kit().commits())) {
            failsOnce(kay, STEP);
            Id<Doer> doer = kay.spawn(new Doer.Begin(0));
            kay.send(doer, new Doer.Do(STEP));
            kay.run();
            kay.crash();
            kay.advance(Duration.ofMinutes(2));

            Panic panic = kay.panics().getFirst();
            assertThat(panic.before()).containsEntry("calls", 1L);
            assertThat(panic.after()).containsEntry("calls", 2L);
            assertThat(kay.state(doer)).containsEntry("calls", 1L);
            kay.system().resume(panic.number(), action).join();
            kay.run();

            int handled = action == ResumeAction.RETRY_MESSAGE ? 1 : 0;
            assertThat(stage.notes.seen).hasSize(handled);
            if (action == ResumeAction.KILL_INSTANCE) {
                assertThat(kay.count(Doer.class)).isZero();
            } else {
                assertThat(kay.ask(doer, new Doer.Calls())).isEqualTo(1 + handled);
            }
        }
    }

    @Test
    void aSkippedAlarmCountsAsFiredAndHasSentNothing() {
        try (ActorTestKit kay = start(stage.kit())) {
            failsOnce(kay, Doer.RING);
            Id<Doer> doer = kay.spawn(new Doer.Begin(0));
            kay.send(doer, new Doer.Wind());
            kay.advance(Duration.ofSeconds(1));

            assertThat(kay.system().resume().join()).isOne();
            kay.advance(Duration.ofMinutes(1));

            assertThat(stage.notes.seen).isEmpty();
            assertThat(kay.ask(doer, new Doer.Calls())).isOne();
        }
    }

    @Test
    void aRetryKeepsWhatAnEssentialMessageHasChangedAndSentMeanwhile() {
        try (ActorTestKit kay = start(stage.kit())) {
            failsOnce(kay, STEP);
            Id<Doer> doer = kay.spawn(new Doer.Begin(0));
            stage.does(OTHER_STEP, world -> world.send(new Witness.Come("ann"), new Witness.See("hurried")));
            kay.send(doer, new Doer.Do(STEP));
            kay.run();
            kay.send(doer, new Doer.Hurry(OTHER_STEP));
            kay.run();

            kay.system().resume(1, ResumeAction.RETRY_MESSAGE).join();
            kay.run();

            assertThat(stage.notes.seen).containsExactly("hurried", "sent");
            assertThat(kay.ask(doer, new Doer.Calls())).isEqualTo(3);
        }
    }

    @Test
    void whatABeanSendsForTheHandlerIsWithdrawnToo() {
        try (Engine system = stage.builder()
                .failurePolicy("Doer", FailurePolicy.PANIC)
                .failurePolicy("Account", FailurePolicy.PANIC)
                .failurePolicy(FailurePolicy.PANIC)
                .askTimeout(Duration.ofMinutes(1))
                .start()) {
            Id<Witness> witness = system.findOrSpawn(new Witness.Come("ann")).join();
            Id<Doer> doer = system.spawn(new Doer.Begin(0));
            stage.does(STEP, _ -> {
                system.send(witness, new Witness.Count(500));
                throw new RefusedException("no");
            });
            stage.does(OTHER_STEP, _ -> system.send(witness, new Witness.Count(7)));

            assertThatThrownBy(system.ask(doer, new Doer.Ask(STEP))::join).hasCauseInstanceOf(RefusedException.class);
            system.ask(doer, new Doer.Ask(OTHER_STEP)).join();

            await().until(() -> system.ask(witness, new Witness.Total()).join() != 0);
            assertThat(system.ask(witness, new Witness.Total()).join()).isEqualTo(7);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Slow
    void aJournalIsReplayedAsItWasWrittenAndTheDefaultAppliesAfterwards(boolean commits) {
        Path crashed = directory.resolve("crashed");
        KilledJournals.unpack("purses-gave-too-much", crashed);

        try (Engine system = FastDisk.use(purses()).snapshots(SnapshotSettings.in(crashed)).commits(commits).start()) {
            assertThat(cents(system)).containsExactly(100L, 600L);

            giveTooMuch(system);
            Purse ann = system.actors(Purse.class).of("ann");
            assertThatThrownBy(() -> ann.share(0)).isInstanceOf(HandlerFailedException.class);
            system.actors(Purse.class).send("ann", purse -> purse.share(0));
            ann.give("bob", 1);

            await().until(() -> system.parked().count().join() == 1 && cents(system).getLast() > 600);
            assertThat(cents(system)).containsExactly(99L, 601L);
            assertThat(system.panics()).isEmpty();
        }
    }

    private static Class<?> failureUnder(ActorSystemBuilder builder) {
        try (Engine system = builder.start()) {
            return catchThrowable(() -> system.actors(Purse.class).of("ann").share(0)).getClass();
        }
    }

    @Test
    void aScopeImpliesThePolicyPanicUnlessAPolicyIsChosen() {
        assertThat(failureUnder(purses().panicScope(PanicScope.INSTANCE))).isEqualTo(PanickedException.class);
        assertThat(failureUnder(purses().panicScope("purse", PanicScope.TYPE))).isEqualTo(PanickedException.class);

        assertThat(failureUnder(purses().panicScope(PanicScope.SYSTEM))).isEqualTo(HandlerFailedException.class);
        assertThat(failureUnder(purses().panicScope(PanicScope.INSTANCE).failurePolicy(FailurePolicy.UNDO)))
                .isEqualTo(HandlerFailedException.class);
        assertThat(failureUnder(stage.builder()
                .actorType(Purse.class)
                .askTimeout(Duration.ofMinutes(1))
                .panicScope(PanicScope.INSTANCE)
                .failurePolicy("Witness", FailurePolicy.PANIC))).isEqualTo(HandlerFailedException.class);
    }
}
