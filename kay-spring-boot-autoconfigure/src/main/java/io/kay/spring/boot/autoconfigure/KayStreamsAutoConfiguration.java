package io.kay.spring.boot.autoconfigure;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.server.WebFilter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import reactor.core.publisher.Flux;

import io.kay.api.Internal;
import io.kay.sse.EventStreams;
import io.kay.sse.WebFluxStreams;
import io.kay.sse.WebMvcStreamFilter;
import io.kay.sse.WebMvcStreams;

/**
 * Auto-configuration that fits the streamed responses of Spring MVC and WebFlux to slow clients, proxies and browsers.
 *
 * <p>The package {@code io.kay.sse} describes the effect.
 */
@AutoConfiguration(before = KayFutureJoinAutoConfiguration.class) // the result of a future may be a stream
@ConditionalOnClass(Flux.class)
@Internal
public final class KayStreamsAutoConfiguration {

    KayStreamsAutoConfiguration() {}

    /** In a servlet container. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(RequestMappingHandlerAdapter.class)
    static class WebMvc {

        @Bean
        static BeanPostProcessor kayStreamsPostProcessor() {
            return new BeanPostProcessor() {

                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    if (bean instanceof RequestMappingHandlerAdapter adapter) {
                        WebMvcStreams.addTo(adapter);
                    }
                    return bean;
                }
            };
        }

        @Bean
        WebMvcStreamFilter kayStreamFilter() {
            return new WebMvcStreamFilter();
        }
    }

    /** In a reactive server. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnClass(WebFluxConfigurer.class)
    static class WebFlux {

        @Bean
        WebFluxConfigurer kayStreamsConfigurer(ObjectProvider<EventStreams> streams) {
            return new WebFluxConfigurer() {

                @Override
                public void configureHttpMessageCodecs(ServerCodecConfigurer codecs) {
                    codecs.customCodecs().register(new WebFluxStreams(codecs, streams));
                }
            };
        }

        @Bean
        WebFilter kayStreamFilter() {
            return WebFluxStreams::filter;
        }
    }
}
