package org.example.mocked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import org.junit.jupiter.api.Test;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.plain.HandlerScan;
import io.kay.test.ActorTestKit;

/** Mockito attaches its agent with the first mock, and changes each class that it mocks. */
class MockitoAgentTests {

    static class Tariff {
        long cents() { return 30; }
    }

    @ActorType
    static class Meter {
        @Key private String name;
        private long total;

        public long add(long[] readings) {
            total += readings[0];
            return total;
        }
    }

    @Test
    void aHandlerKeepsItsSpeedBesideTheAgentAndItsClassCanStillBeMocked() {
        assertThat(mock(Tariff.class).cents()).isZero();
        try (ActorTestKit kay = ActorTestKit.of(Meter.class).inOrder()) {
            Meter real = kay.actors(Meter.class).of("cellar");
            assertThat(real.add(new long[] {2})).isEqualTo(2);
            assertThat(HandlerScan.whyAllFields(ActorTypeDefinitions.of(Meter.class), 0)).isEmpty();
            assertThat(HandlerScan.whyCopied(ActorTypeDefinitions.of(Meter.class), 0)).isEmpty();

            Meter mocked = mock(Meter.class);
            when(mocked.add(new long[] {3})).thenReturn(70L);

            assertThat(mocked.add(new long[] {3})).isEqualTo(70);
            assertThat(real.add(new long[] {3})).isEqualTo(5);
        }
    }
}
