package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.SplittableRandom;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.PanicScope;
import io.kay.engine.Counter.Add;
import io.kay.engine.Counter.Fail;
import io.kay.engine.Counter.Start;
import io.kay.engine.Counter.Total;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;

/** What waits aside takes its own bytes, is counted, and is given back. */
@Slow
class WaitingMemoryTest {

    private static final int MESSAGES = 200_000;
    /** Of an Add with its envelope. */
    private static final long MESSAGE_BYTES = 24;
    /** Enough to exceed the limit if memory is not given back. */
    private static final int ROUNDS = 10;
    /**
     * Messages are in the inbox and set aside, both in blocks that may be partly full: the less, the slower the workers
     * are. A block for each message would take a hundred times more.
     */
    private static final long LIMIT = 8 * MESSAGES * MESSAGE_BYTES;

    private final Engine system = new ActorSystemBuilder().actorType(Counter.class)
            .failurePolicy(FailurePolicy.PANIC)
            .workers(2)
            .askTimeout(Duration.ofMinutes(1))
            .panicScope(PanicScope.INSTANCE)
            .start();
    private final Inspector inspector = system.inspector();
    private final Id<Counter> counter = system.spawn(new Start(0));

    @AfterEach
    void stop() {
        system.close();
    }

    private long allocated() {
        return inspector.system().allocatedBytes();
    }

    private long setAside() {
        long sum = 0;
        for (int partition = 0;
                partition < inspector.type("Counter").orElseThrow().partitions().size();
                partition++) {
            sum += inspector.queues("Counter", partition, 0).join().user().setAside();
        }
        return sum;
    }

    private long dead() {
        return inspector.type("Counter").orElseThrow().counters().dead();
    }

    private long inboxBytes() {
        return inspector.type("Counter").orElseThrow().counters().inboxBytes();
    }

    @Test
    void messagesToAPausedInstanceTakeTheirOwnBytesAndGiveThemBack() {
        long before = allocated();
        for (int round = 1; round <= ROUNDS; round++) {
            long failing = (round - 1) * (long) MESSAGES;
            system.send(counter, new Fail(failing));
            for (int i = 0; i < MESSAGES; i++) {
                system.send(counter, new Add(1));
            }
            await().until(() -> setAside() == MESSAGES);

            assertThat(allocated() - before).isLessThan(LIMIT);
            assertThat(inboxBytes()).isEqualTo(MESSAGES * MESSAGE_BYTES);

            system.resume();
            long expected = failing + MESSAGES;
            await().until(() -> setAside() == 0 && system.panics().isEmpty());
            assertThat(system.ask(counter, new Total()).join()).isEqualTo(expected);
            assertThat(inboxBytes()).isZero();
        }
    }

    /** Anybody can make up ids: each costs about what its message has, for a moment. */
    @Test
    void messagesToIdsWithoutABirthTakeTheirOwnBytesAndGiveThemBack() {
        long before = allocated();
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 1; round <= ROUNDS; round++) {
            for (int i = 0; i < MESSAGES; i++) {
                system.send(forged(random), new Add(1));
            }
            long sent = round * (long) MESSAGES;
            await().until(() -> dead() == sent);

            assertThat(allocated() - before).isLessThan(LIMIT);
            assertThat(inboxBytes()).isZero();
        }
        assertThat(system.ask(counter, new Total()).join()).isZero();
    }

    private Id<Counter> forged(SplittableRandom random) {
        return new Id<>(Id.bits(0, Id.type(counter.bits()), 1000 + random.nextInt(1 << 27), 1));
    }

    @Test
    void whatWaitsForAPausedInstanceCountsAgainstTheLimit() {
        try (Engine small = new ActorSystemBuilder().actorType(Counter.class)
                .failurePolicy(FailurePolicy.PANIC)
                .workers(1)
                .partitions(1)
                .panicScope(PanicScope.INSTANCE)
                .inboxLimit(100_000)
                .inboxWait(Duration.ofMillis(1))
                .askTimeout(Duration.ofMinutes(1))
                .start()) {
            Id<Counter> paused = small.spawn(new Start(0));
            Id<Counter> other = small.spawn(new Start(0));
            small.send(paused, new Fail(0));
            await().until(small::isPanicked); // else the inbox is full before it is paused

            assertThatThrownBy(() -> {
                for (int i = 0; i < 100_000; i++) {
                    small.send(paused, new Add(1));
                }
            }).isInstanceOf(InboxFullException.class);

            small.resume();
            await().until(() -> small.inspector().type("Counter").orElseThrow().counters().inboxBytes() == 0);
            small.send(other, new Add(1));
            assertThat(small.ask(other, new Total()).join()).isEqualTo(1);
        }
    }
}
