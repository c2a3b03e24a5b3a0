package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.MethodClassKey;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.MethodRollbackEvent;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.function.SingletonSupplier;

import io.kay.internal.dispatch.plain.OpenTransaction;

/**
 * Takes the place of Spring's interceptor for the methods that are {@linkplain KaysAttributes kay's}, and leaves all others to
 * it. Spring's own cannot repeat a method: the second run would skip the interceptors within, and end with the checked
 * exception of the first. So each attempt passes a fresh copy of the invocation through Spring's usual code, which
 * applies the rollback rules. Any thread.
 */
@SuppressWarnings("serial") // it is never serialized
final class MethodTransactions extends TransactionInterceptor {

    private static final ScopedValue<Scope> SCOPE = ScopedValue.newInstance();

    /** Only notes what Spring's code decides. {@link KayTransactionManager} acts on it. */
    private static final PlatformTransactionManager DECISIONS = new PlatformTransactionManager() {

        @Override
        public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
            return SCOPE.get();
        }

        @Override
        public void commit(TransactionStatus status) {
            ((Scope) status).commitsDespiteException = true;
        }

        @Override
        public void rollback(TransactionStatus status) {
            status.setRollbackOnly();
        }
    };

    private final KaysAttributes attributes;
    private final MethodInterceptor others;
    private final ConfigurableListableBeanFactory beans;
    private final Supplier<KayTransactionManager> manager;
    private final Supplier<RequestNames> requestNames;
    private final Map<MethodClassKey, Optional<TransactionalMethod>> methods = new ConcurrentHashMap<>();

    MethodTransactions(TransactionAttributeSource attributes, MethodInterceptor others, ApplicationContext context) {
        this.others = others;
        this.beans = ((ConfigurableApplicationContext) context).getBeanFactory();
        this.attributes = new KaysAttributes(attributes, beans);
        this.manager = SingletonSupplier.of(() -> context.getBean(BeanClasses.MANAGER, KayTransactionManager.class));
        this.requestNames = SingletonSupplier.of(() -> context.getBean(RequestNames.class));
        setTransactionAttributeSource(attributes);
        setApplicationEventPublisher(event -> {
            OpenTransaction open = OpenTransaction.current();
            if (!(event instanceof MethodRollbackEvent && open != null && open.hasSetback())) {
                context.publishEvent(event);
            }
        });
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        Method called = invocation.getMethod();
        Object bean = invocation.getThis();
        Class<?> type = bean == null ? called.getDeclaringClass() : AopUtils.getTargetClass(bean);
        TransactionalMethod method = methods
                .computeIfAbsent(new MethodClassKey(called, type),
                        _ -> TransactionalMethod.of(called, type, attributes, beans))
                .orElse(null);
        if (method == null) {
            return isByItself(called, type) ? InnerTransactions.byItself(others, invocation)
                    : others.invoke(invocation);
        }
        return manager.get()
                .run(method.attribute(), method.name(),
                        () -> manager.get().repetitions.ofMethod(method, type, (ProxyMethodInvocation) invocation),
                        scope -> method.once(invocation.getArguments(), requestNames.get(),
                                () -> proceed((ProxyMethodInvocation) invocation, scope)));
    }

    /** Whether a method of another manager is called within kay's transaction, and says that it is no part of that. */
    private boolean isByItself(Method called, Class<?> type) {
        TransactionAttribute attribute = Synchronizations.current() == null ? null
                : Objects.requireNonNull(getTransactionAttributeSource()).getTransactionAttribute(called, type);
        return attribute != null
                && (attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                        || attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
    }

    private @Nullable Object proceed(ProxyMethodInvocation invocation, Scope scope) {
        try {
            Object result = ScopedValue.where(SCOPE, scope).call(() -> super.invoke(invocation.invocableClone()));
            scope.commitsDespiteException = false; // the rules do not cover a failure to keep the answer
            return result;
        } catch (Throwable thrown) { // any of them: the proxy's caller gets it as it is
            throw KayTransactionManager.unchecked(thrown);
        }
    }

    @Override
    protected TransactionManager determineTransactionManager(@Nullable TransactionAttribute attribute,
            @Nullable Class<?> targetClass) {
        return DECISIONS;
    }
}
