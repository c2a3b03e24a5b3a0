package io.kay.spring.boot.autoconfigure;

import java.util.List;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.http.ProblemDetail;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.validation.BindException;
import org.springframework.web.reactive.DispatcherHandler;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.support.DefaultHandlerExceptionResolver;
import org.springframework.web.util.DisconnectedClientHelper;

import io.kay.api.Internal;
import io.kay.web.InvalidInputAdvice;
import io.kay.web.WebFluxProblemHandler;
import io.kay.web.WebMvcProblemResolver;

/**
 * Auto-configuration that maps kay's exceptions to problem details, unless {@code kay.problem-details.enabled} is
 * {@code false}. Exception handlers of the application take precedence.
 */
@AutoConfiguration
@ConditionalOnClass(ProblemDetail.class)
@ConditionalOnWebApplication
@ConditionalOnSwitch("kay.problem-details.enabled")
@Internal
public final class KayProblemsAutoConfiguration {

    /** Just before Spring Boot's advice, which also handles these exceptions but omits the reason. */
    private static final int BEFORE_SPRING_BOOT = -1;

    KayProblemsAutoConfiguration() {}

    private static InvalidInputAdvice advice(Environment environment, String property) {
        return new InvalidInputAdvice(environment.getProperty(property, Boolean.class, false) ? BEFORE_SPRING_BOOT
                : Ordered.LOWEST_PRECEDENCE);
    }

    /** In a servlet container. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(DispatcherServlet.class)
    static class WebMvc {

        @Bean
        @ConditionalOnMissingBean
        InvalidInputAdvice kayInvalidInputAdvice(Environment environment) {
            return advice(environment, "spring.mvc.problemdetails.enabled");
        }

        @Bean
        @ConditionalOnMissingBean
        WebMvcProblemResolver kayProblemResolver(ObjectProvider<RequestMappingHandlerAdapter> adapter) {
            return new WebMvcProblemResolver(() -> adapter.getObject().getMessageConverters());
        }

        /**
         * Spring's default resolver answers a refused address in a model attribute without a reason, and logs it. And it
         * takes a broken connection among the causes for that of the client, even if it led to the database, and then
         * leaves the status at 200.
         */
        @Bean
        WebMvcConfigurer kayBindingProblemsConfigurer(ObjectProvider<WebMvcProblemResolver> problems) {
            return new WebMvcConfigurer() {

                @Override
                public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
                    int beforeDefault = (int) resolvers.stream()
                            .takeWhile(resolver -> !(resolver instanceof DefaultHandlerExceptionResolver))
                            .count();
                    resolvers.add(beforeDefault, (request, response, handler, thrown) -> {
                        boolean first = thrown instanceof BindException
                                || DisconnectedClientHelper.isClientDisconnectedException(thrown);
                        return first ? problems.getObject().resolveException(request, response, handler, thrown) : null;
                    });
                }
            };
        }
    }

    /** In a reactive server. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnClass(DispatcherHandler.class)
    static class WebFlux {

        @Bean
        @ConditionalOnMissingBean
        InvalidInputAdvice kayInvalidInputAdvice(Environment environment) {
            return advice(environment, "spring.webflux.problemdetails.enabled");
        }

        @Bean
        @ConditionalOnMissingBean
        WebFluxProblemHandler kayProblemHandler(ServerCodecConfigurer codecs) {
            return new WebFluxProblemHandler(codecs.getWriters());
        }
    }
}
