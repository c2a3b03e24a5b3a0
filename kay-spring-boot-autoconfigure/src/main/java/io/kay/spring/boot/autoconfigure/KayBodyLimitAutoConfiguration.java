package io.kay.spring.boot.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

import io.kay.api.Internal;
import io.kay.web.WebMvcBodyLimit;

/** Auto-configuration that limits request bodies in MVC to {@code kay.max-body-size}. */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(WebMvcConfigurer.class)
@EnableConfigurationProperties(KayProperties.class)
@Internal
public final class KayBodyLimitAutoConfiguration {

    KayBodyLimitAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    WebMvcBodyLimit kayBodyLimit(KayProperties properties) {
        return new WebMvcBodyLimit(properties.maxBodySize());
    }

    @Bean
    WebMvcConfigurer kayBodyLimitConfigurer(WebMvcBodyLimit limit) {
        return new WebMvcConfigurer() {

            @Override
            public void addInterceptors(InterceptorRegistry registry) {
                registry.addInterceptor(limit);
            }
        };
    }
}
