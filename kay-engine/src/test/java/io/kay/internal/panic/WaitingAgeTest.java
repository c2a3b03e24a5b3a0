package io.kay.internal.panic;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.PanicScope;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.inspect.Inspector;
import io.kay.test.ActorTestKit;

/** Messages that wait for a paused instance count for the age of its inbox. */
class WaitingAgeTest {

    @ActorType
    abstract static class Customer implements Actor<Customer> {
        record Join() implements Spawning<Customer> {}

        record Charge() implements Message<Customer> {}

        record Visit() implements Message<Customer> {}

        @Spawn
        void join(Join join) {}

        @Receive
        void charge(Charge charge) {
            throw new IllegalStateException("a bug");
        }

        @Receive
        void visit(Visit visit) {}
    }

    private final ActorTestKit kit = ActorTestKit.of(Customer.class)
            .failurePolicy(FailurePolicy.PANIC)
            .commits()
            .settings(system -> system.panicScope(PanicScope.INSTANCE).partitions(1))
            .inOrder()
            .allowPanics();
    private Id<Customer> paused;

    @BeforeEach
    void pauseOne() {
        paused = kit.spawn(new Customer.Join());
        kit.advance(ofSeconds(1));
        kit.send(paused, new Customer.Charge());
        kit.advance(ofMinutes(10));
    }

    @AfterEach
    void stop() {
        kit.close();
    }

    private void assertAge(Duration age) {
        Inspector inspector = ((Engine) kit.system()).inspector();
        assertThat(inspector.type("Customer").orElseThrow().counters().oldestMessageAge()).isCloseTo(age, ofSeconds(1));
        assertThat(inspector.queues("Customer", 0, 1).join().user().oldest()).isCloseTo(age, ofSeconds(1));
    }

    @Test
    void theOldestCountsUntilItIsHandledAlsoBehindASecondPanic() {
        assertAge(Duration.ZERO);
        kit.send(paused, new Customer.Charge());
        kit.send(paused, new Customer.Visit());
        kit.advance(ofHours(1));
        kit.send(paused, new Customer.Visit());
        kit.spawn(new Customer.Join());
        kit.advance(ofHours(1));
        assertAge(ofHours(2));

        kit.system().resume().join();
        kit.run();
        assertAge(ofHours(2));

        kit.system().resume().join();
        kit.run();
        assertAge(Duration.ZERO);
    }

    @Test
    void afterARestartTheyCountFromThePanic() {
        kit.send(paused, new Customer.Visit());
        kit.advance(ofHours(1));
        kit.crash();
        kit.advance(ofMinutes(5));

        assertAge(ofMinutes(75));
    }
}
