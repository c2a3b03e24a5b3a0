package io.kay.spring.boot.transaction;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.IllegalTransactionStateException;

/**
 * Has the database refuse what a query writes through a function, which its text does not show. While kay's transaction
 * holds a connection, that is in a read-only transaction, which is always rolled back. The run's thread only.
 */
final class ReadOnlyUse {

    static final String POSTGRES = "PostgreSQL";

    /** The SQL state of a write in a read-only transaction. */
    private static final String READ_ONLY = "25006";
    /** H2 ignores that a connection is read-only. */
    private static final String H2_HAS_WRITTEN =
            "select contains_uncommitted from information_schema.sessions where session_id = session_id()";

    private final String origin;
    private @Nullable Connection guarded;
    private @Nullable Savepoint start;
    private @Nullable String product;
    private boolean wasAutoCommit;
    private boolean forbidsWrites;
    private boolean hasSetFlag;
    private boolean hasWritten;

    ReadOnlyUse(String origin) {
        this.origin = origin;
    }

    /**
     * Precedes each statement.
     *
     * @param borrowed whether the connection is used afterwards, and so must keep what was set on it before
     */
    void begin(Connection connection, boolean readOnly, boolean borrowed) throws SQLException {
        boolean first = guarded == null;
        if (first) {
            // This comes first, or a lazy proxy would take the flag as a wish for a replica.
            product = connection.getMetaData().getDatabaseProductName();
            wasAutoCommit = connection.getAutoCommit();
            start = borrowed && isPostgres() && !wasAutoCommit ? connection.setSavepoint() : null;
            guarded = connection;
            forbidsWrites = false;
            hasSetFlag = false;
        }
        if (readOnly && !forbidsWrites) {
            forbidWrites(connection, !first || !wasAutoCommit);
            forbidsWrites = true;
        }
        connection.setAutoCommit(false);
    }

    /**
     * JDBC's flag cannot change within a transaction. A rollback would end that, but in PostgreSQL it would also undo what
     * a {@code DataSource} has set on the connection.
     */
    private void forbidWrites(Connection connection, boolean inTransaction) throws SQLException {
        if (inTransaction && isPostgres()) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("set transaction read only");
            }
            return;
        }
        if (inTransaction) {
            connection.rollback();
        }
        hasSetFlag = !connection.isReadOnly();
        connection.setReadOnly(true);
    }

    /** Is known once it has begun. */
    boolean isPostgres() {
        return POSTGRES.equals(product);
    }

    /** Precedes the return of the connection. */
    void end() {
        Connection connection = guarded;
        guarded = null;
        try {
            if (connection != null && !connection.isClosed()) {
                try {
                    hasWritten |= "H2".equals(product) && hasWritten(connection);
                } finally {
                    rollBack(connection);
                }
            }
        } catch (SQLException _) {
            // The connection is broken, which ends its transaction too, and its pool drops it.
        }
    }

    private void rollBack(Connection connection) throws SQLException {
        if (start != null) {
            connection.rollback(start);
            connection.releaseSavepoint(start);
            return;
        }
        connection.rollback();
        connection.setAutoCommit(wasAutoCommit);
        if (hasSetFlag) {
            connection.setReadOnly(false);
        }
    }

    private static boolean hasWritten(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(H2_HAS_WRITTEN)) {
            return rows.next() && rows.getBoolean(1);
        }
    }

    /** Throws if a write has been taken back without an error, so that kay's transaction is rolled back too. */
    void requireNoWrite() {
        if (hasWritten) {
            throw refusal(null);
        }
    }

    /** Adds the ways out to the database's refusal of a write. */
    Exception explain(SQLException thrown) {
        return guarded != null && READ_ONLY.equals(thrown.getSQLState()) ? refusal(thrown) : thrown;
    }

    @SuppressWarnings("NullAway") // the constructor takes null as no cause
    private RuntimeException refusal(@Nullable SQLException cause) {
        return new IllegalTransactionStateException("A SQL query writes or locks, but " + origin
                + " has only kay's transaction, which could not take that back. " + Databases.WAYS_OUT, cause);
    }
}
