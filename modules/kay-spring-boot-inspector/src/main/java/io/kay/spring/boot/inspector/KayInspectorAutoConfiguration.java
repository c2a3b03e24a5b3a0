package io.kay.spring.boot.inspector;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

import io.kay.api.Internal;
import io.kay.spring.boot.actuate.endpoint.KayEndpointWebExtension;
import io.kay.spring.boot.autoconfigure.actuate.endpoint.KayEndpointAutoConfiguration;

/** Auto-configuration for the inspector. It needs the endpoints {@code kay} and {@code kayui} exposed over HTTP. */
@AutoConfiguration(after = KayEndpointAutoConfiguration.class)
@ConditionalOnWebApplication
@ConditionalOnAvailableEndpoint(endpoint = KayInspectorEndpoint.class, exposure = EndpointExposure.WEB)
@ConditionalOnBean(KayEndpointWebExtension.class)
@EnableConfigurationProperties(KayInspectorProperties.class)
@Internal
public final class KayInspectorAutoConfiguration {

    KayInspectorAutoConfiguration() {}

    @Bean
    KayInspectorEndpoint kayInspectorEndpoint(ObjectProvider<PathMappedEndpoints> paths, EndpointAccessResolver access,
            Environment environment) {
        return new KayInspectorEndpoint(paths::getObject, access, environment.getProperty("spring.application.name"));
    }
}
