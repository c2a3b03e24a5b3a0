package com.example.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.fixtures.Effort;
import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** The kinds of work that the seed picks fill 32 MB in turn, in processes that nobody repairs. All clients use the first pod. */
@Slow
@Timeout(3600)
@ExtendWith(OneAtATime.class)
@Promise(page = "docs/on-call.md#when-the-memory-is-full", value = "A full memory fails only new work")
class FullMemoryTests {

    /** One pod gets two, and so is full long before the others. */
    private static final int DOMAINS = 4;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;

    @Test
    void inOneProcessThatIsKilledWhileItIsFull() throws IOException {
        try (Pods pods = new Pods(name -> new Pod(folder, name, Warehouse.class,
                List.of("--kay.snapshot.directory=" + folder.resolve("state"))))) {
            pods.add(1);
            pods.get(Boolean.class, "open");
            int acknowledged = pods.get(Integer.class, "fill/" + Work.SENT_LISTS);
            pods.kill(pods.serving().getFirst());
            pods.add(1);
            awaitCount(pods, acknowledged);
            empty(pods);

            fillInTurn(pods, picked(2));
        }
        assertThat(folder.resolve("pod-0.log")).content().contains("The memory is two thirds full");
        assertThat(folder.resolve("pod-1.log")).content()
                .containsPattern("resumed from snapshot \\S+ with 5\\d\\d instances");
    }

    @Test
    void onThreePods() throws IOException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        try (PostgreSQLContainer postgres = new PostgreSQLContainer("postgres:17");
                Pods pods = new Pods(name -> new Pod(folder, name, Warehouse.class,
                        Pods.clusterArguments(name, postgres.getJdbcUrl(), DOMAINS)))) {
            postgres.setPortBindings(List.of("127.0.0.1::5432"));
            postgres.start();
            pods.add(3);
            pods.awaitDomains(DOMAINS);

            fillInTurn(pods, picked(5));
        }
    }

    private static List<Work> picked(int stride) {
        Work[] all = Work.values();
        return Seeds.everyNth(Effort.stride(stride, stride), all.length).mapToObj(n -> all[(int) n - 1]).toList();
    }

    private static void fillInTurn(Pods pods, List<Work> kinds) {
        for (Work work : kinds) {
            pods.get(Boolean.class, "open");
            pods.serving().forEach(pod -> pod.get(Boolean.class, "down"));
            int acknowledged = pods.serving().getFirst().call(Integer.class, "fill/" + work, Pod.PATIENCE);
            assertThat(acknowledged).as("%s", work).isGreaterThan(100);

            pods.serving().forEach(pod -> pod.get(Boolean.class, "up"));
            finish(pods, work);
            awaitCount(pods, acknowledged);
            empty(pods);

            pods.get(Boolean.class, "open");
            pods.get(Boolean.class, "once/" + work);
            finish(pods, work);
            if (work != Work.TIMERS) {
                awaitCount(pods, 1);
            }
            empty(pods);
        }
    }

    private static void finish(Pods pods, Work work) {
        if (work == Work.BOOKINGS) {
            pods.serving().getFirst().call(Boolean.class, "confirm", Pod.PATIENCE);
        }
    }

    private static void awaitCount(Pods pods, int acknowledged) {
        pods.serving().forEach(pod -> assertThat(pod.get(String[].class, "troubles")).isEmpty());
        Pod.EVENTUALLY.alias(acknowledged + " pieces")
                .until(() -> pods.get(Integer.class, "count"), count -> count == acknowledged);
    }

    private static void empty(Pods pods) {
        pods.serving().getFirst().call(Boolean.class, "close", Pod.PATIENCE);
        pods.serving()
                .forEach(pod -> Pod.EVENTUALLY.alias("room")
                        .until(() -> pod.get(Double.class, "used"), used -> used < 0.6));
    }
}
