package io.kay.internal.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

class StepRunsTest {

    @Test
    @Slow
    @Promise(page = "docs/steps.md",
            value = "A step ends after all that it has caused, and reaches none of its newborns")
    void noStepEndsEarlyOrReachesItsNewborns() {
        Seeds.of(StepRunsTest.class, 1, 12).forEach(SeededSteps::run);
    }

    @Test
    @Slow
    void theRunsComeAcrossEachKindOfWorkAndTrouble() throws IOException {
        Set<String> seen = new HashSet<>();
        for (long seed = 0; seed < 24; seed++) {
            seen.addAll(SeededSteps.run(seed));
        }
        assertThat(seen).contains("send", "birth", "message to a newborn", "message of a newborn", "reply", "collect",
                "nested broadcast", "send of a callee", "crash", "move", "failure", "failed handler");
    }
}
