package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.boot.actuate.audit.InMemoryAuditEventRepository;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationImportSelector;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.mock.env.MockEnvironment;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.city.Build;
import io.kay.city.City;
import io.kay.city.HowLong;
import io.kay.city.Road;
import io.kay.inspect.Inspector;
import io.kay.inspect.SystemView;
import io.kay.spring.boot.autoconfigure.actuate.audit.KayAuditAutoConfiguration;
import io.kay.spring.boot.autoconfigure.actuate.endpoint.KayEndpointAutoConfiguration;
import io.kay.spring.boot.autoconfigure.health.KayHealthContributorAutoConfiguration;
import io.kay.spring.boot.autoconfigure.metrics.KayMetricsAutoConfiguration;

/** What an application written against e19960f7 configures. */
@SuppressWarnings("deprecation")
@ExtendWith(OutputCaptureExtension.class)
class DeprecatedNamesTests {

    private final ApplicationContextRunner city = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
            .withUserConfiguration(City.class);

    private final ApplicationContextRunner monitored = new ApplicationContextRunner()
            .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
            .withBean(AuditEventRepository.class, InMemoryAuditEventRepository::new)
            .withConfiguration(AutoConfigurations.of(EndpointAutoConfiguration.class))
            .withPropertyValues("management.endpoints.web.exposure.include=kay");

    @EnableAutoConfiguration
    static class Application {}

    @EnableAutoConfiguration(exclude = io.kay.spring.boot.actuate.autoconfigure.KayMetricsAutoConfiguration.class)
    static class WithoutMetrics {}

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({KayAutoConfiguration.class,
            io.kay.spring.boot.actuate.autoconfigure.KayAuditAutoConfiguration.class,
            io.kay.spring.boot.actuate.autoconfigure.KayEndpointAutoConfiguration.class,
            io.kay.spring.boot.actuate.autoconfigure.KayHealthContributorAutoConfiguration.class,
            io.kay.spring.boot.actuate.autoconfigure.KayMetricsAutoConfiguration.class})
    static class MonitoredByOldNames {}

    @ParameterizedTest
    @ValueSource(ints = {7, 9000, 16_382})
    void theMachineIsTheFirstPartOfIds(int machine, CapturedOutput output) {
        city.withPropertyValues("kay.machine=" + machine).run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            Id<Road> road = system.spawn(new Build(500));

            assertThat(Id.domain(road.bits())).isEqualTo(machine);
            assertThat(system.ask(road, new HowLong()).join()).isEqualTo(500);
        });

        assertThat(output).doesNotContain("is not a property of kay");
        assertThat(output.getAll().contains("kay.machine is deprecated; write kay.domain=" + machine))
                .as("advises kay.domain")
                .isEqualTo(machine <= 8191);
    }

    @Test
    void bothPropertiesMayNameTheSameNumber() {
        city.withPropertyValues("kay.machine=7", "kay.domain=7")
                .run(context -> assertThat(context.getBean(ActorSystem.class).domain()).isEqualTo(7));
    }

    @ParameterizedTest
    @CsvSource({"7,kay.domain=0,kay.domain is 0", "0,kay.domain=7,kay.domain is 7",
            "9000,kay.cluster.enabled=true,A cluster has only the numbers up to 8191",
            "9000,kay.browser.enabled=true,a system with pages needs the numbers from 8192",
            "16383,kay.name=town,must be 0 to 16382", "-1,kay.name=town,must be 0 to 16382"})
    void refusesAMachineThatCannotBe(int machine, String other, String reason) {
        city.withConfiguration(AutoConfigurations.of(KayBrowserAutoConfiguration.class))
                .withPropertyValues("kay.machine=" + machine, other)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(reason));
    }

    @Test
    void startsAndMonitorsAnEngineOfTheOldBuilder() {
        city.withBean(io.kay.run.Engine.class, () -> new io.kay.run.ActorSystemBuilder().name("own").build())
                .run(context -> {
                    SystemView system = context.getBean(Inspector.class).system();

                    assertThat(system.name()).isEqualTo("own");
                    assertThat(system.state()).isEqualTo(SystemView.State.RUNNING);
                });
    }

    /** What Spring Boot would import, without starting all that is on the class path of these tests. */
    private static List<String> imported(Class<?> application, MockEnvironment environment) {
        var selector = new AutoConfigurationImportSelector();
        selector.setBeanClassLoader(application.getClassLoader());
        selector.setBeanFactory(new DefaultListableBeanFactory());
        selector.setResourceLoader(new DefaultResourceLoader());
        selector.setEnvironment(environment);
        return List.of(selector.selectImports(AnnotationMetadata.introspect(application)));
    }

    @ParameterizedTest
    @ValueSource(classes = {KayAuditAutoConfiguration.class, KayEndpointAutoConfiguration.class,
            KayHealthContributorAutoConfiguration.class, KayMetricsAutoConfiguration.class})
    void anOldNameExcludesItsSuccessor(Class<?> successor) {
        MockEnvironment excluding = new MockEnvironment().withProperty("spring.autoconfigure.exclude",
                "io.kay.spring.boot.actuate.autoconfigure." + successor.getSimpleName());

        assertThat(imported(Application.class, new MockEnvironment())).contains(successor.getName());
        assertThat(imported(Application.class, excluding)).doesNotContain(successor.getName())
                .contains(KayAutoConfiguration.class.getName());
    }

    @Test
    void anOldClassExcludesItsSuccessor() {
        assertThat(imported(WithoutMetrics.class, new MockEnvironment()))
                .doesNotContain(KayMetricsAutoConfiguration.class.getName())
                .contains(KayEndpointAutoConfiguration.class.getName());
    }

    @Test
    void anOldNameImportsItsSuccessor() {
        monitored.withUserConfiguration(MonitoredByOldNames.class)
                .run(context -> assertThat(context).hasBean("kayPanicAuditListener")
                        .hasBean("kayEndpoint")
                        .hasBean("kayHealthIndicator")
                        .hasBean("kayMetrics"));
    }
}
