package io.kay.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.requests.Sales.Ledger;
import io.kay.requests.Sales.Order;
import io.kay.simulation.ClockProbe;

/** Tombstones from before and after the last snapshot outlast a killed process. */
@Slow
@Promise(page = "docs/requests.md", value = "A repeated request takes effect once, also after a kill")
class KilledOrdersTest {

    private static final int ORDERS = 40;

    @TempDir private Path directory;

    private static ActorSystem start(ActorSystemBuilder builder, Path directory) {
        return builder.actorType(Order.class)
                .actorType(Ledger.class)
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(directory))
                .commits(true)
                .start();
    }

    private static String pay(ActorSystem system, int request) {
        return system.ask(new Order.Open("order " + request % 15), new Order.Pay("pay " + request, request)).join();
    }

    /** The process that is killed. Its argument is the directory. */
    public static void main(String[] args) throws InterruptedException {
        ActorSystem system = start(new ActorSystemBuilder(), Path.of(args[0]));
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

    @Test
    void eachRetryGetsItsAnswerAndPaysNothing() throws Exception {
        Process child = Jvm.quick("-Xmx256m")
                .main(getClass(), directory.toString())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader lines = child.inputReader()) {
            assertThat(lines.lines().anyMatch("paid"::equals)).isTrue();
        } finally {
            child.destroyForcibly().waitFor();
        }

        retryAll(new ActorSystemBuilder());
    }

    @Test
    void soItDoesAfterAStoredJournalOfThatProcess() {
        KilledJournals.unpack("orders", directory);

        retryAll(ClockProbe.at(KilledJournals.WRITTEN).drive(new ActorSystemBuilder()));
    }

    private void retryAll(ActorSystemBuilder builder) {
        try (ActorSystem system = start(builder, directory)) {
            for (int request = 0; request < ORDERS; request++) {
                assertThat(pay(system, request)).isEqualTo("paid " + request);
            }
            assertThat(system.ask(Sales.LEDGER, new Ledger.Total()).join())
                    .isEqualTo(new Ledger.Book(ORDERS, ORDERS * (ORDERS - 1) / 2));
        }
    }
}
