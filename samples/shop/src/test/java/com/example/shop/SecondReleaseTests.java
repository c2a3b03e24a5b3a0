package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import com.example.shop.Deployment.Pod;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import tools.jackson.databind.JsonNode;

/** Three pods get the {@link SecondRelease} while customers buy. */
@Tag("slow")
@EnabledOnOs(OS.LINUX) // for its many loopback addresses
@Timeout(1800)
class SecondReleaseTests {

    private static final String DOMAINS = "--kay.cluster.domains=4";
    private static final int WALLETS = 160;

    @TempDir private static Path classes;
    private static Path first;
    private static Path second;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private final Database database = new Database();
    @AutoClose private Deployment shop;
    @AutoClose private Trade trade;

    @BeforeAll
    static void compile() throws IOException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        first = SecondRelease.first(classes);
        second = SecondRelease.second(classes);
    }

    @BeforeEach
    void runTheFirstRelease() throws Exception {
        database.start();
        shop = new Deployment(folder, database.url());
        shop.update(first, DOMAINS);
        shop.add(3);
        trade = new Trade(shop);
        awaitTradeOnAllPods();
        trade.openWallets(WALLETS);
        shop.update(second, DOMAINS);
    }

    @Test
    void noCallFails() throws Exception {
        shop.failures.clear();

        for (Pod old : shop.pods()) {
            shop.add(1);
            awaitTradeOnAllPods();
            shop.stop(List.of(old));
            trade.awaitVisits();
        }
        awaitMigrations();

        List<String> failures = List.copyOf(shop.failures);
        trade.assertNothingLostDoubledOrContradicted();
        assertEachMigratedOnce();
        assertThat(failures).as("Failed calls; see %s", folder).isEmpty();
    }

    @Test
    void eachWalletIsMigratedOnceThroughKills() throws Exception {
        List<Pod> old = shop.pods();
        Fuse.arm(folder, "split");
        Fuse.arm(folder, "payBonus");

        shop.tryRestart(awaitHalt("split", List.of(shop.tryAdd())));
        awaitTradeOnAllPods();
        shop.kill(old.getFirst());
        shop.add(2);
        trade.awaitVisits();
        old.forEach(shop::kill);
        awaitHalt("payBonus", shop.pods());
        awaitMigrations();
        shop.kill(shop.pods().getFirst());
        trade.awaitVisits();

        trade.assertNothingLostDoubledOrContradicted();
        assertEachMigratedOnce();
    }

    private Pod awaitHalt(String migration, List<Pod> pods) {
        Pod halted = EVENTUALLY
                .until(() -> pods.stream().filter(pod -> !pod.process().isAlive()).findAny(), Optional::isPresent)
                .orElseThrow();
        assertThat(folder.resolve(migration)).as("The fuse; see %s", halted.log()).doesNotExist();
        shop.kill(halted);
        return halted;
    }

    /** Only a pod that has a domain gets calls from the other release. */
    private void awaitTradeOnAllPods() {
        for (Pod pod : shop.pods()) {
            EVENTUALLY.pollInterval(Duration.ofMillis(500))
                    .until(() -> shop.actuator(pod, "metrics/kay.cluster.domains").body(),
                            meter -> meter.requiredAt("/measurements/0/value").asInt() > 0);
        }
        trade.awaitVisits();
    }

    private void awaitMigrations() {
        EVENTUALLY.pollInterval(Duration.ofMillis(500))
                .until(() -> shop.actuator(shop.pods().getFirst(), "kay/migrations").body(),
                        progress -> progress.path("finished").asBoolean(false));
    }

    private void assertEachMigratedOnce() {
        Map<String, JsonNode> wallets = shop.get("/audit")
                .valueStream()
                .collect(Collectors.toMap(wallet -> wallet.get("customer").asString(), wallet -> wallet));
        wallets.forEach((name, wallet) -> {
            boolean older = wallet.get("older").asBoolean();
            JsonNode bonus = wallets.get("+" + name);
            assertThat(List.of(wallet.get("splits").asInt(), wallet.get("bonuses").asInt(),
                    bonus == null ? 0 : bonus.get("balance").asInt())).as("%s", wallet).containsOnly(older ? 1 : 0);
            assertThat(wallet.get("given").asString() + "/" + wallet.get("family").asString())
                    .isEqualTo(older ? "Ann/" + name : "/");
        });
        long migrated = wallets.values().stream().filter(wallet -> wallet.get("older").asBoolean()).count();
        assertThat(migrated).isGreaterThan(WALLETS);
        System.out.printf("Migrated once: %d wallets; %d attempts were repeated%n", migrated, shop.failures.size());
    }
}
