package io.kay.spring.boot.autoconfigure.actuate.endpoint;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.kay.PanicListener;
import io.kay.api.Internal;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.inspect.Inspector;
import io.kay.spring.boot.actuate.endpoint.ClusterOperations;
import io.kay.spring.boot.actuate.endpoint.ConnectedPages;
import io.kay.spring.boot.actuate.endpoint.KayDataRoutes;
import io.kay.spring.boot.actuate.endpoint.KayEndpoint;
import io.kay.spring.boot.actuate.endpoint.KayEndpointJmxExtension;
import io.kay.spring.boot.actuate.endpoint.KayEndpointWebExtension;
import io.kay.spring.boot.actuate.endpoint.RecentDeadLetters;
import io.kay.spring.boot.actuate.endpoint.UnknownParameterAdvisor;
import io.kay.spring.boot.actuate.repair.Timelines;
import io.kay.spring.boot.actuate.repair.WriteRoles;
import io.kay.spring.boot.autoconfigure.ConditionalOnSwitch;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayBrowserAutoConfiguration;
import io.kay.spring.boot.browser.BrowserSessions;
import io.kay.web.KeyAddressConverter;

/** Auto-configuration for {@link KayEndpoint}. */
@AutoConfiguration(after = {KayAutoConfiguration.class, KayBrowserAutoConfiguration.class})
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnAvailableEndpoint(KayEndpoint.class)
@ConditionalOnBean({Engine.class, Inspector.class})
@EnableConfigurationProperties({KayEndpointProperties.class, WriteRoles.class})
@Internal
public final class KayEndpointAutoConfiguration {

    KayEndpointAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    KayEndpoint kayEndpoint(Engine engine, Inspector inspector, KayEndpointProperties properties,
            ObjectProvider<SanitizingFunction> sanitizingFunctions, ObjectProvider<KeyAddressConverter> keys,
            ObjectProvider<ClusterOperations> cluster, ObjectProvider<ConnectedPages> pages) {
        return new KayEndpoint(engine, inspector, sanitizingFunctions.orderedStream().toList(),
                properties.showValues(), properties.timeout(), keys.getIfAvailable(KeyAddressConverter::new),
                cluster.getIfAvailable(), pages.getIfAvailable());
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnBean(KayEndpoint.class)
    @ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
    KayEndpointWebExtension kayEndpointWebExtension(KayEndpoint endpoint, KayEndpointProperties properties,
            ObjectProvider<EndpointAccessResolver> access) {
        return new KayEndpointWebExtension(endpoint, properties.showValues(), properties.roles(), isWritable(access));
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnBean(KayEndpointWebExtension.class)
    @ConditionalOnClass(name = "tools.jackson.databind.json.JsonMapper")
    KayDataRoutes kayDataRoutes(KayEndpoint endpoint, KayEndpointProperties properties,
            ObjectProvider<EndpointAccessResolver> access, ObjectProvider<Timelines> timelines, WriteRoles writeRoles) {
        return new KayDataRoutes(endpoint, properties.showValues(), properties.roles(), isWritable(access), writeRoles,
                timelines.getIfAvailable());
    }

    @Bean
    @ConditionalOnBean(KayEndpointWebExtension.class)
    static UnknownParameterAdvisor kayUnknownParameterAdvisor() {
        return new UnknownParameterAdvisor();
    }

    private static boolean isWritable(ObjectProvider<EndpointAccessResolver> access) {
        EndpointAccessResolver resolver = access.getIfAvailable();
        return resolver != null && resolver.accessFor(EndpointId.of("kay"), Access.READ_ONLY) == Access.UNRESTRICTED;
    }

    @Bean
    @ConditionalOnBean(KayEndpointWebExtension.class)
    PanicListener kayPanicHint(ObjectProvider<PathMappedEndpoints> endpoints, EndpointAccessResolver access,
            ObjectProvider<ClusterOperations> cluster, ObjectProvider<Engine> systems) {
        return new PanicHint(endpoints::getIfAvailable, access, cluster.getIfAvailable(),
                () -> systems.stream().anyMatch(system -> !system.parkingLots().isEmpty()));
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnBean(KayEndpoint.class)
    @ConditionalOnAvailableEndpoint(exposure = EndpointExposure.JMX)
    KayEndpointJmxExtension kayEndpointJmxExtension(KayEndpoint endpoint, KayEndpointProperties properties) {
        return new KayEndpointJmxExtension(endpoint, properties.showValues());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnSwitch("kay.browser.enabled")
    static class WithPages {

        @Bean
        @ConditionalOnBean(BrowserSessions.class)
        ConnectedPages kayConnectedPages(BrowserSessions sessions) {
            return new ConnectedPages(sessions);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnSwitch("kay.cluster.enabled")
    @ConditionalOnBean(ClusteredSystem.class)
    static class Clustered {

        @Bean
        @ConditionalOnMissingBean
        RecentDeadLetters kayRecentDeadLetters() {
            return new RecentDeadLetters();
        }

        @Bean
        @ConditionalOnMissingBean
        ClusterOperations kayClusterOperations(ClusteredSystem clustered, RecentDeadLetters deadLetters) {
            return new ClusterOperations(clustered, deadLetters);
        }
    }
}
