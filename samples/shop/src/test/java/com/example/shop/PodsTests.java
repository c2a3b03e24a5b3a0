package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;

import com.example.shop.Deployment.Pod;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import tools.jackson.databind.JsonNode;

/** Disturbs pods and their PostgreSQL while customers buy, with TLS between the pods and kay's default timeouts. */
@Tag("slow")
@EnabledOnOs(OS.LINUX) // for its many loopback addresses
@Timeout(3600)
class PodsTests {

    private static final int DOMAINS = 8;
    private static final ConditionFactory PROBING = EVENTUALLY.pollInterval(Duration.ofMillis(500));

    @RegisterExtension private final Faults faults = new Faults();
    @AutoClose private final Database database = new Database();
    @AutoClose private Deployment shop;
    @AutoClose private Trade trade;

    @Test
    void nothingAcknowledgedIsLostDoubledOrContradicted(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Throwable {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        database.startWithStandby();
        shop = new Deployment(folder, database.url());
        shop.add(1);
        trade = new Trade(shop);
        settle("one pod");
        shop.add(2);
        settle("three pods");

        // The failover is late, as the freezes and the crash of the database need the first primary.
        faults.run(3, () -> freeze(shop.pods().getFirst()), this::update, () -> freeze(shop.pods().getLast()),
                this::crashDatabase, this::stopAll, this::crashAll, this::failOver, this::killInTurn);

        trade.assertNothingLostDoubledOrContradicted();
    }

    private void update() throws IOException {
        for (Pod old : shop.pods()) {
            shop.add(1);
            shop.stop(List.of(old));
        }
        assertThat(settle("rolling update")).as("Failed requests of the rolling update").isEmpty();
    }

    private void stopAll() throws IOException {
        shop.stop(shop.pods());
        shop.add(2);
        settle("no pod, then two");
    }

    private void crashAll() throws IOException {
        shop.crashAndRestartAll();
        settle("crash of all pods");
    }

    private void failOver() throws Exception {
        database.crashPrimary();
        database.promoteStandby();
        settle("failover");
    }

    private void killInTurn() throws IOException {
        for (int kill = 1; kill <= Integer.getInteger("shop.kills", 3); kill++) {
            shop.kill(shop.pods().get(kill % 2));
            shop.add(1);
            settle("kill " + kill);
        }
    }

    /** When it wakes, it cannot read that it was removed. So only the fence keeps it from acknowledging. */
    private void freeze(Pod pod) throws Exception {
        shop.signal(pod, "STOP");
        database.execute("create table seen as select max(seq) as seq from kay_entry");
        awaitShares(shop.pods().stream().filter(other -> !other.equals(pod)).toList());
        // The other pods must still see all entries, or they would acknowledge nothing either.
        database.execute("""
                alter table kay_entry rename to entries;
                create view kay_entry as select * from entries
                where seq <= (select seq from seen) or current_setting($$shop.pod$$) <> $$%s$$
                """.formatted(pod.name()));
        shop.signal(pod, "CONT");
        Map<String, Long> wallets = trade.openWallets(48);
        PROBING.until(() -> Files.readString(pod.log()).contains("Another system has taken over domain"));
        database.execute("drop view kay_entry; drop table seen; alter table entries rename to kay_entry");
        settle("freeze");
        trade.assertBalances(wallets);
    }

    /** It stays away until all pods refuse calls. */
    private void crashDatabase() throws Exception {
        List<Integer> epochs = epochs();
        database.crashPrimary();
        for (Pod pod : shop.pods()) {
            PROBING.until(() -> meter(pod, "kay.commits.failures") > 0);
            PROBING.until(() -> shop.actuator(pod, "health/kayCluster").body().toString(),
                    health -> health.contains("Commits cannot be written") && !health.contains("voters"));
            assertThat(shop.actuator(pod, "health/kayStore").status()).isEqualTo(503);
            assertThat(shop.actuator(pod, "health/liveness").status()).isEqualTo(200);
            assertThat(shop.actuator(pod, "health/readiness").status()).isEqualTo(200);
        }
        database.startPrimary();
        settle("crash of the database");
        assertThat(epochs()).as("No domain has changed its owner").isEqualTo(epochs);
    }

    private List<Integer> epochs() {
        return shop.get("/actuator/kay/cluster").findValues("epoch").stream().map(JsonNode::asInt).toList();
    }

    /** Waits until all is well, and returns the attempts that have failed since the last time. */
    private List<String> settle(String event) {
        awaitShares(shop.pods());
        shop.pods()
                .forEach(pod -> PROBING.until(() -> shop.actuator(pod, "health").body(),
                        health -> health.get("status").asString().equals("UP")));
        trade.awaitVisits();
        List<String> failed = List.copyOf(shop.failures);
        shop.failures.removeAll(failed);
        System.out.printf("%tT %s: %d attempts were repeated%n", LocalTime.now(), event, failed.size());
        return failed;
    }

    private void awaitShares(List<Pod> pods) {
        PROBING.untilAsserted(() -> {
            int sum = 0;
            for (Pod pod : pods) {
                int share = meter(pod, "kay.cluster.domains");
                assertThat(share).isBetween(DOMAINS / pods.size(), Math.ceilDiv(DOMAINS, pods.size()));
                sum += share;
            }
            assertThat(sum).isEqualTo(DOMAINS);
        });
    }

    private int meter(Pod pod, String name) throws Exception {
        return shop.actuator(pod, "metrics/" + name).body().requiredAt("/measurements/0/value").asInt();
    }
}
