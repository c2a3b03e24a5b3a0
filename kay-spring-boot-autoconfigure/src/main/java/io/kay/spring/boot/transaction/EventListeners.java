package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.transaction.annotation.RestrictedTransactionalEventListenerFactory;
import org.springframework.transaction.event.TransactionalApplicationListenerMethodAdapter;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Makes {@code @TransactionalEventListener} work where Spring's transaction management is off, as without a DataSource.
 * Spring then calls such a listener at once, and applications rely on that for methods whose {@code @Transactional} has
 * no manager. So an event from outside any transaction is dropped, as with a DataSource, only if all transactional
 * methods are kay's.
 */
final class EventListeners extends RestrictedTransactionalEventListenerFactory implements BeanFactoryAware {

    private Supplier<Boolean> allAreKays = () -> false;

    @Override
    public void setBeanFactory(BeanFactory factory) {
        var beans = (ConfigurableListableBeanFactory) factory;
        var kays = KaysAttributes.ofAnnotations(beans);
        this.allAreKays = SingletonSupplier
                .of(() -> hasMethod(beans, kays::hasTransactionAttribute) && !hasMethod(beans, kays::isOfAnother));
    }

    private static boolean hasMethod(ConfigurableListableBeanFactory beans, BiPredicate<Method, Class<?>> wanted) {
        return BeanClasses.of(beans)
                .stream()
                .anyMatch(type -> BeanClasses.methods(type).stream().anyMatch(method -> wanted.test(method, type)));
    }

    @Override
    public ApplicationListener<?> createApplicationListener(String bean, Class<?> type, Method method) {
        if (allAreKays.get() || BeanClasses.isTransactionOfKay(method)) {
            return super.createApplicationListener(bean, type, method);
        }
        return new TransactionalApplicationListenerMethodAdapter(bean, type, method) {

            @Override
            public void onApplicationEvent(ApplicationEvent event) {
                if (TransactionSynchronizationManager.isActualTransactionActive()
                        && TransactionSynchronizationManager.isSynchronizationActive()) {
                    super.onApplicationEvent(event);
                } else {
                    processEvent(event);
                }
            }
        };
    }
}
