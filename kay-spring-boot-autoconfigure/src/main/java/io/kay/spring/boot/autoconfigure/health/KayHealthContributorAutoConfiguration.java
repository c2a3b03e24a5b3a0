package io.kay.spring.boot.autoconfigure.health;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

import io.kay.api.Internal;
import io.kay.cluster.ClusteredSystem;
import io.kay.inspect.Inspector;
import io.kay.jdbc.JdbcStore;
import io.kay.spring.boot.autoconfigure.ConditionalOnSwitch;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayProperties;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;
import io.kay.spring.boot.health.KayClusterHealthIndicator;
import io.kay.spring.boot.health.KayHealthIndicator;
import io.kay.spring.boot.health.KayStoreHealthIndicator;

/** Auto-configuration for {@link KayHealthIndicator}. */
@AutoConfiguration(after = {KayAutoConfiguration.class, KayStoreAutoConfiguration.class},
        before = {HealthContributorAutoConfiguration.class, HealthEndpointAutoConfiguration.class})
@ConditionalOnClass(Health.class)
@ConditionalOnEnabledHealthIndicator("kay")
@ConditionalOnBean(Inspector.class)
@Internal
public final class KayHealthContributorAutoConfiguration {

    KayHealthContributorAutoConfiguration() {}

    /** As Spring's own, but its default order has {@code DEGRADED}. */
    @Bean
    @ConditionalOnMissingBean
    StatusAggregator kayStatusAggregator(Environment environment) {
        return Binder.get(environment)
                .bind("management.endpoint.health.status.order", Bindable.listOf(String.class))
                .map(order -> StatusAggregator.of(order))
                .orElseGet(() -> StatusAggregator.of(Status.DOWN, Status.OUT_OF_SERVICE, new Status("DEGRADED"),
                        Status.UP, Status.UNKNOWN));
    }

    @Bean
    @ConditionalOnMissingBean(name = "kayHealthIndicator")
    KayHealthIndicator kayHealthIndicator(Inspector inspector, KayProperties properties,
            ObjectProvider<StatusAggregator> aggregator) {
        return new KayHealthIndicator(inspector, properties.snapshot().oldest(), properties.panic().healthScope(),
                aggregator.getIfUnique(StatusAggregator::getDefault));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(JdbcStore.class)
    @ConditionalOnSingleCandidate(JdbcStore.class)
    static class Stored {

        @Bean
        @ConditionalOnMissingBean(name = "kayStoreHealthIndicator")
        KayStoreHealthIndicator kayStoreHealthIndicator(JdbcStore store) {
            return new KayStoreHealthIndicator(store);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnSwitch("kay.cluster.enabled")
    @ConditionalOnEnabledHealthIndicator("kay-cluster")
    @ConditionalOnBean(ClusteredSystem.class)
    static class Clustered {

        @Bean
        @ConditionalOnMissingBean(name = "kayClusterHealthIndicator")
        KayClusterHealthIndicator kayClusterHealthIndicator(ClusteredSystem clustered, KayProperties properties,
                ObjectProvider<StatusAggregator> aggregator) {
            return new KayClusterHealthIndicator(clustered, properties.snapshot().oldest(),
                    aggregator.getIfUnique(StatusAggregator::getDefault), properties.panic().healthScope());
        }
    }
}
