package io.kay.spring.boot.autoconfigure.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

import io.kay.ActorSystem;
import io.kay.city.City;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.actuate.endpoint.KayEndpoint;
import io.kay.spring.boot.actuate.endpoint.KayEndpointJmxExtension;
import io.kay.spring.boot.actuate.endpoint.KayEndpointWebExtension;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

@Slow
class KayEndpointAutoConfigurationTests {

    private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayEndpointAutoConfiguration.class,
                    EndpointAutoConfiguration.class))
            .withUserConfiguration(City.class);

    private final WebApplicationContextRunner exposed = runner
            .withPropertyValues("management.endpoints.web.exposure.include=kay");

    @Test
    void offersTheEndpointIfItIsExposed() {
        exposed.run(context -> assertThat(context).hasSingleBean(KayEndpoint.class)
                .hasSingleBean(KayEndpointWebExtension.class)
                .doesNotHaveBean(KayEndpointJmxExtension.class));
    }

    @Test
    void offersTheEndpointOverJmxIfItIsExposedThere() {
        runner.withPropertyValues("management.endpoints.jmx.exposure.include=kay", "spring.jmx.enabled=true")
                .run(context -> assertThat(context).hasSingleBean(KayEndpoint.class)
                        .hasSingleBean(KayEndpointJmxExtension.class)
                        .doesNotHaveBean(KayEndpointWebExtension.class));
    }

    @Test
    void offersNoEndpointByDefault() {
        runner.run(context -> assertThat(context).hasNotFailed()
                .doesNotHaveBean(KayEndpoint.class)
                .doesNotHaveBean(KayEndpointWebExtension.class));
    }

    @Test
    void offersNoEndpointThatMayNotBeAccessed() {
        exposed.withPropertyValues("management.endpoint.kay.access=NONE")
                .run(context -> assertThat(context).doesNotHaveBean(KayEndpoint.class));
    }

    @Test
    void bindsThePropertiesOfTheEndpoint() {
        exposed.withPropertyValues("management.endpoint.kay.show-values=when-authorized",
                "management.endpoint.kay.roles=admin,boss", "management.endpoint.kay.timeout=2s").run(context -> {
                    KayEndpointProperties properties = context.getBean(KayEndpointProperties.class);
                    assertThat(properties.showValues()).isEqualTo(Show.WHEN_AUTHORIZED);
                    assertThat(properties.roles()).containsExactlyInAnyOrder("admin", "boss");
                    assertThat(properties.timeout()).hasSeconds(2);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1s", "61s"})
    void refusesATimeoutOutOfRange(String timeout) {
        exposed.withPropertyValues("management.endpoint.kay.timeout=" + timeout)
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining("must be more than 0, up to 60s"));
    }

    @Test
    void backsOffForBeansOfTheApplication() {
        exposed.withBean("a", KayEndpoint.class, () -> mock(KayEndpoint.class))
                .withBean("b", KayEndpointWebExtension.class, () -> mock(KayEndpointWebExtension.class))
                .run(context -> assertThat(context).hasSingleBean(KayEndpoint.class)
                        .hasSingleBean(KayEndpointWebExtension.class)
                        .doesNotHaveBean("kayEndpoint")
                        .doesNotHaveBean("kayEndpointWebExtension"));
    }

    @Test
    void needsAnEngine() {
        exposed.withBean(ActorSystem.class, () -> mock(ActorSystem.class))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(KayEndpoint.class));
    }
}
