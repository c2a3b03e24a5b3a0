package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.web.socket.server.support.WebSocketHandlerMapping;

import io.kay.city.City;
import io.kay.spring.boot.browser.AuthorityAccess;
import io.kay.spring.boot.browser.BrowserAccess;
import io.kay.spring.boot.browser.BrowserGateway;
import io.kay.spring.boot.browser.BrowserWebSocketMapping;
import io.kay.spring.boot.browser.ReactiveBrowserMapping;

class KayBrowserAutoConfigurationTests {

    private static final AutoConfigurations ALL =
            AutoConfigurations.of(KayAutoConfiguration.class, KayBrowserAutoConfiguration.class);

    private final WebApplicationContextRunner runner = new WebApplicationContextRunner().withConfiguration(ALL)
            .withUserConfiguration(City.class)
            .withPropertyValues("kay.workers=1");
    private final WebApplicationContextRunner enabled = runner.withPropertyValues("kay.browser.enabled=true");

    @Test
    void nothingExistsUnlessItIsEnabled() {
        runner.run(context -> assertThat(context).doesNotHaveBean(BrowserGateway.class)
                .doesNotHaveBean(BrowserAccess.class)
                .doesNotHaveBean(WebSocketHandlerMapping.class));
    }

    @Test
    void pagesCanJoin() {
        enabled.run(context -> assertThat(context).hasSingleBean(BrowserGateway.class)
                .hasSingleBean(BrowserLifecycle.class)
                .hasSingleBean(BrowserWebSocketMapping.class)
                .hasSingleBean(AuthorityAccess.class));
    }

    @Test
    void pagesCanJoinWithWebFluxAndWithoutOtherLibraries() {
        new ReactiveWebApplicationContextRunner().withConfiguration(ALL)
                .withUserConfiguration(City.class)
                .withPropertyValues("kay.workers=1", "kay.browser.enabled=true")
                .withClassLoader(new FilteredClassLoader("org.springframework.web.socket", "jakarta.servlet"))
                .run(context -> assertThat(context).hasSingleBean(BrowserGateway.class)
                        .hasSingleBean(ReactiveBrowserMapping.class));
    }

    @Test
    void theApplicationDecidesWhatUsersMayDo() {
        BrowserAccess own = (_, _) -> true;

        enabled.withBean(BrowserAccess.class, () -> own)
                .run(context -> assertThat(context.getBean(BrowserAccess.class)).isSameAs(own));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void theStartWarnsIfNothingSignsUsersInUnlessThatIsDecided(CapturedOutput output) {
        for (boolean decided : new boolean[] {true, false}) {
            enabled.withPropertyValues("kay.browser.require-authentication=" + decided)
                    .run(_ -> assertThat(output).doesNotContain("status 401"));
        }
        enabled.run(_ -> assertThat(output).contains("WARN", "status 401", "kay.browser.require-authentication=false"));
    }

    @Test
    void nobodyHasAnAuthorityWithoutSpringSecurity() {
        enabled.withClassLoader(new FilteredClassLoader("org.springframework.security"))
                .run(context -> assertThat(context.getBean(BrowserAccess.class).hasAuthority(null, "ROLE_ADMIN"))
                        .isFalse());
    }
}
