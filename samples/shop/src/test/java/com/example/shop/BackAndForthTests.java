package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
import tools.jackson.databind.JsonNode;

/** Follows the guide to releases on three pods while customers buy: forward to a migration, back, and forward again. */
@Tag("slow")
@EnabledOnOs(OS.LINUX) // for its many loopback addresses
@Timeout(1800)
class BackAndForthTests {

    private static final String DOMAINS = "--kay.cluster.domains=4";
    private static final Pattern DISCARD = Pattern.compile("kay\\.snapshot\\.discard-fields=([\\w.,]*\\w)");

    /** An order never changes, so it shows whether those that the first release has created are migrated. */
    private static final String ORDER = """
            private int pieces;

            @io.kay.migration.Migration(1) void countPieces() {
                pieces = lines.stream().mapToInt(Cart.Line::count).sum();
            }
            """;
    /** A product changes with each sale, also while the first release runs. */
    private static final String PRODUCT = """
            @io.kay.migration.Migration(1) void sumRevenue() { revenue = stock.sold() * cents; }
            """;
    private static final String AUDIT = """
            package com.example.shop;

            import java.util.List;
            import io.kay.Actors;
            import io.kay.query.Query;
            import org.springframework.web.bind.annotation.*;

            @RestController
            record AuditController(Actors<Order> orders, Actors<Product> products) {

                record Placed(long cents, int pieces) {}
                record Sold(Product.Stock stock, long revenue) {}

                @GetMapping("/audit/orders")
                List<Placed> placed() { return Query.from(orders).list(Placed.class).join(); }

                @GetMapping("/audit/products")
                List<Sold> sold() { return Query.from(products).list(Sold.class).join(); }
            }
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private final Database database = new Database();
    @AutoClose private Deployment shop;
    @AutoClose private Trade trade;

    @Test
    void theValuesAreThoseOfTheStraightWay() throws Exception {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        Path first = Files.createDirectory(folder.resolve("release-1"));
        Path second = secondRelease();
        database.start();
        shop = new Deployment(folder, database.url());
        shop.update(first, DOMAINS);
        shop.add(3);
        trade = new Trade(shop);
        trade.awaitVisits();

        String report = dryRun(second);
        assertThat(report).contains("Order: migration 1 (countPieces) ran on")
                .doesNotContain("cannot be undone", "values that this version drops");
        rollOut("Forward", second);
        int ordersBefore = assertComputedValues().size();

        shop.update(first, DOMAINS);
        String refusal = logOfEnded(shop.tryAdd(), 1);
        List<String> lost = discarded(refusal);
        assertThat(lost).containsExactlyInAnyOrder("Order.countPieces", "Order.pieces", "Product.sumRevenue",
                "Product.revenue");
        assertThat(discarded(report)).as("The dry run has announced them").containsExactlyInAnyOrderElementsOf(lost);
        String setting = "KAY_SNAPSHOT_DISCARDFIELDS=" + String.join(",", lost);
        rollOut("Back", first, setting);
        rollOut("Without the setting", first);

        dryRun(second);
        rollOut("Forward again", second);

        trade.assertNothingLostDoubledOrContradicted();
        List<JsonNode> orders = assertComputedValues();
        assertThat(orders).hasSizeGreaterThan(ordersBefore);
        assertThat(orders.stream().mapToLong(order -> order.get("cents").asLong()).sum()).isEqualTo(trade.paid());
        System.out.printf("Right values: all %d orders%n", orders.size());
    }

    private Path secondRelease() throws IOException {
        Path classes = folder.resolve("release-2");
        Path sources = Files.createDirectories(classes.resolve("sources"));
        String order = Files.readString(Path.of("src/main/java/com/example/shop/Order.java"))
                .replace("this.lines = lines;",
                        "this.lines = lines; pieces = lines.stream().mapToInt(Cart.Line::count).sum();");
        String product = Files.readString(Path.of("version-2/Product.java"));
        ShopProcess.compile(classes,
                Files.writeString(sources.resolve("Order.java"), SecondRelease.withMembers(order, ORDER)),
                Files.writeString(sources.resolve("Product.java"), SecondRelease.withMembers(product, PRODUCT)),
                Files.writeString(sources.resolve("AuditController.java"), AUDIT));
        return classes;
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
        shop.update(release, Stream.concat(Stream.of(settings), Stream.of(DOMAINS)).toArray(String[]::new));
        for (Pod old : shop.pods()) {
            shop.add(1);
            trade.awaitVisits();
            shop.stop(List.of(old));
        }
        trade.awaitVisits();
        System.out.printf("%s: %d requests, of which %d had to be repeated%n", step, shop.attempts.get() - attempts,
                shop.failures.size() - failures);
        shop.failures.stream().skip(failures).limit(5).forEach(System.out::println);
    }

    /** Returns the orders. Each piece has the same price. */
    private List<JsonNode> assertComputedValues() {
        assertThat(audit("products")).allSatisfy(product -> assertThat(product.get("revenue").asLong())
                .isEqualTo(Trade.CENTS * product.at("/stock/sold").asLong()));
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
