package io.kay.spring.boot.transaction;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.kay.internal.dispatch.plain.OpenTransaction;

/** The {@link ReadingConnection}s of one run: one for each data source. The run's thread only. */
final class ReadingConnections {

    private final String origin;
    private final StandIns standIns;
    private final List<ReadingConnection> all = new ArrayList<>(1);
    private final IdentityHashMap<DataSource, ReadingConnection> bySource = new IdentityHashMap<>(2);

    /** Spring's manager takes it for an open transaction, and joins it. */
    private static final class Holder extends ConnectionHolder {

        private final ReadingConnection connection;

        Holder(ReadingConnection connection) {
            super(connection);
            this.connection = connection;
            setTransactionActive(true);
            setSynchronizedWithTransaction(true);
        }
    }

    ReadingConnections(String origin, StandIns standIns) {
        this.origin = origin;
        this.standIns = standIns;
    }

    /** Stands in for each data source that is a bean, that a manager of JDBC has, or that is given. */
    void bindAll(List<DataSource> ofJpa) {
        Set<DataSource> sources = Collections.newSetFromMap(new IdentityHashMap<>(2));
        sources.addAll(ofJpa);
        Databases.all(DataSource.class)
                .forEach(source -> sources.add(
                        source instanceof TransactionAwareDataSourceProxy aware ? aware.getTargetDataSource()
                                : source));
        for (DataSourceTransactionManager manager : Databases.all(DataSourceTransactionManager.class)) {
            DataSource source = manager.getDataSource();
            if (source != null) {
                sources.add(source);
                BeginHooks.of(manager).ifPresent(hook -> of(source).skips(hook));
            }
        }
        sources.remove(null);
        for (DataSource source : sources) {
            ConnectionHolder outer = outerOf(source);
            bind(source, outer == null ? of(source) : new ReadingConnection(outer::getConnection, true, origin));
        }
    }

    /** After the commit, stands in where the callbacks need the settings of the run. */
    void bindThoseWithSettings() {
        bySource.forEach((source, connection) -> {
            if (connection.leavesSettings()) {
                bind(source, connection);
            }
        });
    }

    private void bind(DataSource source, ReadingConnection connection) {
        standIns.bind(source, new Holder(connection), connection.bind());
    }

    /** A run that begins in a callback of a former one is no part of that. */
    private static @Nullable ConnectionHolder outerOf(DataSource source) {
        return TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder outer
                && !(outer instanceof Holder former && former.connection.hasEnded()) ? outer : null;
    }

    ReadingConnection of(DataSource source) {
        return bySource.computeIfAbsent(source, _ -> add(source::getConnection));
    }

    ReadingConnection add(ReadingConnection.Source source) {
        var connection = new ReadingConnection(source, false, origin);
        all.add(connection);
        standIns.checkBeforeCommit(connection.use::requireNoWrite);
        return connection;
    }

    void ended(OpenTransaction.End end) {
        all.forEach(connection -> connection.ended(end));
    }
}
