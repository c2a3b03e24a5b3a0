package io.kay.spring.boot.transaction;

import jakarta.persistence.EntityManagerFactory;
import org.aopalliance.intercept.MethodInvocation;
import org.hibernate.Session;
import org.springframework.aop.Advisor;
import org.springframework.aop.config.AopConfigUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.annotation.Role;
import org.springframework.context.support.ApplicationObjectSupport;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.AbstractTransactionManagementConfiguration;
import org.springframework.transaction.interceptor.BeanFactoryTransactionAttributeSourceAdvisor;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

import io.kay.ActorSystem;
import io.kay.internal.engine.SystemTransactions;

/**
 * Auto-configuration for kay's {@code @Transactional} methods. It comes last, so that no other one takes kay's manager for the
 * application's.
 *
 * <p>The static beans are made before the post-processors are in place, and so take no parameters. To resolve one, Spring
 * would make each {@code FactoryBean} of the application, whose settings would then never be bound.
 */
@AutoConfiguration(afterName = "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration")
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(PlatformTransactionManager.class)
public final class KayTransactionAutoConfiguration {

    KayTransactionAutoConfiguration() {}

    @Bean(name = BeanClasses.MANAGER, defaultCandidate = false)
    @Qualifier(BeanClasses.QUALIFIER)
    KayTransactionManager kayTransactionManager(ObjectProvider<ActorSystem> system, ApplicationContext context) {
        return new KayTransactionManager(system::getObject, new Repetitions(new SpringBeans(context)));
    }

    @Bean
    AnnotationCheck kayTransactionalCheck(ConfigurableListableBeanFactory beans) {
        return new AnnotationCheck(beans);
    }

    @Bean
    RequestNames kayRequestNames(@Qualifier(BeanClasses.QUALIFIER) KayTransactionManager manager,
            ConfigurableListableBeanFactory beans, Environment environment) {
        return new RequestNames(manager::transactions, beans, environment);
    }

    @Bean
    Databases kayDatabases(ConfigurableListableBeanFactory beans) {
        return new Databases(beans);
    }

    @Bean
    ForeignTransactions kayForeignTransactions() {
        return new ForeignTransactions();
    }

    @Bean
    SmartInitializingSingleton kayTransactionalLambdas() {
        return () -> SystemTransactions.runLambdasThrough(Synchronizations::around);
    }

    @Bean
    static AdvisorExtension kayTransactionAdvisorExtension() {
        return new AdvisorExtension();
    }

    /** Teaches Spring's advisor kay's methods, so that they keep its order among the interceptors, and its rules. */
    static final class AdvisorExtension extends ApplicationObjectSupport implements BeanPostProcessor, PriorityOrdered {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof BeanFactoryTransactionAttributeSourceAdvisor advisor
                    && advisor.getAdviceBeanName() == null && advisor.getAdvice() instanceof TransactionInterceptor own
                    && !(own instanceof MethodTransactions) && own.getTransactionAttributeSource() != null) {
                advisor.setAdvice(
                        new MethodTransactions(own.getTransactionAttributeSource(), own, obtainApplicationContext()));
            } else if (bean instanceof BeanFactoryCacheOperationSourceAdvisor advisor
                    && advisor.getAdviceBeanName() == null && advisor.getAdvice() instanceof CacheInterceptor own) {
                advisor.setAdvice(new TransactionalCaching(own, obtainApplicationContext()));
            } else if (bean instanceof AbstractPlatformTransactionManager manager) {
                InnerTransactions.watch(manager);
                ForeignTransactions.watch(manager);
            }
            return bean;
        }

        @Override
        public int getOrder() {
            return LOWEST_PRECEDENCE;
        }
    }

    /** Without another manager, Spring Boot leaves all annotations without effect. Only those that may be kay's get one here. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean(value = AbstractTransactionManagementConfiguration.class, search = SearchStrategy.CURRENT)
    @Import(Proxies.class)
    static class WithoutTransactionManagement {

        WithoutTransactionManagement() {}

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor kayTransactionAdvisor() {
            return new KaysAdvisor();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static EventListeners kayTransactionalEventListeners() {
            return new EventListeners();
        }
    }

    @SuppressWarnings("serial") // it is never serialized
    static final class KaysAdvisor extends BeanFactoryTransactionAttributeSourceAdvisor
            implements ApplicationContextAware {

        @Override
        public void setApplicationContext(ApplicationContext context) {
            var kays = KaysAttributes.andPlain(((ConfigurableApplicationContext) context).getBeanFactory());
            setTransactionAttributeSource(kays);
            setAdvice(new MethodTransactions(kays, MethodInvocation::proceed, context));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Session.class)
    static class WithHibernate {

        WithHibernate() {}

        @Bean
        EntityEvents kayEntityEvents(ObjectProvider<EntityManagerFactory> factories) {
            return new EntityEvents(factories);
        }
    }

    /** Does what Spring Boot's auto-configuration of AOP does, which a test slice lacks. */
    record Proxies(Environment environment) implements ImportBeanDefinitionRegistrar {

        @Override
        public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
            if (!registry.containsBeanDefinition(AopConfigUtils.AUTO_PROXY_CREATOR_BEAN_NAME)) {
                AopConfigUtils.registerAutoProxyCreatorIfNecessary(registry);
                if (environment.getProperty("spring.aop.proxy-target-class", Boolean.class, true)) {
                    AopConfigUtils.forceAutoProxyCreatorToUseClassProxying(registry);
                }
            }
        }
    }
}
