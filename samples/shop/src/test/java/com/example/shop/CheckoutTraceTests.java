package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import com.example.shop.Deployment.Pod;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What an operator sees of Ann's checkout on two pods: in a watch on her wallet, and in the traces. */
@Tag("slow")
@Timeout(1800)
class CheckoutTraceTests {

    /** So many that each pod has some. */
    private static final int PRODUCTS = 12;
    private static final String MESSAGES = "[data-card=Messages]";

    private record Span(String pod, JsonNode json) {
        String get(String field) { return json.path(field).asString(""); }
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private final Database database = new Database();
    @AutoClose private Deployment shop;
    @AutoClose private Inspector page;

    @Test
    void eachCallIsSeenOnceWithItsCaller() throws Exception {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        deploy();
        for (int sku = 0; sku < PRODUCTS; sku++) {
            shop.post("/products", "offer", "{\"sku\": \"p" + sku + "\", \"cents\": 10, \"stock\": 5}");
            assertThat(shop.post("/carts/ann/items?count=1&sku=p" + sku, "add-" + sku, "").status()).isEqualTo(200);
        }
        checkOutUnderWatch();

        EVENTUALLY.until(() -> named("Product Sell").size() >= PRODUCTS && named("Order Place").size() == 1
                && named("http post /carts/{customer}/checkout").size() == 2);
        List<Span> checkouts = named("http post /carts/{customer}/checkout");
        assertThat(tree(checkouts.getFirst())).endsWith("checkout[ask Checkout[Cart Checkout[Wallet Pay[]]]]");
        assertThat(named("Wallet Pay").getFirst().json().at("/tags/error").asString()).contains("30 of 120 cents");
        assertThat(tree(checkouts.getLast()))
                .endsWith("checkout[ask Checkout[Cart Checkout[Wallet Pay[Order Place[]"
                        + ", Product Sell[]".repeat(PRODUCTS) + "]]]]");
        assertThat(named("Product Sell").stream().map(Span::pod).distinct()).hasSize(2);

        assertThat(named("Cart Add")).hasSize(PRODUCTS);
        assertThat(named("Product Hold").stream().map(Span::pod).distinct()).hasSize(2);
        for (Span add : named("Cart Add")) { // A call that is slow to reach another pod is made again.
            assertThat(tree(add)).startsWith("Cart Add[Product Hold[]");
        }
    }

    private void deploy() throws IOException, InterruptedException {
        database.start();
        shop = new Deployment(folder, database.url());
        ShopProcess.compile(folder.resolve("traced"), Path.of("src/test/tracing/Spans.java"));
        shop.update(folder.resolve("traced"), "--kay.tracing.enabled=true", "--shop.hold=1h", "--kay.ask.timeout=2m");
        shop.add(2);
        for (Pod pod : shop.pods()) {
            EVENTUALLY.until(() -> shop.actuator(pod, "metrics/kay.cluster.domains")
                    .body()
                    .at("/measurements/0/value")
                    .asInt(0) == 4);
        }
    }

    private void checkOutUnderWatch() throws IOException {
        shop.post("/wallets/ann/deposits", "little", "{\"cents\": 30}");
        page = new Inspector();
        page.open(shop.pods().getFirst().url());
        page.choose("Wallet");
        page.shows("h1", "Wallet");
        page.enter("instance", "ann");
        page.shows(MESSAGES, "None since this panel was opened");

        assertThat(shop.post("/carts/ann/checkout", "first", "").status()).isEqualTo(402);
        page.shows(MESSAGES, "Pay from Cart", "refused", "The wallet has 30 of 120 cents");

        shop.post("/wallets/ann/deposits", "enough", "{\"cents\": 100}");
        assertThat(shop.post("/carts/ann/checkout", "second", "").status()).isEqualTo(200);
        page.shows(MESSAGES, "balance 130 → 10", "sent Sell to Product");
        assertThat(page.text(MESSAGES).split("Pay from Cart", -1)).as("the text around two payments").hasSize(3);
        // This comes last, as it pauses the page, and a paused page misses messages.
        page.assertAccessible("watched-refusal");
    }

    /** A span with the spans of the asks and handlers below it. Those of events are left out. */
    private String tree(Span parent) throws IOException {
        List<String> children = new ArrayList<>();
        for (Span span : spans()) {
            if (span.get("traceId").equals(parent.get("traceId")) && span.get("parentId").equals(parent.get("id"))
                    && span.json().path("tags").has("kay.recipient")) {
                children.add(tree(span));
            }
        }
        return parent.get("name") + children.stream().sorted().toList();
    }

    private List<Span> named(String name) throws IOException {
        return spans().stream().filter(span -> span.get("name").equals(name)).toList();
    }

    /** The oldest first. */
    private List<Span> spans() throws IOException {
        List<Span> spans = new ArrayList<>();
        for (Pod pod : shop.pods()) {
            Files.readAllLines(pod.log())
                    .stream()
                    .filter(line -> line.startsWith("{\"traceId\"") && line.endsWith("}}"))
                    .forEach(line -> spans.add(new Span(pod.name(), JsonMapper.shared().readTree(line))));
        }
        spans.sort(Comparator.comparingLong(span -> span.json().path("timestamp").asLong()));
        return spans;
    }
}
