package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** The commit round of a pod, amid crashes, failing statements, slow handlers, takeovers, snapshots and moves. */
@Slow
@Promise(page = "docs/pods.md#add-stop-and-lose-pods",
        value = "Takeovers and moves that upload no instances contradict no answer, also amid crashes")
class RoundRunsTest {

    private static final int MOST_SEEDS_FOR_ALL_EVENTS = 20;

    @Test
    void allIsAnsweredAndNoAnswerIsContradicted(@TempDir Path directory) {
        Seeds.of(RoundRunsTest.class, 2, 4).forEach(seed -> RoundRun.run(seed, directory));
    }

    @Test
    void thatAlsoHoldsWithLeases(@TempDir Path directory) {
        Seeds.of(RoundRunsTest.class, 1, 2).forEach(seed -> RoundRun.runWithLeases(seed, directory));
    }

    @Test
    void theRunsBringAboutEachEvent(@TempDir Path directory) throws IOException {
        Set<RoundEvent> missing = EnumSet.allOf(RoundEvent.class);
        for (long seed = 0; seed < MOST_SEEDS_FOR_ALL_EVENTS && !missing.isEmpty(); seed++) {
            missing.removeAll(RoundRun.run(seed, directory));
        }
        assertThat(missing).isEmpty();
    }
}
