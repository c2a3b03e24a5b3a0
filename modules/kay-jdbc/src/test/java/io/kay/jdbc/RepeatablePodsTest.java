package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.testcontainers.junit.jupiter.Testcontainers;

import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.cluster.FixedDomains;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.CommandServer;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Slow;

/** Three processes reach the state that one worker reaches. */
@Slow
@Testcontainers(disabledWithoutDocker = true)
class RepeatablePodsTest {

    private static final int PODS = 3;
    private static final int DOMAINS = 6;
    private static final long SEED = 42;
    private static final int STEPS_OF_POD = 10;

    @Test
    void podsThatTakeTurnsInDrivingTheStepsEndAsOneWorkerDoes(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException {
        PGSimpleDataSource database = Postgres.source(Postgres.port());
        String schema = Postgres.newName();
        try (Pods pods = new Pods(name -> new Pod(folder, name, Main.class,
                List.of(database.getUrl(), database.getUser(), database.getPassword(), schema,
                        String.valueOf(FreePorts.two()))))) {
            pods.add(PODS);
            Pod.EVENTUALLY.until(() -> pods.serving().stream().allMatch(pod -> pod.get(Boolean.class, "settled")));

            pods.call(Boolean.class, "populate", Pod.PATIENCE);
            pods.serving().forEach(pod -> pod.call(Boolean.class, "advance", Pod.PATIENCE));

            assertThat(pods.get(String[].class, "state"))
                    .containsExactlyElementsOf(Meadow.run(SEED, 1, PODS * STEPS_OF_POD));
            assertThat(pods.serving()).allMatch(pod -> pod.get(Long.class, "patches") > 0);
        }
    }

    /** A pod. After its name and port, it takes the database's URL, user, password and schema, and a port for links. */
    static final class Main {

        private Main() {}

        public static void main(String[] arguments) throws IOException {
            String name = arguments[0].substring("--soak.name=".length());
            PGSimpleDataSource database = new PGSimpleDataSource();
            database.setUrl(arguments[2]);
            database.setUser(arguments[3]);
            database.setPassword(arguments[4]);
            JdbcStore store = JdbcStore.open(database,
                    JdbcStoreSettings.of("meadow").schema(arguments[5]).cache(Path.of("cache")).domains(DOMAINS));
            ClusterSettings settings = ClusterSettings
                    .of(name, List.of(name), "127.0.0.1", Integer.parseInt(arguments[6]), new Discovery.Jdbc(database),
                            Path.of(""))
                    .times(Pod.PATIENCE, Duration.ofMinutes(1), Duration.ofSeconds(1));
            Supplier<ActorSystemBuilder> builder = () -> Meadow.builder(2).commits(true).commitTimeout(Pod.PATIENCE);
            ClusteredSystem pod = ClusteredSystem.join(settings, builder.get().actorTypes(), List.of(), Pod.PATIENCE,
                    new FixedDomains(DOMAINS, store, start -> new JdbcConsensus(store, settings, start),
                            _ -> builder.get()));
            pod.start();
            var _ = new CommandServer(Integer.parseInt(arguments[1].substring("--soak.port=".length())),
                    path -> run(pod, path[0]));
        }

        private static Object run(ClusteredSystem pod, String command) {
            Meadow meadow = new Meadow(pod.system());
            switch (command) {
                case "populate" -> meadow.populate(SEED);
                case "advance" -> meadow.advance(STEPS_OF_POD);
                case "state" -> {
                    return meadow.state().toArray(String[]::new);
                }
                case "patches" -> {
                    return pod.systems()
                            .stream()
                            .mapToLong(domain -> domain.actors(Meadow.Patch.class).countHere())
                            .sum();
                }
                default -> {
                    return pod.whyNotServing().isEmpty() && pod.table().machines().size() == PODS
                            && pod.table().isSpread() && pod.systems().size() == DOMAINS / PODS;
                }
            }
            return true;
        }
    }
}
