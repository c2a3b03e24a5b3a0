package io.kay.spring.boot.autoconfigure.actuate.endpoint;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.CorsEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.kay.api.Internal;
import io.kay.spring.boot.actuate.endpoint.KayDataRoutes;
import io.kay.spring.boot.actuate.endpoint.WebFluxDataMapping;
import io.kay.spring.boot.actuate.endpoint.WebMvcDataMapping;
import io.kay.spring.boot.actuate.upload.Importer;

/** Serves {@link KayDataRoutes} where the endpoints are, which may be a port of their own. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@Internal
public final class KayManagementContextConfiguration {

    KayManagementContextConfiguration() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(name = "org.springframework.web.servlet.DispatcherServlet")
    @ConditionalOnBean({KayDataRoutes.class, PathMappedEndpoints.class})
    @EnableConfigurationProperties(CorsEndpointProperties.class)
    static class WebMvc {

        @Bean
        WebMvcDataMapping kayDataMapping(KayDataRoutes routes, PathMappedEndpoints endpoints,
                CorsEndpointProperties cors, ObjectProvider<Importer> importer) {
            return new WebMvcDataMapping(routes, importer.stream().toList(), endpoints.getPath(EndpointId.of("kay")),
                    cors.toCorsConfiguration());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnClass(name = "org.springframework.web.reactive.DispatcherHandler")
    @ConditionalOnBean({KayDataRoutes.class, PathMappedEndpoints.class})
    @EnableConfigurationProperties(CorsEndpointProperties.class)
    static class WebFlux {

        @Bean
        WebFluxDataMapping kayDataMapping(KayDataRoutes routes, PathMappedEndpoints endpoints,
                CorsEndpointProperties cors, ObjectProvider<Importer> importer) {
            return new WebFluxDataMapping(routes, importer.stream().toList(), endpoints.getPath(EndpointId.of("kay")),
                    cors.toCorsConfiguration());
        }
    }
}
