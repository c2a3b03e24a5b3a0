package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.example.shop.Deployment.Pod;
import com.example.shop.ShopProcess.Outcome;

/** Sends the second version's new message to products in all domains, and so fills its new field. */
final class Tips implements AutoCloseable {

    private static final String PREFIX = "tipped-";
    private static final int PRODUCTS = 24;
    private static final long PAUSE_MILLIS = 500 + Long.getLong("shop.pause-millis", 500);

    /** A tip has no request id, so one that may take effect is not repeated. */
    private record Jar(String sku, AtomicInteger acknowledged, AtomicInteger inDoubt) {}

    private final Deployment shop;
    /** The pods of the first version. */
    private final Set<Pod> withoutRoute = ConcurrentHashMap.newKeySet();
    private final AtomicInteger refused = new AtomicInteger();
    private final List<Jar> jars = IntStream.range(0, PRODUCTS)
            .mapToObj(number -> new Jar(PREFIX + number, new AtomicInteger(), new AtomicInteger()))
            .toList();
    private final List<CompletableFuture<Void>> clients;
    private volatile boolean open = true;

    Tips(Deployment shop) {
        this.shop = shop;
        jars.forEach(jar -> shop.post("/products", jar.sku,
                "{\"sku\": \"%s\", \"cents\": 1, \"stock\": 0}".formatted(jar.sku)));
        clients = jars.stream()
                .map(jar -> CompletableFuture.runAsync(() -> fill(jar), Thread.ofVirtual()::start))
                .toList();
    }

    static boolean goTo(String sku) {
        return sku.startsWith(PREFIX);
    }

    private void fill(Jar jar) {
        while (open) {
            shop.pods().stream().filter(pod -> !withoutRoute.contains(pod)).forEach(pod -> tip(jar, pod));
            shop.pause(PAUSE_MILLIS, () -> !open);
        }
    }

    private void tip(Jar jar, Pod pod) {
        try {
            Outcome outcome = shop.postOnce(pod, "/products/" + jar.sku + "/tips?cents=1");
            if (outcome.status() == 200) {
                jar.acknowledged.incrementAndGet();
            } else if (outcome.status() == 404) {
                withoutRoute.add(pod);
            } else {
                (outcome.body().path("mayTakeEffect").asBoolean(true) ? jar.inDoubt : refused).incrementAndGet();
            }
        } catch (IOException _) {
            jar.inDoubt.incrementAndGet();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private int acknowledged() {
        return jars.stream().mapToInt(jar -> jar.acknowledged.get()).sum();
    }

    void awaitMore() {
        int enough = acknowledged() + PRODUCTS;
        EVENTUALLY.until(() -> acknowledged() >= enough);
    }

    /** Ends the tips. All pods must have the second version. */
    void assertNoneLostOrInvented() {
        close();
        clients.forEach(CompletableFuture::join);
        for (Jar jar : jars) {
            assertThat(shop.get("/products/" + jar.sku + "/revenue").asInt()).as(jar.sku)
                    .isBetween(jar.acknowledged.get(), jar.acknowledged.get() + jar.inDoubt.get());
        }
        assertThat(refused).as("Tips to domains on the first version").hasPositiveValue();
        System.out.printf("Tips: %d acknowledged, %d refused, %d in doubt%n", acknowledged(), refused.get(),
                jars.stream().mapToInt(jar -> jar.inDoubt.get()).sum());
    }

    @Override
    public void close() {
        open = false;
    }
}
