package io.kay.spring.boot.transaction;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.EntityNotFoundException;
import jakarta.persistence.TransactionRequiredException;
import org.hibernate.Hibernate;
import org.hibernate.UnresolvableObjectException;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The JPA entities that one run of a transaction has met. Spring delivers transactional events only where a transaction
 * is marked as active. JPA takes that mark for a transaction of its own: it accepts changes that nobody will flush, and
 * keeps what it has read. This class refuses those changes, and reads again. The run's thread only.
 */
final class Entities implements TransactionSynchronization {

    private final String origin;
    private final ReadingConnections connections;
    private final IdentityHashMap<Object, State> states = new IdentityHashMap<>(2);
    /** The sessions that have loaded an entity without a transaction of JPA. */
    private final Set<SessionImplementor> readers = new LinkedHashSet<>(2);
    private final IdentityHashMap<EntityManagerFactory, ReadingSession> standIns = new IdentityHashMap<>(2);
    /** What a transaction of JPA has written. It is read again once that has given back its connection. */
    private final List<EntityKey> outdated = new ArrayList<>(0);

    /**
     * An entity as it was last read or written.
     *
     * @param inherited whether that was before the run, so that it may have had changes already
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record State(SessionImplementor session, EntityPersister persister, @Nullable Object[] values,
            boolean inherited) {}

    Entities(String origin, ReadingConnections connections) {
        this.origin = origin;
        this.connections = connections;
    }

    static List<DataSource> dataSources() {
        return Databases.all(JpaTransactionManager.class)
                .stream()
                .flatMap(manager -> Stream.ofNullable(manager.getDataSource()))
                .toList();
    }

    /**
     * Stands in for each factory of Hibernate, but for one whose transaction is open around kay's.
     *
     * @return whether this must hear of inner transactions
     */
    boolean bindAll(StandIns all) {
        for (JpaTransactionManager manager : Databases.all(JpaTransactionManager.class)) {
            EntityManagerFactory factory = manager.getEntityManagerFactory();
            if (factory == null || !(manager.getJpaDialect() instanceof HibernateJpaDialect)) {
                continue;
            }
            Object bound = TransactionSynchronizationManager.getResource(factory);
            SessionImplementor open = bound instanceof ReadingSession ? null : sessionOf(bound);
            if (open != null && open.isTransactionInProgress()) {
                all.bind(factory, (EntityManagerHolder) Objects.requireNonNull(bound), () -> {});
                continue;
            }
            ReadingSession standIn = standIns.get(factory);
            if (standIn == null) {
                standIn = new ReadingSession(factory,
                        open != null && bound instanceof EntityManagerHolder held ? held.getEntityManager() : null,
                        unlessShared(manager.getDataSource()), connections);
                standIns.put(factory, standIn);
                BeginHooks.of(manager)
                        .or(() -> BeginHooks.of(manager.getJpaDialect()))
                        .ifPresent(standIn.connection::skips);
                if (open != null) {
                    rememberAll(open, true);
                }
            }
            all.bind(factory, standIn, standIn.connection.bind());
        }
        return !standIns.isEmpty();
    }

    /** The sessions of two factories do not share a connection. */
    private @Nullable DataSource unlessShared(@Nullable DataSource source) {
        return source == null
                || standIns.values().stream().anyMatch(other -> other.connection.equals(connections.of(source))) ? null
                        : source;
    }

    /** After the commit, stands in where the callbacks need the settings of the run. */
    void bindThoseWithSettings(StandIns all) {
        standIns.forEach((factory, standIn) -> {
            if (standIn.connection.leavesSettings()) {
                all.bind(factory, standIn, standIn.connection.bind());
            }
        });
    }

    /** Precedes the commit and each inner transaction, so that a thread never waits for a second connection. */
    @Override
    public void suspend() {
        standIns.values().forEach(ReadingSession::releaseConnection);
    }

    @Override
    public void resume() {
        List<EntityKey> keys = List.copyOf(outdated);
        outdated.clear();
        List.copyOf(readers)
                .stream()
                .filter(SessionImplementor::isOpen)
                .forEach(reader -> keys.forEach(key -> refresh(reader, key)));
    }

    /**
     * Precedes the callbacks of the end, which may use the session of open-in-view for a transaction. Neither a repetition
     * nor a later flush may find the changes of a run that is undone.
     */
    void ended(boolean committed) {
        for (ReadingSession standIn : standIns.values()) {
            SessionImplementor session = standIn.session();
            if (session != null && standIn.isAdopted() && !committed && hasChanges(session)) {
                session.clear();
            }
            if (standIn.isAdopted() && !standIn.connection.leavesSettings()) {
                standIn.close();
            }
        }
    }

    /** Follows the callbacks of the end. */
    void close() {
        standIns.values().forEach(ReadingSession::close);
    }

    /** The session of Hibernate in one of the thread's resources; null if that has none. */
    private static @Nullable SessionImplementor sessionOf(@Nullable Object resource) {
        if (resource instanceof ReadingSession standIn) {
            return standIn.session();
        }
        try {
            return resource instanceof EntityManagerHolder holder && holder.getEntityManager().isOpen()
                    && holder.getEntityManager().getDelegate() instanceof SessionImplementor session ? session : null;
        } catch (IllegalStateException _) { // it holds only a stateless session
            return null;
        }
    }

    /** The sessions behind Spring's shared {@code EntityManager}s. */
    private static Stream<SessionImplementor> sessionsOfThread() {
        return TransactionSynchronizationManager.getResourceMap()
                .values()
                .stream()
                .flatMap(resource -> Stream.ofNullable(sessionOf(resource)));
    }

    /** Whether a shared {@code EntityManager} of this thread is Hibernate's. */
    boolean hasSession() {
        return sessionsOfThread().findAny().isPresent();
    }

    /** Refuses what Spring would refuse without kay's transaction. */
    void requireTransaction(SessionImplementor session, String operation) {
        if (!session.isTransactionInProgress() && sessionsOfThread().anyMatch(session::equals)) {
            throw new TransactionRequiredException("EntityManager." + operation + " needs a transaction of JPA, and "
                    + origin + " has only kay's, which would never write the entity. " + Databases.WAYS_OUT);
        }
    }

    void loaded(SessionImplementor session, EntityPersister persister, Object entity) {
        remember(session, persister, entity, false);
        if (!session.isTransactionInProgress()) {
            readers.add(session);
        }
    }

    /** A transaction of JPA has taken over the changes that an entity has so far. */
    void handedOver(Object given) {
        Object entity = Hibernate.isInitialized(given) ? Hibernate.unproxy(given) : given;
        State state = states.get(entity);
        if (state != null) {
            remember(state.session, state.persister, entity, state.inherited);
        }
    }

    /** A transaction of JPA has written its entities, so other sessions have outdated ones after its commit. */
    void flushed(SessionImplementor session) {
        rememberAll(session, false);
        if (!readers.isEmpty() && TransactionSynchronizationManager.isSynchronizationActive()) {
            List<EntityKey> keys = List.copyOf(session.getPersistenceContext().getEntitiesByKey().keySet());
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    outdated.addAll(keys);
                }
            });
        }
    }

    /** Precedes a {@code find}. An id of the wrong class is left for Hibernate to refuse. */
    void finds(SessionImplementor session, EntityPersister persister, Object id) {
        if (readers.contains(session) && persister.getIdentifierType().getReturnedClass().isInstance(id)) {
            refresh(session, session.generateEntityKey(id, persister));
        }
    }

    /** Reads an entity again if a session without a transaction has it, unless that would overwrite a change. */
    private void refresh(SessionImplementor session, EntityKey key) {
        Object entity = session.isTransactionInProgress() ? null : session.getPersistenceContext().getEntity(key);
        State state = entity == null ? null : states.get(entity);
        if (entity == null || state == null || state.inherited || isChanged(entity, state)
                || (state.persister.hasCascades() && hasChanges(session))) {
            return;
        }
        try {
            session.refresh(entity);
        } catch (EntityNotFoundException | UnresolvableObjectException _) { // its row is deleted
            session.detach(entity);
        }
    }

    /** A transaction of JPA around kay's will still write its own entities. */
    void requireUnchanged() {
        states.forEach((entity, state) -> {
            SessionImplementor session = state.session;
            if (session.isOpen() && !session.isTransactionInProgress()
                    && session.getPersistenceContext().isEntryFor(entity) && !session.isReadOnly(entity)
                    && isChanged(entity, state)) {
                throw new TransactionRequiredException("The JPA entity " + state.persister.getEntityName()
                        + " was changed in " + origin + ", but kay's transaction would never write it. If the change is"
                        + " not to be stored, detach the entity. " + Databases.WAYS_OUT);
            }
        });
    }

    private boolean hasChanges(SessionImplementor session) {
        return states.entrySet()
                .stream()
                .anyMatch(each -> each.getValue().session.equals(session) && isChanged(each.getKey(), each.getValue()));
    }

    private void rememberAll(SessionImplementor session, boolean inherited) {
        for (var each : session.getPersistenceContext().reentrantSafeEntityEntries()) {
            remember(session, each.getValue().getPersister(), each.getKey(), inherited);
        }
    }

    private void remember(SessionImplementor session, EntityPersister persister, Object entity, boolean inherited) {
        @Nullable
        Object[] values = persister.getValues(entity);
        Type[] types = persister.getPropertyTypes();
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            // A collection stays dirty after a merge, so its later changes cannot be told from the merged ones.
            boolean comparable = (persister.getPropertyUpdateability()[i] || types[i].isCollectionType())
                    && !isUnknown(value) && !isDirty(value);
            Object copy = comparable ? types[i].deepCopy(value, session.getFactory()) : null;
            // The copy of a converted value differs from it if its class has no equals.
            values[i] = comparable && areEqual(types[i], copy, value, session) ? copy
                    : LazyPropertyInitializer.UNFETCHED_PROPERTY;
        }
        states.put(entity, new State(session, persister, values, inherited));
    }

    private static boolean isChanged(Object entity, State before) {
        @Nullable
        Object[] now = before.persister.getValues(entity);
        Type[] types = before.persister.getPropertyTypes();
        for (int i = 0; i < now.length; i++) {
            Object was = before.values[i];
            if (!isUnknown(was) && !isUnknown(now[i])
                    && (isDirty(now[i]) || !areEqual(types[i], was, now[i], before.session))) {
                return true;
            }
        }
        return false;
    }

    @SuppressWarnings("ReferenceEquality") // equals would load a lazy association
    private static boolean areEqual(Type type, @Nullable Object one, @Nullable Object other,
            SessionImplementor session) {
        return one == other || (one != null && other != null && type.isEqual(one, other, session.getFactory()));
    }

    private static boolean isUnknown(@Nullable Object value) {
        return LazyPropertyInitializer.UNFETCHED_PROPERTY.equals(value);
    }

    private static boolean isDirty(@Nullable Object value) {
        return value instanceof PersistentCollection<?> collection && collection.isDirty();
    }
}
