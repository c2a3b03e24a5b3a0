package io.kay.spring.boot.autoconfigure.actuate.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.actuate.audit.InMemoryAuditEventRepository;
import org.springframework.boot.actuate.autoconfigure.audit.AuditAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

import io.kay.ActorSystem;
import io.kay.city.City;
import io.kay.city.Enter;
import io.kay.city.Explode;
import io.kay.spring.boot.actuate.audit.PanicAuditListener;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

class KayAuditAutoConfigurationTests {

    private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayAuditAutoConfiguration.class,
                    AuditAutoConfiguration.class))
            .withUserConfiguration(City.class);

    @Test
    void auditsPanicsIfThereIsARepository() {
        runner.withBean(InMemoryAuditEventRepository.class)
                .run(context -> assertThat(context).hasSingleBean(PanicAuditListener.class));
    }

    @Test
    void auditsWhoResumesInCodeOfTheApplication() {
        WebApplicationContextRunner panicking = runner.withPropertyValues("kay.failures.policy=panic");
        panicking.withBean(InMemoryAuditEventRepository.class).run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            system.send(system.spawn(Enter.at(0)), new Explode("test"));
            await().until(system::isPanicked);

            SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("grace", ""));
            try {
                system.resume();
            } finally {
                SecurityContextHolder.clearContext();
            }

            assertThat(context.getBean(AuditEventRepository.class).find("grace", null, PanicAuditListener.RESUME))
                    .hasSize(1);
        });
    }

    @Test
    void auditsNothingWithoutARepositoryOrWithoutActuator() {
        runner.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(PanicAuditListener.class));
        runner.withClassLoader(new FilteredClassLoader("org.springframework.boot.actuate.audit"))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("kayPanicAuditListener"));
    }

    @Test
    void backsOffForABeanOfTheApplication() {
        runner.withBean(InMemoryAuditEventRepository.class)
                .withBean("mine", PanicAuditListener.class, () -> mock(PanicAuditListener.class))
                .run(context -> assertThat(context).hasSingleBean(PanicAuditListener.class).hasBean("mine"));
    }
}
