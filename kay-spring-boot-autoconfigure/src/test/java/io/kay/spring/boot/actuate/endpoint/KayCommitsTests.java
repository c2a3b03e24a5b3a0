package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.JsonNode;

import io.kay.Id;
import io.kay.JournalException;
import io.kay.city.Car;
import io.kay.city.Drive;
import io.kay.city.Enter;
import io.kay.city.RunningCity;
import io.kay.city.Where;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.spring.boot.health.KayHealthIndicator;

/** Applications with {@code kay.commits.enabled}, and what actuator shows of them. */
@Slow
class KayCommitsTests {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir Path folder;

    private RunningCity run(String... properties) {
        return new RunningCity(Stream.concat(Stream.of(properties),
                Stream.of("kay.snapshot.directory=" + folder.resolve("state"), "kay.commits.enabled=true",
                        "kay.snapshot.on-shutdown=false", "kay.ask.timeout=1m", "kay.inbox.max-wait=1m"))
                .toArray(String[]::new));
    }

    @Test
    void whatAReactiveChainSentSurvivesWithoutALastSnapshot() {
        Id<Car> car;
        try (RunningCity city = run()) {
            ReactiveActorSystem system = new ReactiveActorSystem(city.system());
            car = city.system().spawn(Enter.at(7));
            system.ask(car, new Where())
                    .flatMap(_ -> system.send(car, new Drive(3)))
                    .subscribeOn(Schedulers.parallel())
                    .block(TIMEOUT);
        }
        try (RunningCity city = run()) {
            assertThat(city.system().ask(car, new Where()).join()).isEqualTo(10);
        }
    }

    @Test
    void metersAndTheEndpointShowCommitsAndTheGate() throws Exception {
        try (RunningCity city = run()) {
            MeterRegistry meters = city.context().getBean(MeterRegistry.class);
            Id<Car> car = city.system().spawn(Enter.at(7));

            await().atMost(TIMEOUT).untilAsserted(() -> {
                city.system().send(car, new Drive(1));
                for (String name : List.of("flushes", "pauses", "gate.waits")) {
                    FunctionTimer timer = meters.get("kay.commits." + name).functionTimer();
                    assertThat(timer.mean(TimeUnit.NANOSECONDS)).as(name).isPositive();
                }
                assertThat(meters.get("kay.commits.gate.waiting").gauge().value()).isZero();
            });

            assertThat(meters.get("kay.commits.written").functionCounter().count()).isPositive();
            assertThat(meters.get("kay.commits.bytes").gauge().value()).isPositive();
            assertThat(meters.get("kay.commits.failures").functionCounter().count()).isZero();
            assertThat(meters.get("kay.commits.gate.failures").functionCounter().count()).isZero();
            JsonNode view = city.json("/actuator/kay/snapshots");
            assertThat(List.of("count", "written", "bytes", "meanPauseMillis", "meanFlushMillis", "meanWaitMillis"))
                    .allSatisfy(name -> assertThat(view.get("commits").get(name).asDouble()).isPositive());
            assertThat(view.get("commits").hasNonNull("problem")).isFalse();
        }
    }

    @Test
    void healthIsDownWhileCommitsFailAndRecoversByItself() throws Exception {
        try (RunningCity city = run()) {
            KayHealthIndicator indicator = city.context().getBean(KayHealthIndicator.class);
            Id<Car> car = city.system().spawn(Enter.at(7));
            Files.move(folder.resolve("state"), folder.resolve("away"));

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThatThrownBy(
                            () -> city.system().trySpawn(Enter.at(1)).getNow(car))
                            .hasStackTraceContaining("was not sent"));

            assertThatThrownBy(() -> city.system().send(car, new Drive(1))).isInstanceOf(JournalException.class);
            Health down = indicator.health();
            assertThat(down.getStatus()).isEqualTo(Status.DOWN);
            assertThat(down.getDetails().get("reason")).asString()
                    .contains("Commits cannot be written", folder.toString());
            CommitsDescriptor view =
                    CommitsDescriptor.of(city.context().getBean(Inspector.class).commits().orElseThrow());
            assertThat(view.problem()).contains(folder.toString());

            Files.move(folder.resolve("away"), folder.resolve("state"));

            await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
                assertThat(city.system().ask(car, new Where()).join()).isEqualTo(7);
            });
        }
    }

    @Test
    void theDomainOfAClusterMakesCommits() throws Exception {
        try (RunningCity city = run("kay.cluster.enabled=true", "kay.cluster.port=" + FreePorts.two(),
                "kay.cluster.directory=" + folder.resolve("cluster"))) {
            city.system().send(city.system().spawn(Enter.at(7)), new Drive(1));

            assertThat(city.json("/actuator/kay/snapshots").at("/commits/count").asLong()).isPositive();
        }
    }
}
