package io.kay.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BackoffTest {

    private static final int SPINS = 13;

    private final Backoff backoff = new Backoff(SPINS);

    @Test
    void theCallerSleepsOnceAllStepsAreTaken() {
        assertThat(steps()).isEqualTo(SPINS);
        assertThat(backoff.await(false)).isFalse();
    }

    @Test
    void aNewWaitHasAllStepsAgain() {
        steps();

        backoff.reset();

        assertThat(steps()).isEqualTo(SPINS);
    }

    @Test
    void aWaitAmongOthersHasFewerButLongerSteps() {
        assertThat(backoff.await(true)).isTrue();
        assertThat(backoff.await(true)).isTrue();
        assertThat(backoff.await(true)).isTrue();
        assertThat(backoff.await(true)).isFalse();
    }

    private int steps() {
        int taken = 0;
        while (backoff.await(false)) {
            taken++;
        }
        return taken;
    }
}
