package io.kay.subscribing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Runs {@link SubscriptionRun}. */
@Slow
@Promise(page = "docs/out-of-kay.md#subscriptions",
        value = "A subscriber gets each committed value once and in order, or an error, and presence keeps no"
                + " ghosts")
class SubscriptionRunsTest {

    @Test
    void clientsThatResumeGetEachCommittedLineOnceAndRoomsKeepNoGhosts() {
        AtomicInteger losses = new AtomicInteger();
        Seeds.of(SubscriptionRunsTest.class, 5, 10).forEach(seed -> losses.addAndGet(SubscriptionRun.run(seed)));
        assertThat(losses).as("subscriptions that were lost and resumed").hasPositiveValue();
    }
}
