package io.kay.spring.boot.transaction;

import static org.springframework.transaction.support.TransactionSynchronizationManager.clearSynchronization;
import static org.springframework.transaction.support.TransactionSynchronizationManager.getCurrentTransactionIsolationLevel;
import static org.springframework.transaction.support.TransactionSynchronizationManager.getCurrentTransactionName;
import static org.springframework.transaction.support.TransactionSynchronizationManager.getSynchronizations;
import static org.springframework.transaction.support.TransactionSynchronizationManager.initSynchronization;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isActualTransactionActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isCurrentTransactionReadOnly;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isSynchronizationActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;
import static org.springframework.transaction.support.TransactionSynchronizationManager.setActualTransactionActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.setCurrentTransactionIsolationLevel;
import static org.springframework.transaction.support.TransactionSynchronizationManager.setCurrentTransactionName;
import static org.springframework.transaction.support.TransactionSynchronizationManager.setCurrentTransactionReadOnly;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ClassUtils;

import io.kay.internal.dispatch.plain.OpenTransaction;

/**
 * Spring's callbacks for one attempt, such as those of {@code @TransactionalEventListener}. They are bound to the thread
 * while its method, its lambda or they themselves run, and are kept here in between. So the attempt holds no JDBC connection
 * during the commit. The attempt's thread only.
 */
final class Synchronizations implements OpenTransaction.Listener {

    /** Begins the name of each transaction that kay has begun, also for a listener's SQL. */
    static final String PREFIX = "kay ";

    private static final boolean JDBC = isPresent("org.springframework.jdbc.datasource.ConnectionHolder");
    private static final boolean HIBERNATE =
            JDBC && isPresent("org.hibernate.Session") && isPresent("org.springframework.orm.jpa.EntityManagerHolder");
    private static final String OF_EVENTS = TransactionalEventListener.class.getPackageName();
    private static final String OF_CACHES = "org.springframework.cache.";
    private static final String OF_JPA = "org.springframework.orm.jpa.EntityManagerFactoryUtils";
    /** Unlike Spring's own marks, it stays while a transaction of another manager runs within kay's. */
    private static final ThreadLocal<@Nullable Synchronizations> CURRENT = new ThreadLocal<>();

    /** Null without Hibernate. */
    final @Nullable Entities entities;
    final StandIns standIns = new StandIns();

    /** Null without Spring's JDBC. */
    private final @Nullable ReadingConnections connections;
    private final String origin;
    private final String name;
    private final boolean readOnly;
    private final Inputs inputs;
    private final List<TransactionSynchronization> kept = new ArrayList<>();
    /** In the order of their use, as a manager may make a new decorator of one cache for each call. */
    private final Map<Cache, PendingCache> caches = new LinkedHashMap<>(0);
    private int bindings;
    private boolean ended;

    /** What Spring knows of a thread's transaction. The callbacks are null if it takes none. */
    private record Binding(@Nullable List<TransactionSynchronization> callbacks, @Nullable String name,
            boolean readOnly, @Nullable Integer isolation, boolean active) {

        static Binding suspend() {
            List<TransactionSynchronization> callbacks = null;
            if (isSynchronizationActive()) {
                callbacks = getSynchronizations();
                callbacks.forEach(TransactionSynchronization::suspend);
                clearSynchronization();
            }
            return new Binding(callbacks, getCurrentTransactionName(), isCurrentTransactionReadOnly(),
                    getCurrentTransactionIsolationLevel(), isActualTransactionActive());
        }

        void resume() {
            setCurrentTransactionName(name);
            setCurrentTransactionReadOnly(readOnly);
            setCurrentTransactionIsolationLevel(isolation);
            setActualTransactionActive(active);
            if (callbacks != null) {
                initSynchronization();
                for (TransactionSynchronization callback : callbacks) {
                    callback.resume();
                    registerSynchronization(callback);
                }
            }
        }
    }

    private Synchronizations(OpenTransaction attempt, String origin, Inputs inputs) {
        this.origin = origin;
        this.name = PREFIX + origin;
        this.readOnly = attempt.isReadOnly();
        this.inputs = inputs;
        this.connections = JDBC ? new ReadingConnections(origin, standIns) : null;
        this.entities = HIBERNATE && connections != null ? new Entities(origin, connections) : null;
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, Synchronizations.class.getClassLoader());
    }

    /** The outermost method or lambda comes first, so its name and inputs count. */
    static Synchronizations of(OpenTransaction attempt, String name, Inputs inputs) {
        if (attempt.listener() instanceof Synchronizations known) {
            return known;
        }
        Synchronizations first = new Synchronizations(attempt, name, inputs);
        attempt.listen(first);
        return first;
    }

    /** Gives the runs of a lambda of {@code Transactions} what those of a method have. */
    static <R extends @Nullable Object> Supplier<R> around(Object lambda, Supplier<R> calls) {
        Inputs inputs = OpenTransaction.current() == null ? Inputs.ofLambda(lambda) : Inputs.NESTED;
        return () -> of(Objects.requireNonNull(OpenTransaction.current()), "a lambda of Transactions", inputs)
                .bound(calls);
    }

    /** Those of the attempt whose code or callbacks the thread runs; null if there is none. */
    static @Nullable Synchronizations current() {
        return CURRENT.get();
    }

    /** The outermost method or lambda, for messages. */
    String origin() {
        return origin;
    }

    Cache pending(Cache cache, CacheErrorHandler errors) {
        return caches.computeIfAbsent(cache, _ -> new PendingCache(cache, errors));
    }

    boolean hasEnded() {
        return ended;
    }

    /** Runs code that finds this transaction in Spring's {@code TransactionSynchronizationManager}. */
    <R extends @Nullable Object> R bound(Supplier<R> code) {
        if (bindings > 0 && name.equals(getCurrentTransactionName())) {
            return code.get();
        }
        Binding outer = Binding.suspend();
        Synchronizations around = CURRENT.get();
        CURRENT.set(this);
        bindings++;
        int standInsAround = standIns.count();
        try {
            Binding own = new Binding(List.copyOf(kept), name, readOnly, null, true);
            kept.clear();
            own.resume();
            if (ended) {
                bindThoseWithSettings();
            } else {
                bindStandIns();
            }
            return code.get();
        } finally {
            bindings--;
            CURRENT.set(around);
            try {
                standIns.unbindFrom(standInsAround);
                kept.addAll(0, Objects.requireNonNullElse(Binding.suspend().callbacks, List.of()));
            } finally {
                if (isSynchronizationActive()) { // a callback has thrown
                    clearSynchronization();
                }
                outer.resume();
            }
        }
    }

    private void bindStandIns() {
        if (connections != null) {
            connections.bindAll(entities == null ? List.of() : Entities.dataSources());
        }
        if (entities != null && entities.bindAll(standIns)) {
            registerSynchronization(entities);
        }
    }

    /** In Spring, the callbacks of a commit still have its connection, with the tenant that the transaction has named. */
    private void bindThoseWithSettings() {
        if (connections != null) {
            connections.bindThoseWithSettings();
        }
        if (entities != null) {
            entities.bindThoseWithSettings(standIns);
        }
    }

    @Override
    public void beforeCommit() {
        trigger(() -> {
            TransactionSynchronizationUtils.triggerBeforeCommit(readOnly);
            requireWatchedJpa();
        });
        standIns.check();
        if (standIns.isRollbackOnly()) {
            throw new UnexpectedRollbackException(
                    origin + " is rolled back, as a transactional method within it has thrown"
                            + " or asked for that. Let the exception pass, or name it in noRollbackFor there");
        } else if (entities != null && !readOnly) {
            entities.requireUnchanged();
        }
    }

    /** Spring registers a callback for each {@code EntityManager} that it opens. Only Hibernate's can be watched. */
    private void requireWatchedJpa() {
        if (!readOnly
                && getSynchronizations().stream().anyMatch(callback -> callback.getClass().getName().startsWith(OF_JPA))
                && (entities == null || !entities.hasSession())) {
            throw new IllegalTransactionStateException(
                    "JPA is used in " + origin + ", but kay's transaction would write no"
                            + " entity, and sees changes only with Hibernate. Use the EntityManager in a method with"
                            + " @Transactional(propagation = REQUIRES_NEW)");
        }
    }

    @Override
    public void beforeRepetition() {
        inputs.requireRepeatable();
    }

    @Override
    public void ended(OpenTransaction.End end) {
        ended = true;
        try {
            if (connections != null) {
                connections.ended(end);
            }
            if (entities != null) {
                entities.ended(end == OpenTransaction.End.COMMITTED);
            }
            caches.values().forEach(cache -> cache.end(end));
        } finally {
            try {
                complete(end);
            } finally {
                if (entities != null) {
                    entities.close();
                }
            }
        }
    }

    /**
     * A run that is repeated is no rollback of the transaction, so its events are dropped. Other callbacks must release
     * their resources, and hear that the outcome is not known.
     */
    private void complete(OpenTransaction.End end) {
        if (end == OpenTransaction.End.REPEATED) {
            kept.removeIf(callback -> callback.getClass().getPackageName().equals(OF_EVENTS));
        }
        int status = switch (end) {
            case COMMITTED -> TransactionSynchronization.STATUS_COMMITTED;
            case ROLLED_BACK -> TransactionSynchronization.STATUS_ROLLED_BACK;
            case REPEATED, UNKNOWN -> TransactionSynchronization.STATUS_UNKNOWN;
        };
        trigger(() -> {
            try {
                // This comes late, because resources release themselves here, and cannot be suspended afterwards.
                TransactionSynchronizationUtils.triggerBeforeCompletion();
                if (end == OpenTransaction.End.COMMITTED) {
                    getSynchronizations().forEach(Synchronizations::afterCommit);
                }
            } finally {
                List<TransactionSynchronization> all = getSynchronizations();
                clearSynchronization();
                TransactionSynchronizationUtils.invokeAfterCompletion(all, status);
            }
        });
    }

    /** As in Spring, the caller gets what a callback throws, unless that is a cache which has waited for the commit. */
    private static void afterCommit(TransactionSynchronization callback) {
        try {
            callback.afterCommit();
        } catch (RuntimeException e) {
            if (!callback.getClass().getName().startsWith(OF_CACHES)) {
                throw e;
            }
            PendingCache.logFailure("A cache", e);
        }
    }

    private void trigger(Runnable callbacks) {
        if (!kept.isEmpty()) {
            var _ = bound(() -> {
                callbacks.run();
                return true;
            });
        }
    }
}
