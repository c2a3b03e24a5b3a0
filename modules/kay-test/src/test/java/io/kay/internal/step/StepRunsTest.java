package io.kay.internal.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Guards;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Tier;

@Guards({"main", "transactions", "links"})
class StepRunsTest {

    @Test
    @FromTier(Tier.CI)
    void noStepEndsEarlyOrReachesItsNewborns() {
        Seeds.of(StepRunsTest.class, 1, 12, 1000).forEach(SeededSteps::run);
    }

    @Test
    @FromTier(Tier.SOAK)
    void theRunsComeAcrossEachKindOfWorkAndTrouble() throws IOException {
        Set<String> seen = new HashSet<>();
        for (long seed = 0; seed < 24; seed++) {
            seen.addAll(SeededSteps.run(seed));
        }
        assertThat(seen).contains("send", "birth", "message to a newborn", "message of a newborn", "reply", "collect",
                "nested broadcast", "send of a callee", "crash", "move", "failure", "failed handler");
    }
}
