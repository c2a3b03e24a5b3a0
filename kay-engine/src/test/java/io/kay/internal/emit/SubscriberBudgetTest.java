package io.kay.internal.emit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Promise;
import io.kay.internal.emit.SubscriberBudget.Backlog;

/** Whom the budget ends. */
@Promise(page = "docs/reference/limits.md#where-work-waits",
        value = "Subscribers share one budget, and a flood does not end those who hold little of it")
class SubscriberBudgetTest {

    private final List<Backlog> waiting = new ArrayList<>();
    private final List<String> ended = new ArrayList<>();

    private void add(String name, long bytes, long waited) {
        waiting.add(new Backlog(bytes, waited, () -> ended.add(name)));
    }

    @Test
    void thoseThatHaveWaitedLongestMakeRoomForABurst() {
        add("burst", 700, 1);
        add("stalled", 200, 50);
        add("stalled longer", 200, 90);
        add("stalled lately", 200, 10);

        SubscriberBudget.endFurthestBehind(waiting, 1000);

        assertThat(ended).containsExactly("stalled longer", "stalled");
    }

    @Test
    void aFloodDoesNotEndThoseThatHoldLittle() {
        add("paused", 10, 90);
        add("paused too", 100, 80);
        add("flooded", 1000, 5);

        SubscriberBudget.endFurthestBehind(waiting, 1000);

        assertThat(ended).containsExactly("flooded");
    }

    @Test
    void manyThatHoldLittleAreNotAllSpared() {
        add("burst", 700, 1);
        for (int i = 0; i < 60; i++) {
            add("stalled", 10, 50);
        }

        SubscriberBudget.endFurthestBehind(waiting, 1000);

        assertThat(ended).hasSize(30).containsOnly("stalled");
    }
}
