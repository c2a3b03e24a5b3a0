package io.kay.spring.boot.autoconfigure;

import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.graphql.execution.DataFetcherExceptionResolver;
import org.springframework.http.ProblemDetail;
import reactor.core.publisher.Mono;

import io.kay.api.Internal;
import io.kay.web.GraphQlErrors;
import io.kay.web.GraphQlKeys;
import io.kay.web.IdConverter;
import io.kay.web.KeyAddressConverter;
import io.kay.web.OpenApiKeys;
import io.kay.web.OpenApiOperations;
import io.kay.web.OpenApiValues;

/** Auto-configuration for springdoc and Spring for GraphQL. */
@AutoConfiguration
@Internal
public final class KayApiAutoConfiguration {

    private static final String PROBLEMS = "kay.problem-details.enabled";

    KayApiAutoConfiguration() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({GlobalOperationCustomizer.class, ProblemDetail.class})
    static class OpenApi {

        @Bean
        OpenApiOperations kayOpenApiOperations(ObjectProvider<ActorTypeClasses> types, Environment environment) {
            return new OpenApiOperations(() -> types.stream().flatMap(some -> some.list().stream()).toList(),
                    Switches.isOn(environment, PROBLEMS));
        }

        @Bean
        OpenApiValues kayOpenApiValues(ObjectProvider<ActorTypeClasses> types) {
            return new OpenApiValues(() -> types.stream().flatMap(some -> some.list().stream()).toList());
        }

        @Bean
        OpenApiKeys kayOpenApiKeys(ObjectProvider<KeyAddressConverter> keys) {
            return new OpenApiKeys(() -> keys.getIfAvailable(KeyAddressConverter::new).keys());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({DataFetcherExceptionResolver.class, Mono.class, ProblemDetail.class})
    static class GraphQl {

        @Bean
        static GraphQlKeys kayGraphQlKeys(ObjectProvider<IdConverter> ids, ObjectProvider<KeyAddressConverter> keys) {
            return new GraphQlKeys(ids, keys);
        }

        @Bean
        @ConditionalOnSwitch(PROBLEMS)
        GraphQlErrors kayGraphQlErrors() {
            return new GraphQlErrors();
        }
    }
}
