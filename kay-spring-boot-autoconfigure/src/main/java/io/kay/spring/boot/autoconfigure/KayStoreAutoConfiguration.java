package io.kay.spring.boot.autoconfigure;

import javax.sql.DataSource;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DelegatingDataSource;

import io.kay.SnapshotException;
import io.kay.api.Internal;
import io.kay.jdbc.JdbcStore;
import io.kay.remote.DomainStore;

/** Auto-configuration for state in PostgreSQL. It backs off if the application defines a store. */
@AutoConfiguration
@ConditionalOnProperty(name = "kay.store.type", havingValue = "jdbc")
@EnableConfigurationProperties(KayProperties.class)
@Internal
public final class KayStoreAutoConfiguration {

    static final String CONNECTIONS = "kayStoreConnections";
    static final String MISSING = "kayMissingStore";

    KayStoreAutoConfiguration() {}

    @Bean(MISSING)
    @ConditionalOnMissingBean
    @SuppressWarnings("DoNotCallSuggester") // Spring calls it
    DomainStore kayMissingStore() {
        throw new SnapshotException("kay.store.type is jdbc, but a library is missing. Add the dependencies"
                + " io.kay:kay-jdbc and org.springframework.boot:spring-boot-starter-jdbc");
    }

    @Bean
    PortCheck kayPortCheck(ConfigurableListableBeanFactory beans, Environment environment) {
        return new PortCheck(beans, environment);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({JdbcStore.class, DelegatingDataSource.class, DependsOnDatabaseInitialization.class})
    @ConditionalOnMissingBean(DomainStore.class)
    static class Jdbc {

        @Bean(CONNECTIONS)
        StoreConnections kayStoreConnections(KayProperties properties, ConfigurableListableBeanFactory beans) {
            String name = StoreConnections.beanName(properties.store().jdbc().dataSource(), beans);
            beans.registerDependentBean(name, CONNECTIONS); // so that it outlives the last snapshot
            return StoreConnections.of(beans.getBean(name, DataSource.class), properties.store().jdbc().timeout());
        }

        @Bean
        @DependsOnDatabaseInitialization
        JdbcStore kayStore(StoreConnections connections, KayProperties properties, Environment environment) {
            return new StoreOpening(properties, environment).open(connections.source());
        }
    }
}
