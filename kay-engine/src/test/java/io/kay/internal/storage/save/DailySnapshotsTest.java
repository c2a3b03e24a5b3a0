package io.kay.internal.storage.save;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.Test;

class DailySnapshotsTest {

    private static final Instant NOON = Instant.parse("2030-01-31T12:00:00Z");

    @Test
    void eachDomainHasItsMinuteInTheLastHourOfADay() {
        assertThat(DailySnapshots.until(NOON, 0)).isEqualTo(Duration.ofHours(11));
        assertThat(DailySnapshots.until(NOON, 65)).isEqualTo(Duration.ofHours(11).plusMinutes(5));
        assertThat(DailySnapshots.until(NOON.plus(Duration.ofHours(11)), 0)).isEqualTo(Duration.ofDays(1));
    }

    @Test
    void aStartNoticesThatOneWasMissed() {
        assertThat(DailySnapshots.isDueBetween(NOON, NOON.plus(Duration.ofHours(10)), 0)).isFalse();
        assertThat(DailySnapshots.isDueBetween(NOON, NOON.plus(Duration.ofHours(20)), 0)).isTrue();
    }
}
