package io.kay.spring.boot.autoconfigure;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

import io.kay.api.Internal;
import io.kay.web.WebMvcAsyncUser;

/**
 * Auto-configuration that keeps Spring Security's user until MVC has written the result of a future or a stream.
 *
 * <p>The package {@code io.kay.web} describes the effect.
 */
@AutoConfiguration
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(value = {WebMvcConfigurer.class, SecurityContextHolder.class}, name = WebMvcAsyncUser.REPOSITORY)
@Internal
public final class KayAsyncUserAutoConfiguration {

    KayAsyncUserAutoConfiguration() {}

    @Bean
    WebMvcConfigurer kayAsyncUserConfigurer(ObjectProvider<SecurityContextHolderStrategy> bean) {
        SingletonSupplier<SecurityContextHolderStrategy> holder =
                SingletonSupplier.of(() -> bean.getIfUnique(SecurityContextHolder::getContextHolderStrategy));
        return new WebMvcConfigurer() {

            @Override
            public void addInterceptors(InterceptorRegistry registry) {
                registry.addInterceptor(new WebMvcAsyncUser(holder::obtain));
            }
        };
    }
}
