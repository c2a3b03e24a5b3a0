package io.kay.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;

/**
 * Interrupts runs, a third each with 1, 2 and 4 workers, and lets them go on from a snapshot that was taken while
 * everything moved.
 */
@Slow
class RestartedRunsTest {

    private static final Seeds SEEDS = Seeds.of(RestartedRunsTest.class, 30, 30);

    private static final ExecutorService THREADS = OutsideThread.pool();

    static {
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Snapshot", "error");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Reply", "off");
    }

    @TempDir private Path directory;

    @AfterAll
    static void endThreads() {
        THREADS.shutdown();
    }

    @ParameterizedTest(name = "{0} workers")
    @ValueSource(ints = {1, 2, 4})
    void promisesAreKeptOverARestart(int workers) {
        SEEDS.filter(seed -> RunPlan.of(seed).workers() == workers).forEach(this::run);
    }

    private void run(long seed) {
        RunPlan plan = RunPlan.of(seed).restarting();
        Path own = directory.resolve("seed-" + seed);

        List<String> violations = new RestartedRun(plan, own, THREADS).run();

        assertThat(violations).as("%s", plan).isEmpty();
        FastDisk.forget(own);
    }
}
