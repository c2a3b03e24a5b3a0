package io.kay.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;

/**
 * Runs seeds of up to three machines each, whose keys must be unique in all of them. A seed always takes the same steps.
 */
@Slow
@Promise(page = "docs/keys.md", value = "A key has one instance in a whole cluster")
class KeyedClusterRunsTest {

    private static final Seeds SEEDS = Seeds.of(KeyedClusterRunsTest.class, 100, 100);

    static {
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Snapshot", "error");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Reply", "off");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.RefusedException", "off");
    }

    @TempDir private Path directory;

    @Test
    void noTwoInstancesOfAClusterEverHaveOneKey() {
        SEEDS.forEachInTwoLanes(this::run);
    }

    private void run(long seed) {
        Path own = directory.resolve("seed-" + seed);

        List<String> violations = new KeyedClusterRun(seed, own).run();

        assertThat(violations).isEmpty();
        FastDisk.forget(own);
    }
}
