package io.kay.internal.turn.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Seeds;
import io.kay.message.Moment;

class DrawCountsTest {

    private final DrawCounts counts = new DrawCounts();

    private static Moment at(long uptime) {
        return new Moment(1, uptime);
    }

    @Test
    void aCauseThatReturnsGoesOnCounting() {
        assertThat(List.of(counts.next(at(1), 7), counts.next(at(2), 7), counts.next(at(1), 8), counts.next(at(1), 7)))
                .containsExactly(0L, 0L, 0L, 1L);
    }

    @Test
    void theOldestCausesAreForgotten() {
        for (int cause = 0; cause <= DrawCounts.MOST_CALLS; cause++) {
            assertThat(counts.next(at(cause), 7)).isZero();
        }

        assertThat(counts.next(at(0), 7)).isEqualTo(DrawCounts.UNKNOWN);
        assertThat(counts.next(at(1), 7)).isOne();
    }

    @Test
    void aBroadcastToMoreInstancesThanFitIsCountedToItsEnd() {
        for (int call = 0; call < 3 * DrawCounts.MOST_CALLS; call++) {
            assertThat(counts.next(at(1), call)).isNotNegative();
        }
    }

    @Test
    void noCountComesTwice() {
        Random random = new Random(Seeds.first());
        Set<List<Long>> given = new HashSet<>();
        for (int draw = 0; draw < 100_000; draw++) {
            long cause = draw / 3000 + (random.nextInt(20) == 0 ? -random.nextInt(4) : 0);
            long call = random.nextInt(2 * DrawCounts.MOST_CALLS_OF_CAUSE);
            long count = counts.next(at(cause), call);

            assertThat(count == DrawCounts.UNKNOWN || given.add(List.of(cause, call, count))).isTrue();
        }
        assertThat(given).hasSizeGreaterThan(90_000);
    }
}
