package io.kay.spring.boot.transaction;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.kay.internal.dispatch.plain.OpenTransaction;

/**
 * What Spring's JDBC gets from a {@code DataSource} within kay's transaction: a connection that runs only queries. A real
 * one is taken for each use, or that of a database's transaction around kay's. The run's thread only.
 */
final class ReadingConnection implements ConnectionHandle {

    private final DataSource source;
    private final @Nullable ConnectionHolder outer;
    private final String origin;
    private final ReadOnlyUse use;
    private @Nullable Connection proxy;
    private @Nullable Connection taken;

    private ReadingConnection(DataSource source, @Nullable ConnectionHolder outer, String origin) {
        this.source = source;
        this.outer = outer;
        this.origin = origin;
        this.use = new ReadOnlyUse(origin);
    }

    /** Stands in for each data source. Spring's manager takes the holder for an open transaction, and joins it. */
    static void bindAll(StandIns standIns, String origin) {
        Set<DataSource> sources = Collections.newSetFromMap(new IdentityHashMap<>(2));
        Databases.all(DataSource.class)
                .forEach(source -> sources.add(
                        source instanceof TransactionAwareDataSourceProxy aware ? aware.getTargetDataSource()
                                : source));
        Databases.all(DataSourceTransactionManager.class).forEach(manager -> sources.add(manager.getDataSource()));
        sources.remove(null);
        for (DataSource source : sources) {
            var connection = new ReadingConnection(source,
                    TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder outer ? outer
                            : null,
                    origin);
            standIns.bind(source, new Holder(connection), connection::release);
            standIns.checkBeforeCommit(connection.use::requireNoWrite);
        }
    }

    private static final class Holder extends ConnectionHolder {

        Holder(ConnectionHandle connection) {
            super(connection);
            setTransactionActive(true);
            setSynchronizedWithTransaction(true);
        }
    }

    @Override
    public Connection getConnection() {
        if (proxy == null) {
            proxy = (Connection) Proxy.newProxyInstance(Connection.class.getClassLoader(),
                    new Class<?>[] {Connection.class}, this::onConnection);
        }
        return proxy;
    }

    @Override
    public void releaseConnection(Connection used) {
        release();
    }

    private void release() {
        if (outer == null) {
            use.end();
            JdbcUtils.closeConnection(taken);
        }
        taken = null;
    }

    private Connection real() {
        try {
            if (taken == null) {
                taken = outer == null ? source.getConnection() : outer.getConnection();
            }
            return taken;
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("Failed to obtain JDBC Connection", e);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private @Nullable Object onConnection(Object self, Method method, Object @Nullable [] arguments) throws Throwable {
        return switch (method.getName()) {
            case "equals" -> arguments != null && self == arguments[0];
            case "hashCode" -> System.identityHashCode(self);
            case "toString" -> "the connection of " + origin;
            case "close" -> {
                release();
                yield null;
            }
            case "createStatement", "prepareStatement", "prepareCall" -> {
                Object statement = Objects.requireNonNull(pass(real(), method, arguments));
                yield Proxy.newProxyInstance(Statement.class.getClassLoader(), new Class<?>[] {method.getReturnType()},
                        (_, called, given) -> pass(statement, called, given));
            }
            default -> pass(real(), method, arguments);
        };
    }

    /** While the run waits, the test kit runs listeners on its thread. They are no part of it, and may write. */
    private @Nullable Object pass(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        String name = method.getName();
        if (arguments != null && arguments[0] instanceof String sql && OpenTransaction.current() != null
                && (name.startsWith("prepare") || name.startsWith("execute") || name.equals("addBatch"))) {
            var _ = SqlText.requireQuery(sql, origin);
            if (outer == null && !SqlText.onlyDraws(sql)) {
                use.begin(real());
            }
        }
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw use.explain(e.getTargetException());
        }
    }
}
