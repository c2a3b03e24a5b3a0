package io.kay.spring.boot.autoconfigure;

import java.util.List;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.jdbc.core.convert.JdbcCustomConversions;
import org.springframework.data.relational.core.dialect.Dialect;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.result.method.annotation.ArgumentResolverConfigurer;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.json.JsonMapper;

import io.kay.ActorSystem;
import io.kay.api.Internal;
import io.kay.data.IdConverters;
import io.kay.jackson.IdModule;
import io.kay.web.AddressBindingAdvice;
import io.kay.web.IdConverter;
import io.kay.web.KeyAddressConverter;
import io.kay.web.WebFluxIdempotencyKeyResolver;
import io.kay.web.WebFluxKeyResolver;
import io.kay.web.WebFluxRequestIdBody;
import io.kay.web.WebMvcIdempotencyKeyResolver;
import io.kay.web.WebMvcKeyResolver;
import io.kay.web.WebMvcRequestIdBody;

/**
 * Auto-configuration for ids as text: in requests, in JSON and in the entities of Spring Data JDBC. In requests, keys may
 * take their place.
 */
@AutoConfiguration(after = {KayAutoConfiguration.class, KayObservationAutoConfiguration.class},
        beforeName = "org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration")
@Internal
public final class KayIdAutoConfiguration {

    KayIdAutoConfiguration() {}

    @Bean
    @ConditionalOnSingleCandidate(ActorSystem.class)
    @ConditionalOnMissingBean
    IdConverter kayIdConverter(ObjectProvider<ActorSystem> system) {
        return new IdConverter(system::getObject);
    }

    @Bean
    @ConditionalOnMissingBean
    KeyAddressConverter kayKeyAddressConverter(ListableBeanFactory beans) {
        return new KeyAddressConverter(SingletonSupplier.of(() -> {
            ApplicationConversionService conversions = new ApplicationConversionService();
            ApplicationConversionService.addBeans(conversions, beans);
            return conversions;
        }));
    }

    /** Parameters of controllers that are found by key or are request ids, in MVC. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(WebMvcConfigurer.class)
    @EnableConfigurationProperties(KayProperties.class)
    static class WebMvc {

        @Bean
        WebMvcConfigurer kayWebMvcConfigurer(ObjectProvider<ActorSystem> system, KeyAddressConverter keys,
                KayProperties properties) {
            return new WebMvcConfigurer() {

                @Override
                public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
                    resolvers.add(new WebMvcIdempotencyKeyResolver());
                    resolvers.add(new WebMvcKeyResolver(system::getObject, keys, properties.ask().timeout()));
                }
            };
        }
    }

    /** Parameters of controllers that are found by key or are request ids, in WebFlux. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnClass(WebFluxConfigurer.class)
    @EnableConfigurationProperties(KayProperties.class)
    static class WebFlux {

        @Bean
        WebFluxConfigurer kayWebFluxConfigurer(ObjectProvider<ActorSystem> system, KeyAddressConverter keys,
                KayProperties properties) {
            return new WebFluxConfigurer() {

                @Override
                public void configureArgumentResolvers(ArgumentResolverConfigurer resolvers) {
                    resolvers.addCustomResolver(new WebFluxIdempotencyKeyResolver(),
                            new WebFluxKeyResolver(system::getObject, keys, properties.ask().timeout()));
                }
            };
        }
    }

    /** Request ids of messages in bodies, in MVC. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass({WebMvcConfigurer.class, JsonMapper.class})
    static class WebMvcBodies {

        @Bean
        @ConditionalOnMissingBean
        WebMvcRequestIdBody kayRequestIdBody(ObjectProvider<JsonMapper> mapper, KayProperties properties) {
            return new WebMvcRequestIdBody(() -> mapper.getIfUnique(JsonMapper::shared), properties.maxBodySize());
        }

        @Bean
        WebMvcConfigurer kayRequestIdConfigurer(WebMvcRequestIdBody bodies) {
            return new WebMvcConfigurer() {

                @Override
                public void addInterceptors(InterceptorRegistry registry) {
                    registry.addInterceptor(bodies);
                }
            };
        }
    }

    /** Request ids of messages in bodies, in WebFlux. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnClass({WebFluxConfigurer.class, JsonMapper.class})
    static class WebFluxBodies {

        @Bean
        WebFluxConfigurer kayRequestIdConfigurer(ObjectProvider<JsonMapper> mapper) {
            return new WebFluxConfigurer() {

                @Override
                public void configureHttpMessageCodecs(ServerCodecConfigurer codecs) {
                    codecs.customCodecs()
                            .register(new WebFluxRequestIdBody(() -> mapper.getIfUnique(JsonMapper::shared),
                                    codecs::getReaders));
                }
            };
        }
    }

    /** Addresses in model attributes. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication
    @ConditionalOnClass(WebDataBinder.class)
    static class Binding {

        @Bean
        @ConditionalOnMissingBean
        AddressBindingAdvice kayAddressBindingAdvice() {
            return new AddressBindingAdvice();
        }
    }

    /** Ids in JSON. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(JacksonModule.class)
    static class Json {

        @Bean
        @ConditionalOnSingleCandidate(ActorSystem.class)
        @ConditionalOnMissingBean
        IdModule kayIdModule(ObjectProvider<ActorSystem> system, KeyAddressConverter converter) {
            return new IdModule(system::getObject, converter.keys());
        }
    }

    /** Ids in the entities of Spring Data JDBC, unless the application defines its own conversions. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({JdbcCustomConversions.class, Dialect.class})
    static class DataJdbc {

        @Bean
        @ConditionalOnMissingBean
        JdbcCustomConversions kayJdbcCustomConversions(ObjectProvider<Dialect> dialect) {
            Dialect known = dialect.getIfAvailable();
            return known == null ? new JdbcCustomConversions(IdConverters.all())
                    : JdbcCustomConversions.of(known, IdConverters.all());
        }
    }
}
