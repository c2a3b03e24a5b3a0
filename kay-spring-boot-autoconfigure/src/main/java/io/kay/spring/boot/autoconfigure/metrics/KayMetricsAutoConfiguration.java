package io.kay.spring.boot.autoconfigure.metrics;

import java.util.List;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.kay.api.Internal;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.DomainListener;
import io.kay.engine.Engine;
import io.kay.inspect.Inspector;
import io.kay.jdbc.JdbcStore;
import io.kay.remote.DomainStore;
import io.kay.spring.boot.autoconfigure.ConditionalOnSwitch;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayBrowserAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;
import io.kay.spring.boot.browser.BrowserGateway;
import io.kay.spring.boot.metrics.KayBrowserMetrics;
import io.kay.spring.boot.metrics.KayClusterMetrics;
import io.kay.spring.boot.metrics.KayMetrics;
import io.kay.spring.boot.metrics.KayParkingMetrics;
import io.kay.spring.boot.metrics.KaySubscriptionMetrics;
import io.kay.spring.boot.metrics.KayTransactionMetrics;
import io.kay.subscription.Subscriptions;

/** Auto-configuration for the meters of the actor system, if there is a {@link MeterRegistry} bean. */
@AutoConfiguration(
        after = {KayAutoConfiguration.class, KayBrowserAutoConfiguration.class, MetricsAutoConfiguration.class,
                CompositeMeterRegistryAutoConfiguration.class, KayStoreAutoConfiguration.class})
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({MeterRegistry.class, Inspector.class})
@Internal
public final class KayMetricsAutoConfiguration {

    KayMetricsAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    KayMetrics kayMetrics(Inspector inspector, ObjectProvider<DomainStore> store) {
        return new KayMetrics(inspector, store.getIfUnique() != null);
    }

    @Bean
    MeterBinder kayMemoryMetrics(Inspector inspector) {
        return registry -> {
            Gauge.builder("kay.memory.limit", inspector, one -> one.memory().limitBytes())
                    .description("Off-heap memory that this process's domains and links may take")
                    .baseUnit(BaseUnits.BYTES)
                    .register(registry);
            Gauge.builder("kay.memory.used", inspector, one -> one.memory().usedBytes())
                    .description("Off-heap memory that this process's domains and links have taken")
                    .baseUnit(BaseUnits.BYTES)
                    .register(registry);
        };
    }

    @Bean
    @ConditionalOnBean(Engine.class)
    KayParkingMetrics kayParkingMetrics(Engine engine, ObjectProvider<DomainsOfMachine> domains) {
        DomainsOfMachine alone = () -> List.of(engine);
        return new KayParkingMetrics(engine, domains.getIfAvailable(() -> alone)::systems);
    }

    @Bean
    @ConditionalOnBean(Engine.class)
    KayTransactionMetrics kayTransactionMetrics(Engine engine, ObjectProvider<DomainsOfMachine> domains) {
        DomainsOfMachine alone = () -> List.of(engine);
        return new KayTransactionMetrics(domains.getIfAvailable(() -> alone)::systems);
    }

    @Bean
    @ConditionalOnBean(Engine.class)
    KaySubscriptionMetrics kaySubscriptionMetrics(Engine engine) {
        return new KaySubscriptionMetrics(Subscriptions.of(engine));
    }

    /** Keeps the classes of the cluster, which may be missing, out of the signature above. */
    interface DomainsOfMachine {
        List<Engine> systems();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(JdbcStore.class)
    @ConditionalOnSingleCandidate(JdbcStore.class)
    static class Stored {

        @Bean
        MeterBinder kayStoreMetrics(JdbcStore store) {
            return registry -> Gauge.builder("kay.store.available", store, one -> one.failure().isEmpty() ? 1 : 0)
                    .description("1 while the database answers, else 0")
                    .register(registry);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnSwitch("kay.cluster.enabled")
    @ConditionalOnBean(ClusteredSystem.class)
    static class Clustered {

        @Bean
        @ConditionalOnMissingBean
        KayClusterMetrics kayClusterMetrics(ClusteredSystem clustered) {
            return new KayClusterMetrics(clustered);
        }

        @Bean
        MeterBinder kayMissingPodsMetrics(ClusteredSystem clustered) {
            return registry -> clustered.whenJoined(() -> { // reading a gauge would make a pod join
                Gauge.builder("kay.cluster.pods.missing", clustered, all -> all.table().missingPods())
                        .description("Further pods needed for the domains that fit nowhere")
                        .register(registry);
            });
        }

        @Bean
        DomainsOfMachine kayDomainsOfMachine(ClusteredSystem clustered) {
            return clustered::systems;
        }

        @Bean
        SmartInitializingSingleton kayDomainMetrics(ClusteredSystem clustered, ObjectProvider<KayMetrics> metrics) {
            return () -> metrics.ifUnique(meters -> clustered.addDomainListener(new DomainListener() {

                @Override
                public void started(Engine system) {
                    meters.add(system.inspector());
                }

                @Override
                public void stopped(Engine system) {
                    meters.remove(system.inspector());
                }
            }));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnSwitch("kay.browser.enabled")
    @ConditionalOnBean(BrowserGateway.class)
    static class Browsers {

        @Bean
        @ConditionalOnMissingBean
        KayBrowserMetrics kayBrowserMetrics(BrowserGateway gateway) {
            return new KayBrowserMetrics(gateway);
        }
    }
}
