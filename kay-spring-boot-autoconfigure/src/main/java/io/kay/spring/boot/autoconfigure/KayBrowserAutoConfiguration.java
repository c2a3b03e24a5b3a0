package io.kay.spring.boot.autoconfigure;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.security.core.Authentication;
import org.springframework.web.socket.server.support.WebSocketHandlerMapping;

import io.kay.api.Internal;
import io.kay.engine.Engine;
import io.kay.spring.boot.browser.AuthorityAccess;
import io.kay.spring.boot.browser.BrowserAccess;
import io.kay.spring.boot.browser.BrowserGateway;
import io.kay.spring.boot.browser.BrowserSignOut;
import io.kay.spring.boot.browser.BrowserWebSocketMapping;
import io.kay.spring.boot.browser.ReactiveBrowserMapping;

/**
 * Auto-configuration for pages of browsers that join the actor system over WebSocket. Nothing of it exists unless
 * {@code kay.browser.enabled} is true.
 */
@AutoConfiguration(after = {KayAutoConfiguration.class, KayClusterAutoConfiguration.class})
@ConditionalOnSwitch("kay.browser.enabled")
@Internal
public final class KayBrowserAutoConfiguration {

    KayBrowserAutoConfiguration() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication
    @EnableConfigurationProperties(KayBrowserProperties.class)
    static class Gateway {

        @Bean
        @ConditionalOnMissingBean
        BrowserGateway kayBrowserGateway(Engine engine, BrowserAccess access, KayBrowserProperties properties) {
            return new BrowserGateway(engine.guests().orElseThrow(), access, properties.settings(), engine,
                    properties.sessionCheck());
        }

        @Bean
        BrowserLifecycle kayBrowserLifecycle(BrowserGateway gateway) {
            return new BrowserLifecycle(gateway);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebSocketHandlerMapping.class)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Servlet {

        @Bean
        BrowserWebSocketMapping kayBrowserMapping(BrowserGateway gateway, KayBrowserProperties properties) {
            return new BrowserWebSocketMapping(gateway, properties.path(), properties.allowedOrigins(),
                    properties.requireAuthentication() && !properties.tickets());
        }

        @Bean
        BrowserSignOut kayBrowserSignOut(BrowserGateway gateway) {
            return new BrowserSignOut(gateway);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class Reactive {

        @Bean
        ReactiveBrowserMapping kayBrowserMapping(BrowserGateway gateway, KayBrowserProperties properties) {
            return new ReactiveBrowserMapping(gateway, properties.path(), properties.allowedOrigins(),
                    properties.requireAuthentication() && !properties.tickets());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Authentication.class)
    static class WithSecurity {

        @Bean
        @ConditionalOnMissingBean
        BrowserAccess kayBrowserAccess() {
            return new AuthorityAccess();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass("org.springframework.security.core.Authentication")
    static class WithoutSecurity {

        /** Nobody has an authority. */
        @Bean
        @ConditionalOnMissingBean
        BrowserAccess kayBrowserAccess() {
            return (_, _) -> false;
        }
    }

    /** Whoever sets the property has decided: a filter or the servlet container can sign users in, too. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass("org.springframework.security.web.SecurityFilterChain")
    @ConditionalOnWebApplication
    @Lazy(false)
    static class WithoutSignIn {

        private static final Logger LOG = LoggerFactory.getLogger(KayBrowserAutoConfiguration.class);

        WithoutSignIn(Environment environment) {
            if (!Binder.get(environment).bind("kay.browser.require-authentication", Boolean.class).isBound()) {
                LOG.warn("kay.browser.enabled is true and only signed-in users may connect, but Spring Security's web"
                        + " support is not on the class path, so every page may be refused with status 401. Add the"
                        + " dependency org.springframework.boot:spring-boot-starter-security, or admit everybody with"
                        + " kay.browser.require-authentication=false. If something else signs users in, write"
                        + " kay.browser.require-authentication=true");
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass("org.springframework.web.socket.server.support.WebSocketHandlerMapping")
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @Lazy(false)
    static class Missing {

        Missing() {
            throw new BrowserStartException("kay.browser.enabled is true, but Spring's WebSocket support is not on the"
                    + " class path.",
                    "Add the dependency org.springframework.boot:spring-boot-starter-websocket, or remove"
                            + " kay.browser.enabled.");
        }
    }
}
