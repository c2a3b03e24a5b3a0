package io.kay.spring.boot.actuate.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import io.kay.internal.guard.Fingerprint;

class GroupingTests {

    private final Grouping<Long> grouping = new Grouping<>(2, Instant::ofEpochSecond);

    private void add(int cause, long second) {
        grouping.add(new Fingerprint("task", "mail", "Send", "Cause" + cause, ""), Instant.ofEpochSecond(second),
                () -> second);
    }

    @Test
    void aGroupKeepsItsOldestAndWhatWasSeenLeavesOutLaterFailures() {
        LongStream.of(5, 9, 3, 7, 4).forEach(second -> add(0, second));
        Grouping.Tally<Long> tally = grouping.tallies().findFirst().orElseThrow();
        Seen seen = Seen.parse(tally.seen().toString()).orElseThrow();

        assertThat(tally.members()).containsExactly(3L, 4L);
        assertThat(seen.count()).isEqualTo(5);
        assertThat(seen.covers(Instant.ofEpochSecond(9))).isTrue();
        assertThat(seen.covers(Instant.ofEpochSecond(9, 1000))).isFalse();
    }

    @Test
    void causesBeyondTheLimitAreOnlyCounted() {
        IntStream.range(0, 2 * 103).forEach(failure -> add(failure % 103, failure));

        assertThat(grouping.tallies().map(Grouping.Tally::count)).hasSize(100).containsOnly(2L);
        assertThat(grouping.notGrouped()).isEqualTo(6);
    }
}
