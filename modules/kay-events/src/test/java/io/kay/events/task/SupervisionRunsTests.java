package io.kay.events.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.events.task.SupervisionRun.Seen;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Supervised tasks keep their promises in seeded runs with crashes. */
@Slow
@Promise(page = "docs/tasks.md#report-parts-and-cancel",
        value = "Parts of a task keep their order, and nothing of a cancelled task or an overtaken attempt reaches"
                + " a handler")
class SupervisionRunsTests {

    @Test
    void partsKeepTheirOrderAndNothingFollowsTheEndOfATask() {
        Seeds.of(SupervisionRunsTests.class, 2, 12).forEach(SupervisionRun::run);
    }

    @Test
    void theRunsComeAcrossEachKindOfTrouble() {
        Set<Seen> missing = EnumSet.allOf(Seen.class);
        for (long seed = 0; seed < 100 && !missing.isEmpty(); seed++) {
            missing.removeAll(SupervisionRun.run(seed));
        }
        assertThat(missing).isEmpty();
    }
}
