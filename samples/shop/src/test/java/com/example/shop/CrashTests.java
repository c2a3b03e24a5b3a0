package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Kills the shop while customers buy, and compares its books with what it has told them. */
@Timeout(1200)
@Tag("slow")
class CrashTests {

    private static final int CENTS = 100;
    private static final Pattern MAIL = Pattern.compile("Mail (\\S+) to customer-");

    private final Map<String, Integer> offered = new ConcurrentHashMap<>();
    private final Queue<Shopper> buyers = new ConcurrentLinkedQueue<>();
    /** They race for the last pieces of a product. */
    private final Queue<Shopper> rivals = new ConcurrentLinkedQueue<>();
    private final AtomicInteger visits = new AtomicInteger();
    private final StringBuilder earlierLogs = new StringBuilder();
    private volatile boolean open = true;

    @AutoClose private final ShopProcess shop;

    private final TopUps topUps;

    CrashTests(@TempDir Path folder) {
        shop = new ShopProcess(folder);
        topUps = new TopUps(shop);
    }

    @Test
    void withCommitsKillsContradictNobody() throws IOException {
        killUnderLoad(Integer.getInteger("shop.kills", 2));

        assertBooksBalance();
        assertNotContradicted(buyers);
        assertNotContradicted(rivals);
        shop.assertRevenue("pear", spent(buyers));
        shop.assertRevenue("rare", spent(rivals));
        topUps.assertEachChargedAndCreditedOnce();
        long receipts = Stream.concat(buyers.stream(), rivals.stream()).mapToLong(customer -> customer.receipts).sum();
        EVENTUALLY.untilAsserted(() -> assertThat(mailKeys()).isEqualTo(receipts));
        assertThat(shop.get("/actuator/health").get("status").asString()).isEqualTo("UP");
        System.out.printf("Contradicted: none of %d outcomes without a race, none of %d of rivals%n",
                requests(buyers), requests(rivals));
    }

    /** Counts the different keys in the mails of all processes. */
    private long mailKeys() throws IOException {
        return MAIL.matcher(earlierLogs + shop.log()).results().map(mail -> mail.group(1)).distinct().count();
    }

    private static void assertNotContradicted(Collection<Shopper> customers) {
        assertThat(customers).allSatisfy(customer -> {
            assertThat(customer.contradicted()).isEmpty();
            assertThat(customer.balance()).as(customer.name).isEqualTo(customer.deposited - customer.paid);
            assertThat(customer.ordered()).as("orders of %s", customer.name).isEqualTo(customer.paid);
        });
    }

    private void assertBooksBalance() {
        EVENTUALLY.untilAsserted(() -> assertThat(offered).allSatisfy((sku, pieces) -> {
            JsonNode stock = shop.get("/products/" + sku);
            assertThat(stock.get("held").asLong()).as("%s held after all carts expired", sku).isZero();
            assertThat(stock.get("available").asInt() + stock.get("sold").asInt()).as(sku).isEqualTo(pieces);
        }));
        assertThat(spent(buyers)).isPositive().isEqualTo(CENTS * sold("pear"));
        assertThat(spent(rivals)).isPositive().isEqualTo(CENTS * sold("rare"));
    }

    private void killUnderLoad(int kills) throws IOException {
        start(0);
        List<CompletableFuture<Void>> clients = IntStream.range(0, 12)
                .mapToObj(client -> CompletableFuture.runAsync(() -> buy(client), Thread.ofVirtual()::start))
                .toList();
        try {
            for (int kill = 1; kill <= kills; kill++) {
                int enough = visits.get() + 200;
                EVENTUALLY.until(() -> visits.get() >= enough || clients.stream().anyMatch(CompletableFuture::isDone));
                shop.kill();
                earlierLogs.append(shop.log());
                start(kill);
            }
        } finally {
            open = false;
        }
        clients.forEach(CompletableFuture::join);
        System.out.printf("%d kills%n", kills);
    }

    /** Some processes take snapshots under load. */
    private void start(int kills) throws IOException {
        shop.start("--shop.hold=5s", "--kay.snapshot.interval=" + (kills % 3 == 1 ? "1s" : "1h"));
    }

    private void buy(int client) {
        boolean rival = client % 2 == 0;
        for (int number = 0; open; number++) {
            Shopper customer = new Shopper(shop, "customer-" + client + "-" + number);
            (rival ? rivals : buyers).add(customer);
            for (int visit = 0; visit < 4; visit++) {
                customer.visit(rival ? offer("rare-" + visits.get() / 20, 8) : offer("pear", 1_000_000));
                visits.incrementAndGet();
            }
            topUps.add("saver-" + client, 1 + number);
        }
    }

    private String offer(String sku, int pieces) {
        if (!offered.containsKey(sku)) {
            String json = "{\"sku\": \"%s\", \"cents\": %d, \"stock\": %d}".formatted(sku, CENTS, pieces);
            assertThat(shop.post("/products", sku, json).status()).isIn(200, 409);
            offered.put(sku, pieces);
        }
        return sku;
    }

    private long sold(String prefix) {
        return offered.keySet()
                .stream()
                .filter(sku -> sku.startsWith(prefix))
                .mapToLong(sku -> shop.get("/products/" + sku).get("sold").asLong())
                .sum();
    }

    private static long spent(Collection<Shopper> customers) {
        return customers.stream().mapToLong(customer -> customer.deposited - customer.balance()).sum();
    }

    private static int requests(Collection<Shopper> customers) {
        return customers.stream().mapToInt(customer -> customer.requests.size()).sum();
    }
}
