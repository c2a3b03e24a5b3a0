package io.kay.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;
import org.postgresql.jdbc.AutoSave;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.util.ByteStreamWriter;
import org.postgresql.util.PSQLWarning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;

/**
 * Runs statements on a connection to the primary, with bounded waits. Outside of {@link #transaction} each is a
 * transaction of its own. Behind a pooler it is sent with its {@link LocalSettings}, in one round trip; a session that
 * belongs to this connection alone has them until the close. A name that begins with {@code kay_} after a space gets
 * the schema. One thread at a time.
 *
 * <p>A direct connection is known by its true process id. Behind a pooler, each transaction checks that the server is
 * still the same primary.
 */
final class Sql {

    /** The purpose of the one connection whose long transaction is no sign of a frozen process. */
    static final String IMPORT = "import";
    /** The purpose of a connection that only reads. */
    static final String COPY = "copy";
    /** The purpose of the connection that uploads, removes and downloads. */
    static final String SNAPSHOTS = "snapshots";
    static final String NO_RIGHT = "42501";
    /** Begins a statement about sessions. They belong to the login, and a role that it switches to cannot see them. */
    static final String AS_LOGIN = "set local role none; ";

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    private static final Duration SHORTEST_SILENCE = Duration.ofSeconds(5);
    /** A statement with more bytes may not fit into the socket's buffer, and a blocked write has no timeout. */
    private static final int BUFFERED_BYTES = 8 << 10;
    private static final int SLOWEST_BYTES_PER_MILLI = 2_000;
    private static final String BEGIN = "begin isolation level read committed; ";
    private static final String COMMIT = "\n; commit";

    private final Connection connection;
    private final int silenceMillis;
    private final LocalSettings local;
    /** Gives the next user of a pooled connection what it had, the last change first. */
    private final Deque<Undo> undo = new ArrayDeque<>();
    private List<String> found = List.of();
    private boolean sessionHasSettings;
    private boolean mayPrepare;
    private boolean inTransaction;
    private String schema = "";
    /** Commits repeat one statement, which the driver looks up by its hash. */
    private String lastStatement = "";
    private String lastQualified = "";

    @FunctionalInterface
    private interface Undo {
        void run() throws SQLException;
    }

    @FunctionalInterface
    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    private Sql(Connection connection, Duration silence, LocalSettings local) {
        this.connection = connection;
        this.silenceMillis = (int) silence.toMillis();
        this.local = local;
    }

    /** After how long without an answer a connection is given up. */
    static Duration silence(JdbcStoreSettings settings) {
        return settings.timeout().compareTo(SHORTEST_SILENCE) > 0 ? settings.timeout() : SHORTEST_SILENCE;
    }

    /**
     * Takes a connection over, or closes it.
     *
     * @throws SnapshotException if it is of no use to kay, or the schema is in doubt
     */
    static Sql open(Connection connection, JdbcStoreSettings settings, String purpose, SchemaChoice choice)
            throws SQLException {
        Sql sql = null;
        try {
            boolean writes = !purpose.equals(COPY);
            requireUsable(connection, writes);
            sql = new Sql(connection, silence(settings),
                    new LocalSettings("kay:" + purpose, connection.getMetaData().getDatabaseMajorVersion(), writes));
            sql.prepare(choice);
            return sql;
        } catch (SQLException | RuntimeException e) {
            try {
                if (sql != null) {
                    sql.close();
                } else {
                    connection.close();
                }
            } catch (SQLException broken) {
                e.addSuppressed(broken);
            }
            throw e;
        }
    }

    private static void requireUsable(Connection connection, boolean writes) throws SQLException {
        if (!connection.isWrapperFor(PGConnection.class)) {
            throw new SnapshotException("kay.store.type=jdbc needs PostgreSQL, but the DataSource leads to "
                    + connection.getMetaData().getDatabaseProductName() + ". Set spring.datasource.url, or name"
                    + " another bean in kay.store.jdbc.data-source");
        }
        if (writes && connection.isReadOnly()) {
            throw new SnapshotException("The DataSource gives read-only connections. Remove readOnly from the URL and"
                    + " the pool, or name another bean in kay.store.jdbc.data-source");
        }
    }

    private void prepare(SchemaChoice choice) throws SQLException {
        PGConnection driver = connection.unwrap(PGConnection.class);
        int timeout = connection.getNetworkTimeout();
        boolean autoCommit = connection.getAutoCommit();
        AutoSave autosave = driver.getAutosave();
        int threshold = driver.getPrepareThreshold();
        undo.push(() -> {
            driver.setPrepareThreshold(threshold);
            driver.setAutosave(autosave);
            connection.setAutoCommit(autoCommit);
            connection.setNetworkTimeout(Runnable::run, timeout);
        });
        connection.setNetworkTimeout(Runnable::run, silenceMillis);
        driver.setPrepareThreshold(0);
        driver.setAutosave(AutoSave.NEVER);
        // With prepareThreshold=-1 the driver mixes up the columns of statements that are sent together.
        if (driver instanceof PgConnection real && real.getForceBinary()) {
            real.setForceBinary(false);
            undo.push(() -> real.setForceBinary(true));
        }
        connection.setAutoCommit(true);

        // Under the session's search path, so each name is qualified.
        String read = local.names()
                .stream()
                .map(name -> "pg_catalog.current_setting('" + name + "')")
                .collect(Collectors.joining(", ", "select ", ""));
        found = send(read, false, Sql::columns).getFirst();
        // A pooler makes up the process id that it tells its client.
        boolean direct = number("select pg_backend_pid()") == driver.getBackendPID();
        schema = choice.get(this);
        lastStatement = "";
        if (direct) {
            keepSettings();
            // Behind a pooler, a named statement would stay in some session.
            driver.setPrepareThreshold(threshold < 0 ? 1 : threshold);
            mayPrepare = threshold != 0;
        }
    }

    private static List<String> columns(ResultSet row) throws SQLException {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            values.add(row.getString(i));
        }
        return values;
    }

    /** Spares each commit the time for them. With values of its own, the session also ignores a reload. */
    private void keepSettings() throws SQLException {
        String[] names = local.names().toArray(String[]::new);
        // A reset comes first, so that what the application has not set follows the server's configuration again.
        undo.push(() -> update("select set_config(n, v, false) from unnest(?::text[], ?::text[]) s(n, v)"
                + " where set_config(n, null, false) <> v", names, found.toArray(String[]::new)));
        update("select set_config(n, current_setting(n), false) from unnest(?::text[]) n", (Object) names);
        sessionHasSettings = true;
    }

    /** What the session had before kay came, for one of the {@link LocalSettings}. */
    String found(String name) {
        return found.get(local.names().indexOf(name));
    }

    /** Whether the application has set the search path, and not an administrator. Only for {@link SchemaChoice}. */
    boolean isSearchPathOfClient() throws SQLException {
        String source = send(BEGIN + "set local statement_timeout = 0; set local work_mem = '4MB'; select source from"
                + " pg_catalog.pg_settings where name operator(pg_catalog.=) 'search_path'" + COMMIT, false,
                row -> row.getString(1)).getFirst();
        return source.equals("client") || source.equals("session");
    }

    /** As it is in kay's transactions. */
    String setting(String name) throws SQLException {
        return text("select current_setting(?)", name);
    }

    /** The role whose rights apply. */
    String role() throws SQLException {
        return text("select quote_ident(current_user)");
    }

    /** The role that has logged in, whose settings apply. */
    String login() throws SQLException {
        return text("select quote_ident(session_user)");
    }

    /** The schema in quotes. */
    String schema() {
        return quoted(schema);
    }

    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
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
        return inTransaction || (sessionHasSettings && !statement.startsWith(AS_LOGIN))
                ? send(qualified(statement), false, reader, values)
                : send(BEGIN + local.statements() + "; " + qualified(statement) + COMMIT, true, reader, values);
    }

    /** @param beginsLocally whether the text has the statements of {@link #local}, whose row then comes first */
    private <T> List<T> send(String text, boolean beginsLocally, Row<T> reader, Object... values) throws SQLException {
        try (PreparedStatement prepared = connection.prepareStatement(text)) {
            prepared.setFetchSize(0);
            prepared.setQueryTimeout(0);
            if (mayPrepare && text.startsWith("select body")) { // else the driver fetches bytea as text at first
                prepared.unwrap(PGStatement.class).setPrepareThreshold(-1);
            }
            for (int i = 0; i < values.length; i++) {
                prepared.setObject(i + 1, values[i]);
            }
            List<T> rows = new ArrayList<>();
            boolean ofLocal = beginsLocally;
            for (boolean hasRows = prepared.execute(); hasRows || prepared.getUpdateCount() >= 0; hasRows =
                    prepared.getMoreResults()) {
                for (ResultSet result = prepared.getResultSet(); hasRows && result.next();) {
                    if (ofLocal) {
                        ofLocal = false;
                        requireSamePrimary(result);
                    } else {
                        rows.add(reader.read(result));
                    }
                }
            }
            requireReplicated(prepared.getWarnings());
            return rows;
        } catch (SQLException | RuntimeException | Error e) {
            if (!inTransaction) {
                rollBack(e);
            }
            throw e;
        }
    }

    private void requireSamePrimary(ResultSet row) throws SQLException {
        try {
            local.requireSamePrimary(row);
        } catch (SQLException e) {
            abort(); // or a pool would hand it out again
            throw e;
        }
    }

    private String qualified(String statement) {
        if (!statement.equals(lastStatement)) {
            lastQualified = statement.replace(" kay_", " " + schema() + ".kay_");
            lastStatement = statement;
        }
        return lastQualified;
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
        return transaction("set transaction isolation level read committed; " + local.statements(), work);
    }

    /** Reads the tables as they were at one moment, whatever their owners append and prune meanwhile. */
    <T> T consistently(Session.Work<T> work) throws SQLException, IOException {
        return transaction("set transaction isolation level repeatable read; " + local.statements()
                + "; set transaction read only", work);
    }

    private <T> T transaction(String beginning, Session.Work<T> work) throws SQLException, IOException {
        connection.setAutoCommit(false);
        inTransaction = true;
        try {
            var _ = send(beginning, true, _ -> true);
            T result = work.run(this);
            connection.clearWarnings();
            connection.commit();
            requireReplicated(connection.getWarnings());
            connection.setAutoCommit(true);
            return result;
        } catch (SQLException | IOException | RuntimeException | Error e) {
            rollBack(e);
            throw e;
        } finally {
            inTransaction = false;
        }
    }

    /** The driver sends nothing if the server has ended the transaction. */
    private void rollBack(Throwable cause) {
        try {
            connection.setAutoCommit(false);
            connection.rollback();
            connection.setAutoCommit(true);
        } catch (SQLException broken) {
            cause.addSuppressed(broken);
            abort();
        }
    }

    /** Ends kay's connections that have held row locks in this schema for too long. */
    void endBlockers() throws SQLException {
        new Blockers(this).end();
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
            try {
                while (!undo.isEmpty()) {
                    undo.pop().run();
                }
            } catch (SQLException e) {
                abort(); // or a pool would hand it out with kay's settings
                throw e;
            }
        } catch (SQLException e) {
            LOG.debug("A broken connection was closed", e);
        }
    }
}
