package io.kay.internal.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;

import org.junit.jupiter.api.Test;

/** A query judges by its own clock what another machine has measured by a faster one. */
class SightTest {

    private static final long START = 7_000;

    private final Sight sight = new Sight(Sight.Step.CHECK, 0, false, null, START);

    @Test
    void aChangeJustAfterTheStartIsNoticedByAClockThatIsAFifthSlower() {
        long sinceChangeThere = 1_000_000;

        assertThatThrownBy(() -> sight.heard(List.of(sinceChangeThere), START + 1 + sinceChangeThere * 4 / 5))
                .isInstanceOf(Shortage.class);
    }

    @Test
    void aChangeThatWasBeforeTheStartByAnySuchClockLetsTheResultStand() {
        sight.heard(List.of(1_000_000L), START + 790_000);

        assertThat(sight.overlap().exists()).isFalse();
    }
}
