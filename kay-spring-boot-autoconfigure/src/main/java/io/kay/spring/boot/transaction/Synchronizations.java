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
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

import io.kay.plain.OpenTransaction;

/**
 * Spring's callbacks for one attempt, such as those of {@code @TransactionalEventListener}. The attempt may be that of a
 * lambda, which outlasts the methods that it calls. So the callbacks are bound to the thread only while such a method
 * runs, and are kept here in between. The attempt's thread only.
 */
final class Synchronizations implements OpenTransaction.Listener {

    /** Begins the name of each transaction that kay has begun, also for a listener's SQL. */
    static final String PREFIX = "kay ";

    private final String name;
    private final boolean readOnly;
    private final @Nullable String foreign = ForeignTransactions.current();
    private final List<TransactionSynchronization> kept = new ArrayList<>();
    private int bindings;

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

    private Synchronizations(String name, boolean readOnly) {
        this.name = PREFIX + name;
        this.readOnly = readOnly;
    }

    static Synchronizations of(OpenTransaction attempt, String name) {
        if (attempt.listener() instanceof Synchronizations known) {
            return known;
        }
        Synchronizations first = new Synchronizations(name, attempt.isReadOnly());
        attempt.listen(first);
        return first;
    }

    /** The name of another manager's transaction around this one; null if there is none. */
    @Nullable
    String foreign() {
        return foreign;
    }

    /** Runs code that finds this transaction in Spring's {@code TransactionSynchronizationManager}. */
    <R extends @Nullable Object> R bound(Supplier<R> code) {
        if (bindings > 0 && name.equals(getCurrentTransactionName())) {
            return code.get();
        }
        Binding outer = Binding.suspend();
        bindings++;
        try {
            Binding own = new Binding(List.copyOf(kept), name, readOnly, null, true);
            kept.clear();
            own.resume();
            return code.get();
        } finally {
            bindings--;
            try {
                kept.addAll(0, Objects.requireNonNullElse(Binding.suspend().callbacks, List.of()));
            } finally {
                if (isSynchronizationActive()) { // a callback has thrown
                    clearSynchronization();
                }
                outer.resume();
            }
        }
    }

    @Override
    public void beforeCommit() {
        trigger(() -> TransactionSynchronizationUtils.triggerBeforeCommit(readOnly));
    }

    @Override
    public void ended(OpenTransaction.End end) {
        int status = switch (end) {
            case COMMITTED -> TransactionSynchronization.STATUS_COMMITTED;
            case ROLLED_BACK, REPEATED -> TransactionSynchronization.STATUS_ROLLED_BACK;
            case UNKNOWN -> TransactionSynchronization.STATUS_UNKNOWN;
        };
        trigger(() -> {
            try {
                // This comes late, because resources release themselves here, and cannot be suspended afterwards.
                TransactionSynchronizationUtils.triggerBeforeCompletion();
                if (end == OpenTransaction.End.COMMITTED) {
                    TransactionSynchronizationUtils.triggerAfterCommit();
                }
            } finally {
                List<TransactionSynchronization> all = getSynchronizations();
                clearSynchronization();
                TransactionSynchronizationUtils.invokeAfterCompletion(all, status);
            }
        });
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
