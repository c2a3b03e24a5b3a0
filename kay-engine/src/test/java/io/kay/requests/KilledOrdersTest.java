package io.kay.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.JournalSettings;
import io.kay.JournalSync;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;
import io.kay.requests.Sales.Ledger;
import io.kay.requests.Sales.Order;

/** Tombstones from before and after the last snapshot outlast a killed process. */
@FromTier(Tier.CI)
class KilledOrdersTest {

    private static final int ORDERS = 40;

    @TempDir private Path directory;

    private static ActorSystem start(Path directory, boolean commits) {
        return new ActorSystemBuilder().actorType(Order.class)
                .actorType(Ledger.class)
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(directory))
                .commits(commits)
                .journal(commits ? null : JournalSettings.of(JournalSync.ALWAYS))
                .start();
    }

    private static String pay(ActorSystem system, int request) {
        return system.ask(new Order.Open("order " + request % 15), new Order.Pay("pay " + request, request)).join();
    }

    /** The process that is killed. Arguments: the directory, and whether it has commits or a journal. */
    public static void main(String[] args) throws InterruptedException {
        ActorSystem system = start(Path.of(args[0]), Boolean.parseBoolean(args[1]));
        for (int request = 0; request < ORDERS; request++) {
            pay(system, request);
            pay(system, request / 2);
            if (request == ORDERS / 2) {
                system.snapshot().join();
            }
        }
        System.out.println("paid");
        new CountDownLatch(1).await();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachRetryGetsItsAnswerAndPaysNothing(boolean commits) throws Exception {
        Process child = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "-Xmx256m",
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), getClass().getName(),
                directory.toString(), Boolean.toString(commits)).redirectErrorStream(true).start();
        try (BufferedReader lines = child.inputReader()) {
            assertThat(lines.lines().anyMatch("paid"::equals)).isTrue();
        } finally {
            child.destroyForcibly().waitFor();
        }

        try (ActorSystem system = start(directory, commits)) {
            for (int request = 0; request < ORDERS; request++) {
                assertThat(pay(system, request)).isEqualTo("paid " + request);
            }
            assertThat(system.ask(Sales.LEDGER, new Ledger.Total()).join())
                    .isEqualTo(new Ledger.Book(ORDERS, ORDERS * (ORDERS - 1) / 2));
        }
    }
}
