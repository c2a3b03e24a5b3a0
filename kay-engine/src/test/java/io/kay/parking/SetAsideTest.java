package io.kay.parking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Slow;
import io.kay.parking.Purse.Balance;
import io.kay.parking.Purse.Credit;
import io.kay.parking.Purse.Open;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** {@code kay.failures.park}, without the policy undo. */
@Slow
class SetAsideTest {

    private static final KeyAddress<Purse> ANN = new KeyAddress<>(Purse.class, "ann");

    private final AtomicBoolean broken = new AtomicBoolean();
    private Set<String> setting = Set.of();
    private final ActorTestKitBuilder test = ActorTestKit.of(Purse.class, Coin.class)
            .dependency(AtomicBoolean.class, broken)
            .settings(builder -> builder.park(setting))
            .commits();

    @ActorType
    abstract static class Coin implements Actor<Coin> {

        @Spawn
        void mint(Mint mint) {}

        @Receive
        Fate melt(Close close) {
            return Fate.DIE;
        }

        record Mint() implements Spawning<Coin> {}

        record Close() implements Message<Coin> {}
    }

    private ActorTestKit parking(String... entries) {
        setting = Set.of(entries);
        return test.inOrder();
    }

    private void restart(ActorTestKit kay, String... entries) {
        setting = Set.of(entries);
        kay.crash();
    }

    @Test
    void messagesBroadcastsAndTimersAreParkedAndOutliveTheSetting() {
        test.failurePolicy(FailurePolicy.PANIC); // so that only the setting and the stored messages need the lot
        try (ActorTestKit kay = parking("Purse.Credit")) {
            kay.send(new Open("ann"), new Credit(1));
            kay.findOrSpawn(new Open("bob"));
            kay.send(kay.system().all(Purse.class), new Credit(10));
            kay.system().sendAfter(Duration.ofSeconds(1), ANN, new Credit(100));
            kay.advance(Duration.ofMinutes(2));
            assertThat(kay.parked()).hasSize(4)
                    .allMatch(parked -> parked.attempts() == 1 && !parked.isRetriedAutomatically())
                    .allMatch(parked -> parked.causeMessage().contains("kay.failures.park contains Purse.Credit"));

            restart(kay);
            assertThat(kay.ask(ANN, new Balance())).isZero();
            assertThat(kay.retryParked(_ -> true)).isEqualTo(4);
            assertThat(kay.ask(ANN, new Balance())).isEqualTo(111);

            restart(kay);
            assertThat(((Engine) kay.system()).parkingLots()).isEmpty();
            restart(kay, "Credit");
            kay.send(ANN, new Credit(1));
            assertThat(kay.parked()).hasSize(1);
        }
    }

    @Test
    void questionsAndAwaitedBirthsFailAtOnce() {
        try (ActorTestKit kay = parking("Balance", "OpenRich")) {
            kay.findOrSpawn(new Open("ann"));

            assertThatThrownBy(() -> kay.ask(ANN, new Balance())).isInstanceOf(HandlerFailedException.class);
            assertThatThrownBy(() -> kay.collect(kay.system().all(Purse.class), new Balance(), Collectors.toList()))
                    .isInstanceOf(HandlerFailedException.class);
            assertThatThrownBy(() -> kay.findOrSpawn(new Purse.OpenRich("bob")))
                    .isInstanceOf(HandlerFailedException.class);
            assertThat(kay.count(Purse.class)).isOne();
            assertThat(kay.parked()).isEmpty();
        }
    }

    @Test
    void aBirthWhoseIdIsInUseHoldsOnlyItsInstance() {
        try (ActorTestKit kay = parking("Mint").allowPanics()) {
            kay.send(kay.spawn(new Coin.Mint()), new Coin.Close());
            kay.run();

            assertThat(kay.panics()).extracting(Panic::scope).containsExactly(PanicScope.INSTANCE);
            assertThat(kay.ask(new Open("ann"), new Balance())).isZero();
            assertThat(kay.deadLetters()).isEmpty();
        }
    }

    @Test
    void anOpenPanicIsRolledBackAndItsMessageParked() {
        test.failurePolicy(FailurePolicy.PANIC);
        try (ActorTestKit kay = parking().allowPanics()) {
            broken.set(true);
            kay.send(new Open("ann"), new Credit(5));
            kay.advance(Duration.ofSeconds(2)); // so that a commit has the panic
            restart(kay);
            assertThat(kay.panics()).hasSize(1);

            restart(kay, "Credit");
            assertThat(kay.parked()).singleElement().matches(parked -> parked.is(Credit.class));
            assertThat(kay.panics()).isEmpty();
            assertThat(kay.ask(ANN, new Balance())).isZero();
        }
    }

    @Test
    void anAlarmStaysSetUntilTheSettingIsGone() {
        try (ActorTestKit kay = parking("Purse.interest")) {
            kay.send(new Open("ann"), new Purse.Save());
            kay.advance(Duration.ofMinutes(5));
            assertThat(kay.ask(ANN, new Balance())).isZero();

            restart(kay);
            kay.advance(Duration.ofMinutes(1));
            assertThat(kay.ask(ANN, new Balance())).isOne();
        }
    }

    @Test
    void anEntryWithAnIdAppliesToThatInstanceOnly() {
        try (ActorTestKit kay = parking()) {
            Id<Purse> ann = kay.findOrSpawn(new Open("ann"));
            Id<Purse> bob = kay.findOrSpawn(new Open("bob"));
            restart(kay, "Credit@" + ann);
            kay.send(ANN, new Credit(1));
            kay.send(kay.system().all(Purse.class), new Credit(10));

            assertThat(kay.parked()).hasSize(2);
            assertThat(kay.ask(ann, new Balance())).isZero();
            assertThat(kay.ask(bob, new Balance())).isEqualTo(10);
        }
    }

    @Test
    void aWrongEntryIsNamed() {
        assertThatThrownBy(() -> parking("Purse.Credt")).hasMessageContaining("did you mean 'Purse.Credit'");
        assertThatThrownBy(() -> parking("Close")).hasMessageContaining("means several things");
        assertThatThrownBy(() -> parking("Credit@ann")).hasMessageContaining("is not the id of an instance");
        assertThatThrownBy(() -> parking("Credit@0.1.0.1")).hasMessageContaining("that id belongs to Coin");
    }
}
