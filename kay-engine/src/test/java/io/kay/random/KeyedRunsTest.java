package io.kay.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.SnapshotSettings;
import io.kay.engine.Engine;
import io.kay.engine.ReplicaCheck;
import io.kay.fixtures.CrashImage;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;

/** Compares random runs with a plain map, also over restarts and over a crash. */
@Slow
@Promise(page = "docs/keys.md", value = "A key has one instance, also after a restart or a crash")
class KeyedRunsTest {

    private static final Seeds SEEDS = Seeds.of(KeyedRunsTest.class, 200, 200);
    private static final Seeds RESTARTS = Seeds.of(KeyedRunsTest.class, 20, 20);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    static {
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Snapshot", "error");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Reply", "off");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.engine.DomainNumbers", "error");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.RefusedException", "off");
    }

    @TempDir private Path directory;

    @AfterAll
    static void endThreads() {
        THREADS.shutdown();
    }

    @Test
    void noTwoInstancesEverHaveOneKey() {
        SEEDS.forEachInTwoLanes(KeyedRunsTest::run);
    }

    private static void run(long seed) {
        KeyedRun run = new KeyedRun(seed, true);
        try (Engine system = ReplicaCheck.start(run.builder(), seed)) {
            run.work(system, THREADS);
            awaitEqual(run, system);
        }
        assertThat(run.register().violations()).as(run.toString()).isEmpty();
    }

    @Test
    void aRestartChangesNothing() {
        RESTARTS.forEachInTwoLanes(this::restart);
    }

    private void restart(long seed) {
        KeyedRun run = new KeyedRun(seed, true);
        Path own = directory.resolve("restart-" + seed);
        for (int life = 0; life < 3; life++) {
            try (Engine system =
                    ReplicaCheck.start(FastDisk.use(run.builder()).snapshots(SnapshotSettings.in(own)), seed)) {
                assertThat(run.found(system)).as(run.toString()).isEqualTo(run.register().twins());
                run.work(system, THREADS);
                system.stop(PATIENCE);
            }
        }
        assertThat(run.register().violations()).as(run.toString()).isEmpty();
        FastDisk.forget(own);
    }

    @Test
    void acknowledgedBirthsKeepTheirIdsOverACrash() {
        RESTARTS.forEachInTwoLanes(this::crash);
    }

    private void crash(long seed) {
        KeyedRun run = new KeyedRun(seed, false);
        Path own = directory.resolve("crash-" + seed);
        Path left = directory.resolve("left-" + seed);
        Map<String, Register.Entry> before;
        try (Engine system = committing(run, own)) {
            run.work(system, THREADS);
            CompletableFuture<?> snapshot =
                    seed % 2 == 0 ? system.snapshot() : CompletableFuture.completedFuture(0);
            run.work(system, THREADS); // some of it is unread at the cut
            snapshot.join();
            awaitEqual(run, system);
            before = run.register().twins();
            CrashImage.copy(own, left);
        }

        KeyedRun after = new KeyedRun(seed, false);
        try (Engine system = committing(after, left)) {
            awaitThat(after, () -> after.found(system).equals(before));
        }
        FastDisk.forget(own);
        FastDisk.forget(left);
    }

    /** Waits until handlers have done what they still had to. */
    private static void awaitEqual(KeyedRun run, Engine system) {
        awaitThat(run, () -> run.found(system).equals(run.register().twins()));
    }

    private static void awaitThat(KeyedRun run, Callable<Boolean> condition) {
        await().alias(run.toString())
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(PATIENCE)
                .until(condition);
    }

    private static Engine committing(KeyedRun run, Path where) {
        return FastDisk.use(run.builder())
                .snapshots(SnapshotSettings.in(where))
                .commits(true)
                .start();
    }
}
