package io.kay.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.ExecutorService;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;

/** Runs seeds, a third each with 1, 2 and 4 workers. */
@Promise(page = "docs/concepts.md", value = "An instance handles one message at a time, in each sender's order")
class SeededRunsTest {

    private static final Seeds SEEDS = Seeds.of(SeededRunsTest.class, 100, 300);

    private static final ExecutorService THREADS = OutsideThread.pool();

    static {
        // Handlers throw on purpose, some million times.
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Panic", "off");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Reply", "off");
    }

    @AfterAll
    static void endThreads() {
        THREADS.shutdown();
    }

    @ParameterizedTest(name = "{0} workers")
    @ValueSource(ints = {1, 2, 4})
    void everySeedKeepsEveryPromise(int workers) {
        SEEDS.filter(seed -> RunPlan.of(seed).workers() == workers).forEachInTwoLanes(SeededRunsTest::run);
    }

    private static void run(long seed) {
        RunPlan plan = RunPlan.of(seed);

        List<String> violations = new SeededRun(plan).run(THREADS);

        assertThat(violations).as("%s", plan).isEmpty();
    }
}
