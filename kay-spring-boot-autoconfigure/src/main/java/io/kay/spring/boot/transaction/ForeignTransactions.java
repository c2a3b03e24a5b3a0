package io.kay.spring.boot.transaction;

import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.kay.internal.dispatch.plain.OutsideCalls;

/** Lets a transaction of another manager only read actors, as its rollback could not undo a change. Any thread. */
final class ForeignTransactions implements SmartInitializingSingleton, OutsideCalls.Rule {

    private static final String AFTER_COMMIT = "invokeAfterCommit";
    private static final Set<String> AROUND_TRANSACTIONS =
            Set.of("org.springframework.transaction.interceptor.TransactionAspectSupport",
                    "org.springframework.transaction.support.TransactionTemplate");

    @Override
    public void afterSingletonsInstantiated() {
        OutsideCalls.follow(this);
    }

    /**
     * A transaction that has ended takes no synchronizations. That of a {@code @KayListener} is repeated until it succeeds,
     * which its author knows. The messages of kay-events only report on a task.
     */
    @Override
    public @Nullable String whyOnlyReads(@Nullable Object message) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return null;
        }
        String name = Objects.requireNonNullElse(TransactionSynchronizationManager.getCurrentTransactionName(),
                "a TransactionTemplate");
        if (name.startsWith(Synchronizations.PREFIX)
                || (message != null && message.getClass().getName().startsWith("io.kay.events.")) || isAfterCommit()) {
            return null;
        }
        return "the transaction of " + name + " has another manager than kay's, and could not take that back. For one"
                + " transaction of actors, write @Transactional(\"kay\") there. To change an actor together with SQL, use"
                + " TransactionalSender. Or do it after the commit, in a @TransactionalEventListener; or by itself, in a"
                + " method with @Transactional(propagation = NOT_SUPPORTED)";
    }

    /** Spring marks a transaction as active while it calls {@code afterCommit}, which may also begin another one. */
    private static boolean isAfterCommit() {
        return StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> !AROUND_TRANSACTIONS.contains(frame.getClassName()))
                        .anyMatch(frame -> frame.getMethodName().equals(AFTER_COMMIT)));
    }
}
