package io.kay.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

import org.junit.jupiter.api.Test;

class DutyCycleTest {

    private final DutyCycle cycle = new DutyCycle(20, Duration.ofMillis(10), Duration.ofSeconds(1));

    @Test
    void aPauseIsInProportionToTheWork() {
        assertThat(cycle.pauseAfter(Duration.ofMillis(2).toNanos())).hasMillis(40);
    }

    @Test
    void thereIsAPauseEvenAfterNoWork() {
        assertThat(cycle.pauseAfter(0)).hasMillis(10);
    }

    @Test
    void aStallIsNotMultiplied() {
        assertThat(cycle.pauseAfter(Duration.ofSeconds(3).toNanos())).hasSeconds(1);
    }
}
