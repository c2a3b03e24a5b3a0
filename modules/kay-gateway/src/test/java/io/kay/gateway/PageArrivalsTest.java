package io.kay.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.kay.internal.guard.Quota;

class PageArrivalsTest {

    private final Quota<String> arrivals = new Quota<>(2, Gateway.MINUTE_NANOS, 0);

    @Test
    void eachOwnerHasALimitForAMinute() {
        assertThat(arrivals.enter("Ada", 0)).isTrue();
        assertThat(arrivals.enter("Ada", 1)).isTrue();
        assertThat(arrivals.enter("Ada", 2)).isFalse();
        assertThat(arrivals.enter("Bob", 2)).isTrue();

        assertThat(arrivals.enter("Ada", TimeUnit.MINUTES.toNanos(1))).isTrue();
    }
}
