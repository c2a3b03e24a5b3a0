package io.kay.events.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.events.lane.LaneRun.Seen;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Lanes keep their promises in seeded runs with crashes. {@link Ledger} has the oracle. */
@Slow
class LaneRunsTests {

    @Test
    void eachCommittedVersionArrivesOnceAndInOrder() {
        Seeds.of(LaneRunsTests.class, 2, 12).forEach(LaneRun::run);
    }

    @Test
    void theRunsComeAcrossEachKindOfTrouble() {
        Set<Seen> missing = EnumSet.allOf(Seen.class);
        for (long seed = 0; seed < 100 && !missing.isEmpty(); seed++) {
            missing.removeAll(LaneRun.run(seed));
        }
        assertThat(missing).isEmpty();
    }
}
