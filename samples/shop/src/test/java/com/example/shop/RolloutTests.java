package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import com.example.shop.Deployment.Pod;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;

/** Rolls out the second version while customers buy, kills each pod once on the way, and undoes the update. */
@Tag("slow")
@EnabledOnOs(OS.LINUX) // for its many loopback addresses
@Timeout(3600)
class RolloutTests {

    private static final String WAY_OUT = "kay.snapshot.discard-fields=Product.revenue";

    @AutoClose private final Database database = new Database();
    @AutoClose private Deployment shop;
    @AutoClose private Trade trade;
    @AutoClose private Tips tips;

    @Test
    void nothingAcknowledgedIsLostUnlessItIsNamed(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        Path first = Files.createDirectory(folder.resolve("version-1"));
        Path second = Files.createDirectory(folder.resolve("version-2"));
        ShopProcess.compile(second, Path.of("version-2/Product.java"), Path.of("version-2/RevenueController.java"));
        database.start();
        shop = new Deployment(folder, database.url());
        shop.add(2);
        List<Pod> old = shop.pods();
        trade = new Trade(shop);
        tips = new Tips(shop);
        trade.awaitVisits();

        shop.update(second);
        for (Pod replaced : old) {
            shop.add(1);
            Pod added = shop.pods().getLast();
            awaitProgress();
            shop.kill(added);
            if (replaced.equals(old.getFirst())) {
                awaitDeclined(replaced);
            }
            assertThat(shop.tryRestart(added).process().isAlive()).as("Alive; see %s", folder).isTrue();
            awaitProgress();
            killAndReplace(replaced);
        }
        awaitProgress();
        tips.assertNoneLostOrInvented();

        shop.update(first);
        assertRefused(shop.tryAdd());
        tips.assertNoneLostOrInvented();
        shop.update(first, "--" + WAY_OUT);
        for (Pod undone : shop.pods()) {
            shop.add(1);
            shop.stop(List.of(undone));
            trade.awaitVisits();
        }

        trade.assertNothingLostDoubledOrContradicted();
        assertThat(shop.pods()).allSatisfy(pod -> assertThat(pod.log()).content()
                .containsPattern("Product.revenue: \\d+ values? dropped")
                .contains("The state from before is kept"));
    }

    private void awaitProgress() {
        tips.awaitMore();
        trade.awaitVisits();
    }

    /** No pod of the second version is left, so its domains wait. */
    private void awaitDeclined(Pod pod) {
        EVENTUALLY.pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(shop.actuator(pod, "health/kayCluster").body().toString())
                        .contains("DEGRADED", WAY_OUT));
    }

    /** Its container comes back with the first version, and starts only if its share has no revenue yet. */
    private void killAndReplace(Pod old) throws IOException {
        shop.kill(old);
        Pod restarted = shop.tryRestart(old);
        if (restarted.process().isAlive()) {
            shop.stop(List.of(restarted));
        } else {
            assertRefused(restarted);
        }
    }

    private static void assertRefused(Pod pod) {
        assertThat(pod.process().isAlive()).as("Alive; see %s", pod.log()).isFalse();
        assertThat(pod.log()).content().contains("APPLICATION FAILED TO START", WAY_OUT);
    }
}
