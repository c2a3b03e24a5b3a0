package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;

import io.kay.Id;
import io.kay.city.Car;
import io.kay.city.Enter;
import io.kay.city.RunningCity;
import io.kay.city.Trip;
import io.kay.city.Where;
import io.kay.cluster.Cluster;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** One property is enough. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Slow
class ClusterOfOneTests {

    @Test
    void anApplicationIsAClusterByItself(@TempDir Path directory) throws Exception {
        try (RunningCity city = new RunningCity("kay.cluster.enabled=true",
                "kay.cluster.port=" + FreePorts.two(), "kay.cluster.directory=" + directory)) {
            assertThat(Trip.run(city.system())).isEqualTo(3);
            assertThat(city.json("/actuator/kay/cluster").get("machines")).hasSize(1);
            assertThat(city.post("/actuator/kay/cluster/domains/0", "{\"machine\": \"x\"}").statusCode())
                    .as("changes need access")
                    .isEqualTo(405);
        }
    }

    @Test
    void itsDomainResumesAfterARestart(@TempDir Path directory) throws Exception {
        String[] properties = {"kay.cluster.enabled=true", "kay.cluster.port=" + FreePorts.two(),
                "kay.cluster.directory=" + directory, "kay.snapshot.directory=" + directory.resolve("state")};
        Id<Car> car;
        try (RunningCity city = new RunningCity(properties)) {
            car = city.cars().spawn(Enter.at(7));
        }

        try (RunningCity city = new RunningCity(properties)) {
            assertThat(city.system().ask(car, new Where()).join()).isEqualTo(7);
            assertThat(directory.resolve("state/domain-0")).isDirectory();
        }
    }

    @Test
    void anOperatorTakesASnapshotAndRollsBackToIt(@TempDir Path directory) throws Exception {
        String[] properties = {"kay.cluster.enabled=true", "kay.cluster.port=" + FreePorts.two(),
                "kay.cluster.directory=" + directory, "kay.snapshot.directory=" + directory.resolve("state"),
                "management.endpoint.kay.access=unrestricted"};
        Id<Car> undone;
        try (RunningCity city = new RunningCity(properties)) {
            assertThat(act(city, "dance")).contains("action must be snapshot or roll-back");
            assertThat(act(city, "roll-back")).contains("it has no snapshot");
            city.cars().spawn(Enter.at(7));
            assertThat(act(city, "snapshot")).containsPattern("\"newest\":\"\\d+");
            assertThat(city.context().getBean(MeterRegistry.class).get("kay.cluster.snapshot.age").timeGauge().value())
                    .isNotNaN();
            undone = city.cars().spawn(Enter.at(8));

            assertThat(act(city, "roll-back")).contains("\"rollingBack\":[0]");

            ApplicationAvailability availability = city.context().getBean(ApplicationAvailability.class);
            await().until(() -> availability.getLivenessState() == LivenessState.BROKEN);
        }
        try (RunningCity city = new RunningCity(properties)) {
            assertThat(city.system().collect(city.cars().all(), new Where(), Collectors.counting()).join()).isOne();
            assertThat(city.cars().spawn(Enter.at(9))).isNotEqualTo(undone);
        }
    }

    @Test
    void aMachineThatIsRemovedDuringItsStartIsNeitherLiveNorReady(@TempDir Path directory) {
        try (RunningCity city = new RunningCity(new Class<?>[] {RemovedAtStart.class}, "kay.cluster.enabled=true",
                "kay.cluster.port=" + FreePorts.two(), "kay.cluster.directory=" + directory,
                "spring.main.web-application-type=none")) {
            ApplicationAvailability availability = city.context().getBean(ApplicationAvailability.class);

            assertThat(availability.getLivenessState()).isEqualTo(LivenessState.BROKEN);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> availability.getReadinessState() == ReadinessState.REFUSING_TRAFFIC);
        }
    }

    record RemovedAtStart(Cluster cluster,
            ApplicationAvailability availability) implements ApplicationListener<ApplicationStartedEvent> {

        @Override
        public void onApplicationEvent(ApplicationStartedEvent event) {
            cluster.remove(cluster.self().name());
            await().atMost(Duration.ofMinutes(1)).until(() -> availability.getState(LivenessState.class) != null);
        }
    }

    private static String act(RunningCity city, String action) throws Exception {
        return city.post("/actuator/kay/cluster", "{\"action\": \"" + action + "\"}").body();
    }
}
