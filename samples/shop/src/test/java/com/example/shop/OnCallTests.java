package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.shop.Deployment.Pod;
import com.example.shop.ShopProcess.Outcome;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;

/** An operator's night with three pods, whose wallets keep the order of messages, and fail while a file exists. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Timeout(1800)
class OnCallTests {

    private static final String PIN = "pin-that-nobody-sees";
    private static final int PRODUCTS = 200;
    private static final int CUSTOMERS = 60;
    private static final int WAITING = 5;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private final Database database = new Database();
    @AutoClose private Deployment shop;
    @AutoClose private Inspector page;
    @AutoClose("shutdownNow") private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();

    @Test
    void anOperatorFindsAndRepairsWhatIsWrong() throws Exception {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        deploy();
        page = new Inspector();
        page.open(shop.pods().getLast().url());

        importTheCatalogue();
        findTheHotProduct();
        List<Future<Outcome>> checkouts = breakTheWallets();
        findTheStuckCustomer();
        retryAll();

        for (Future<Outcome> checkout : checkouts) {
            assertThat(checkout.get().body().get("paid").asInt()).isEqualTo(50);
        }
        assertThat(shop.get("/wallets/customer-0").asLong()).isEqualTo(1000 - 50 * (1 + WAITING));
        shop.assertRevenue("article-", 50L * (CUSTOMERS + WAITING));
        assertThat(shop.get("/actuator/kay/types/Wallet/find").toString()).contains("\"pin\":\"******\"")
                .doesNotContain(PIN);
        assertThat(logs()).containsOnlyOnce("Change by an anonymous user over HTTP: {action=retry-message")
                .doesNotContain(PIN);
    }

    private String logs() throws IOException {
        StringBuilder all = new StringBuilder();
        for (Pod pod : shop.pods()) {
            all.append(Files.readString(pod.log()));
        }
        return all.toString();
    }

    private void deploy() throws Exception {
        String wallet = Files.readString(ChangeOfStyleTests.withMessages("Wallet.java"))
                .replace("private long balance;", """
                        private long balance;
                        @io.kay.hidden.Hidden private String pin = "%s";
                        """.formatted(PIN))
                .replace("Answer<Receipt> answer) {", """
                        Answer<Receipt> answer) {
                        if (new java.io.File("%s").exists()) {
                            throw new IllegalStateException("No tax rate for " + customer + " with " + pin);
                        }
                        """.formatted(outage()));
        Path changed = Files.writeString(folder.resolve("Wallet.java"), wallet);
        // Only a checkout by messages can get stuck. A transaction would fail, and change nothing.
        try (Stream<Path> sources = Files.list(Path.of("src/test/messages"))) {
            ShopProcess.compile(folder.resolve("classes"),
                    sources.map(file -> file.endsWith("Wallet.java") ? changed : file).toArray(Path[]::new));
        }
        database.start();
        shop = new Deployment(folder, database.url());
        shop.update(folder.resolve("classes"), "--shop.hold=1h", "--kay.failures.types.Wallet.keep-order=true",
                "--management.endpoint.kay.access=unrestricted",
                "--management.endpoint.kay.import.enabled=true");
        shop.add(3);
        EVENTUALLY.pollInterval(Duration.ofSeconds(1))
                .until(() -> shop.get("/actuator/kay/cluster/system")
                        .path("domains")
                        .valueStream()
                        .collect(Collectors.groupingBy(domain -> domain.get("machine"), Collectors.counting()))
                        .values()
                        .stream()
                        .sorted()
                        .toList(), List.of(2L, 3L, 3L)::equals);
    }

    private Path outage() {
        return folder.resolve("outage");
    }

    private void importTheCatalogue() throws IOException {
        Path file = Files.writeString(folder.resolve("catalogue.csv"), IntStream.range(0, PRODUCTS)
                .mapToObj(number -> "article-" + number + ";50;100\r\n")
                .collect(Collectors.joining("", "\uFEFFCatalogue;;\r\n\r\nSKU;Cents;Stock\r\n", "")));
        page.shows("nav", "Cart Customer Order Product Wallet");
        page.choose("Product");
        page.shows("h1", "Product");
        page.choose("Import…");
        page.upload(file);
        page.choose("Check");
        page.choose("Import " + PRODUCTS + " rows…");
        page.shows("dialog", "Import " + PRODUCTS + " rows?");
        page.choose("Import " + PRODUCTS + " rows");
        page.shows("main", "Imported.", "born " + PRODUCTS);
        page.assertAccessible("import");
        assertThat(shop.get("/products/article-199").get("available").asInt()).isEqualTo(100);
    }

    private void findTheHotProduct() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        Future<?> browsing = clients.submit(() -> {
            while (true) {
                int call = calls.getAndIncrement();
                shop.get("/products/article-" + (call % 10 < 7 ? 42 : call % PRODUCTS));
            }
        });
        page.choose("Overview");
        EVENTUALLY.until(() -> calls.get() > PRODUCTS);
        page.shows("[data-rank=Hot] tbody tr", "article-42", "Product");
        EVENTUALLY.ignoreExceptions()
                .until(() -> page.text("[data-rank=Hot] tbody tr").matches(".* (6[5-9]|7[0-5])(\\.\\d)?\\D?%.*"));
        page.assertAccessible("hot");
        page.choose("article-42");
        page.shows(".verdict", "It is not stuck");
        page.assertAccessible("product");
        browsing.cancel(true);
    }

    /** Each customer checks out, and the first one does so several times. */
    private List<Future<Outcome>> breakTheWallets() throws IOException {
        Files.createFile(outage());
        List<Future<Outcome>> checkouts = new ArrayList<>();
        for (int i = 0; i < CUSTOMERS + WAITING; i++) {
            String customer = "customer-" + (i < CUSTOMERS ? i : 0);
            String request = "request-" + i;
            if (i < CUSTOMERS) {
                shop.post("/wallets/" + customer + "/deposits", request, "{\"cents\": 1000}");
            }
            shop.post("/carts/" + customer + "/items?count=1&sku=article-" + i, "add-" + request, "");
            checkouts.add(clients.submit(() -> {
                for (int wait = 1;; wait++) { // the operator may take longer than a client waits
                    try {
                        return shop.post("/carts/" + customer + "/checkout", request, "");
                    } catch (ConditionTimeoutException e) {
                        assertThat(wait).as(e::getMessage).isLessThan(5);
                    }
                }
            }));
            EVENTUALLY.until(() -> shop.get("/carts/" + customer).get("lines").isEmpty());
        }
        return checkouts;
    }

    private void findTheStuckCustomer() throws IOException {
        page.choose("Wallet");
        page.shows("h1", "Wallet");
        page.enter("instance", "customer-0");
        page.shows(".verdict", "It is stuck because its handler threw IllegalStateException on Pay",
                WAITING + " messages wait");
        page.shows("[role=alert]", "Further panics: " + (CUSTOMERS - 1));
        page.assertAccessible("stuck");
        page.enter("where", "balance >= 1000");
        page.shows("[data-card=Instances]", "of " + CUSTOMERS, "customer-");
        page.assertAccessible("search");
        assertThat(page.text("body")).doesNotContain(PIN);
    }

    private void retryAll() throws IOException {
        // kay tries each message four times by itself, and one of those could succeed before the operator's.
        EVENTUALLY.pollInterval(Duration.ofSeconds(1))
                .until(() -> logs().lines()
                        .filter(line -> line.contains(" io.kay.Panic ") && line.contains("ERROR"))
                        .count(), attempts -> attempts >= 4 * CUSTOMERS);
        page.choose("Repair it");
        page.choose("All causes");
        page.shows("main", CUSTOMERS + " panics", "No tax rate for customer-", "with ******");
        page.assertAccessible("repair");
        Files.delete(outage());
        page.choose("Retry " + CUSTOMERS + " messages");
        page.shows("dialog", "may happen twice");
        page.choose("Retry " + CUSTOMERS + " messages");
        page.shows("main", "Retried: " + CUSTOMERS + ". Failed again: 0.", "Nothing to repair.");
        page.assertAccessible("repaired");
    }
}
