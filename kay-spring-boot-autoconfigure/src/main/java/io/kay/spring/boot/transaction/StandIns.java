package io.kay.spring.boot.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The connections and JPA sessions that only read, and are bound to the thread while the code of one run executes. To
 * Spring's managers they look like an open transaction. So a plain {@code @Transactional} joins them, and only
 * {@code REQUIRES_NEW} and {@code NOT_SUPPORTED} suspend them. The run's thread only.
 */
final class StandIns {

    private final Deque<Bound> bound = new ArrayDeque<>(2);
    private final List<Runnable> checks = new ArrayList<>(0);
    private boolean rollbackOnly;

    private record Bound(Object key, ResourceHolderSupport holder, @Nullable Object displaced, Runnable release) {}

    void bind(Object key, ResourceHolderSupport holder, Runnable release) {
        bound.push(new Bound(key, holder, TransactionSynchronizationManager.unbindResourceIfPossible(key), release));
        TransactionSynchronizationManager.bindResource(key, holder);
    }

    /** Adds what throws if the run must not commit. Spring would swallow that at the release of a connection. */
    void checkBeforeCommit(Runnable check) {
        checks.add(check);
    }

    void check() {
        checks.forEach(Runnable::run);
    }

    int count() {
        return bound.size();
    }

    /** Takes back those that were bound since there were so many. */
    void unbindFrom(int count) {
        while (bound.size() > count) {
            Bound last = bound.pop();
            rollbackOnly |= last.holder.isRollbackOnly();
            TransactionSynchronizationManager.unbindResourceIfPossible(last.key);
            if (last.displaced != null) {
                TransactionSynchronizationManager.bindResource(last.key, last.displaced);
            }
            last.release.run();
        }
    }

    @SuppressWarnings("ReferenceEquality") // keys may be proxies
    boolean has(Object key) {
        return bound.stream().anyMatch(each -> each.key == key);
    }

    /** Whether a method that has joined one of them has asked for a rollback. */
    boolean isRollbackOnly() {
        return rollbackOnly;
    }
}
