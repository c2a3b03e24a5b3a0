package io.kay.spring.boot.transaction;

import java.util.ArrayList;
import java.util.List;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Refuses a transaction that may write, if it begins within kay's and its manager has no {@linkplain StandIns stand-in}
 * to join, as that of JTA or MongoDB. A listener is not told the propagation, so only an annotation can allow it. Any
 * thread.
 */
record InnerTransactions(ConfigurableTransactionManager manager) implements TransactionExecutionListener {

    private static final ScopedValue<Boolean> BY_ITSELF = ScopedValue.newInstance();

    static void watch(ConfigurableTransactionManager manager) {
        addListener(manager, new InnerTransactions(manager));
    }

    /** The manager's own list may be one that cannot change. */
    static void addListener(ConfigurableTransactionManager manager, TransactionExecutionListener listener) {
        List<TransactionExecutionListener> all = new ArrayList<>(manager.getTransactionExecutionListeners());
        all.add(listener);
        manager.setTransactionExecutionListeners(all);
    }

    /** Runs a method whose propagation says that it is no part of the transaction around it. */
    static @Nullable Object byItself(MethodInterceptor interceptor, MethodInvocation invocation) throws Throwable {
        return ScopedValue.where(BY_ITSELF, true).call(() -> interceptor.invoke(invocation));
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        Synchronizations run = Synchronizations.current();
        if (run != null && !run.hasEnded() && !transaction.isReadOnly() && !BY_ITSELF.isBound()
                && !(manager instanceof ResourceTransactionManager local
                        && run.standIns.has(local.getResourceFactory()))) {
            throw new IllegalTransactionStateException("A transaction of the "
                    + ClassUtils.getUserClass(manager).getSimpleName() + " may write, but kay's transaction of "
                    + run.origin() + " around it could not take that back. If it only reads, write readOnly = true. "
                    + Databases.WAYS_OUT);
        }
    }
}
