package io.kay.spring.boot.transaction;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.transaction.IllegalTransactionStateException;

/**
 * Has the database refuse what a query writes through a function, which its text does not show. While kay's transaction
 * holds a connection, that is in a read-only transaction, which is always rolled back. The run's thread only.
 */
final class ReadOnlyUse {

    /** The SQL state of a write in a read-only transaction. */
    private static final String READ_ONLY = "25006";
    /** H2 ignores that a connection is read-only. */
    private static final String H2_HAS_WRITTEN =
            "select contains_uncommitted from information_schema.sessions where session_id = session_id()";

    private final String origin;
    private @Nullable Connection guarded;
    private boolean isH2;
    private boolean wasAutoCommit;
    private boolean wasReadOnly;
    private boolean hasWritten;

    ReadOnlyUse(String origin) {
        this.origin = origin;
    }

    /** Precedes each statement. */
    void begin(Connection connection) {
        if (guarded != null) {
            return;
        }
        try {
            // This comes first, or a lazy proxy would take the flag as a wish for a replica.
            isH2 = "H2".equals(connection.getMetaData().getDatabaseProductName());
            wasAutoCommit = connection.getAutoCommit();
            wasReadOnly = connection.isReadOnly();
            guarded = connection;
            if (!wasAutoCommit) {
                connection.rollback(); // the flag cannot change within a transaction
            }
            connection.setReadOnly(true);
            connection.setAutoCommit(false);
        } catch (SQLException e) {
            throw new UncategorizedSQLException("Making a connection read-only", null, e);
        }
    }

    /** Precedes the return of the connection. */
    void end() {
        Connection connection = guarded;
        guarded = null;
        try {
            if (connection != null && !connection.isClosed()) {
                try {
                    hasWritten |= isH2 && hasWritten(connection);
                } finally {
                    connection.rollback();
                    connection.setAutoCommit(wasAutoCommit);
                    connection.setReadOnly(wasReadOnly);
                }
            }
        } catch (SQLException _) {
            // The connection is broken, which ends its transaction too, and its pool drops it.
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
    Throwable explain(Throwable thrown) {
        return thrown instanceof SQLException sql && READ_ONLY.equals(sql.getSQLState()) ? refusal(sql) : thrown;
    }

    @SuppressWarnings("NullAway") // the constructor takes null as no cause
    private RuntimeException refusal(@Nullable SQLException cause) {
        return new IllegalTransactionStateException("A SQL query writes or locks, but " + origin
                + " has only kay's transaction, which could not take that back. " + Databases.WAYS_OUT, cause);
    }
}
