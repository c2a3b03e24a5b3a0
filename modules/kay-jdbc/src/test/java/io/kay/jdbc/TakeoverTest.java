package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.testcontainers.junit.jupiter.Testcontainers;

import io.kay.DomainLostException;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The leader's patience is an hour here, so only the evidence of a death can remove a pod. */
@Slow
@Testcontainers(disabledWithoutDocker = true)
@Promise(page = "docs/pods.md", value = "Pods take over from a killed one")
class TakeoverTest {

    private static final int ACCOUNTS = 20;
    private static final String PAID = ".*credits=\\[\\d+]]";
    private static final String LOST = BankMain.IN_DOUBT + DomainLostException.class.getName();
    private static final ConditionFactory EVENTUALLY =
            await().atMost(Duration.ofMinutes(2)).pollInSameThread().dontCatchUncaughtExceptions();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;

    private final PGSimpleDataSource database = Postgres.source(Postgres.port());
    private final String schema = Postgres.newName();
    private final List<BankPod> started = new ArrayList<>();

    @AfterEach
    void endAll() {
        started.forEach(BankPod::close);
    }

    @Test
    void theNextProcessOfAKilledPodRemovesIt() throws IOException {
        int port = FreePorts.two();
        BankPod killed = start("first", port);
        List<String> before = fill(killed);

        killed.close();

        assertThat(statements(start("first", port))).isEqualTo(before);
    }

    @Test
    void anotherPodRemovesAKilledLeaderButNotAFrozenOne() throws IOException {
        BankPod first = start("first", FreePorts.two());
        List<String> before = fill(first);
        BankPod second = start("second", FreePorts.two());
        assertThat(statements(second)).isEqualTo(before);

        first.close();

        EVENTUALLY.until(() -> second.call("machines").equals("[second]"));
        // The table changes before the domains hear of it, and they then fail the questions that were asked in between.
        assertThat(
                EVENTUALLY.until(() -> statements(second), all -> all.stream().noneMatch(one -> one.startsWith(LOST))))
                .isEqualTo(before);

        BankPod third = start("third", FreePorts.two());
        assertThat(statements(third)).isEqualTo(before);

        second.freeze();

        EVENTUALLY.until(() -> !hasHeartbeat("second")); // the leader deletes it long after the link has broken
        assertThat(third.log).content().contains("The link to second was interrupted").doesNotContain("has ended");
        assertThat(third.call("machines")).isEqualTo("[second, third]");
    }

    private BankPod start(String name, int port) throws IOException {
        started.add(new BankPod(name, port, true, Duration.ofHours(1), folder, database, schema));
        return started.getLast();
    }

    private boolean hasHeartbeat(String name) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("select from " + schema + ".kay_machine where name = '" + name + "'")) {
            return rows.next();
        }
    }

    /** Lets each account pay itself, and returns their statements. */
    private static List<String> fill(BankPod pod) {
        IntStream.rangeClosed(1, ACCOUNTS).forEach(number -> pod.call("transfer %d %<d %<d 5".formatted(number)));
        return EVENTUALLY.until(() -> statements(pod), all -> all.stream().allMatch(one -> one.matches(PAID)));
    }

    private static List<String> statements(BankPod pod) {
        return IntStream.rangeClosed(1, ACCOUNTS).mapToObj(number -> pod.call("statement " + number)).toList();
    }
}
