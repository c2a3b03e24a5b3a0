package io.kay.events.listener;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;

import jakarta.persistence.EntityManagerFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

import io.kay.events.runtime.BeanMethod;
import io.kay.events.runtime.SetupException;
import io.kay.spring.boot.transaction.BeanClasses;

/**
 * What {@code @Transactional} on a listener stands for. kay begins this transaction itself, and the bean's proxy joins it.
 *
 * @param shared whether several calls may have one transaction. With JPA they may not: a persistence context that is kept
 *     shows them stale entities, and one that is cleared loses its optimistic locks
 */
record ListenerTransaction(PlatformTransactionManager manager, TransactionDefinition definition, DataSource dataSource,
        boolean shared) {

    private static final boolean JPA = isPresent("org.springframework.orm.jpa.JpaTransactionManager")
            && isPresent("jakarta.persistence.EntityManager");
    private static final String OR_REMOVE = ", or remove @Transactional and expect repeated events.";

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, ListenerTransaction.class.getClassLoader());
    }

    /** Refuses the start unless the listener's writes and its position can be one transaction. */
    static ListenerTransaction of(Listener listener, ConfigurableListableBeanFactory beans) {
        TransactionAttribute attribute = attribute(listener, beans);
        var definition = new DefaultTransactionDefinition(attribute);
        definition.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        definition.setName("kay listener " + listener.name());
        TransactionManager manager = manager(listener, attribute, beans);
        if (manager instanceof ResourceTransactionManager local) {
            if (local.getResourceFactory() instanceof DataSource dataSource) {
                return new ListenerTransaction(local, definition, single(dataSource, listener), true);
            }
            DataSource dataSource = JPA ? Jpa.dataSource(local) : null;
            if (dataSource != null) {
                if (Jpa.hasTenants(local)) {
                    throw forTenants(listener, "Hibernate's multi-tenancy");
                }
                return new ListenerTransaction(local, definition, single(dataSource, listener), false);
            }
        }
        throw listener.refusal(
                "is @Transactional with a " + ClassUtils.getUserClass(manager).getSimpleName()
                        + ", which has no DataSource where kay could store its position",
                "Name a transaction manager of JDBC or JPA in @Transactional" + OR_REMOVE);
    }

    /** kay takes the connection before any code of the application has run, which could have chosen a tenant. */
    private static DataSource single(DataSource dataSource, Listener listener) {
        for (DataSource each = dataSource; each != null;
                each = each instanceof DelegatingDataSource proxy ? proxy.getTargetDataSource() : null) {
            Class<?> type = AopProxyUtils.ultimateTargetClass(each);
            boolean ofApplication = Objects.equals(type.getProtectionDomain().getCodeSource(),
                    listener.method().type().getProtectionDomain().getCodeSource());
            if (isRouting(each) || (ofApplication && hasAdviceAroundTransaction(listener.method()))) {
                throw forTenants(listener, "the DataSource " + type.getName());
            }
        }
        return dataSource;
    }

    private static boolean isRouting(DataSource dataSource) {
        try {
            return dataSource instanceof AbstractRoutingDataSource
                    || dataSource.isWrapperFor(AbstractRoutingDataSource.class);
        } catch (SQLException | RuntimeException _) { // a wrapper need not tell what it wraps
            return false;
        }
    }

    private static boolean hasAdviceAroundTransaction(BeanMethod<?> method) {
        return method.beans().getBean(method.bean()) instanceof Advised proxy && Stream.of(proxy.getAdvisors())
                .takeWhile(advisor -> !(advisor.getAdvice() instanceof TransactionInterceptor))
                .anyMatch(advisor -> advisor instanceof PointcutAdvisor around
                        && !around.equals(ExposeInvocationInterceptor.ADVISOR)
                        && around.getPointcut().getMethodMatcher().matches(method.method(), method.type()));
    }

    private static SetupException forTenants(Listener listener, String chooser) {
        return listener.refusal(
                "is @Transactional, and " + chooser + " may choose a database for each call. kay begins the"
                        + " transaction before the call, so the listener would write to the wrong one",
                "Name the transaction manager of a single database in @Transactional. For tenants, remove @Transactional from"
                        + " the listener, call a transactional method from it, and drop repeated events by their EventId.");
    }

    private static TransactionAttribute attribute(Listener listener, ConfigurableListableBeanFactory beans) {
        var source = new AnnotationTransactionAttributeSource(false);
        source.setEmbeddedValueResolver(beans::resolveEmbeddedValue);
        TransactionAttribute attribute =
                source.getTransactionAttribute(listener.method().method(), listener.method().type());
        if (attribute == null) {
            throw listener.refusal("is inherited, so the @Transactional of its bean's class does not apply to it",
                    "Annotate the method itself with @Transactional.");
        }
        Propagation propagation = Stream.of(Propagation.values())
                .filter(known -> known.value() == attribute.getPropagationBehavior())
                .findFirst()
                .orElseThrow();
        if (propagation != Propagation.REQUIRED && propagation != Propagation.MANDATORY
                && propagation != Propagation.SUPPORTS) {
            throw listener.refusal(
                    "has the propagation " + propagation
                            + ", so its writes and its position would not be one transaction",
                    "Use the default propagation" + OR_REMOVE);
        }
        if (attribute.isReadOnly()) {
            throw listener.refusal("has a read-only transaction, in which kay cannot store its position",
                    "Annotate the method with @Transactional without readOnly" + OR_REMOVE);
        }
        return attribute;
    }

    /** The choice is that of Spring's {@code TransactionAspectSupport}, or the proxy would not join the transaction. */
    private static TransactionManager manager(Listener listener, TransactionAttribute attribute,
            ConfigurableListableBeanFactory beans) {
        try {
            String named = attribute.getQualifier();
            if (StringUtils.hasText(named)) {
                return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, named);
            }
            TransactionManager ofClass = qualifiedLike(listener.method().type(), beans);
            if (ofClass != null) {
                return ofClass;
            }
            var configurer = beans.getBeanProvider(TransactionManagementConfigurer.class).getIfAvailable();
            if (configurer == null && List.of(beans.getBeanNamesForType(TransactionManager.class))
                    .equals(List.of(BeanClasses.MANAGER)) && beans.getParentBeanFactory() == null) {
                throw new NoSuchBeanDefinitionException(TransactionManager.class); // kay's cannot store a position
            }
            return configurer != null ? configurer.annotationDrivenTransactionManager()
                    : beans.getBean(TransactionManager.class);
        } catch (NoSuchBeanDefinitionException e) {
            throw listener.refusal("is @Transactional, but its transaction manager is not found: " + e.getMessage(),
                    "Configure a DataSource, or name one of several managers in @Transactional. For a transaction of"
                            + " actors, write @Transactional(\"kay\") and expect repeated events.");
        }
    }

    private static @Nullable TransactionManager qualifiedLike(Class<?> type, ConfigurableListableBeanFactory beans) {
        String qualifier = BeanFactoryAnnotationUtils.getQualifierValue(type);
        try {
            return StringUtils.hasText(qualifier)
                    ? BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier)
                    : null;
        } catch (NoSuchBeanDefinitionException _) { // the qualifier of a class is only a hint
            return null;
        }
    }

    /** Loaded only if JPA is there. */
    private static final class Jpa {

        private Jpa() {}

        static @Nullable DataSource dataSource(ResourceTransactionManager manager) {
            return manager instanceof JpaTransactionManager jpa ? jpa.getDataSource() : null;
        }

        static boolean hasTenants(ResourceTransactionManager manager) {
            return manager.getResourceFactory() instanceof EntityManagerFactory factory
                    && Stream.of("hibernate.tenant_identifier_resolver", "hibernate.multi_tenant_connection_provider")
                            .anyMatch(factory.getProperties()::containsKey);
        }
    }
}
