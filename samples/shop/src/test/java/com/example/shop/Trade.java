package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

import com.example.shop.ShopProcess.Outcome;
import com.example.shop.Shopper.Request;
import tools.jackson.databind.JsonNode;

/** Customers who race for scarce products on all pods, and the books that follow from what they were told. */
final class Trade implements AutoCloseable {

    /** The price of each piece. */
    static final int CENTS = 100;

    private static final int CLIENTS = 6;
    private static final int REPEATS_AT_ONCE = 32;
    private static final int PIECES = 25;
    /** The mean time between two visits of a client. Without it, the clients take all CPUs. */
    private static final long PAUSE_MILLIS = Long.getLong("shop.pause-millis", 500);

    private final Set<String> offered = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> balances = new ConcurrentHashMap<>();
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private final AtomicLong paid = new AtomicLong();
    private final AtomicInteger visits = new AtomicInteger();
    private final TopUps topUps;
    private final Shop shop;
    private final List<CompletableFuture<Void>> clients;
    private volatile boolean open = true;
    private volatile boolean rush;

    Trade(Shop shop) {
        this.shop = shop;
        this.topUps = new TopUps(shop);
        this.clients = IntStream.range(0, CLIENTS)
                .mapToObj(client -> CompletableFuture.runAsync(() -> buy(client), Thread.ofVirtual()::start))
                .toList();
    }

    private void buy(int client) {
        Random random = new Random(client);
        for (int visit = 0; open; visit++) {
            String name = "customer-" + client + "-" + visit / 4;
            long cents = 1 + random.nextInt(400);
            assertThat(post("/wallets/" + name + "/deposits", "{\"cents\": " + cents + "}").asLong()).as(name)
                    .isEqualTo(balances.merge(name, cents, Long::sum));
            post("/carts/" + name + "/items?sku=" + offer() + "&count=" + (1 + random.nextInt(3)), "");
            if (random.nextInt(4) > 0) {
                long price = post("/carts/" + name + "/checkout", "").path("paid").asLong(0);
                balances.merge(name, -price, Long::sum);
                paid.addAndGet(price);
            }
            topUps.add("saver-" + client + "-" + visit / 4, 1 + random.nextInt(400));
            visits.incrementAndGet();
            shop.pause(random.nextLong(2 * PAUSE_MILLIS + 1), () -> rush || !open);
        }
    }

    private String offer() {
        String sku = "rare-" + visits.get() / 20;
        if (!offered.contains(sku)) {
            String json = "{\"sku\": \"%s\", \"cents\": %d, \"stock\": %d}".formatted(sku, CENTS, PIECES);
            assertThat(shop.post("/products", sku, json).status()).isIn(200, 409);
            offered.add(sku);
        }
        return sku;
    }

    private JsonNode post(String path, String json) {
        String key = UUID.randomUUID().toString();
        Outcome outcome = shop.post(path, key, json);
        assertThat(outcome.status()).as("%s: %s", path, outcome).isIn(200, 402, 409);
        requests.add(new Request(path, key, json, outcome));
        return outcome.body();
    }

    /** Pays into new wallets all at once, and returns their balances. */
    Map<String, Long> openWallets(int count) {
        Map<String, Long> opened = new ConcurrentHashMap<>();
        IntStream.range(0, count).mapToObj(_ -> CompletableFuture.runAsync(() -> {
            String name = UUID.randomUUID().toString();
            opened.put(name, post("/wallets/" + name + "/deposits", "{\"cents\": 1}").asLong());
        }, Thread.ofVirtual()::start)).toList().forEach(CompletableFuture::join);
        assertThat(opened.values()).containsOnly(1L);
        balances.putAll(opened);
        return opened;
    }

    void assertBalances(Map<String, Long> told) {
        told.forEach((name, cents) -> assertThat(shop.get("/wallets/" + name)).as(name).hasToString(cents.toString()));
    }

    /** The sum of all receipts, in cents. */
    long paid() {
        return paid.get();
    }

    /** The clients make no pause meanwhile, so a fault that follows at once meets open requests. */
    void awaitVisits() {
        int enough = visits.get() + 2 * CLIENTS;
        rush = true;
        EVENTUALLY.until(() -> visits.get() >= enough || clients.stream().anyMatch(CompletableFuture::isDone));
        rush = false;
        clients.forEach(client -> client.getNow(null));
    }

    /** Ends the trade, and repeats all its requests. */
    void assertNothingLostDoubledOrContradicted() {
        close();
        clients.forEach(CompletableFuture::join);
        assertBalances(balances); // first, as a repetition would make up for a lost request
        requests.stream() // a parallel stream adds a thread for each that waits, until its pool refuses
                .gather(Gatherers.mapConcurrent(REPEATS_AT_ONCE,
                        request -> Map.entry(request, shop.post(request.path(), request.key(), request.json()))))
                .forEach(repeated -> assertThat(repeated.getValue()).as(repeated.getKey().path())
                        .isEqualTo(repeated.getKey().outcome()));
        assertBalances(balances);
        long sold = 0;
        for (String sku : offered) {
            JsonNode stock = EVENTUALLY.until(() -> shop.get("/products/" + sku), now -> now.get("held").asInt() == 0);
            assertThat(stock.get("available").asInt() + stock.get("sold").asInt()).as(sku).isEqualTo(PIECES);
            sold += stock.get("sold").asInt();
        }
        assertThat(paid.get()).isPositive().isEqualTo(CENTS * sold);
        shop.assertRevenue("rare-", paid.get());
        topUps.assertEachChargedAndCreditedOnce();
        System.out.printf("Contradicted: none of %d outcomes%n", requests.size());
    }

    @Override
    public void close() {
        open = false;
    }
}
