package io.kay.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.remote.ClaimedDomain;

/** What an operator reads when the database fails. */
@Slow
class DatabaseProblemsTest extends StoreFixture {

    private static final String SECRET = "s3cret";

    private static String trace(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    static List<String> log(Runnable action) {
        PrintStream before = System.err;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        System.setErr(new PrintStream(bytes, true, UTF_8));
        try {
            action.run();
        } finally {
            System.setErr(before);
        }
        return bytes.toString(UTF_8).lines().toList();
    }

    private static SQLException asByAPool(SQLException cause) {
        return new SQLTransientConnectionException("pool - Connection is not available, request timed out after 3000ms",
                cause.getSQLState(), cause);
    }

    private void assertStartSays(DataSource source, String... texts) {
        Throwable refusal = catchThrowable(() -> store(source, settings().timeout(AT_ONCE)));
        assertThat(refusal).hasMessageContainingAll(texts);
        assertThat(trace(refusal)).doesNotContain(SECRET);
        assertThat(DatabaseProblems.explain("No start", asByAPool((SQLException) refusal.getCause())))
                .hasMessageContainingAll(texts);
    }

    @Test
    void aWrongNameIsNamed() {
        database.setDatabaseName("shpo");

        assertStartSays(database, "\"shpo\" does not exist", "Create that database");
    }

    @Test
    void aWrongPasswordIsNamedButNotShown() {
        database.setPassword(SECRET);

        assertStartSays(database, "password authentication failed", "spring.datasource.username");
    }

    @Test
    void aRefusedConnectionIsNamed() {
        int port = FreePorts.two();

        assertStartSays(Postgres.source(port), "127.0.0.1:" + port + " refused", "Start PostgreSQL");
    }

    @Test
    void tooManyConnectionsAreNamed() {
        sql("create role " + schema + " login password '" + SECRET + "' connection limit 0");
        database.setUser(schema);
        database.setPassword(SECRET);

        assertStartSays(database, "too many connections", "max_connections");
    }

    @Test
    void aReadOnlyDatabaseIsNamed() {
        database.setOptions("-c default_transaction_read_only=on");

        assertStartSays(database, "read-only", "default_transaction_read_only");
    }

    @Test
    void anUnknownHostIsNamedWithoutThePasswordOfItsUrl() {
        var unknown = new SQLException("The connection attempt failed.", "08001",
                new UnknownHostException("shop:" + SECRET + "@bd"));
        var malformed = new SQLException("Unable to parse URL jdbc:postgresql://db:x/shop?password=" + SECRET + "&a=b");

        assertThat(DatabaseProblems.explain("No start", asByAPool(unknown))).hasMessageContaining("@bd is unknown");
        assertThat(Stream.of(unknown, malformed).map(e -> trace(DatabaseProblems.explain("No start", asByAPool(e)))))
                .noneMatch(text -> text.contains(SECRET));
    }

    @Test
    void aFullDiskIsLoggedOnceAndWithoutTheRow() {
        JdbcStore store = store(database, settings().timeout(AT_ONCE));
        Engine system = start(store);
        Id<Tally> id = fill(system, 1).getFirst();
        sql("""
                create function full_disk() returns trigger language plpgsql as $$ begin
                raise disk_full using message = 'No space left on device', detail = 'Failing row contains %s'; end $$"""
                .formatted(SECRET));

        List<String> log = log(() -> {
            sql("create trigger full_disk before insert on kay_log for each row execute function full_disk()");
            var held = system.ask(id, new Tally.Add(1));
            await().until(() -> system.snapshots().orElseThrow().failures() > 1);
            Throwable refusal = catchThrowable(() -> system.spawn(new Tally.Begin(1)));
            assertThat(List.of(refusal, store.failure().orElseThrow())).allSatisfy(failure -> {
                assertThat(failure).hasMessageContainingAll("No space left", "disk is full");
                assertThat(trace(failure)).doesNotContain(SECRET);
            });
            sql("drop trigger full_disk on kay_log");
            assertThat(held.join()).isEqualTo(2);
        });

        assertThat(log).filteredOn(line -> !line.contains(" INFO "))
                .singleElement()
                .asString()
                .contains("disk is full");
        assertThat(log).filteredOn(line -> line.contains("PostgreSQL answers again")).hasSize(1);
    }

    @Test
    void anOutageLogsEachCauseOnceThenAReminderEachMinuteAndItsEnd() {
        Outage outage = new Outage();

        List<String> log = log(() -> {
            for (int second = 0; second < 150; second++) {
                long now = Duration.ofSeconds(second).toNanos();
                outage.failed(now, now, new SQLException(second % 2 == 0 ? "Broken after " + second : "Starting up"));
            }
            outage.end(Duration.ofSeconds(150).toNanos());
        });

        assertThat(log).satisfiesExactly(line -> assertThat(line).contains("Broken after 0"),
                line -> assertThat(line).contains("Starting up"), line -> assertThat(line).contains("For 61 s"),
                line -> assertThat(line).contains("For 121 s"),
                line -> assertThat(line).contains("again, after 150 s"));
    }

    @Test
    void aMissingStandbyIsNamedToCallsAndToAStart() {
        JdbcStore store = store(database, settings().timeout(AT_ONCE));
        ClaimedDomain claim = store.claim(0, 0);
        String[] texts = {"synchronous_standby_names is absent", "Start that standby"};
        try {
            sql("alter system set synchronous_standby_names = 'absent'");
            sql("select pg_reload_conf()");
            assertThatThrownBy(() -> {
                for (int i = 0; i < 100_000; i++) { // until the server has reloaded
                    claim.append(UTF_8.encode("commit"));
                    claim.flush();
                }
            }).hasMessageContaining("synchronous_standby_names");

            await().untilAsserted(() -> assertThatThrownBy(claim::flush).hasMessageContainingAll(texts));
            assertThatThrownBy(() -> store(database, settings().timeout(Duration.ofSeconds(2))).claim(0, 0))
                    .hasMessageContainingAll(texts);
        } finally {
            sql("alter system reset synchronous_standby_names");
            sql("select pg_reload_conf()");
        }
    }
}
