package io.kay.probes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.awaitility.core.ConditionFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import io.kay.engine.Engine;

/** A running application with tallies, and what its probes have said. */
final class Application implements AutoCloseable {

    static final ConditionFactory PATIENTLY = await().atMost(Duration.ofMinutes(2));

    final ConfigurableApplicationContext context;
    final Engine system;
    final List<AvailabilityState> states = new CopyOnWriteArrayList<>();

    @EnableAutoConfiguration
    static class Tallies {}

    Application(List<Object> beans, String... properties) {
        context = new SpringApplicationBuilder(Tallies.class)
                .properties("spring.main.web-application-type=none", "spring.main.banner-mode=off", "kay.workers=1")
                .properties(properties)
                .initializers(starting -> beans
                        .forEach(bean -> starting.getBeanFactory().registerSingleton(bean.getClass().getName(), bean)))
                .listeners(event -> {
                    if (event instanceof AvailabilityChangeEvent<?> change) {
                        states.add(change.getState());
                    }
                })
                .run();
        system = context.getBean(Engine.class);
    }

    int add(int number) {
        return system.ask(new Tally.Open(number), new Tally.Add()).join();
    }

    void awaitReady() {
        awaitProbes(ReadinessState.ACCEPTING_TRAFFIC, LivenessState.CORRECT);
    }

    void awaitLiveButNotReady() {
        awaitProbes(ReadinessState.REFUSING_TRAFFIC, LivenessState.CORRECT);
    }

    void awaitNeitherLiveNorReady() {
        awaitProbes(ReadinessState.REFUSING_TRAFFIC, LivenessState.BROKEN);
    }

    private void awaitProbes(ReadinessState readiness, LivenessState liveness) {
        ApplicationAvailability probes = context.getBean(ApplicationAvailability.class);
        PATIENTLY.untilAsserted(() -> assertThat(List.of(probes.getReadinessState(), probes.getLivenessState()))
                .isEqualTo(List.of(readiness, liveness)));
    }

    void assertProbesHaveNeverFailed() {
        assertThat(states).containsExactly(LivenessState.CORRECT, ReadinessState.ACCEPTING_TRAFFIC);
    }

    @Override
    public void close() {
        context.close();
    }
}
