package io.kay.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.failure.DropsDeadLetters;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.test.ActorTestKit;

/** A purse debits itself and sends the credit, which cannot be delivered. */
@Promise(page = "docs/failures.md#when-nobody-takes-a-message",
        value = "A message or birth that finds no taker is parked")
class DeadLettersTest {

    @ActorType
    static class Purse {

        private World world;
        @Key private String name;
        private long balance;
        private boolean frozen;

        @Spawn
        public void open(long cents) {
            balance = cents;
        }

        public void endow(String to, long cents) {
            balance -= cents;
            world.send(Purse.class, to, purse -> purse.open(cents));
        }

        public void pay(Id<Purse> to, long cents) {
            balance -= cents;
            world.send(Purse.class, to, purse -> purse.credit("payment", cents));
        }

        public long credit(@RequestId String request, long cents) {
            if (frozen) {
                throw new RefusedException("Frozen");
            }
            balance += cents;
            return balance;
        }

        public void freeze(boolean value) {
            frozen = value;
        }

        public long balance() {
            return balance;
        }

        public Fate close() {
            return Fate.DIE;
        }
    }

    @DropsDeadLetters
    abstract static class Transient {}

    @ActorType
    static class Visit extends Transient {

        private World world;
        @Key private String name;
        private int notices;

        @Spawn
        public void begin() {}

        public void invite(String other) {
            world.send(Visit.class, other, Visit::begin);
        }

        public void tell() {
            notices++;
        }
    }

    @AutoClose private final ActorTestKit kay =
            ActorTestKit.of(Purse.class, Visit.class)
                    .failurePolicy(FailurePolicy.UNDO)
                    .commits()
                    .inOrder()
                    .allowFailures();
    private final Actors<Purse> purses = kay.actors(Purse.class);

    @BeforeEach
    void twoPurses() {
        purses.of("ann").open(100);
        purses.of("bob").open(0);
    }

    private Id<Purse> bob() {
        return kay.find(purses.key("bob")).orElseThrow();
    }

    @Test
    void aSentBirthWithATakenKeyIsParkedUntilTheKeyIsFree() {
        purses.of("ann").endow("bob", 30);
        kay.advance(Duration.ofMinutes(2));
        assertThat(kay.parked()).hasSize(1);

        purses.send("bob", Purse::close);
        kay.run();
        kay.retryParked(_ -> true);
        kay.run();

        assertThat(purses.of("bob").balance()).isEqualTo(30);
        assertThat(kay.parked()).isEmpty();
    }

    @Test
    void aSentRequestThatIsRefusedIsParkedAndItsRetryRunsTheHandler() {
        purses.of("bob").freeze(true);
        purses.of("ann").pay(bob(), 30);
        kay.run();
        assertThat(kay.parked()).singleElement().matches(parked -> parked.causeMessage().equals("Frozen"));

        purses.of("bob").freeze(false);
        kay.retryParked(_ -> true);
        kay.run();

        assertThat(purses.of("bob").balance()).isEqualTo(30);
        assertThat(kay.parked()).isEmpty();
    }

    @Test
    void aMessageToADeadIdIsParkedAndOutlastsACrash() {
        Id<Purse> bob = bob();
        purses.send(bob, Purse::close);
        purses.of("ann").pay(bob, 30);
        kay.run();
        kay.crash();

        assertThat(kay.parked()).singleElement()
                .satisfies(parked -> assertThat(parked.message().orElseThrow()).asString().contains("30"));
    }

    @Test
    void aTypeMayAskToHaveThemDropped() {
        Actors<Visit> visits = kay.actors(Visit.class);
        visits.of("ann").begin();
        visits.of("ann").invite("ann");
        visits.send("nobody", Visit::tell);
        kay.run();

        assertThat(kay.deadLetters()).hasSize(2);
        assertThat(kay.parked()).isEmpty();
    }
}
