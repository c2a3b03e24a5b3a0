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
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.example.shop.Deployment.Pod;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import tools.jackson.databind.JsonNode;

/** Follows the guide to releases on three pods while customers buy, through the four {@link Releases}. */
@Tag("slow")
@EnabledOnOs(OS.LINUX) // for its many loopback addresses
@Timeout(1800)
class ReleasesTests {

    private static final String DOMAINS = "--kay.cluster.domains=4";
    /** On a busy machine a domain's move takes longer than the default of five seconds. A lost call still fails. */
    private static final String PATIENT = "--kay.ask.timeout=25s";
    private static final Pattern DISCARD = Pattern.compile("kay\\.snapshot\\.discard-fields=([\\w.,]*\\w)");
    /** What the second release adds, and going back drops. */
    private static final List<String> LOST =
            List.of("Order.countPieces", "Order.pieces", "Product.sumRevenue", "Product.revenue");
    private static final int WALLETS = 160;
    private static final ConditionFactory PROBING = EVENTUALLY.pollInterval(Duration.ofMillis(500));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private final Database database = new Database();
    @AutoClose private Deployment shop;
    @AutoClose private Trade trade;
    @AutoClose private Tips tips;

    @Test
    void nothingAcknowledgedIsLostUnlessItIsNamedAndEachInstanceIsMigratedOnce() throws Exception {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        Path first = Releases.first(folder);
        Path second = Releases.second(folder);
        Path third = Releases.third(folder);
        Path fourth = Releases.fourth(folder);
        database.start();
        shop = new Deployment(folder, database.url());
        shop.update(first, DOMAINS);
        shop.add(3);
        trade = new Trade(shop);
        awaitTradeOnAllPods();

        String report = dryRun(second);
        assertThat(report).contains("Order: migration 1 (countPieces) ran on")
                .doesNotContain("cannot be undone", "values that this version drops");
        assertThat(discarded(report)).as("What the dry run announces").containsExactlyInAnyOrderElementsOf(LOST);
        goForwardThroughKills(second);
        assertRevenues(
                audit("products").stream().filter(product -> !Tips.goTo(product.get("sku").asString())).toList());
        int ordersBefore = assertPieces().size();

        goBack(first);
        goForwardWithoutFailedCalls(third);
        migrateThroughKills(fourth);

        trade.assertNothingLostDoubledOrContradicted();
        assertWalletsMigratedOnceByThird();
        assertMigratedOnce("beforeFourth", "counts", "gifts", "*");
        assertRevenues(audit("products")); // going back has dropped the tips
        List<JsonNode> orders = assertPieces();
        assertThat(orders).hasSizeGreaterThan(ordersBefore);
        assertThat(orders.stream().mapToLong(order -> order.get("cents").asLong()).sum()).isEqualTo(trade.paid());
        System.out.printf("Right values: all %d orders%n", orders.size());
    }

    /** The kills come when a release has only one pod: first the new one, and then the old one. */
    private void goForwardThroughKills(Path release) throws IOException {
        List<Pod> old = shop.pods();
        tips = new Tips(shop);
        shop.update(release, DOMAINS);
        for (Pod replaced : old) {
            shop.add(1);
            Pod added = shop.pods().getLast();
            awaitProgress();
            if (replaced.equals(old.get(1))) {
                shop.stop(List.of(replaced));
                continue;
            }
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
    }

    private void goBack(Path release) throws IOException {
        shop.update(release, DOMAINS);
        assertThat(assertRefused(shop.tryAdd())).containsExactlyInAnyOrderElementsOf(LOST);
        tips.assertNoneLostOrInvented();

        // Each of two pods gets a domain with values to drop. A third might get only one that another has converted.
        shop.stop(List.of(shop.pods().getFirst()));
        rollOut("Back", release, "KAY_SNAPSHOT_DISCARDFIELDS=" + String.join(",", LOST));
        assertThat(shop.pods()).allSatisfy(pod -> assertThat(pod.log()).content()
                .containsPattern("Product.revenue: \\d+ values? dropped")
                .contains("The state from before is kept"));
        rollOut("Without the setting", release);
        shop.add(1);
        awaitTradeOnAllPods();
    }

    private void goForwardWithoutFailedCalls(Path release) throws IOException {
        trade.openWallets(WALLETS);
        dryRun(release);
        shop.failures.clear();
        rollOut("Forward again", release);
        awaitMigrations();
        assertThat(shop.failures).as("Failed calls; see %s", folder).isEmpty();
        assertWalletsMigratedOnceByThird();
    }

    private void migrateThroughKills(Path release) throws IOException {
        List<Pod> old = shop.pods();
        shop.update(release, DOMAINS);
        Fuse.arm(folder, "count");
        Fuse.arm(folder, "payGift");

        shop.tryRestart(awaitHalt("count", List.of(shop.tryAdd())));
        awaitTradeOnAllPods();
        shop.kill(old.getFirst());
        shop.add(2);
        trade.awaitVisits();
        old.forEach(shop::kill);
        awaitHalt("payGift", shop.pods());
        awaitMigrations();
        shop.kill(shop.pods().getFirst());
        trade.awaitVisits();
    }

    private String dryRun(Path release) throws IOException {
        shop.update(release, DOMAINS, "--kay.snapshot.dry-run=true");
        return logOfEnded(shop.tryAdd(), 0);
    }

    private static String logOfEnded(Pod pod, int status) throws IOException {
        assertThat(pod.process().isAlive()).as("Alive; see %s", pod.log()).isFalse();
        assertThat(pod.process().exitValue()).as("Status; see %s", pod.log()).isEqualTo(status);
        return Files.readString(pod.log());
    }

    /** All that a log advises for {@code discard-fields}. */
    private static List<String> discarded(String log) {
        return DISCARD.matcher(log).results().flatMap(each -> Stream.of(each.group(1).split(","))).distinct().toList();
    }

    /** Starts each pod before it stops one. */
    private void rollOut(String step, Path release, String... settings) throws IOException {
        int attempts = shop.attempts.get();
        int failures = shop.failures.size();
        shop.update(release, Stream.concat(Stream.of(settings), Stream.of(DOMAINS, PATIENT)).toArray(String[]::new));
        for (Pod old : shop.pods()) {
            shop.add(1);
            awaitTradeOnAllPods();
            shop.stop(List.of(old));
            trade.awaitVisits();
        }
        System.out.printf("%tT %s: %d requests, of which %d had to be repeated%n", LocalTime.now(), step,
                shop.attempts.get() - attempts, shop.failures.size() - failures);
        shop.failures.stream().skip(failures).limit(5).forEach(System.out::println);
    }

    /** Its container comes back with the first release, and starts only if its share is not migrated yet. */
    private void killAndReplace(Pod old) throws IOException {
        shop.kill(old);
        Pod restarted = shop.tryRestart(old);
        if (restarted.process().isAlive()) {
            shop.stop(List.of(restarted));
        } else {
            assertRefused(restarted);
        }
    }

    /** Returns the losses that the refusal names. */
    private static List<String> assertRefused(Pod pod) throws IOException {
        String log = logOfEnded(pod, 1);
        assertThat(log).contains("APPLICATION FAILED TO START");
        assertThat(discarded(log)).as("The way out; see %s", pod.log()).contains("Product.revenue");
        return discarded(log);
    }

    /** No pod of the second release is left, so its domains wait. */
    private void awaitDeclined(Pod pod) {
        PROBING.untilAsserted(() -> {
            String health = shop.actuator(pod, "health/kayCluster").body().toString();
            assertThat(health).contains("DEGRADED");
            assertThat(discarded(health)).as(health).contains("Product.revenue");
        });
    }

    private Pod awaitHalt(String migration, List<Pod> pods) {
        Pod halted = EVENTUALLY
                .until(() -> pods.stream().filter(pod -> !pod.process().isAlive()).findAny(), Optional::isPresent)
                .orElseThrow();
        assertThat(folder.resolve(migration)).as("The fuse; see %s", halted.log()).doesNotExist();
        shop.kill(halted);
        return halted;
    }

    private void awaitProgress() {
        tips.awaitMore();
        trade.awaitVisits();
    }

    /** Only a pod that has a domain gets calls from the other release. */
    private void awaitTradeOnAllPods() {
        for (Pod pod : shop.pods()) {
            PROBING.until(() -> shop.actuator(pod, "metrics/kay.cluster.domains").body(),
                    meter -> meter.requiredAt("/measurements/0/value").asInt() > 0);
        }
        trade.awaitVisits();
    }

    private void awaitMigrations() {
        PROBING.until(() -> shop.actuator(shop.pods().getFirst(), "kay/migrations").body(),
                progress -> progress.path("finished").asBoolean(false));
    }

    private void assertWalletsMigratedOnceByThird() {
        assertMigratedOnce("older", "splits", "bonuses", "+").forEach((name, wallet) -> assertThat(
                wallet.get("given").asString() + "/" + wallet.get("family").asString())
                .isEqualTo(wallet.get("older").asBoolean() ? "Ann/" + name : "/"));
    }

    /**
     * The wallets with the mark have had both migrations of a release once, and the others never. The online one pays a
     * cent into the wallet whose name has the prefix. Returns all wallets by their names.
     */
    private Map<String, JsonNode> assertMigratedOnce(String mark, String atStart, String online, String prefix) {
        Map<String, JsonNode> wallets = audit("wallets").stream()
                .collect(Collectors.toMap(wallet -> wallet.get("customer").asString(), wallet -> wallet));
        wallets.forEach((name, wallet) -> {
            JsonNode paid = wallets.get(prefix + name);
            assertThat(List.of(wallet.get(atStart).asInt(), wallet.get(online).asInt(),
                    paid == null ? 0 : paid.get("balance").asInt())).as("%s", wallet)
                    .containsOnly(wallet.get(mark).asBoolean() ? 1 : 0);
        });
        long migrated = wallets.values().stream().filter(wallet -> wallet.get(mark).asBoolean()).count();
        assertThat(migrated).isGreaterThan(WALLETS);
        System.out.printf("Migrated once: %d wallets%n", migrated);
        return wallets;
    }

    /** Each piece has the same price. */
    private static void assertRevenues(List<JsonNode> products) {
        assertThat(products).isNotEmpty()
                .allSatisfy(product -> assertThat(product.get("revenue").asLong())
                        .isEqualTo(Trade.CENTS * product.at("/stock/sold").asLong()));
    }

    /** Returns the orders. */
    private List<JsonNode> assertPieces() {
        List<JsonNode> orders = audit("orders");
        assertThat(orders).allSatisfy(order -> assertThat(Trade.CENTS * order.get("pieces").asLong()).isPositive()
                .isEqualTo(order.get("cents").asLong()));
        return orders;
    }

    private List<JsonNode> audit(String type) {
        JsonNode all = shop.get("/audit/" + type);
        assertThat(all.isArray() && !all.isEmpty()).as("%s", all).isTrue();
        return all.valueStream().toList();
    }
}
