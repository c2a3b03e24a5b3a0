package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.AskTimeoutException;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** Real domains share the memory limit of their pod. */
@Slow
class PodBudgetTest {

    private static final int DOMAINS = 6;
    private static final long LIMIT = 36 << 20;

    /** A domain then takes 8 to 11 MB, so a pod has room for two and not for three. */
    private static final int CRATES = 768;

    private final List<ClusteredSystem> running = new ArrayList<>();
    private Pods pods;

    @BeforeEach
    void open(@TempDir Path cache) {
        pods = new Pods(new MemoryStore(cache));
    }

    @AfterEach
    void close() {
        pods.close();
    }

    private ClusteredSystem start(long limit) {
        return start(limit, Pods.TIMEOUT);
    }

    private ClusteredSystem start(long limit, Duration timeout) {
        ClusteredSystem pod = pods.join(DOMAINS,
                () -> Pods.withoutClerks()
                        .actorType(Crate.class)
                        .chunkBytes(1 << 20)
                        .memoryLimit(limit)
                        .askTimeout(timeout)
                        .commitTimeout(timeout));
        pod.start();
        assertThat(pod.whyNotServing()).isEmpty();
        running.add(pod);
        return pod;
    }

    private void stopOldest() {
        running.removeFirst().close();
    }

    private void awaitRunning(int domains, int missingPods) {
        Pods.eventually(() -> {
            assertThat(running).allSatisfy(pod -> {
                assertThat(pod.table().machines()).hasSize(running.size());
                assertThat(pod.table().isSettled()).isTrue();
                assertThat(pod.table().missingPods()).isEqualTo(missingPods);
            });
            assertThat(running.stream().flatMap(pod -> pod.systems().stream())).hasSize(domains);
        });
    }

    /** Asks for the first so many crates, and makes those that are missing. */
    private void fill(int crates) {
        Engine system = running.getLast().system();
        for (int first = 0; first < crates; first += 32) {
            List<CompletableFuture<Long>> answers = IntStream.range(first, first + 32)
                    .mapToObj(number -> system.ask(new Crate.Fill(number), new Crate.Last()))
                    .toList();
            assertThat(answers.stream().map(CompletableFuture::join)).startsWith((long) first).endsWith(first + 31L);
        }
    }

    private long crates() {
        return running.stream().flatMap(pod -> pod.systems().stream()).mapToLong(PodBudgetTest::instances).sum();
    }

    private static long instances(Engine domain) {
        return domain.inspector().types().stream().mapToLong(type -> type.counters().instances()).sum();
    }

    @Test
    void threePodsHoldMoreThanOneMayAndStartRollAndStop() {
        start(LIMIT);
        start(LIMIT);
        start(LIMIT);
        awaitRunning(DOMAINS, 0);
        fill(CRATES);

        stopOldest();
        awaitRunning(4, 1);
        stopOldest();
        awaitRunning(2, 2);
        stopOldest();

        Engine first = start(LIMIT, Duration.ofMillis(500)).system();
        awaitRunning(2, 2);
        assertCallsSayWhyTheyWait(first);
        start(LIMIT);
        awaitRunning(4, 1);
        start(LIMIT);
        awaitRunning(DOMAINS, 0);

        start(LIMIT);
        stopOldest();
        awaitRunning(DOMAINS, 0);
        Pods.eventually(() -> assertThat(crates()).isEqualTo(CRATES));
        fill(CRATES);
        assertThat(running).allSatisfy(pod -> {
            assertThat(pod.system().machineMemoryLimit()).isEqualTo(LIMIT);
            assertThat(pod.system().machineMemoryBytes()).isBetween(LIMIT / 3, LIMIT);
        });
    }

    private static void assertCallsSayWhyTheyWait(Engine system) {
        Pods.eventually(() -> {
            List<CompletableFuture<Long>> answers = IntStream.range(0, 32)
                    .mapToObj(number -> system.ask(new Crate.Fill(number), new Crate.Last()))
                    .toList();
            assertThat(answers).anySatisfy(PodBudgetTest::assertWaits);
            assertThatThrownBy(() -> system.send(system.all(Crate.class), new Crate.Shake()))
                    .hasMessageContainingAll("waits for a pod with room", "may take effect");
        });
    }

    private static void assertWaits(CompletableFuture<Long> answer) {
        assertThatThrownBy(answer::join).hasCauseInstanceOf(AskTimeoutException.class)
                .hasMessageContainingAll("waits for a pod with room", "of its 36 MB", "Start 2 more pods");
    }

    @Test
    void theDomainsOfOnePodReachItsLimitTogether() {
        Engine system = start(LIMIT).system();

        assertThatThrownBy(() -> fill(CRATES)).hasStackTraceContaining("OutOfMemoryError");

        assertThat(system.machineMemoryBytes()).isBetween(LIMIT / 2, LIMIT);
    }

    @Test
    void aLimitForEachDomainKeepsItsMeaningUntilItIsChanged() {
        start(4 * LIMIT);
        fill(CRATES);
        stopOldest();
        pods.store.removeCommentsFromLabels();

        for (int starts = 0; starts < 2; starts++) {
            assertThat(start(LIMIT).systems()).hasSize(DOMAINS);
            stopOldest();
        }

        start(LIMIT + 1);
        awaitRunning(2, 2);
    }

    @Test
    void aPodThatCouldNeverRunADomainOfAnotherFailsItsStart() {
        start(4 * LIMIT);
        fill(CRATES);
        running.getFirst().system().snapshot().join();

        assertThatThrownBy(() -> start(8 << 20)).hasMessageContainingAll("does not fit in memory", "of its 8 MB",
                "Raise kay.memory-limit");

        awaitRunning(DOMAINS, 0);
    }
}
