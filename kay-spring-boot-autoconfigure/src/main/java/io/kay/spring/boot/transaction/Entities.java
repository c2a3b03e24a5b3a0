package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import jakarta.persistence.EntityManager;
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
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

import io.kay.guard.PlaceWarnings;

/**
 * The JPA entities that one run of a transaction has met. Spring delivers transactional events only where a transaction
 * is marked as active. JPA takes that mark for a transaction of its own: it accepts changes that nobody will flush, and
 * keeps what it has read. This class refuses or reports those changes, and reads again. The run's thread only.
 */
final class Entities {

    private static final String WAY_OUT = "Read and change the entity in one method with a plain @Transactional, or"
            + " save it by a repository. That is not undone with kay's transaction, and is repeated with it; to tie the"
            + " two together, use events or TransactionalSender";

    private final String origin;
    private final IdentityHashMap<Object, State> states = new IdentityHashMap<>(2);
    /** The sessions that have loaded an entity without a transaction of JPA. */
    private final Set<SessionImplementor> readers = new LinkedHashSet<>(2);

    /**
     * An entity as it was last read or written.
     *
     * @param inherited whether that was before the run, so that it may have had changes already
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record State(SessionImplementor session, EntityPersister persister, @Nullable Object[] values,
            boolean inherited) {}

    Entities(String origin) {
        this.origin = origin;
    }

    /** Returns a callback for each session that the thread has open without a transaction, as by open-in-view. */
    List<TransactionSynchronization> adoptOpenSessions() {
        List<TransactionSynchronization> callbacks = new ArrayList<>(0);
        sessionsOfThread().forEach((session, holder) -> {
            if (!holder.isSynchronizedWithTransaction() && !session.isTransactionInProgress()) {
                rememberAll(session, true);
                callbacks.add(new OpenSession(session, holder));
            }
        });
        return callbacks;
    }

    /**
     * Keeps a session usable by the transactions of JPA within kay's. Spring would mark it as synchronized at its first
     * use, and then give each of them another one, whose writes would leave this one stale.
     */
    private final class OpenSession implements TransactionSynchronization {

        private final SessionImplementor session;
        private final ResourceHolderSupport holder;

        OpenSession(SessionImplementor session, ResourceHolderSupport holder) {
            this.session = session;
            this.holder = holder;
        }

        @Override
        public void resume() {
            holder.setSynchronizedWithTransaction(true);
        }

        @Override
        public void suspend() {
            holder.setSynchronizedWithTransaction(false);
        }

        /** Neither a repetition nor a later flush may find the changes of a run that is undone. */
        @Override
        public void afterCompletion(int status) {
            suspend();
            if (status != STATUS_COMMITTED && hasChanges(session)) {
                session.clear();
            }
        }
    }

    /** The sessions behind Spring's shared {@code EntityManager}s. The class of their holders is in spring-orm. */
    private static Map<SessionImplementor, ResourceHolderSupport> sessionsOfThread() {
        Map<SessionImplementor, ResourceHolderSupport> sessions = new HashMap<>();
        TransactionSynchronizationManager.getResourceMap().values().forEach(resource -> {
            Method getter = ReflectionUtils.findMethod(resource.getClass(), "getEntityManager");
            try {
                if (getter != null && resource instanceof ResourceHolderSupport holder
                        && ReflectionUtils.invokeMethod(getter, holder) instanceof EntityManager bound && bound.isOpen()
                        && bound.getDelegate() instanceof SessionImplementor session) {
                    sessions.put(session, holder);
                }
            } catch (IllegalStateException _) {
                // It holds only a stateless session.
            }
        });
        return sessions;
    }

    /** Whether a shared {@code EntityManager} of this thread is Hibernate's. */
    boolean hasSession() {
        return !sessionsOfThread().isEmpty();
    }

    /** Refuses what Spring would refuse without kay's transaction. */
    void requireTransaction(SessionImplementor session, String operation) {
        if (!session.isTransactionInProgress() && sessionsOfThread().containsKey(session)) {
            throw new TransactionRequiredException("EntityManager." + operation + " needs a transaction of JPA, and "
                    + origin + " has only kay's, which would never write the entity. " + WAY_OUT);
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
                    List.copyOf(readers)
                            .stream()
                            .filter(SessionImplementor::isOpen)
                            .forEach(reader -> keys.forEach(key -> refresh(reader, key)));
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
    void warnOfChanges(PlaceWarnings warnings) {
        states.forEach((entity, state) -> {
            if (!state.session.isTransactionInProgress() && isChanged(entity, state)) {
                String name = state.persister.getEntityName();
                warnings.warn(name, () -> "The JPA entity " + name + " was changed in " + origin + ", but kay's"
                        + " transaction does not write it. " + WAY_OUT);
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
