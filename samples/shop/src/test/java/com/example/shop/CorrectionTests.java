package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.DockerClientFactory;

/** A bad version doubles deposits. An operator finds them in the history, and takes them back with a file. */
@EnabledIfSystemProperty(named = "test.share", matches = "all|.*shop.CorrectionTests.*")
@EnabledOnOs(OS.LINUX)
@Timeout(1800)
class CorrectionTests {

    private static final int CUSTOMERS = 400;
    private static final Duration BAD_TIME = Duration.ofSeconds(Long.getLong("shop.bad-seconds", 5));
    private static final String REASON = "Deposits were <b>doubled</b>";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private final Database database = new Database();
    @AutoClose private Deployment shop;
    @AutoClose private Inspector page;
    private final long[] right = new long[CUSTOMERS];
    private JdbcTemplate sql;
    private int deposits;

    @Test
    void eachBalanceIsRightAfterwards() throws Exception {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        database.start();
        sql = new JdbcTemplate(new DriverManagerDataSource(database.url(), "test", "test"));
        shop = new Deployment(folder, database.url());
        deploy("bad", "2 * cents");
        for (Instant end = Instant.now().plus(BAD_TIME); deposits < CUSTOMERS || Instant.now().isBefore(end);) {
            deposit();
        }
        deploy("mended", "cents");
        OffsetDateTime mended = OffsetDateTime.now(ZoneOffset.UTC);
        IntStream.range(0, 20).forEach(_ -> deposit());
        Path file = listWrongBalances(mended);

        page = new Inspector();
        Files.createFile(folder.resolve("slow"));
        correct(file);
        page.shows("[data-card=Outcome]", "Calling", "64.0");
        shop.kill(shop.pods().getFirst());
        page.shows("[data-card=Outcome]", "repeat it under the same name");
        assertThat(changes("Adjust")).isLessThan(CUSTOMERS);
        Files.delete(folder.resolve("slow"));
        shop.add(1);
        EVENTUALLY.until(() -> changes("Adjust") >= 256);
        correct(file);
        page.shows("[data-card=Outcome]", "Corrected " + CUSTOMERS + " instances");
        page.assertAccessible("corrected");

        assertThat(IntStream.range(0, CUSTOMERS).mapToLong(i -> shop.get("/wallets/customer-" + i).asLong()).toArray())
                .isEqualTo(right);
        EVENTUALLY.until(() -> changes("Adjust") == CUSTOMERS);
        lookAtTimelines();
    }

    private void deploy(String version, String deposited) throws IOException {
        String wallet = Files.readString(Path.of("src/main/java/com/example/shop/Wallet.java"))
                .replace("@ActorType", "@ActorType @io.kay.events.history.KeepHistory(\"90d\")")
                .replaceFirst("balance \\+= cents", "balance += " + deposited)
                .replace("public long read()",
                        """
                                @io.kay.imports.correction.Correction
                                public void adjust(@RequestId(keep = "30d") String request, long cents) {
                                    // The later rows stall until the kill.
                                    while (customer.length() == 12 && customer.compareTo("customer-256") >= 0 && new java.io.File("%s").exists()) {
                                        java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
                                    }
                                    balance += cents;
                                }

                                @io.kay.imports.correction.Correction
                                public Fate close(@RequestId String request) { return Fate.DIE; }

                                public long read()"""
                                .formatted(folder.resolve("slow")));
        ShopProcess.compile(folder.resolve(version), Files.writeString(folder.resolve("Wallet.java"), wallet));
        shop.stop(shop.pods());
        shop.update(folder.resolve(version), "--management.endpoint.kay.access=unrestricted",
                "--management.endpoint.kay.corrections.enabled=true",
                "--kay.ask.timeout=2m");
        shop.add(1);
    }

    private void deposit() {
        int customer = deposits++ % CUSTOMERS;
        right[customer] += 100 + customer;
        shop.post("/wallets/customer-" + customer + "/deposits", "deposit-" + deposits,
                "{\"cents\": " + (100 + customer) + "}");
    }

    private int changes(String message) {
        return sql.queryForObject("select count(*) from kay_history where message = ?", Integer.class, message);
    }

    private Path listWrongBalances(OffsetDateTime mended) throws IOException {
        EVENTUALLY.until(() -> changes("Deposit") == deposits);
        return Files.writeString(folder.resolve("wrong.csv"), "customer,cents\n" + String.join("\n", sql.queryForList(
                """
                        select instance || ',' || sum((changes -> 'balance' ->> 'before')::int - (changes -> 'balance' ->> 'after')::int) / 2
                        from kay_history where message = 'Deposit' and changed_at < ? group by instance order by min(changed_at)""",
                String.class, mended)));
    }

    private void correct(Path file) throws IOException {
        page.open(shop.pods().getFirst().url());
        page.choose("Wallet");
        page.choose("Correct…");
        page.upload(file);
        page.enter("name", "INC-42");
        page.enter("reason", REASON);
        page.shows("[data-card=Outcome]", "It would reach " + CUSTOMERS + " instances");
        page.assertAccessible("dry-run");
        confirm("Correct " + CUSTOMERS + " instances");
    }

    private void confirm(String action) {
        page.choose(action + "…");
        page.shows("dialog", action + "?");
        page.choose(action);
    }

    private void lookAtTimelines() throws IOException {
        openWallet();
        page.shows("[data-card=History]", "Adjust", "an anonymous user: " + REASON, "request deposit-");
        page.assertAccessible("history");

        page.choose("Correct…");
        page.pick("handler", "close");
        page.enter("name", "INC-43");
        confirm("Correct 1 instance");
        page.shows("[data-card=Outcome]", "Corrected 1 instance");
        openWallet();
        page.shows("[data-card=History]", "Close died", "request deposit-");
        page.assertAccessible("history-of-the-dead");
    }

    private void openWallet() {
        page.choose("Wallet");
        page.shows("h1", "Wallet");
        page.enter("instance", "customer-7");
    }
}
