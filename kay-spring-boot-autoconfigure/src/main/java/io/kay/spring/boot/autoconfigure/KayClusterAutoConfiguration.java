package io.kay.spring.boot.autoconfigure;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.kay.ActorSystem;
import io.kay.api.Internal;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.remote.DomainStore;
import io.kay.spring.boot.actuate.endpoint.RecentDeadLetters;

/**
 * Auto-configuration for an application that is one machine of a cluster. The actor system is then that of the machine's
 * own domain. Nothing of it exists unless {@code kay.cluster.enabled} is true.
 */
@AutoConfiguration(before = KayAutoConfiguration.class)
@ConditionalOnSwitch("kay.cluster.enabled")
@Internal
public final class KayClusterAutoConfiguration {

    KayClusterAutoConfiguration() {}

    static ClusterStartException missingModule() {
        return new ClusterStartException("kay.cluster.enabled is true, but kay-cluster is not on the class path.",
                "Add the dependency io.kay:kay-cluster, or remove kay.cluster.enabled.");
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ClusteredSystem.class)
    @ConditionalOnMissingBean(ActorSystem.class)
    @EnableConfigurationProperties(KayClusterProperties.class)
    static class Machine {

        @Bean(destroyMethod = "close")
        ClusteredSystem kayClusteredSystem(KayClusterProperties cluster, KayProperties properties,
                ActorSystemFactory factory, ObjectProvider<SslBundles> bundles, ObjectProvider<DataSource> dataSource,
                ObjectProvider<RecentDeadLetters> deadLetters, @Nullable DomainStore store, IgnoredSettings ignored) {
            ignored.checkStore();
            return new ClusterJoining(cluster, properties, factory, deadLetters.getIfAvailable())
                    .join(bundles, dataSource, store);
        }

        @Bean(name = KayAutoConfiguration.SYSTEM_BEAN_NAME, destroyMethod = "close")
        Engine kayActorSystem(ClusteredSystem clustered) {
            return clustered.system();
        }

        @Bean(destroyMethod = "")
        Cluster kayCluster(ClusteredSystem clustered) {
            return clustered.cluster();
        }

        @Bean
        ClusterLifecycle kayClusterLifecycle(ClusteredSystem clustered, ApplicationEventPublisher events) {
            return new ClusterLifecycle(clustered, events);
        }

        @Bean
        Probes kayProbes(ClusteredSystem clustered, ApplicationEventPublisher events,
                ObjectProvider<ApplicationAvailability> availability) {
            return new Probes(clustered::whyNotServing, clustered::whyEnded,
                    availability.getIfAvailable(ApplicationAvailabilityBean::new), events);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass("io.kay.cluster.ClusteredSystem")
    static class Missing {

        Missing() {
            throw missingModule();
        }
    }
}
