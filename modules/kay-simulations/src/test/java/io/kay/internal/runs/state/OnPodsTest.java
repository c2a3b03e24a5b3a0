package io.kay.internal.runs.state;

import static io.kay.internal.runs.state.Models.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.Actors;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.cluster.FixedDomains;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.internal.runs.state.Models.Town;
import io.kay.internal.runs.state.Models.Walker;
import io.kay.jdbc.JdbcConsensus;
import io.kay.jdbc.JdbcStore;
import io.kay.jdbc.JdbcStoreSettings;

/** Drives the domains of pods through a front. The pods run in this process, and commit to PostgreSQL. */
@Slow
class OnPodsTest {

    private static final int DOMAINS = 4;

    private final PostgreSQLContainer server = new PostgreSQLContainer("postgres:17");
    private final List<ClusteredSystem> pods = new ArrayList<>();
    private final List<JdbcStore> stores = new ArrayList<>();
    private final Path folder;

    OnPodsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @BeforeEach
    void startDatabase() {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        server.setPortBindings(List.of("127.0.0.1::" + PostgreSQLContainer.POSTGRESQL_PORT));
        server.start();
    }

    @AfterEach
    void stop() {
        pods.forEach(ClusteredSystem::close);
        stores.forEach(JdbcStore::close);
        server.stop();
    }

    private ClusteredSystem start(String name) {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(server.getJdbcUrl());
        database.setUser(server.getUsername());
        database.setPassword(server.getPassword());
        JdbcStore store =
                JdbcStore.open(database, JdbcStoreSettings.of("model").cache(folder.resolve(name)).domains(DOMAINS));
        stores.add(store);
        ClusterSettings settings = ClusterSettings
                .of(name, List.of(name), "127.0.0.1", FreePorts.two(), new Discovery.Jdbc(database), Path.of(""))
                .times(LIMIT, Duration.ofMinutes(1), Duration.ofSeconds(1));
        Supplier<ActorSystemBuilder> builder = () -> Models.builder().commits(true).commitTimeout(LIMIT);
        ClusteredSystem pod = ClusteredSystem.join(settings, builder.get().actorTypes(), List.of(), LIMIT,
                new FixedDomains(DOMAINS, store, start -> new JdbcConsensus(store, settings, start),
                        _ -> builder.get()));
        pods.add(pod);
        pod.start();
        return pod;
    }

    private static void awaitDomains(ClusteredSystem pod, int domains) {
        await().atMost(LIMIT)
                .until(() -> pod.systems().stream().filter(system -> system.domain() < DOMAINS).count() == domains);
    }

    @Test
    void restoredInstancesMoveWithTheirDomainsAndStayReachable() {
        ClusteredSystem first = start("first");
        ClusteredSystem second = start("second");
        awaitDomains(second, DOMAINS / 2);
        Instances instances = Models.instances(first.system());
        instances.populate(Models.walkers(first.system(), 4000), 42, 0);
        instances.populate(Models.towns(first.system(), 100), 42, 1);
        List<String> expected = Models.shown(first.system());
        Path file = folder.resolve("instances");

        instances.save(file);
        instances.remove();
        instances.restore(file);
        pods.remove(first);
        first.close();
        awaitDomains(second, DOMAINS);

        Engine system = second.system();
        Actors<Walker> walkers = system.actors(Walker.class);
        assertThat(Models.shown(system)).hasSize(4100).isEqualTo(expected);
        assertThat(system.collect(walkers.all(), walkers.question(Walker::domain),
                Collectors.groupingBy(domain -> domain, Collectors.counting())).join().values())
                .containsExactly(1000L, 1000L, 1000L, 1000L);
        for (int town = 0; town < 100; town++) {
            assertThat(system.actors(Town.class).find("town " + town).join()).isPresent();
        }
        Models.instances(system).remove();
        assertThat(Models.shown(system)).isEmpty();
    }
}
