package com.example.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

import com.example.importer.Kind.Census;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Real processes with commits, and with the 256 MB of heap that each {@link Pod} has. */
@Timeout(900)
@Slow
class KilledImportTests {

    private static final int ROWS = 60_000;
    private static final int DOMAINS = 4;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private PostgreSQLContainer postgres;
    @AutoClose private final Pods pods = new Pods(this::start);

    private Pod start(String name) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("--file=" + folder.resolve("rows.csv")));
        if (postgres == null) {
            arguments.add("--kay.snapshot.directory=" + folder.resolve("state"));
        } else {
            arguments.addAll(Pods.clusterArguments(name, postgres.getJdbcUrl(), DOMAINS));
        }
        return new Pod(folder, name, Warehouse.class, arguments);
    }

    private static <T, R> List<R> atOnce(List<T> items, Function<T, R> call) {
        return items.stream()
                .map(item -> CompletableFuture.supplyAsync(() -> call.apply(item), Thread::startVirtualThread))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
    }

    private void killDuringBothImports() throws IOException {
        Pod victim = pods.serving().getFirst();
        var _ = atOnce(List.of(Kind.values()), kind -> victim.call(Boolean.class, "begin/" + kind, Pod.PATIENCE));
        pods.kill(victim);
        try (Stream<Path> left = Files.list(folder.resolve(victim.name()))) {
            assertThat(left).as("Temporary files").noneMatch(file -> file.toString().contains("kay-import-"));
        }
    }

    @Test
    @Promise(page = "docs/import.md", value = "An import may be repeated after a kill")
    void afterAKillTheRepetitionSpawnsEachRowOnce() throws IOException {
        Kind.write(folder.resolve("rows.csv"), ROWS);
        pods.add(1);
        killDuringBothImports();
        pods.add(1);

        for (Kind kind : Kind.values()) {
            long[] bornAndExisted = pods.call(long[].class, "import/" + kind, Pod.PATIENCE);

            pods.get(Census.class, "census/" + kind).assertEachOnce(ROWS);
            assertThat(bornAndExisted).as(kind.name()).doesNotContain(0);
            assertThat(bornAndExisted[0] + bornAndExisted[1]).isEqualTo(ROWS);
        }
    }

    @Test
    void afterAKillTwoPodsRepeatAtOnceAndSpawnEachRowOnce() throws IOException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        postgres = new PostgreSQLContainer("postgres:17");
        postgres.setPortBindings(List.of("127.0.0.1::5432"));
        postgres.start();
        Kind.write(folder.resolve("rows.csv"), ROWS);
        pods.add(2);
        killDuringBothImports();
        pods.add(1);

        for (Kind kind : Kind.values()) {
            List<long[]> results = atOnce(pods.serving(), pod -> pod.get(long[].class, "import/" + kind));

            assertThat(pods.get(Census.class, "census/" + kind)).isEqualTo(new Census(ROWS, ROWS, DOMAINS));
            assertThat(results).allMatch(bornAndExisted -> bornAndExisted[0] + bornAndExisted[1] == ROWS);
        }
    }

    @Test
    void aMillionRowsFitTheHeap() throws IOException {
        int rows = 1_000_000;
        Kind.write(folder.resolve("rows.csv"), rows);
        pods.add(1);

        for (Kind kind : Kind.values()) {
            assertThat(pods.call(long[].class, "import/" + kind, Pod.PATIENCE)).containsExactly(rows, 0);
        }
        pods.kill(pods.serving().getFirst());
        pods.add(1);

        for (Kind kind : Kind.values()) {
            pods.get(Census.class, "census/" + kind).assertEachOnce(rows);
        }
    }
}
