package io.kay.internal.reply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SearchPaceTest {

    private static final long MILLI = 1_000_000;

    private final SearchPace pace = new SearchPace();

    @Test
    void noSearchIsQueuedBehindAnother() {
        assertThat(pace.tryBegin(-MILLI)).isTrue();
        assertThat(pace.tryBegin(5_000 * MILLI)).isFalse();

        pace.ended(5_000 * MILLI, 5_000 * MILLI);

        assertThat(pace.tryBegin(5_000 * MILLI)).isTrue();
    }

    @Test
    void aLongSearchLeavesTimeForMessages() {
        assertThat(pace.tryBegin(0)).isTrue();
        pace.ended(0, 15 * MILLI);

        assertThat(pace.tryBegin(314 * MILLI)).isFalse();
        assertThat(pace.tryBegin(315 * MILLI)).isTrue();
    }

    @Test
    void aStallDelaysTheNextSearchByASecondAtMost() {
        assertThat(pace.tryBegin(0)).isTrue();
        pace.ended(0, 9_000 * MILLI);

        assertThat(pace.tryBegin(10_000 * MILLI)).isTrue();
    }
}
