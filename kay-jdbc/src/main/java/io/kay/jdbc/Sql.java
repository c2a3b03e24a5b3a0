package io.kay.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;
import org.postgresql.util.ByteStreamWriter;
import org.postgresql.util.PSQLWarning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;

/**
 * Runs statements on a connection to the primary, in autocommit and with bounded waits. A name that begins with
 * {@code kay_} after a space gets the schema. One thread at a time.
 */
final class Sql {

    /** The purpose of the one connection whose long transaction is no sign of a frozen process. */
    static final String IMPORT = "import";

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    private static final Duration SHORTEST_SILENCE = Duration.ofSeconds(5);
    /** A statement with more bytes may not fit into the socket's buffer, and a blocked write has no timeout. */
    private static final int BUFFERED_BYTES = 8 << 10;
    private static final int SLOWEST_BYTES_PER_MILLI = 2_000;
    private static final String SET = "select set_config(n, v, false) from unnest(?::text[], ?::text[]) s(n, v)";

    private final Connection connection;
    private final int silenceMillis;
    /** For the next user of a pooled connection. */
    private final Map<String, String> settingsBefore = new HashMap<>();
    private String schema = "";

    @FunctionalInterface
    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    private Sql(Connection connection, Duration silence) {
        this.connection = connection;
        this.silenceMillis = (int) silence.toMillis();
    }

    /** After how long without an answer a connection is given up. */
    static Duration silence(JdbcStoreSettings settings) {
        return settings.timeout().compareTo(SHORTEST_SILENCE) > 0 ? settings.timeout() : SHORTEST_SILENCE;
    }

    /**
     * Takes a connection over, or closes it.
     *
     * @throws SnapshotException if this database would not keep what it acknowledges
     */
    static Sql open(Connection connection, JdbcStoreSettings settings, String purpose) throws SQLException {
        Sql sql = new Sql(connection, silence(settings));
        try {
            sql.prepare(settings.schema(), purpose);
            return sql;
        } catch (SQLException | RuntimeException e) {
            sql.close();
            throw e;
        }
    }

    private void prepare(@Nullable String wantedSchema, String purpose) throws SQLException {
        if (!connection.isWrapperFor(PGConnection.class)) {
            throw new SnapshotException("kay.store.type=jdbc needs PostgreSQL, but the DataSource leads to "
                    + connection.getMetaData().getDatabaseProductName() + ". Set spring.datasource.url, or name"
                    + " another bean in kay.store.jdbc.data-source");
        }
        connection.setNetworkTimeout(Runnable::run, silenceMillis);
        connection.setAutoCommit(true);
        if (setting("transaction_read_only").equals("on")) { // a standby would confirm a claim that is long gone
            abort(); // or a pool would hand it out again
            throw new SQLException("The server is a standby or read-only, but kay needs the primary", "25006");
        }
        schema = wantedSchema != null ? wantedSchema : text("select coalesce(current_schema(), '')");
        if (schema.isEmpty()) {
            throw new SnapshotException("The search_path " + setting("search_path") + " has no schema that this role"
                    + " may use. Create one and grant usage on it, or set kay.store.jdbc.schema");
        }
        // With a value of its own, the session ignores a reload that switches synchronous_commit off.
        Map<String, String> wanted = Map.of("synchronous_commit", synchronousCommit(),
                "application_name", "kay:" + purpose, "default_transaction_isolation", "read committed",
                "lock_timeout", "1s", "statement_timeout", "0", "idle_in_transaction_session_timeout", "60s",
                "client_min_messages", "warning", "jit", "off",
                // A plan is made once, perhaps while the log is empty, and must serve when it has a million rows.
                "plan_cache_mode", "force_generic_plan", "enable_seqscan", "off");
        query("select n, current_setting(n) from unnest(?::text[]) n",
                row -> Map.entry(row.getString(1), row.getString(2)), (Object) wanted.keySet().toArray(String[]::new))
                .forEach(before -> settingsBefore.put(before.getKey(), before.getValue()));
        set(wanted);
    }

    private String synchronousCommit() throws SQLException {
        String value = setting("synchronous_commit");
        if (value.equals("off") || (value.equals("local") && !setting("synchronous_standby_names").isEmpty())) {
            throw new SnapshotException("PostgreSQL has synchronous_commit=" + value + ", so a crash or failover would"
                    + " lose what kay has acknowledged. Run: alter role " + role() + " set synchronous_commit = on");
        }
        return value;
    }

    private void set(Map<String, String> values) throws SQLException {
        String[] names = values.keySet().toArray(String[]::new);
        update(SET, names, Stream.of(names).map(values::get).toArray(String[]::new));
    }

    String setting(String name) throws SQLException {
        return text("select current_setting(?)", name);
    }

    String role() throws SQLException {
        return text("select quote_ident(current_user)");
    }

    /** The schema in quotes. */
    String schema() {
        return '"' + schema.replace("\"", "\"\"") + '"';
    }

    String text(String statement, Object... values) throws SQLException {
        return query(statement, row -> row.getString(1), values).getFirst();
    }

    /** The first column of the first row, -1 without a row. */
    long number(String statement, Object... values) throws SQLException {
        List<Long> rows = query(statement, row -> row.getLong(1), values);
        return rows.isEmpty() ? -1 : rows.getFirst();
    }

    boolean exists(String statement, Object... values) throws SQLException {
        return !query(statement, _ -> true, values).isEmpty();
    }

    void update(String statement, Object... values) throws SQLException {
        var _ = exists(statement, values);
    }

    <T> List<T> query(String statement, Row<T> reader, Object... values) throws SQLException {
        long bytes = bytes(values);
        return bytes > BUFFERED_BYTES ? large(bytes, statement, reader, values) : execute(statement, reader, values);
    }

    private static long bytes(Object[] values) {
        long sum = 0;
        for (Object value : values) {
            sum += switch (value) {
                case byte[] one -> one.length;
                case byte[][] many -> bytes(many);
                case ByteStreamWriter stream -> stream.getLength();
                case null, default -> 0;
            };
        }
        return sum;
    }

    /** As {@link #query}, with the time that the server may need to work through so many bytes. */
    <T> List<T> large(long bytes, String statement, Row<T> reader, Object... values) throws SQLException {
        int millis = Math.clamp(silenceMillis + bytes / SLOWEST_BYTES_PER_MILLI, 1, Integer.MAX_VALUE);
        CompletableFuture<Boolean> inTime = new CompletableFuture<>();
        var _ = inTime.completeOnTimeout(false, millis, TimeUnit.MILLISECONDS).thenAccept(ended -> {
            if (!ended) {
                Thread.startVirtualThread(this::abort);
            }
        });
        try {
            connection.setNetworkTimeout(Runnable::run, millis);
            List<T> rows = execute(statement, reader, values);
            connection.setNetworkTimeout(Runnable::run, silenceMillis);
            return rows;
        } finally {
            inTime.complete(true);
        }
    }

    private <T> List<T> execute(String statement, Row<T> reader, Object[] values) throws SQLException {
        try (PreparedStatement prepared = connection.prepareStatement(qualified(statement))) {
            if (statement.startsWith("select body")) { // else the driver fetches bytea as text at first
                prepared.unwrap(PGStatement.class).setPrepareThreshold(-1);
            }
            for (int i = 0; i < values.length; i++) {
                prepared.setObject(i + 1, values[i]);
            }
            List<T> rows = new ArrayList<>();
            if (prepared.execute()) {
                try (ResultSet result = prepared.getResultSet()) {
                    while (result.next()) {
                        rows.add(reader.read(result));
                    }
                }
            }
            requireReplicated(prepared.getWarnings());
            return rows;
        }
    }

    private String qualified(String statement) {
        return statement.replace(" kay_", " " + schema() + ".kay_");
    }

    /** If its wait for the standby is cancelled, a commit succeeds with no more than a warning. */
    private static void requireReplicated(@Nullable SQLWarning first) throws SQLException {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (warning instanceof PSQLWarning server
                    && "SyncRepWaitForLSN".equals(server.getServerErrorMessage().getRoutine())) {
                throw new SQLException("The standby has not confirmed a transaction", "40003", warning);
            }
        }
    }

    /** All or nothing. Each statement sees what was committed before it began. */
    <T> T transaction(Session.Work<T> work) throws SQLException, IOException {
        connection.setAutoCommit(false);
        try {
            T result = work.run(this);
            connection.clearWarnings();
            connection.commit();
            requireReplicated(connection.getWarnings());
            connection.setAutoCommit(true);
            return result;
        } catch (SQLException | IOException | RuntimeException | Error e) {
            try {
                connection.rollback();
                connection.setAutoCommit(true);
            } catch (SQLException broken) {
                e.addSuppressed(broken);
                abort();
            }
            throw e;
        }
    }

    /** Reads the tables as they were at one moment, whatever their owners append and prune meanwhile. */
    <T> T consistently(Session.Work<T> work) throws SQLException, IOException {
        return transaction(_ -> {
            update("set transaction isolation level repeatable read, read only");
            return work.run(this);
        });
    }

    /**
     * Ends kay's connections that sit on row locks in this schema. Even in autocommit a lock lasts until the client's
     * last message, so a dead pod would block its successor. A living one repeats its work.
     */
    void endBlockers() throws SQLException {
        List<Integer> ended = query("""
                select a.pid, pg_terminate_backend(a.pid) from pg_stat_activity a
                where a.datname = current_database() and a.application_name like 'kay:%' and a.application_name <> ?
                  and a.backend_xid is not null and a.xact_start < now() - interval '1 s'
                  and exists (select from pg_locks l join pg_class c on c.oid = l.relation
                              where l.pid = a.pid and c.relnamespace = to_regnamespace(?))""",
                row -> row.getInt(1), "kay:" + IMPORT, schema());
        if (!ended.isEmpty()) {
            LOG.warn("kay's database connections {} were ended, as they held locks in {} for too long", ended,
                    schema());
        }
    }

    /** Any thread. */
    void abort() {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            LOG.debug("A connection cannot be aborted", e);
        }
    }

    void close() {
        try (connection) {
            if (!settingsBefore.isEmpty()) {
                set(settingsBefore);
            }
        } catch (SQLException e) {
            LOG.debug("A broken connection was closed", e);
        }
    }
}
