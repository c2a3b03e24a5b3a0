package io.kay.events.operate;

import static io.kay.events.operate.FakePart.failure;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.kay.events.observe.KayEventsObservationAutoConfiguration;
import io.kay.events.runtime.Kind;
import io.kay.events.runtime.Observer;
import io.kay.events.runtime.Operated;
import io.kay.fixtures.Promise;

@Promise(page = "docs/events.md#repair-a-stuck-listener", value = "Health is not up when events are stuck")
class KayEventsHealthTests {

    private final FakePart listeners = new FakePart(Kind.LISTENER);
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayEventsOperationAutoConfiguration.class,
                    KayEventsObservationAutoConfiguration.class))
            .withPropertyValues("kay.commits.enabled=true", "kay.events.monitor.grace=1m",
                    "kay.events.monitor.timeout=1m");

    private String health(FakePart part, String... properties) {
        AtomicReference<Health> health = new AtomicReference<>();
        runner.withPropertyValues(properties)
                .withBean(Operated.class, () -> part)
                .run(context -> health
                        .set(context.getBean("kayEventsHealthIndicator", HealthIndicator.class).health()));
        return health.get().toString();
    }

    @Test
    void aFailureThatMayPassLeavesItUp() {
        assertThat(health(listeners.shows("mail", 1, failure(1, 5, true, false))))
                .isEqualTo("UP {waiting=7, failing=1}");
        assertThat(health(listeners.shows("mail", 70, failure(70, 1, true, false)))).startsWith("UP");
        assertThat(health(new FakePart(Kind.TASK).shows("mail", 70, failure(70, 5, false, false)))).startsWith("UP");
    }

    @Test
    void aFailureThatLastsIsNamedWithoutItsText() {
        assertThat(health(listeners.shows("mail", 70, failure(70, 2, true, false))))
                .startsWith("DEGRADED")
                .contains("The listener \"mail\" is stuck at com.example.Paid e-1",
                        "with java.io.IOException; 7 waiting")
                .doesNotContain("ada@");
        assertThat(health(new FakePart(Kind.INTAKE).shows("mail", 70, failure(70, 1, true, false))))
                .startsWith("DEGRADED")
                .contains("has failed at com.example.Paid e-1");
    }

    @Test
    void aDivergedPositionIsDownAtOnce() {
        assertThat(health(listeners.shows("mail", 0, failure(0, 1, true, true)))).startsWith("DOWN")
                .contains("e-1", "has diverged", "accept");
    }

    @Test
    void aListenerThatHangsShowsByItsLag() {
        assertThat(health(listeners.shows("mail", 400))).startsWith("DEGRADED").contains("max-lag allows 300 s");
        assertThat(health(listeners, "kay.events.monitor.max-lag=1h")).startsWith("UP");
    }

    @Test
    void workForANameThatIsGoneShowsAfterTheGracePeriod() {
        assertThat(health(listeners.shows("fax", 1))).startsWith("UP");
        assertThat(health(listeners.shows("fax", 70))).startsWith("DEGRADED")
                .contains("The listener \"fax\" is not in this version of the application, but has 7 waiting");
    }

    @Test
    void whatIsUnknownIsNotUp() {
        listeners.backlogs = () -> {
            throw new IllegalStateException("password=secret");
        };
        assertThat(health(listeners)).startsWith("DEGRADED")
                .contains("are unknown")
                .doesNotContain("secret", "waiting");
    }

    @Test
    void anOrderThatLacksDegradedGetsDown() {
        assertThat(health(listeners.shows("mail", 400), "management.endpoint.health.status.order=down,up"))
                .startsWith("DOWN");
    }

    @Test
    void durationsOutOfRangeRefuseTheStart() {
        for (String wrong : new String[] {"max-lag=300", "grace=-1s", "timeout=0", "timeout=61s"}) {
            runner.withPropertyValues("kay.events.monitor." + wrong)
                    .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("must be"));
        }
    }

    @Test
    void eachPartNeedsCommitsAndItsLibrary() {
        ApplicationContextRunner all =
                runner.withPropertyValues("management.endpoints.web.exposure.include=*", "kay.tracing.enabled=true");
        String[] parts = {"kayEventsMeters", "kayEventsHealthIndicator", "kayEventsEndpoint", "kayEventsObserver"};

        all.run(context -> assertThat(context.getBeanDefinitionNames()).contains(parts));
        all.withPropertyValues("kay.commits.enabled=false")
                .run(context -> assertThat(context.getBeanDefinitionNames()).doesNotContain(parts));
        all.withClassLoader(new FilteredClassLoader("io.micrometer", "org.springframework.boot.actuate",
                "org.springframework.boot.health"))
                .run(context -> assertThat(context.getBeanDefinitionNames()).doesNotContain(parts));
        all.withClassLoader(new FilteredClassLoader("io.micrometer.tracing"))
                .run(context -> assertThat(context).hasSingleBean(Observer.class).doesNotHaveBean("kayEventsTraces"));
    }
}
