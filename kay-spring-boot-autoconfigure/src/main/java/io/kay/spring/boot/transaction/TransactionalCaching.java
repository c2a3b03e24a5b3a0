package io.kay.spring.boot.transaction;

import java.util.Collection;
import java.util.Objects;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

import io.kay.internal.dispatch.plain.OpenTransaction;

/**
 * Stands before Spring's interceptor for caches. Within a transaction of kay, a copy of that interceptor works on
 * {@link PendingCache}s. Any thread.
 */
final class TransactionalCaching implements MethodInterceptor {

    private final CacheInterceptor usual;
    /** Made late, as Spring's interceptor finds its caches only when all beans exist. */
    private final Supplier<CacheInterceptor> pending;

    @SuppressWarnings("serial") // it is never serialized
    private static final class Pending extends CacheInterceptor {

        @Override
        protected Collection<? extends Cache> getCaches(CacheOperationInvocationContext<CacheOperation> context,
                CacheResolver resolver) {
            Synchronizations run = Objects.requireNonNull(Synchronizations.current());
            return super.getCaches(context, resolver).stream()
                    .map(cache -> run.pending(cache, getErrorHandler()))
                    .toList();
        }
    }

    TransactionalCaching(CacheInterceptor usual, BeanFactory beans) {
        this.usual = usual;
        this.pending = SingletonSupplier.of(() -> {
            requireNoSubclass(usual);
            var copy = new Pending();
            copy.configure(usual::getErrorHandler, usual::getKeyGenerator, usual::getCacheResolver, null);
            copy.setCacheOperationSource(usual.getCacheOperationSource());
            copy.setBeanFactory(beans);
            copy.afterSingletonsInstantiated();
            return copy;
        });
    }

    private static void requireNoSubclass(CacheInterceptor usual) {
        Class<?> type = ClassUtils.getUserClass(usual);
        if (type != CacheInterceptor.class) {
            throw new IllegalTransactionStateException("A cached method is called within kay's transaction, which holds"
                    + " its values back until the commit, and so would pass by " + type.getName() + ". Move that code"
                    + " into a CacheErrorHandler, a KeyGenerator or a Cache that wraps yours, or call the method before"
                    + " or after the transaction");
        }
    }

    @Override
    @SuppressWarnings("NullAway") // the interface lacks the annotation, but a method may return null
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        Synchronizations run = Synchronizations.current();
        // While the run waits, the test kit runs listeners on its thread, which are no part of it.
        boolean within = run != null && !run.hasEnded() && OpenTransaction.current() != null;
        return (within ? pending.get() : usual).invoke(invocation);
    }
}
