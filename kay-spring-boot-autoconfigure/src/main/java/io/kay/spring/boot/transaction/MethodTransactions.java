package io.kay.spring.boot.transaction;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.MethodRollbackEvent;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.util.function.SingletonSupplier;

import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.spring.boot.transaction.ManagerChoice.Owner;
import io.kay.spring.boot.transaction.ManagerChoice.Plan;
import io.kay.spring.boot.transaction.ManagerChoice.WhenOpen;

/**
 * Takes the place of Spring's interceptor for the methods that are {@linkplain ManagerChoice kay's}, and leaves all others to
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

    /** Puts an interceptor between the other manager's transaction and the method. */
    private record Around(MethodInvocation call, MethodInterceptor inner) implements MethodInvocation {

        @Override
        public @Nullable Object proceed() throws Throwable { return inner.invoke(call); }

        @Override
        public Method getMethod() { return call.getMethod(); }

        @Override
        public @Nullable Object[] getArguments() { return call.getArguments(); }

        @Override
        public @Nullable Object getThis() { return call.getThis(); }

        @Override
        public AccessibleObject getStaticPart() { return call.getStaticPart(); }
    }

    private final ManagerChoice choice;
    private final MethodInterceptor others;
    private final Supplier<KayTransactionManager> manager;
    private final Supplier<RequestNames> requestNames;

    MethodTransactions(TransactionAttributeSource attributes, MethodInterceptor others, ApplicationContext context) {
        this.others = others;
        this.choice = new ManagerChoice(attributes, ((ConfigurableApplicationContext) context).getBeanFactory());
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
        Plan plan = choice.of(called, type);
        if (plan == null) {
            return others.invoke(invocation);
        }
        TransactionalMethod method = plan.method();
        return switch (ownerNow(plan)) {
            case KAY -> runInKay(method, method.attribute(), type, invocation);
            case BOTH -> runInOther(method, new Around(invocation, _ -> {
                var inner = new DefaultTransactionDefinition(method.attribute());
                inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRED);
                return runInKay(method, inner, type, invocation);
            }));
            case OTHER -> runInOther(method, new Around(invocation, body -> ForeignTransactions.run(method, body)));
            case NONE -> runInOther(method, invocation);
        };
    }

    /** A method that names no manager joins the transaction that is open, of whichever manager, as it does in Spring. */
    private static Owner ownerNow(Plan plan) {
        if (plan.whenOpen() == WhenOpen.SAME) {
            return plan.owner();
        }
        Synchronizations kays = Synchronizations.current();
        boolean either = plan.whenOpen() == WhenOpen.JOINS_EITHER;
        if (kays != null && !kays.hasEnded()) {
            return either || plan.owner() == Owner.KAY ? Owner.KAY : Owner.OTHER;
        } else if (plan.owner() != Owner.OTHER && ForeignTransactions.current() != null) {
            return either ? Owner.BOTH : Owner.OTHER;
        }
        return plan.owner();
    }

    private @Nullable Object runInKay(TransactionalMethod method, TransactionDefinition definition, Class<?> type,
            MethodInvocation invocation) {
        return manager.get()
                .run(definition, method.name(),
                        () -> manager.get().repetitions.ofMethod(method, type, (ProxyMethodInvocation) invocation),
                        scope -> method.once(invocation.getArguments(), requestNames.get(),
                                () -> proceed((ProxyMethodInvocation) invocation, scope)));
    }

    /** Within kay's transaction, a method of another manager may write if it says that it is no part of that. */
    private @Nullable Object runInOther(TransactionalMethod method, MethodInvocation invocation) throws Throwable {
        int propagation = method.attribute().getPropagationBehavior();
        return Synchronizations.current() != null && (propagation == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                || propagation == TransactionDefinition.PROPAGATION_NOT_SUPPORTED)
                        ? InnerTransactions.byItself(others, invocation)
                        : others.invoke(invocation);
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
