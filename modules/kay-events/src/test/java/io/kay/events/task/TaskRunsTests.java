package io.kay.events.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.events.task.TaskRun.Seen;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Tasks keep their promises in seeded runs with crashes. */
@Slow
class TaskRunsTests {

    @Test
    void aCommittedTaskHasOneKeyAndOneOutcome() {
        Seeds.of(TaskRunsTests.class, 2, 12).forEach(TaskRun::run);
    }

    @Test
    void theRunsComeAcrossEachKindOfTrouble() {
        Set<Seen> missing = EnumSet.allOf(Seen.class);
        for (long seed = 0; seed < 100 && !missing.isEmpty(); seed++) {
            missing.removeAll(TaskRun.run(seed));
        }
        assertThat(missing).isEmpty();
    }
}
