package io.kay.runs;

import static io.kay.runs.Gate.inBackground;
import static io.kay.runs.Gate.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.cluster.FixedDomains;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.internal.tick.Tickers;
import io.kay.jdbc.JdbcConsensus;
import io.kay.jdbc.JdbcStore;
import io.kay.jdbc.JdbcStoreSettings;
import io.kay.query.Query;
import io.kay.runs.Flu.Person;

/** A run on pods in this process, which share the directory of its files. */
@Slow
@Testcontainers(disabledWithoutDocker = true)
@Timeout(1200)
class RunOnPodsTest {

    private static final int DOMAINS = 6;
    private static final int TICKS = 16;

    @Container private static final PostgreSQLContainer SERVER = new PostgreSQLContainer("postgres:17");

    private final Map<String, Machine> pods = new ConcurrentHashMap<>();
    private final Map<String, JdbcStore> stores = new ConcurrentHashMap<>();
    private final List<Gate> gates = List.of(new Gate(), new Gate(), new Gate());

    @TempDir private Path folder;

    @AfterEach
    void stopAll() {
        gates.forEach(Gate::open);
        List.copyOf(pods.keySet()).forEach(this::lose);
    }

    private Machine start(String name) {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(SERVER.getJdbcUrl());
        database.setUser(SERVER.getUsername());
        database.setPassword(SERVER.getPassword());
        JdbcStore store =
                JdbcStore.open(database, JdbcStoreSettings.of("flu").cache(folder.resolve(name)).domains(DOMAINS));
        stores.put(name, store);
        ClusterSettings settings = ClusterSettings
                .of(name, List.of(name), "127.0.0.1", FreePorts.two(), new Discovery.Jdbc(database), Path.of(""))
                .times(Flu.LONG, Duration.ofMinutes(1), Duration.ofSeconds(1));
        Flu flu = new Flu();
        Supplier<ActorSystemBuilder> builder = () -> flu.builder().commits(true).commitTimeout(Flu.LONG);
        ClusteredSystem pod = ClusteredSystem.join(settings, builder.get().actorTypes(), List.of(), Flu.LONG,
                new FixedDomains(DOMAINS, store, start -> new JdbcConsensus(store, settings, start),
                        _ -> builder.get()));
        pods.put(name, new Machine(flu, pod));
        pod.start();
        return pods.get(name);
    }

    /** The pod goes without letting the tick end. Its domains keep the half of it that they have committed. */
    private void lose(String name) {
        Machine pod = pods.remove(name);
        Tickers.of(pod.system()).abandon();
        pod.cluster().close();
        stores.remove(name).close();
    }

    private void program(Machine pod) {
        RunBuilder builder = pod.builder().csv(folder.resolve("flu.csv")).checkpoints(folder.resolve("flu"), 4);
        for (int i = 0; i < gates.size(); i++) {
            gates.get(i).in(6 + 4 * i, builder);
        }
        try (Run run = builder.start()) {
            run.until(TICKS);
        }
    }

    @Test
    void theRunOutlivesItsDriverAnAddedPodAndTheLossOfAll() throws IOException {
        Stream.of("a", "b", "c").map(this::start).toList().forEach(pod -> pod.runs(this::program));
        gates.get(0).awaitReached();
        lose("a");
        gates.get(0).open();

        gates.get(1).awaitReached();
        assertThat(pods.get("c").run().status().driver()).isEqualTo("b");
        var _ = start("a2").runs(this::program);
        await().atMost(Flu.LONG).until(() -> pods.get("b").run().status().driver().equals("a2"));
        gates.get(1).open();

        gates.get(2).awaitReached();
        List.copyOf(pods.keySet()).stream().map(name -> inBackground(() -> lose(name))).toList().forEach(Gate::result);
        gates.get(2).open();
        List<Machine> next = Stream.of("x", "y").map(this::start).toList();
        List<CompletableFuture<Void>> programs = next.stream().map(pod -> pod.runs(this::program)).toList();
        programs.forEach(Gate::result);

        assertThat(folder.resolve("flu.csv")).hasContent(Flu.undisturbed(42, TICKS, folder));
        assertThat(result(Query.from(next.getFirst().system().actors(Person.class)).count())).isZero();
    }
}
