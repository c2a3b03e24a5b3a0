package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.ds.PGSimpleDataSource;

import io.kay.fixtures.Slow;

/** kay behind PgBouncer in transaction mode. */
@Slow
@Timeout(300)
class PoolerTest extends RoleFixture {

    private PGSimpleDataSource pooled(int serverPort) throws IOException {
        return closing(new PgBouncer(temp, serverPort, schema)).source();
    }

    /** Process, settings and prepared statements of each of the pooler's sessions. */
    private static List<String> sessions(PGSimpleDataSource pooled) throws SQLException {
        PGSimpleDataSource unnamed = Postgres.source(pooled.getPortNumbers()[0]);
        unnamed.setPrepareThreshold(0);
        List<Connection> holding = new ArrayList<>();
        List<String> facts = new ArrayList<>();
        for (int i = 0; i < PgBouncer.SESSIONS; i++) {
            holding.add(unnamed.getConnection());
            holding.getLast().setAutoCommit(false);
            facts.addAll(run(holding.getLast(), """
                    select concat_ws(' ', pg_backend_pid(), name, setting) from pg_settings
                    union all select statement from pg_prepared_statements"""));
        }
        for (Connection connection : holding) {
            connection.commit();
            connection.close();
        }
        return facts.stream().sorted().toList();
    }

    @Test
    void kayWorksAndLeavesTheSessionsOfOtherClientsAsTheyWere() throws IOException, SQLException {
        SettingsTest.TRIED.stream()
                // These would hit the test's own connections.
                .filter(setting -> !setting.name().matches("idle_.*|transaction_timeout|temp_file_limit"))
                .forEach(setting -> setting.giveTo(this));
        PGSimpleDataSource pooled = pooled(Postgres.port());
        List<String> before = sessions(pooled);

        assertWorks(pooled);
        JdbcStore running = store(pooled, settings());
        SettingsTest.assertOwnValues(closing(running.session("probe")));

        assertThat(sessions(pooled)).isEqualTo(before);
    }

    @Test
    void aFrozenPodIsEnded() throws IOException {
        DataSource pooled = pooled(Postgres.port());

        assertTakesOverFromAFrozenPod(pooled, pooled);
    }

    @Test
    void aConnectionNoticesThatThePoolerHasTurnedToAnotherServer() throws IOException, SQLException {
        DatabaseProxy network = closing(new DatabaseProxy());
        PGSimpleDataSource pooled = pooled(((PGSimpleDataSource) network.source()).getPortNumbers()[0]);
        Sql first = Sql.open(pooled.getConnection(), settings(), "first", new SchemaChoice(settings()));
        Sql second = Sql.open(pooled.getConnection(), settings(), "second", new SchemaChoice(settings()));
        closing(first::close);
        closing(second::close);
        try {
            network.leadTo(Postgres.startLaggingStandby());
            await().ignoreExceptions().until(() -> {
                try (Connection connection = pooled.getConnection()) {
                    return run(connection, "select pg_is_in_recovery()").contains("t");
                }
            });
            assertThatThrownBy(() -> first.exists("select")).hasMessageContaining("is a standby");

            Postgres.promoteStandby();

            assertThatThrownBy(() -> second.consistently(_ -> true)).hasMessageContaining("another server");
        } finally {
            Postgres.removeStandby();
        }
    }

    @Test
    void aPodHandsItsDomainsToTheNext() throws IOException {
        PGSimpleDataSource pooled = pooled(Postgres.port());
        BankPod first = closing(new BankPod("first", true, temp, pooled, schema));
        for (int transfer = 1; transfer <= 10; transfer++) {
            assertThat(first.call("transfer " + transfer + " 1 2 5")).doesNotStartWith(BankMain.NO_EFFECT)
                    .doesNotStartWith(BankMain.IN_DOUBT);
        }
        String statement = first.call("statement 1");
        BankPod second = closing(new BankPod("second", true, temp, pooled, schema));
        assertThat(second.call("statement 1")).isEqualTo(statement).contains("9, 10]");

        first.stop();

        assertThat(second.call("statement 1")).isEqualTo(statement);
    }
}
