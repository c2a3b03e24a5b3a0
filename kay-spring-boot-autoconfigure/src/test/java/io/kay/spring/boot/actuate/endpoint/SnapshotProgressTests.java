package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.Status;
import tools.jackson.databind.JsonNode;

import io.kay.PanicScope;
import io.kay.city.RunningCity;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;
import io.kay.internal.storage.image.AtCut;
import io.kay.internal.storage.save.SnapshotProgress;
import io.kay.internal.storage.save.SnapshotProgress.Phase;
import io.kay.spring.boot.actuate.endpoint.SnapshotsWithProgress.Progress;
import io.kay.spring.boot.health.KayHealthIndicator;

/** What an operator sees of a snapshot that takes long. */
@Slow
class SnapshotProgressTests {

    private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofMinutes(2));
    private static final String SNAPSHOTS = "/actuator/kay/snapshots";

    @TempDir private Path directory;

    /** A snapshot that has written its files, and does not end until it is closed. */
    private static final class Held implements AtCut, AutoCloseable {

        private final CompletableFuture<Long> written = new CompletableFuture<>();
        private final CompletableFuture<Boolean> released = new CompletableFuture<>();

        static Held in(Engine system) {
            Held held = new Held();
            CompletableFuture.anyOf(system.snapshots().orElseThrow().take(held), held.written).join();
            return held;
        }

        @Override
        public void cut(long snapshot) {}

        @Override
        public void complete(long snapshot) {
            written.complete(snapshot);
            released.join();
        }

        @Override
        public void close() {
            released.complete(true);
        }
    }

    private static void assertShows(JsonNode answer, Engine system) {
        SnapshotProgress progress = system.inspector().snapshotProgress().orElseThrow();
        assertThat(answer.get("underWay").asBoolean()).isTrue();
        assertThat(answer.get("snapshots").isArray()).isTrue();
        assertThat(answer.at("/progress/phase").asString()).isEqualTo(progress.phase().name());
        assertThat(answer.at("/progress/totalBytes").asLong()).isEqualTo(progress.total());
    }

    private static double active(RunningCity city) {
        MeterRegistry meters = city.context().getBean(MeterRegistry.class);
        return meters.get("kay.snapshot.active").gauges().stream().mapToDouble(Gauge::value).sum();
    }

    @Test
    void theFieldsOfTheProgressHaveTheirNames() {
        assertThat(Json.MAPPER.writeValueAsString(Progress.of(new SnapshotProgress(Phase.UPLOADING, 3, 8, false))))
                .isEqualTo("{\"phase\":\"UPLOADING\",\"doneBytes\":3,\"totalBytes\":8,\"hurried\":false}");
    }

    @Test
    void aProcessShowsItsSnapshotUntilItEndsAndAcceptsAnother() throws Exception {
        try (RunningCity city = new RunningCity("kay.snapshot.directory=" + directory,
                "management.endpoint.kay.access=unrestricted", "management.endpoint.kay.timeout=1ms")) {
            Engine system = city.context().getBean(Engine.class);
            try (Held _ = Held.in(system)) {
                assertShows(city.json(SNAPSHOTS), system);
                assertThat(active(city)).isOne();
                assertThat(city.post(SNAPSHOTS, "{}").statusCode()).isEqualTo(202);
            }

            EVENTUALLY.until(() -> city.json(SNAPSHOTS), all -> all.get("taken").asInt() == 2 && !all.has("progress"));
            assertThat(active(city)).isZero();
        }
    }

    @Test
    void aSnapshotThatHangsTakesTheHealthDownAndOneThatLetsAnotherGoFirstDoesNot() {
        try (RunningCity hanging = new RunningCity("kay.snapshot.directory=" + directory.resolve("first"));
                RunningCity resting = new RunningCity("kay.snapshot.directory=" + directory.resolve("second"));
                Held _ = Held.in(hanging.context().getBean(Engine.class))) {
            Inspector inspector = resting.context().getBean(Inspector.class);
            var _ = resting.system().snapshot();
            EVENTUALLY.until(() -> inspector.snapshotRests().isPositive());
            Duration margin = Duration.ofSeconds(1);
            Duration maxAge = Duration.between(inspector.system().started(), Instant.now()).plus(margin);

            EVENTUALLY.until(() -> inspector.snapshotRests().compareTo(margin.multipliedBy(2)) > 0);

            assertThat(health(inspector, maxAge)).isEqualTo(Status.UP);
            assertThat(health(hanging.context().getBean(Inspector.class), maxAge)).isEqualTo(Status.DOWN);
        }
    }

    private static Status health(Inspector inspector, Duration maxAge) {
        return new KayHealthIndicator(inspector, maxAge, PanicScope.TYPE).health().getStatus();
    }

    private RunningCity machine(String name, int port, int seed) {
        return new RunningCity("kay.cluster.enabled=true", "kay.cluster.machine=" + name, "kay.cluster.voters=west",
                "kay.cluster.host=127.0.0.1", "kay.cluster.port=" + port, "kay.cluster.join-timeout=3m",
                "kay.cluster.discovery.seeds=127.0.0.1:" + (seed + 1), "kay.cluster.detection=60s",
                "kay.cluster.directory=" + directory.resolve(name),
                "kay.snapshot.directory=" + directory.resolve("snapshots"));
    }

    @Test
    void aMachineShowsTheSnapshotOfEachDomain() {
        int seed = FreePorts.two();
        try (RunningCity west = machine("west", seed, seed);
                RunningCity east = machine("east", FreePorts.two(), seed)) {
            Engine system = east.context().getBean(ClusteredSystem.class).systems().getFirst();
            try (Held _ = Held.in(system)) {
                JsonNode domains = EVENTUALLY.until(() -> west.json("/actuator/kay/cluster/snapshots").get("domains"),
                        all -> all.size() == 2 && !all.get(0).has("progress"));

                assertThat(domains.get(1).get("machine").asString()).isEqualTo("east");
                assertShows(domains.get(1), system);
                assertThat(active(east)).isOne();
            }
        }
    }
}
