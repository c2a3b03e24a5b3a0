package io.kay.internal.panic;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.Id;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Panic;
import io.kay.PanicListener;
import io.kay.PanicScope;
import io.kay.Question;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.KeptPanics;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** The fourth way to resolve a panic. */
class RollBackAndDropTest {

    @ActorType
    abstract static class Order implements Actor<Order> {
        record Place(long cents) implements Spawning<Order> {}

        record Pay(long cents) implements Message<Order> {}

        @Essential
        record Correct(long cents) implements Message<Order> {}

        record Remind(boolean repeatedly) implements Message<Order> {}

        record Check(Id<Order> by) implements Question<Order, String> {}

        record Confirm(Answer<String> answer) implements Message<Order> {}

        abstract long paid();

        abstract void paid(long value);

        abstract LongList payments();

        abstract Alarm once();

        abstract Alarm beat();

        /** Throws for a negative amount, after it has changed the state. */
        private void book(long cents) {
            paid(paid() + cents);
            payments().add(cents);
            if (cents < 0) {
                throw new IllegalStateException("a bug");
            }
        }

        @Spawn
        void place(Place place) {
            book(place.cents());
        }

        @Receive
        void pay(Pay pay) {
            book(pay.cents());
        }

        @Receive
        void correct(Correct correct) {
            book(correct.cents());
        }

        @Receive
        void remind(Remind remind) {
            (remind.repeatedly() ? beat() : once()).after(ofSeconds(10));
        }

        @OnAlarm("once")
        void onOnce() {
            book(-1);
        }

        @OnAlarm(value = "beat", every = "10s")
        void onBeat() {
            book(-1);
        }

        @Receive
        void check(Check check, Answer<String> answer, World world) {
            world.send(check.by(), new Confirm(answer));
        }

        @Receive
        void confirm(Confirm confirm) {
            book(-1);
        }
    }

    @TempDir private Path directory;
    private ActorTestKit kit;
    private Id<Order> order;

    private void start(ActorTestKitBuilder builder, Consumer<ActorSystemBuilder> settings) {
        kit = builder.settings(settings).inOrder().allowPanics();
        order = kit.trySpawn(new Order.Place(5));
    }

    private void start(Consumer<ActorSystemBuilder> settings) {
        start(ActorTestKit.of(Order.class).failurePolicy(FailurePolicy.PANIC), settings);
    }

    @AfterEach
    void stop() {
        kit.close();
    }

    private void send(Message<Order> message) {
        kit.send(order, message);
        kit.run();
    }

    private void assertPayments(Long... cents) {
        kit.run();
        assertThat(kit.panics()).isEmpty();
        assertThat(kit.state(order)).containsAllEntriesOf(
                Map.of("payments", List.of(cents), "paid", List.of(cents).stream().mapToLong(one -> one).sum()));
    }

    @ParameterizedTest
    @EnumSource
    void nothingOfTheMessageStaysAndThoseBehindItAreHandled(PanicScope scope) {
        start(system -> system.panicScope(scope));
        send(new Order.Pay(-1));
        send(new Order.Pay(7));

        kit.system().rollBackAndDrop(1).join();

        assertPayments(5L, 7L);
        assertThatThrownBy(() -> kit.system().rollBackAndDrop(1)).hasMessageContaining("no unresolved panic 1");
    }

    @Test
    void essentialMessagesSinceThePanicOfAKeptCallAreUndoneTooWithTheirPanics() {
        start(system -> system.panicScope(PanicScope.INSTANCE));
        KeptPanics.in(kit.system());
        send(new Order.Pay(-1));
        send(new Order.Correct(2));
        send(new Order.Correct(-3));

        assertThat(kit.rollBackAndDrop()).isEqualTo(2);
        assertPayments(5L);
    }

    @Test
    void aFailedBirthEnds() {
        start(_ -> {});
        kit.spawn(new Order.Place(-1));
        kit.run();

        assertThat(kit.rollBackAndDrop()).isOne();
        assertThat(kit.count(Order.class)).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAlarmCountsAsFired(boolean repeats) {
        start(_ -> {});
        send(new Order.Remind(repeats));
        kit.advance(ofSeconds(11));
        assertThat(kit.rollBackAndDrop()).isOne();

        kit.advance(ofSeconds(8));
        assertPayments(5L);
        kit.advance(ofSeconds(2));
        assertThat(kit.panics()).hasSize(repeats ? 1 : 0);
    }

    @Test
    void theAskerOfAHandleInTheMessageLearnsOfIt() {
        start(system -> system.panicScope(PanicScope.INSTANCE));
        Id<Order> other = kit.trySpawn(new Order.Place(1));
        CompletableFuture<String> answer = kit.system().ask(other, new Order.Check(order));
        kit.run();
        assertThat(answer).isNotDone();

        assertThat(kit.rollBackAndDrop()).isOne();

        assertThatThrownBy(answer::join).hasCauseInstanceOf(HandlerFailedException.class);
    }

    @Test
    void commitsKeepThePanicBeforeAndTheResultAfterIt() {
        start(ActorTestKit.of(Order.class).failurePolicy(FailurePolicy.PANIC).commits(), _ -> {});
        send(new Order.Pay(-1));
        send(new Order.Pay(7));
        kit.crash();

        assertThat(kit.rollBackAndDrop()).isOne();
        kit.crash();

        assertPayments(5L, 7L);
    }

    @Test
    void aRestartFromASnapshotDoesNotBringTheMessageBack() {
        Consumer<ActorSystemBuilder> snapshots = system -> system.snapshots(SnapshotSettings.in(directory));
        start(snapshots);
        send(new Order.Pay(-1));
        assertThat(kit.rollBackAndDrop()).isOne();
        kit.close();

        kit = ActorTestKit.of(Order.class).failurePolicy(FailurePolicy.PANIC).settings(snapshots).inOrder();

        assertPayments(5L);
    }

    @Test
    void aListenerThatKnowsOnlyResumesIsToldOfASkip() {
        List<ResumeAction> told = new ArrayList<>();
        start(system -> system.panicListener(new PanicListener() {
            @Override
            public void onResume(Panic panic, ResumeAction action) {
                told.add(action);
            }
        }));
        send(new Order.Pay(-1));

        assertThat(kit.rollBackAndDrop()).isOne();
        assertThat(told).containsExactly(ResumeAction.SKIP_MESSAGE);
    }
}
