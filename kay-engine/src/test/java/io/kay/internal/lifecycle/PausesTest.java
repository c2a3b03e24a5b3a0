package io.kay.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

class PausesTest {

    private final Pauses pauses = new Pauses(Duration.ofSeconds(1), 10, Duration.ofMinutes(1));

    @Test
    void pausesGrowToTheLongestAndStayThere() {
        assertThat(LongStream.of(0, 1, 2, 3, 400, Long.MAX_VALUE).map(failures -> pauses.after(failures).toSeconds()))
                .containsExactly(1L, 1L, 10L, 60L, 60L, 60L);
        assertThat(LongStream.iterate(0, pauses::next).limit(5).map(nanos -> nanos / 1_000_000_000)).containsExactly(0L,
                1L, 10L, 60L, 60L);
    }
}
