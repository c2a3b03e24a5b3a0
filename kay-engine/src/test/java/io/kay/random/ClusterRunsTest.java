package io.kay.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;
import io.kay.random.ClusterRun.Connector;

/**
 * Runs seeds of three machines each, with a network that a seed disturbs. In a quarter of them, domains stop and
 * resume on any machine. A seed always takes the same steps.
 */
@Slow
class ClusterRunsTest {

    private static final Seeds SEEDS = Seeds.of(ClusterRunsTest.class, 200, 200);

    static {
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Snapshot", "error");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.DeadLetter", "off");
    }

    @TempDir private Path directory;

    @Test
    void everySeedKeepsEveryPromise() {
        SEEDS.forEachInTwoLanes(this::run);
    }

    private void run(long seed) {
        ClusterPlan plan = ClusterPlan.of(seed);
        Path own = directory.resolve("seed-" + seed);

        List<String> violations = new ClusterRun(plan, own, new Connector() {}).run();

        assertThat(violations).as("%s", plan).isEmpty();
        FastDisk.forget(own);
    }
}
