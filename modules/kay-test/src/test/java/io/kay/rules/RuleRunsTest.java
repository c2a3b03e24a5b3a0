package io.kay.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

class RuleRunsTest {

    @Test
    @Promise(page = "docs/concepts.md#three-rules",
            value = "What kay accepts keeps its order and is never dropped, and a query shows a state that existed")
    void theThreeRulesHold() {
        Seeds.of(RuleRunsTest.class, 3, 12).forEach(RuleRun::run);
    }

    @Test
    @Slow
    void theRunsComeAcrossEachKindOfWorkAndTrouble() throws IOException {
        Set<String> missing = new HashSet<>(Set.of("call", "transaction", "query", "query beside changes",
                "change of a watched query", "stream", "crash", "move", "dead letter", "parked Arrive", "parked Greet",
                "parked Pay",
                "parked Print"));
        for (long seed = 0; seed < 60 && !missing.isEmpty(); seed++) {
            missing.removeAll(RuleRun.run(seed));
        }

        assertThat(missing).isEmpty();
    }
}
