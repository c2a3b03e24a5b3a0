package io.kay.spring.boot.transaction;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;

/**
 * What Spring's JPA gets from a factory of Hibernate within kay's transaction: a session without a transaction, on a
 * {@link ReadingConnection}. As in a transaction of JPA, Spring's JDBC shares that connection, and so gets those that the
 * session would take. The run's thread only.
 */
final class ReadingSession extends EntityManagerHolder implements ReadingConnection.Source {

    /** Spring opens a session of its own for a holder that is made without one. */
    private static final EntityManager NOT_YET = (EntityManager) Proxy
            .newProxyInstance(EntityManager.class.getClassLoader(), new Class<?>[] {EntityManager.class}, (_, _, _) -> {
                throw new IllegalStateException("The session is not opened yet");
            });

    final ReadingConnection connection;
    private final EntityManagerFactory factory;
    private final boolean adopted;
    private @Nullable EntityManager opened;
    private @Nullable SessionConnection inserted;
    private boolean closed;

    /**
     * @param ofThread the session of open-in-view; null to open one at the first use
     * @param shared the data source whose connection it shares with Spring's JDBC; null if there is none
     */
    ReadingSession(EntityManagerFactory factory, @Nullable EntityManager ofThread, @Nullable DataSource shared,
            ReadingConnections connections) {
        super(NOT_YET);
        this.factory = factory;
        this.adopted = ofThread != null;
        this.connection = shared == null ? connections.add(this) : connections.of(shared);
        // Such a proxy would hand the session the very connection that is being supplied.
        if (!(factory instanceof EntityManagerFactoryInfo info
                && info.getDataSource() instanceof TransactionAwareDataSourceProxy)) {
            connection.takeFrom(this);
        }
        if (ofThread != null) {
            use(ofThread);
        }
        setTransactionActive(true);
        setSynchronizedWithTransaction(true);
    }

    @Override
    public EntityManager getEntityManager() {
        if (opened == null) {
            use(factory.createEntityManager());
        }
        return Objects.requireNonNull(opened);
    }

    private void use(EntityManager entities) {
        inserted = new SessionConnection(entities.unwrap(SessionImplementor.class), connection);
        opened = entities;
    }

    private SessionConnection inserted() {
        var _ = getEntityManager();
        return Objects.requireNonNull(inserted);
    }

    @Override
    public Connection take() throws SQLException {
        return inserted().take();
    }

    @Override
    public void giveBack(Connection used) throws SQLException {
        inserted().giveBack(used);
    }

    @Override
    public boolean isBorrowed() {
        return inserted().isBorrowed();
    }

    /** Null before its first use. */
    @Nullable
    SessionImplementor session() {
        return opened == null || !opened.isOpen() ? null : opened.unwrap(SessionImplementor.class);
    }

    boolean isAdopted() {
        return adopted;
    }

    /** Gives back what the session holds without need. */
    void releaseConnection() {
        if (inserted != null && !closed) {
            connection.releaseIfIdle();
            inserted.releaseBorrowed();
        }
    }

    /** Closes what it has opened, and what Spring has put into this holder. */
    void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (inserted != null && adopted && connection.leavesSettings()) {
            inserted.restoreWithSettings();
        } else if (inserted != null) {
            inserted.restore();
        }
        entityManager = adopted ? null : opened;
        closeAll();
    }
}
