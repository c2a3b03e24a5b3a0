package io.kay.spring.boot.autoconfigure.actuate.endpoint;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

import io.kay.api.Internal;
import io.kay.spring.boot.actuate.endpoint.KayBrowsersEndpoint;
import io.kay.spring.boot.actuate.repair.WriteRoles;
import io.kay.spring.boot.autoconfigure.ConditionalOnSwitch;
import io.kay.spring.boot.autoconfigure.KayBrowserAutoConfiguration;
import io.kay.spring.boot.browser.BrowserGateway;

/** Auto-configuration for {@link KayBrowsersEndpoint}. */
@AutoConfiguration(after = KayBrowserAutoConfiguration.class)
@ConditionalOnSwitch("kay.browser.enabled")
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnAvailableEndpoint(KayBrowsersEndpoint.class)
@EnableConfigurationProperties(WriteRoles.class)
@Internal
public final class KayBrowsersEndpointAutoConfiguration {

    KayBrowsersEndpointAutoConfiguration() {}

    /** The condition stands here, as Spring loads the classes that conditions of the outer class name. */
    @Bean
    @ConditionalOnBean(BrowserGateway.class)
    @ConditionalOnMissingBean
    KayBrowsersEndpoint kayBrowsersEndpoint(BrowserGateway gateway) {
        return new KayBrowsersEndpoint(gateway);
    }
}
