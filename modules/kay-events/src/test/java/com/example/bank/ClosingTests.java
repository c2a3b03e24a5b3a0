package com.example.bank;

import static io.kay.fixtures.Pod.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.KeyAddress;
import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Slow;
import io.kay.query.Query;

/** Closes the books of three pods again and again, while money moves and pods are killed. */
@Slow
@Timeout(1800)
@ExtendWith(OneAtATime.class)
class ClosingTests {

    private static final int DOMAINS = 6;
    private static final int ACCOUNTS = 60;
    private static final int RUNS = Integer.getInteger("soak.runs", 6);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private PostgreSQLContainer postgres;
    @AutoClose private final Pods pods =
            new Pods(name -> new Pod(folder, name, Bank.class, arguments(name, "--kay.cluster.detection=5s")));
    @AutoClose("shutdownNow") private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicLong moves = new AtomicLong();
    private JdbcTemplate sql;
    private volatile boolean finishing;

    private List<String> arguments(String name, String more) {
        return Stream.concat(Pods.clusterArguments(name, postgres.getJdbcUrl(), DOMAINS).stream(), Stream.of(more))
                .toList();
    }

    @Test
    void eachRunHasTheExactSumAndEachHistoryGivesTheState() throws IOException {
        open();
        long underWay = 0;
        for (int run = 0; run < RUNS || (underWay == 0 && run < 100); run++) {
            long before = moves.get();
            EVENTUALLY.until(() -> moves.get() > before + 20);
            if (run == RUNS / 2 || run == RUNS - 2) {
                pods.kill(pods.serving().getFirst());
            }
            underWay += closeTheBooks();
        }
        assertThat(underWay).isPositive();
        pods.awaitDomains(DOMAINS);
        pods.kill(pods.serving().getFirst());
        finishing = true;
        closeTheBooks();
        browseReadOnly();

        pods.add(1);
        IntStream.range(0, ACCOUNTS)
                .forEach(name -> EVENTUALLY.alias("the history of " + name)
                        .until(() -> pods.get(Boolean.class, "replays/" + name)));
        assertThat(sql.queryForList("select h::text from kay_history h union all select a::text from report.account a",
                String.class))
                .hasSizeGreaterThan(moves.intValue())
                .noneMatch(row -> row.contains(Bank.MARKER));
        System.out.println(moves + " moves, " + underWay + " found under way");
    }

    private void open() throws IOException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        postgres = new PostgreSQLContainer("postgres:17");
        postgres.setPortBindings(List.of("127.0.0.1::5432"));
        postgres.start();
        sql = new JdbcTemplate(new DriverManagerDataSource(postgres.getJdbcUrl(), "test", "test"));
        pods.add(3);
        pods.awaitDomains(DOMAINS);
        IntStream.range(0, ACCOUNTS).forEach(name -> pods.get(Boolean.class, "secure/" + name));
        IntStream.range(0, 12)
                .forEach(i -> clients.execute(() -> move(List.of("transfer", "remit", "forward").get(i % 3))));
    }

    private void move(String how) {
        Random random = new Random();
        while (!finishing && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(random.nextLong(300_000_000)); // or the log would grow faster than a run reads it
            String names = random.ints(0, ACCOUNTS)
                    .distinct()
                    .limit(3)
                    .mapToObj(name -> "/" + name)
                    .collect(Collectors.joining());
            try {
                moves.addAndGet(
                        pods.call(Boolean.class, how + names + "/" + random.nextInt(1, 400), Duration.ofSeconds(6)) ? 1
                                : 0);
            } catch (Pod.Unanswered _) {
                LockSupport.parkNanos(100_000_000);
            }
        }
    }

    /** Returns how many bookings were under way. */
    private long closeTheBooks() {
        assertThatThrownBy(() -> Bank.builder()
                .web(WebApplicationType.NONE)
                .run(arguments("job", "--kay.tables.schema=report").toArray(String[]::new)))
                .rootCause()
                .hasMessageStartingWith("The tables were written");
        List<Long> underWay = sql.queryForList(
                "select (content ->> 'cents')::bigint from report.kay_message where message = 'Book'", Long.class);
        assertThat(balances() + underWay.stream().mapToLong(cents -> cents).sum())
                .isEqualTo(ACCOUNTS * Account.FIRST_BALANCE);
        return underWay.size();
    }

    private long balances() {
        return sql.queryForObject("select sum(balance) from report.account", Long.class);
    }

    private void browseReadOnly() {
        Map<String, Object> before = contents();
        try (ConfigurableApplicationContext copy =
                Bank.builder().run(arguments("look", "--kay.read-only=true").toArray(String[]::new))) {
            ActorSystem system = copy.getBean(ActorSystem.class);
            Actors<Account> accounts = system.actors(Account.class);
            assertThat(Query.from(accounts).summary(Account__Fields.BALANCE).join().sum())
                    .hasToString(String.valueOf(balances()));
            assertThat(Query.from(accounts).orderBy(Account__Fields.BALANCE.descending()).limit(3).list().join())
                    .hasSize(3);
            assertThat(system.find(new KeyAddress<>(Account.class, "7")).join()).isPresent();
            assertThatThrownBy(() -> accounts.of("7").write("x")).hasMessageContaining("kay.read-only");
            assertThat(List.of("cluster", "cluster/system", "cluster/timers", "cluster/rates", "repair", "hot",
                    "types/Account/find", "types/Account/keys/7",
                    "types/Account/keys/7/diagnosis", "types/Account/column/balance", "types/Account/history?key=7"))
                    .allSatisfy(route -> assertThat(Bank.get(copy, "kay/" + route)).startsWith("200")
                            .doesNotContain("\"unanswered\":[{", "UNKNOWN"));
            assertThat(Bank.get(copy, "health")).doesNotContain("DOWN", "DEGRADED");
            assertThat(system.panics()).isEmpty();
        }
        assertThat(contents()).isEqualTo(before);
    }

    private Map<String, Object> contents() {
        return sql.queryForList("select tablename from pg_tables where schemaname = 'public'", String.class)
                .stream()
                .collect(Collectors.toMap(table -> table,
                        table -> sql.queryForList("select count(*), sum(xmin::text::bigint) from " + table)));
    }
}
