package io.kay.spring.boot.transaction;

import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import org.apache.commons.logging.LogFactory;
import org.hibernate.Version;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.jdbc.spi.JdbcSessionOwner;
import org.hibernate.resource.jdbc.spi.LogicalConnectionImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.util.ReflectionUtils;

/**
 * Puts a {@link ReadingConnection} into a session of Hibernate, and supplies it with the connections that the session
 * would have taken, such as those of its tenant. Hibernate accepts a connection only for a new session, and that of
 * open-in-view exists already, so two private fields are set. The run's thread only.
 */
final class SessionConnection implements ReadingConnection.Source {

    /** PostgreSQL does not list the settings that an application has invented, but policies are what reads them. */
    private static final String MAY_NAME_TENANT = """
            select exists (select from pg_catalog.pg_policy)
                or exists (select from pg_catalog.pg_settings where name = 'search_path' and source = 'session')""";

    private static final ClassValue<Field> ACCESS = field("jdbcConnectionAccess");
    private static final ClassValue<Field> PHYSICAL = field("physicalConnection");

    private final SessionImplementor session;
    private final JdbcSessionOwner owner;
    private final LogicalConnectionImplementor logical;
    private final JdbcConnectionAccess usual;
    private final ReadingConnection reading;
    /** What the session held before the run. */
    private @Nullable Connection borrowed;

    SessionConnection(SessionImplementor session, ReadingConnection reading) {
        this.session = session;
        this.owner = session.getJdbcCoordinator().getJdbcSessionOwner();
        this.logical = session.getJdbcCoordinator().getLogicalConnection();
        this.usual = owner.getJdbcConnectionAccess();
        this.reading = reading;
        this.borrowed = logical.isPhysicallyConnected() ? logical.getPhysicalConnection() : null;
        set(new Reading(), reading.proxy);
    }

    private static ClassValue<Field> field(String name) {
        return new ClassValue<>() {
            @Override
            protected Field computeValue(Class<?> type) {
                Field field = ReflectionUtils.findField(type, name);
                if (field == null || !field.trySetAccessible()) {
                    throw new IllegalTransactionStateException("kay cannot guard the SQL of Hibernate "
                            + Version.getVersionString() + ", as it has no access to " + type.getName() + "." + name
                            + ". Use the version of Hibernate that Spring Boot manages");
                }
                return field;
            }
        };
    }

    private void set(JdbcConnectionAccess access, @Nullable Connection connection) {
        Field physical = PHYSICAL.get(logical.getClass());
        ReflectionUtils.setField(ACCESS.get(owner.getClass()), owner, access);
        ReflectionUtils.setField(physical, logical, connection);
    }

    @Override
    public Connection take() throws SQLException {
        if (borrowed != null) {
            return borrowed;
        }
        Connection connection = usual.obtainConnection();
        try {
            owner.afterObtainConnection(connection);
        } catch (SQLException | RuntimeException e) {
            usual.releaseConnection(connection);
            throw e;
        }
        return connection;
    }

    @Override
    public void giveBack(Connection connection) throws SQLException {
        if (borrowed == null) {
            try {
                owner.beforeReleaseConnection(connection);
            } finally {
                usual.releaseConnection(connection);
            }
        }
    }

    @Override
    public boolean isBorrowed() {
        return borrowed != null;
    }

    /**
     * Precedes an inner transaction. Gives back what the session held before the run, unless that is in use, or later reads
     * may depend on its state.
     */
    void releaseBorrowed() {
        Connection connection = borrowed;
        if (connection != null && reading.isBetweenReads() && !logical.getResourceRegistry().hasRegisteredResources()
                && !mayNameTenant(connection)) {
            borrowed = null;
            try {
                giveBack(connection);
            } catch (SQLException _) {
                // The connection is broken, and its pool drops it.
            }
        }
    }

    private static boolean mayNameTenant(Connection connection) {
        try {
            if (!ReadOnlyUse.POSTGRES.equals(connection.getMetaData().getDatabaseProductName())) {
                return false;
            }
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(MAY_NAME_TENANT)) {
                return rows.next() && rows.getBoolean(1);
            }
        } catch (SQLException _) { // the next read reports it
            return true;
        }
    }

    /** Gives the session its own connection again. */
    void restore() {
        reading.release();
        if (session.isOpen()) {
            set(usual, borrowed);
        } else if (borrowed != null) { // the application has closed the session
            JdbcUtils.closeConnection(borrowed);
        }
    }

    /** Does the same for a session that goes on after the commit, and in Spring would still have the run's settings. */
    void restoreWithSettings() {
        restore();
        if (session.isOpen()) {
            set(new WithSettings(), borrowed);
            try {
                if (borrowed != null) {
                    reading.settings.commitOn(borrowed);
                }
            } catch (SQLException e) { // the call has committed, so only a later read may fail
                LogFactory.getLog(SessionConnection.class)
                        .warn("The session of open-in-view is closed, as its connection has refused the settings of"
                                + " kay's transaction", e);
                session.close();
            }
        }
    }

    /** Serves a session that is configured to release its connection after each statement or transaction. */
    @SuppressWarnings("serial") // it is never serialized
    private final class Reading implements JdbcConnectionAccess {

        @Override
        public Connection obtainConnection() {
            return reading.proxy;
        }

        @Override
        public void releaseConnection(Connection connection) {
            reading.releaseIfIdle();
        }

        @Override
        public boolean supportsAggressiveRelease() {
            return usual.supportsAggressiveRelease();
        }
    }

    @SuppressWarnings("serial") // it is never serialized
    private final class WithSettings implements JdbcConnectionAccess {

        @Override
        public Connection obtainConnection() throws SQLException {
            Connection connection = usual.obtainConnection();
            try {
                reading.settings.commitOn(connection);
            } catch (SQLException | RuntimeException e) {
                usual.releaseConnection(connection);
                throw e;
            }
            return connection;
        }

        @Override
        public void releaseConnection(Connection connection) throws SQLException {
            usual.releaseConnection(connection);
        }

        @Override
        public boolean supportsAggressiveRelease() {
            return usual.supportsAggressiveRelease();
        }
    }
}
