package org.example.tills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Future;
import jakarta.validation.constraints.Positive;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;

import io.kay.Actors;
import io.kay.KeyAddress;
import io.kay.LimitExceededException;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.plain.Calls;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

/** Constraints on parameters hold wherever a call is made. */
@KayTest(properties = {"kay.failures.policy=undo", "kay.test.commits=true"})
@Slow
@Promise(page = "docs/controllers.md", value = "Constraints on parameters hold wherever a call is made")
class ValidationTests {

    @SpringBootApplication
    static class Application {}

    public record Line(@Positive long cents) {}

    public enum Way {
        OF, EXISTING, SEND, ASK, CREATE, TIMER, CALLS, CALLEE
    }

    static class Drawer {

        private long cents;

        public long add(@Positive long amount) { return cents += amount; }
    }

    @ActorType
    public static class Receipt {

        private long cents;

        @Spawn
        public void print(@Positive long amount) { cents += amount; }
    }

    @ActorType
    public static class Till extends Drawer {

        private World world;
        @Key private String name;

        public void book(@Valid Line line) { add(line.cents()); }

        public void bookAll(Map<String, @Valid Line> lines) { lines.values().forEach(this::book); }

        public void tip(List<@Positive Long> tips) { tips.forEach(this::add); }

        public void offer(@Future Instant until) { add(100); }

        public void offerLate(long seconds) {
            world.sendAfter(Duration.ofHours(1), new KeyAddress<>(Till.class, name),
                    world.message(Till.class, till -> till.offer(world.now().plusSeconds(seconds))));
        }

        public void pass(Way way, long amount) {
            add(1);
            KeyAddress<Till> bob = new KeyAddress<>(Till.class, "bob");
            switch (way) {
                case OF -> world.of(Till.class, "bob").add(amount);
                case EXISTING -> world.existing(Till.class, "bob").add(amount);
                case SEND -> world.send(Till.class, "bob", till -> till.add(amount));
                case ASK -> {
                    var _ = world.ask(Till.class, "bob", till -> till.add(amount));
                }
                case CREATE -> world.create(Receipt.class, receipt -> receipt.print(amount));
                case TIMER -> world.sendAfter(Duration.ZERO, bob, world.message(Till.class, till -> till.add(amount)));
                case CALLS -> world.send(bob, Calls.message(Till.class, till -> till.add(amount)));
                case CALLEE -> world.of(Till.class, "cat").pass(Way.SEND, amount);
            }
        }
    }

    @Autowired ActorTestKit kay;
    @Autowired Actors<Till> tills;

    private static void assertInvalid(String path, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(LimitExceededException.class).hasMessageStartingWith(path);
    }

    @Test
    void aHandlerThatMakesAnInvalidCallIsRefused() {
        for (Way way : Way.values()) {
            tills.of("ann").pass(way, 10);
            assertThatThrownBy(() -> tills.of("ann").pass(way, -3), "%s", way).isInstanceOf(RefusedException.class)
                    .hasMessageContaining(".amount");
        }
        kay.advance(Duration.ofSeconds(1));

        assertThat(tills.of("ann").add(1)).isEqualTo(9);
        assertThat(tills.of("bob").add(1)).isEqualTo(71);
        assertThat(kay.actors(Receipt.class).count()).isOne();
    }

    @Test
    void anInvalidCallFromOutsideIsNotSent() {
        for (Actors<Till> handle : List.of(tills, kay.actors(Till.class), kay.system().actors(Till.class))) {
            assertInvalid("add.amount", () -> handle.of("ann").add(-1));
            assertInvalid("add.amount", () -> handle.message(till -> till.add(-1)));
            assertInvalid("add.amount", () -> kay.transactions().run(() -> {
                handle.of("ann").add(5);
                handle.of("bob").add(-5);
            }));
        }
        assertInvalid("add.amount", () -> Calls.question(Till.class, till -> till.add(-1)));
        assertInvalid("book.line.cents", () -> tills.of("ann").book(new Line(-1)));
        assertInvalid("bookAll.lines[*].cents", () -> tills.of("ann").bookAll(Map.of("secret", new Line(-1))));
        assertInvalid("tip.tips[1]", () -> tills.of("ann").tip(List.of(2L, -1L)));

        assertThat(tills.of("ann").add(1)).isOne();
    }

    @Test
    void aSystemWithoutSpringTakesTheDefaultValidator() {
        try (ActorTestKit kit = ActorTestKit.of(Till.class).inOrder()) {
            Till ann = kit.actors(Till.class).of("ann");
            assertInvalid("add.amount", () -> ann.add(-1));
            ann.offerLate(1); // in the future of the simulation
            assertThatThrownBy(() -> ann.offerLate(-1)).hasMessageContaining("offer.until");
        }
    }

    @Test
    void aSystemWithoutAValidatorDoesNotStart() {
        ActorSystemBuilder builder = new ActorSystemBuilder().actorType(Till.class);
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader()); // it has no services
        try {
            assertThatThrownBy(builder::start).hasMessageContainingAll("@Positive of", "add(amount)", "book(line)",
                    "tip(tips)", "spring-boot-starter-validation");
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }

    @Test
    void aStoredMessageIsNotCheckedAgain() {
        assertThatThrownBy(() -> tills.of("ann").offerLate(-1)).hasMessageContaining("offer.until");
        tills.of("ann").offerLate(1);

        kay.advance(Duration.ofMinutes(1));
        kay.crash();
        kay.advance(Duration.ofHours(1));

        assertThat(tills.of("ann").add(1)).isEqualTo(101);
    }
}
