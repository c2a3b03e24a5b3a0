package io.kay.internal.query.pass;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.internal.query.heap.Shortage;
import io.kay.internal.transaction.ReadView.Cost;

/** A query judges by its own clock what another machine has measured by a faster one. */
class SightTest {

    private static final long START = 7_000;
    private static final long LONG_AGO = 1L << 50;

    private final Sight sight = new Sight(Sight.Step.CHECK, 0, Cost.SMALL_COPIES, null, START);

    @Test
    void aChangeJustAfterTheStartIsNoticedByAClockThatIsAFifthSlower() {
        long sinceChangeThere = 1_000_000;

        long now = START + 1 + sinceChangeThere * 4 / 5;

        assertThatThrownBy(() -> sight.heard(List.of(sinceChangeThere, LONG_AGO), now)).isInstanceOf(Shortage.class);
        assertThatThrownBy(() -> new Sight(Sight.Step.CHECK, 0, Cost.SMALL_COPIES, null, START)
                .heard(List.of(LONG_AGO, sinceChangeThere), now)).isInstanceOf(Shortage.class);
    }

    @Test
    void aChangeThatWasBeforeTheStartByAnySuchClockLetsTheResultStand() {
        sight.heard(List.of(1_000_000L, 1_000_000L), START + 790_000);

        assertThat(sight.overlap().exists()).isFalse();
    }
}
