package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Map;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.kay.PanicScope;
import io.kay.city.City;
import io.kay.city.Enter;
import io.kay.city.Explode;
import io.kay.engine.Engine;
import io.kay.engine.UnknownActorTypeException;
import io.kay.spring.boot.metrics.KayMetrics;

@ExtendWith(OutputCaptureExtension.class)
class KayFailurePropertiesTests {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
            .withUserConfiguration(City.class)
            .withPropertyValues("kay.workers=1");

    private static Engine withExplodedCar(ApplicationContext context) {
        Engine system = context.getBean(Engine.class);
        system.send(system.spawn(Enter.at(1)), new Explode("test"));
        return system;
    }

    private static void assertPanics(Engine system, PanicScope scope) {
        await().until(() -> system.panics().stream().anyMatch(panic -> panic.scope() == scope));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kay.failures.policy", "kay.failures.types.Car.policy", "kay.failures.types.car.policy"})
    void undoParksAMessageAndCountsItsFailure(String property, CapturedOutput output) {
        runner.withPropertyValues("kay.failures.policy=panic").withPropertyValues(property + "=undo").run(context -> {
            Engine system = withExplodedCar(context);
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            new KayMetrics(system.inspector()).bindTo(meters);

            await().until(() -> system.parked().count().join() == 1);

            assertThat(system.panics()).isEmpty();
            assertThat(meters.get("kay.failures").tag("type", "Car").functionCounter().count()).isPositive();
            assertThat(output).doesNotContain(property);
        });
    }

    @Test
    void undoIsTheDefault() {
        runner.run(context -> {
            Engine system = withExplodedCar(context);
            await().until(() -> system.parked().count().join() == 1);
            assertThat(system.panics()).isEmpty();
        });
    }

    @Test
    void thePolicyOfOneTypeOverridesThatOfAll() {
        runner.withPropertyValues("kay.failures.policy=undo", "kay.failures.types.Car.policy=panic")
                .run(context -> assertPanics(withExplodedCar(context), PanicScope.SYSTEM));
    }

    @Test
    void aScopeImpliesPanicButBesideStorageThePolicyMustBeNamed(@TempDir Path directory) {
        ApplicationContextRunner scoped = runner.withPropertyValues("kay.panic.scope=type");
        scoped.run(context -> assertPanics(withExplodedCar(context), PanicScope.TYPE));

        ApplicationContextRunner stored = scoped.withPropertyValues("kay.storage=file:" + directory)
                .withInitializer(context -> new StorageDefaults().postProcessEnvironment(context.getEnvironment(),
                        new SpringApplication()));
        stored.run(context -> assertThat(context).getFailure()
                .hasStackTraceContaining("Set kay.failures.policy to undo or to panic"));
        stored.withPropertyValues("kay.failures.policy=undo").run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void variablesLetATypeKeepTheOrder() {
        Map<String, Object> variables =
                Map.of("KAY_FAILURES_TYPES_CAR_POLICY", "undo", "KAY_FAILURES_TYPES_CAR_KEEPORDER", "true");
        runner.withInitializer(context -> context.getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables)))
                .run(context -> assertPanics(withExplodedCar(context), PanicScope.INSTANCE));
    }

    @Test
    void stuckIsRefusedWithoutCommits() {
        runner.withPropertyValues("kay.failures.stuck=30s")
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContainingAll("kay.failures.stuck", "PT30S", "kay.commits.enabled=true"));
    }

    @Test
    void anUnknownTypeIsRefused() {
        runner.withPropertyValues("kay.failures.types.Lorry.keep-order=true")
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .isInstanceOf(UnknownActorTypeException.class)
                        .hasMessageContainingAll("Lorry", "[Car, Road]"));
    }

    @Test
    void aPolicyWithoutTheNameOfItsPropertyIsRefused() {
        runner.withPropertyValues("kay.failures.types.Car=undo")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("kay.failures.types.car"));
    }
}
