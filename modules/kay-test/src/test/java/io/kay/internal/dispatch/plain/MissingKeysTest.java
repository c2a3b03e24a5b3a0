package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.DeadLetter;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.NoSuchInstanceException;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** Under the policy undo, a message to a key that nobody has is not lost. */
@Slow
@Promise(page = "docs/failures.md#when-nobody-takes-a-message", value = "A message to a key that nobody has is parked")
class MissingKeysTest {

    @ActorType
    static class Purse {

        private World world;
        @Key private String name;
        private long balance;

        @Spawn
        public void open(long cents) {
            balance = cents;
        }

        public void pay(String to, long cents) {
            balance -= cents;
            world.send(Purse.class, to, purse -> purse.credit(cents));
        }

        public void payEachSecond(String to) {
            var _ = world.sendEvery(Duration.ofSeconds(1), new KeyAddress<>(Purse.class, to),
                    world.message(Purse.class, purse -> purse.credit(1)));
        }

        public void credit(long cents) {
            balance += cents;
        }

        public void deposit(byte[] coins) {
            balance += coins.length;
        }

        public long balance() {
            return balance;
        }

        public Fate close() {
            return Fate.DIE;
        }
    }

    private final ActorTestKitBuilder test = ActorTestKit.of(Purse.class).failurePolicy(FailurePolicy.UNDO);

    private static Actors<Purse> withAnn(ActorTestKit kay) {
        Actors<Purse> purses = kay.actors(Purse.class);
        purses.of("ann").open(100);
        return purses;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void itIsParkedUntilTheInstanceExists(int machines) {
        try (ActorTestKit kay = test.machines(machines).inOrder().allowFailures()) {
            Actors<Purse> purses = withAnn(kay);
            List<String> names = List.of("bob", "cy", "di", "ed");
            names.forEach(name -> purses.of("ann").pay(name, 10));
            kay.advance(Duration.ofMinutes(2));

            assertThat(kay.parked()).hasSize(4).allSatisfy(parked -> {
                assertThat(parked.causeClass()).isEqualTo(NoSuchInstanceException.class.getName());
                assertThat(parked.attempts()).isOne();
            });
            names.forEach(name -> purses.of(name).open(1));
            kay.retryParked(_ -> true);
            kay.run();
            assertThat(names).allMatch(name -> purses.of(name).balance() == 11);
            assertThat(kay.deadLetters()).hasSize(4);
        }
    }

    @Test
    void aTestDoesNotPassOverIt() {
        try (ActorTestKit kay = test.inOrder()) {
            withAnn(kay).send("bbo", purse -> purse.credit(1));

            assertThatThrownBy(kay::run).hasStackTraceContaining("no Purse has its key");
        }
    }

    @Test
    void aListenerOnlyObserves() {
        List<DeadLetter> heard = new ArrayList<>();
        try (ActorTestKit kay = test.settings(builder -> builder.deadLetters(heard::add)).inOrder().allowFailures()) {
            withAnn(kay).of("ann").pay("bbo", 30);
            kay.run();

            assertThat(heard).singleElement().matches(letter -> String.valueOf(letter.key()).contains("bbo"));
            assertThat(kay.parked()).hasSize(1);
        }
    }

    @Test
    void withoutCommitsMessagesOfTimersAndToDeadIdsAreNotParked() {
        try (ActorTestKit kay = test.machines(3).inOrder()) {
            Actors<Purse> purses = withAnn(kay);
            List.of("bob", "cy", "di", "ed").forEach(purses.of("ann")::payEachSecond);
            kay.advance(Duration.ofMillis(1500));
            assertThat(kay.deadLetters()).hasSize(4);

            Id<Purse> ann = kay.find(purses.key("ann")).orElseThrow();
            purses.send(ann, Purse::close);
            purses.send(ann, purse -> purse.credit(1));
            kay.run();
            assertThat(kay.deadLetters()).hasSize(5);
            assertThat(kay.parked()).isEmpty();
        }
    }

    @Test
    void oneThatCannotBeParkedPausesItsTypeAndIsKept() {
        try (ActorTestKit kay =
                test.settings(builder -> builder.memoryLimit(16 << 20)).inOrder().allowFailures().allowPanics()) {
            Actors<Purse> purses = withAnn(kay);
            byte[] coins = new byte[1 << 18];
            long sent = 0;
            for (; kay.panics().isEmpty() && sent < 100; sent++) {
                purses.send("bob", purse -> purse.deposit(coins));
                kay.run();
            }
            assertThat(kay.panics()).singleElement().matches(panic -> panic.scope() == PanicScope.TYPE);

            assertThat(kay.dropParked(_ -> true)).isEqualTo(sent - 1);
            var _ = kay.system().resume(kay.panics().getFirst().number(), ResumeAction.RETRY_MESSAGE);
            kay.run();
            assertThat(kay.parked()).hasSize(1);
        }
    }
}
