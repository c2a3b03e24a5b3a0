package io.kay.events.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.util.Objects;

import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.SingletonSupplier;

import io.kay.events.runtime.Postgres;
import io.kay.events.runtime.SetupException;

/** Creates and upgrades the tables of the history. A read-only start also takes those of version 1. Any thread. */
final class HistorySchema {

    private static final int VERSION = 2;

    /** It asks the catalog, as a statement that fails would end the caller's transaction. */
    private static final String MAY_USE_VERSION_2 = """
            select bool_and(coalesce(has_table_privilege(to_regclass(name), privilege), false))
            from (values ('kay_erasure', 'select'), ('kay_erasure', 'insert'), ('kay_erasure', 'delete'),
                ('kay_history_version', 'select'), ('kay_history_version', 'update')) needed (name, privilege)""";

    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final SingletonSupplier<Boolean> postgres;
    /** Volatile: set by whichever thread first finds the current version, and read by all. */
    private volatile boolean current;

    HistorySchema(JdbcTemplate jdbc, TransactionTemplate transaction) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.postgres = SingletonSupplier.of(() -> Postgres.NAME
                .equals(jdbc.execute((Connection connection) -> connection.getMetaData().getDatabaseProductName())));
    }

    boolean isPostgres() {
        return postgres.obtain();
    }

    /** Whether the tables have the current version. Until they do, each call asks the database. */
    boolean isCurrent() {
        if (!current && hasVersionTable()) {
            int found = Objects.requireNonNullElse(
                    jdbc.queryForObject("select max(version) from kay_history_version", Integer.class), 1);
            if (found > VERSION) {
                throw new SetupException(
                        "The tables of the history have version " + found + ", and this kay knows " + VERSION + ".",
                        "Run the version of kay that has upgraded them.");
            }
            current = found == VERSION;
        }
        return current;
    }

    private boolean hasVersionTable() {
        return isPostgres() ? Boolean.TRUE.equals(jdbc.queryForObject(MAY_USE_VERSION_2, Boolean.class))
                : canRead("kay_history_version");
    }

    /** Refuses the start unless the tables have the current version afterwards. */
    void prepare() {
        String failure = "a right is missing";
        try {
            if (!hasFirstTables()) {
                run(1, VERSION);
            } else if (!isCurrent()) {
                run(VERSION);
            }
        } catch (DataAccessException e) { // Another pod may have been faster, so the tables decide.
            failure = Objects.toString(e.getMostSpecificCause().getMessage());
        }
        if (!hasFirstTables()) {
            throw new SetupException("The tables of the history can be neither read nor created: " + failure,
                    "Use PostgreSQL or H2. Run " + script(1) + " and " + script(VERSION)
                            + " from the jar of kay-events, and grant the rights that they name.");
        }
        if (!isCurrent()) {
            throw new SetupException(
                    "kay can neither use nor create version " + VERSION + " of the history's tables (" + failure
                            + "), so it would lose arguments, and History.erase could miss the latest changes.",
                    "Run " + script(VERSION) + " from the jar of kay-events, and grant the rights that it names.");
        }
    }

    private boolean hasFirstTables() {
        return canRead("kay_history, kay_correction");
    }

    private boolean canRead(String tables) {
        try {
            jdbc.execute("select 1 from " + tables + " where 1 = 0");
            return true;
        } catch (BadSqlGrammarException _) {
            return false;
        }
    }

    private void run(int... versions) {
        transaction.executeWithoutResult(_ -> {
            if (isPostgres()) {
                // While an alter table waits for a long query, the running pods cannot write their history.
                jdbc.execute("set local lock_timeout = '10s'");
            }
            for (int version : versions) {
                jdbc.execute(isPostgres() ? read(version) : read(version).replace("jsonb", "varchar(65536)"));
            }
        });
    }

    private static String read(int version) {
        try {
            return new ClassPathResource("/" + script(version), HistorySchema.class).getContentAsString(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String script(int version) {
        return "io/kay/events/history-" + version + ".sql";
    }
}
