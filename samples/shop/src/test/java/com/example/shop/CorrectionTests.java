package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.postgresql.PGConnection;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.DockerClientFactory;

/** A release rounds deposits down. The query of the guide turns the history into a file, which pays the rest. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Timeout(1800)
class CorrectionTests {

    private static final int CUSTOMERS = 400;
    private static final String OUTCOME = "[data-card=Outcome]";
    private static final String PAST = "[data-card='Past corrections']";
    private static final String REASON = "Deposits were <b>rounded</b> down";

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
        deploy("1.4.0", "cents / 100 * 100");
        for (int customer = 0; customer < CUSTOMERS; customer++) {
            deposit(customer, customer % 3 * 100 + 1 + customer % 99); // A third of them is rounded to nothing.
        }
        IntStream.of(1299, 59, 500).forEach(cents -> deposit(7, cents));
        deploy("1.4.1", "cents");
        IntStream.range(0, 20).forEach(customer -> deposit(customer, 250));
        assertThat(balance(21)).isZero();
        Path file = runTheQueryOfTheGuide();

        page = new Inspector();
        beginAndKill(file);
        shop.add(2);
        repeat(file);

        assertThat(IntStream.range(0, CUSTOMERS).mapToLong(this::balance).toArray()).isEqualTo(right);
        EVENTUALLY.until(() -> changes("Adjust") == CUSTOMERS);
        lookAtTimelines();
    }

    private void beginAndKill(Path file) throws IOException {
        String sum = "sum for 400 instances " + owed();
        Files.createFile(folder.resolve("slow"));
        check(file);
        page.enter("value-cents", "500");
        page.shows("[data-card=Problems]", "cents", "in both the form and the file");
        page.enter("value-cents", Keys.DELETE.toString());
        page.shows(OUTCOME, "customer-000 1 customer-001 2", "and 395 more", sum);
        page.assertAccessible("check");
        page.choose("Correct 400 instances…");
        page.shows("dialog", "customer-000 1 customer-001 2", sum);
        page.assertAccessible("confirmation");
        page.choose("Correct 400 instances");
        page.shows(OUTCOME, "Calling", "64.0");
        shop.kill(shop.pods().getFirst());
        page.shows(OUTCOME, "repeat it under the same name");
        Files.delete(folder.resolve("slow"));
    }

    private void repeat(Path file) throws IOException {
        String rest = owed();
        check(file);
        page.shows(OUTCOME, "256 instances had a correction of this name", "sum for 144 instances " + rest);
        confirm("Correct 400 instances");
        page.shows(OUTCOME, "Corrected 144 instances", "applied 144 repeated 256 refused 0", rest);
        page.shows(PAST, "144 applied");
        page.assertAccessible("result");

        page.open(shop.pods().getLast().url());
        page.choose("Correct");
        page.shows(PAST, "INC-42", REASON);
        assertThat(page.text(PAST)).containsSubsequence("144 applied, 256 repeated, 0 refused", rest, "unfinished",
                "256 applied, 0 repeated, 0 refused, 144 unknown");
        page.assertAccessible("past-corrections");
    }

    private void deploy(String version, String deposited) throws IOException {
        String wallet = Files.readString(Path.of("src/main/java/com/example/shop/Wallet.java"))
                .replace("long cents) { balance += cents; }", """
                        long cents) {
                            // The later rows stall until the kill.
                            while (customer.compareTo("customer-256") >= 0 && new java.io.File("%s").exists()) {
                                java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
                            }
                            balance += cents;
                        }

                        @Correction
                        public Fate close(@RequestId String request) { return Fate.DIE; }
                        """.formatted(folder.resolve("slow")))
                .replaceFirst("balance \\+= cents", "balance += " + deposited);
        ShopProcess.compile(folder.resolve(version), Files.writeString(folder.resolve("Wallet.java"), wallet));
        shop.stop(shop.pods());
        shop.update(folder.resolve(version), "--management.endpoint.kay.access=unrestricted",
                "--management.endpoint.kay.corrections.enabled=true", "--spring.application.version=" + version,
                "--kay.ask.timeout=2m");
        shop.add(1);
    }

    private void deposit(int customer, int cents) {
        right[customer] += cents;
        shop.post(wallet(customer) + "/deposits", "deposit-" + ++deposits, "{\"cents\": " + cents + "}");
    }

    private static String wallet(int customer) {
        return "/wallets/customer-%03d".formatted(customer);
    }

    private long balance(int customer) {
        return shop.get(wallet(customer)).asLong();
    }

    /** Returns what all wallets lack, as the page writes it. */
    private String owed() {
        return String.format(Locale.US, "%,d",
                IntStream.range(0, CUSTOMERS).mapToLong(customer -> right[customer] - balance(customer)).sum());
    }

    private int changes(String message) {
        return sql.queryForObject("select count(*) from kay_history where message = ?", Integer.class, message);
    }

    private Path runTheQueryOfTheGuide() throws Exception {
        EVENTUALLY.until(() -> changes("Deposit") == deposits);
        String query = Files.readString(Path.of("../../docs/history.md")).split("```sql", 2)[1].split("```", 2)[0];
        Path file = folder.resolve("owed.csv");
        try (var connection = sql.getDataSource().getConnection(); var out = Files.newOutputStream(file)) {
            connection.unwrap(PGConnection.class).getCopyAPI().copyOut(query, out);
        }
        return file;
    }

    private void check(Path file) throws IOException {
        page.open(shop.pods().getFirst().url());
        page.choose("Wallet");
        page.choose("Correct…");
        page.upload(file);
        page.enter("name", "INC-42");
        page.enter("reason", REASON);
        page.shows(OUTCOME, "It would reach 400 instances");
    }

    private void confirm(String action) {
        page.choose(action + "…");
        page.shows("dialog", action + "?");
        page.choose(action);
    }

    private void lookAtTimelines() throws IOException {
        openWallet();
        page.shows("[data-card=History]", "Adjust cents 166", "an anonymous user: " + REASON, "request deposit-",
                "version 1.4.0 Deposit cents 59", "none recorded");
        page.assertAccessible("history");

        page.choose("Correct…");
        page.pick("handler", "close");
        page.enter("name", "INC-43");
        page.enter("reason", "The customer has left");
        confirm("Correct 1 instance");
        page.shows(OUTCOME, "Corrected 1 instance");
        openWallet();
        page.shows("[data-card=History]", "Close died", "last state", "request deposit-");
        page.assertAccessible("history-of-the-dead");
    }

    private void openWallet() {
        page.choose("Wallet");
        page.shows("h1", "Wallet");
        page.enter("instance", "customer-007");
    }
}
