package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.testcontainers.junit.jupiter.Testcontainers;

import io.kay.DomainLostException;
import io.kay.fixtures.Slow;

@Slow
@Testcontainers(disabledWithoutDocker = true)
class StepsOnPodsTest {

    private static final ConditionFactory EVENTUALLY =
            await().atMost(Duration.ofMinutes(2)).pollInSameThread().dontCatchUncaughtExceptions();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;

    private final List<BankPod> pods = new ArrayList<>();

    @AfterEach
    void endAll() {
        pods.forEach(BankPod::close);
    }

    @Test
    void aStepSpansThreeProcessesAndFailsWhenOneIsKilled() throws IOException {
        PGSimpleDataSource database = Postgres.source(Postgres.port());
        String schema = Postgres.newName();
        for (int i = 0; i < BankMain.PODS; i++) {
            pods.add(new BankPod("pod" + i, true, folder, database, schema));
        }
        EVENTUALLY.until(() -> pods.stream().allMatch(pod -> pod.call("settled").equals("true")));
        BankPod first = pods.getFirst();

        assertThat(first.call("walkers")).isEqualTo(each(2));
        assertThat(pods.get(1).call("walk 20")).isEqualTo(each(2 + 21));
        assertThat(pods.get(2).call("calls")).isEqualTo(each(2 + 21 + 2));

        CompletableFuture<String> endless = CompletableFuture
                .supplyAsync(() -> first.call("walk " + Integer.MAX_VALUE), Thread::startVirtualThread);
        EVENTUALLY.until(() -> Long.parseLong(first.call("visits")) > 40 * Walker.RING);
        pods.getLast().close();

        assertThat(endless.join()).startsWith(BankMain.IN_DOUBT + DomainLostException.class.getName())
                .contains("A step has lost domain");
        EVENTUALLY.until(() -> first.call("rest").matches("\\d+"));
    }

    private static String each(int visits) {
        return Integer.toString(visits * Walker.RING);
    }
}
