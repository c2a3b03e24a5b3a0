package org.example.caller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.example.market.Market;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

import io.kay.ActorSystem;
import io.kay.KeyAddress;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayTracingAutoConfiguration;
import io.kay.traced.Relay;

@Slow
@Promise(page = "docs/authorization.md", value = "A handler never has its caller's user")
class CallerTests {

    private static final InheritableThreadLocal<String> inherited = new InheritableThreadLocal<>();

    @ActorType
    public static class Desk {

        @Key private String name;

        @SuppressWarnings("kay") // shows why the build refuses it
        public String sees() {
            return name + " " + MDC.get("request") + " " + SecurityContextHolder.getContext().getAuthentication() + " "
                    + inherited.get();
        }
    }

    @Test
    void aHandlerHasTheMdcOfItsCallerButNeverTheUser() {
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ann", ""));
        inherited.set("ann");
        try (var _ = MDC.putCloseable("request", "17")) {
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(KayAutoConfiguration.class, KayTracingAutoConfiguration.class))
                    .withPropertyValues("kay.packages=org.example.caller", "kay.tracing.enabled=true",
                            "kay.ask.timeout=1m")
                    .run(context -> assertThat(context.getBean(ActorSystem.class).actors(Desk.class).of("desk").sees())
                            .isEqualTo("desk 17 null null"));
        } finally {
            SecurityContextHolder.clearContext();
            inherited.remove();
        }
    }

    @Test
    void aTypeOutsideThePackagesIsExplained() {
        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withPropertyValues("kay.packages=org.example.caller")
                .run(context -> {
                    ActorSystem system = context.getBean(ActorSystem.class);
                    assertThatThrownBy(() -> system.spawn(new Relay.Start())).hasMessageContaining("kay.packages");
                    assertThatThrownBy(() -> system.actors(Relay.class)).hasMessageContaining("kay.packages");
                    assertThatThrownBy(() -> system.all(Relay.class)).hasMessageContaining("kay.packages");
                    assertThatThrownBy(() -> system.find(new KeyAddress<>(Market.Member.class, "ann")))
                            .hasMessageContaining("kay.packages");
                });
    }
}
