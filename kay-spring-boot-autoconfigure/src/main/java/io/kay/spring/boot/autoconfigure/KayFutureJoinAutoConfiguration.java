package io.kay.spring.boot.autoconfigure;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnThreading;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.thread.Threading;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

import io.kay.api.Internal;
import io.kay.web.WebMvcFutureJoiner;

/**
 * Auto-configuration that lets MVC wait for kay's futures on virtual threads.
 *
 * <p>The package {@code io.kay.web} describes the effect.
 */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(RequestMappingHandlerAdapter.class)
@ConditionalOnThreading(Threading.VIRTUAL)
@Internal
public final class KayFutureJoinAutoConfiguration {

    KayFutureJoinAutoConfiguration() {}

    @Bean
    static BeanPostProcessor kayFutureJoinPostProcessor() {
        return new BeanPostProcessor() {

            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (bean instanceof RequestMappingHandlerAdapter adapter) {
                    WebMvcFutureJoiner.addTo(adapter);
                }
                return bean;
            }
        };
    }
}
