package io.kay.spring.boot.transaction;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.AbstractTransactionStatus;

import io.kay.internal.dispatch.plain.OpenTransaction;

/** The status of one run of a transactional method or callback. Its thread only. */
final class Scope extends AbstractTransactionStatus {

    private final String name;
    private final @Nullable OpenTransaction transaction;
    private final boolean outermost;
    /** Whether the rollback rules have let the exception pass that ends this run. */
    boolean commitsDespiteException;

    Scope(String name, @Nullable OpenTransaction transaction, boolean outermost) {
        this.name = name;
        this.transaction = transaction;
        this.outermost = outermost;
    }

    @Override
    public String getTransactionName() {
        return name;
    }

    @Override
    public boolean hasTransaction() {
        return transaction != null;
    }

    @Override
    public boolean isNewTransaction() {
        return outermost;
    }

    @Override
    public boolean isReadOnly() {
        return transaction != null && transaction.isReadOnly();
    }

    @Override
    public boolean isGlobalRollbackOnly() {
        return transaction != null && transaction.isRollbackOnly();
    }
}
