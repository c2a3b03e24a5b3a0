package io.kay.spring.boot.transaction;

import java.lang.reflect.Proxy;
import java.util.function.UnaryOperator;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.ConnectionAcquisitionMode;
import org.hibernate.ConnectionReleaseMode;
import org.hibernate.SessionEventListener;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.jdbc.spi.LogicalConnectionImplementor;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerHolder;

import io.kay.internal.dispatch.plain.OpenTransaction;

/**
 * What Spring's JPA gets from a factory of Hibernate within kay's transaction: a session without a transaction, which
 * holds a connection only while it reads. The run's thread only.
 */
final class ReadingSession extends EntityManagerHolder {

    /** Spring opens a session of its own for a holder that is made without one. */
    private static final EntityManager NOT_YET = (EntityManager) Proxy
            .newProxyInstance(EntityManager.class.getClassLoader(), new Class<?>[] {EntityManager.class}, (_, _, _) -> {
                throw new IllegalStateException("The session is not opened yet");
            });

    private final EntityManagerFactory factory;
    private final String origin;
    private final boolean adopted;
    private final ReadOnlyUse use;
    private @Nullable EntityManager opened;
    private boolean closed;

    /** @param ofThread the session of open-in-view; null to open one at the first use */
    ReadingSession(EntityManagerFactory factory, @Nullable EntityManager ofThread, String origin) {
        super(NOT_YET);
        this.factory = factory;
        this.origin = origin;
        this.adopted = ofThread != null;
        this.use = new ReadOnlyUse(origin);
        this.opened = ofThread == null ? null : guarded(ofThread);
        setTransactionActive(true);
        setSynchronizedWithTransaction(true);
    }

    @Override
    public EntityManager getEntityManager() {
        if (opened == null) {
            opened = guarded(open());
        }
        return opened;
    }

    /**
     * Spring has Hibernate hold each connection until its session ends, which only a session with options avoids. That
     * one would lack the filters that the application enables in new sessions.
     */
    private EntityManager open() {
        EntityManager usual = factory.createEntityManager();
        if (usual.unwrap(SessionImplementor.class).getLoadQueryInfluencers().hasEnabledFilters()) {
            return usual;
        }
        usual.close();
        SessionFactoryImplementor hibernate = factory.unwrap(SessionFactoryImplementor.class);
        StatementInspector own = hibernate.getSessionFactoryOptions().getStatementInspector();
        UnaryOperator<String> onlyQueries = sql -> {
            var _ = SqlText.requireQuery(sql, origin);
            return own == null ? sql : own.inspect(sql);
        };
        return hibernate.withOptions()
                .connectionHandling(ConnectionAcquisitionMode.AS_NEEDED, ConnectionReleaseMode.AFTER_TRANSACTION)
                .statementInspector(onlyQueries)
                .openSession();
    }

    /** A session cannot lose a listener, so that of open-in-view keeps one that does nothing. */
    @SuppressWarnings("serial") // it is never serialized
    private EntityManager guarded(EntityManager entities) {
        SessionImplementor session = entities.unwrap(SessionImplementor.class);
        session.addEventListeners(new SessionEventListener() {

            @Override
            public void jdbcPrepareStatementStart() {
                if (!closed && OpenTransaction.current() != null && !session.isTransactionInProgress()) {
                    use.begin(session.getJdbcCoordinator().getLogicalConnection().getPhysicalConnection());
                }
            }

            @Override
            public void jdbcConnectionReleaseStart() {
                use.end();
            }
        });
        return entities;
    }

    /** Throws if a query has written. */
    void requireNoWrite() {
        use.end();
        use.requireNoWrite();
    }

    /** Null before its first use. */
    @Nullable
    SessionImplementor session() {
        return opened == null || !opened.isOpen() ? null : opened.unwrap(SessionImplementor.class);
    }

    boolean isAdopted() {
        return adopted;
    }

    /** Gives back what the session of open-in-view holds, unless a stream of results is open. */
    void releaseConnection() {
        SessionImplementor session = session();
        if (session != null && !session.isTransactionInProgress()) {
            LogicalConnectionImplementor connection = session.getJdbcCoordinator().getLogicalConnection();
            if (connection.isPhysicallyConnected() && !connection.getResourceRegistry().hasRegisteredResources()) {
                var _ = connection.manualDisconnect();
            }
        }
    }

    /** Closes what it has opened, and what Spring has put into this holder. */
    void close() {
        closed = true;
        use.end();
        entityManager = adopted ? null : opened;
        closeAll();
    }
}
