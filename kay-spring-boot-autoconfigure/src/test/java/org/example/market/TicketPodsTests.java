package org.example.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.engine.Engine;
import io.kay.fixtures.CommandServer;
import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.spring.boot.autoconfigure.ActorSystemBuilderCustomizer;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayClusterAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;
import io.kay.value.GeneratedKey;

/** Generated keys on real pods with PostgreSQL, which are killed while clients repeat their requests. */
@Slow
@Timeout(1800)
@ExtendWith(OneAtATime.class)
class TicketPodsTests {

    private static final int DOMAINS = 4;

    @ActorType
    static class Ticket {
        private World world;
        @Key @GeneratedKey private long id;

        @Spawn
        public void open() {}

        public long split(@RequestId String request) { return world.create(Ticket.class, Long.class, Ticket::open); }

        public Fate close(@RequestId String request) { return Fate.DIE; }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({KayAutoConfiguration.class, KayClusterAutoConfiguration.class,
            KayStoreAutoConfiguration.class, DataSourceAutoConfiguration.class})
    static class Desk {

        @Bean
        ActorSystemBuilderCustomizer types() {
            return builder -> builder.actorType(Ticket.class);
        }

        static void main(String[] arguments) throws IOException {
            ConfigurableApplicationContext context = new SpringApplicationBuilder(Desk.class)
                    .web(WebApplicationType.NONE)
                    .properties("kay.commits.enabled=true", "kay.cluster.detection=5s", "kay.cluster.patience=1s")
                    .run(arguments);
            Actors<Ticket> tickets = context.getBean(Engine.class).actors(Ticket.class);
            new CommandServer(context.getEnvironment().getRequiredProperty("soak.port", Integer.class),
                    path -> switch (path[0]) {
                        case "open" -> tickets.create(Long.class, path[1], Ticket::open);
                        case "split" -> tickets.of(Long.valueOf(path[1])).split("split");
                        case "close" -> tickets.of(Long.valueOf(path[1])).close("close").name();
                        case "count" -> Query.from(tickets).count().join();
                        default -> context.getBean(Cluster.class)
                                .domains()
                                .stream()
                                .map(domain -> new Pods.Domain(domain.number(), domain.owner(), domain.epoch(),
                                        domain.state() == ClusterDomain.State.RUNNING))
                                .toArray(Pods.Domain[]::new);
                    });
        }
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private PostgreSQLContainer postgres;
    @AutoClose private final Pods pods = new Pods(
            name -> new Pod(folder, name, Desk.class, Pods.clusterArguments(name, postgres.getJdbcUrl(), DOMAINS)));
    @AutoClose("shutdownNow") private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<UUID, List<Long>> keys = new ConcurrentHashMap<>();

    @Test
    void noKeyComesTwiceAndEachRequestKeepsItsKey() throws IOException {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        postgres = new PostgreSQLContainer("postgres:17");
        postgres.setPortBindings(List.of("127.0.0.1::5432"));
        postgres.start();
        for (int kills = 0; kills < Integer.getInteger("soak.kills", 2); kills++) {
            pods.add(2 - pods.serving().size());
            pods.awaitDomains(DOMAINS);
            int before = keys.size();
            List<CompletableFuture<Void>> clients =
                    Stream.generate(() -> CompletableFuture.runAsync(this::visit, threads)).limit(8).toList();
            Pod.EVENTUALLY.until(() -> keys.size() > before + 40);
            pods.kill(pods.serving().getFirst());
            assertThat(clients).as("the kill meets requests").anyMatch(client -> !client.isDone());
            clients.forEach(CompletableFuture::join);
        }

        assertThat(keys.values().stream().flatMap(List::stream)).doesNotHaveDuplicates();
        keys.forEach((request, got) -> assertThat(call(Long.class, "open/" + request)).isEqualTo(got.getFirst()));
        assertThat(call(Long.class, "count")).as("tickets that no client knows").isZero();
    }

    /** The tickets die, because kay would skip the key of a living one, and so hide a number that came twice. */
    private void visit() {
        for (int i = 0; i < 30; i++) {
            UUID request = UUID.randomUUID();
            long key = call(Long.class, "open/" + request);
            keys.put(request, List.of(key, call(Long.class, "split/" + key)));
            keys.get(request).forEach(each -> call(String.class, "close/" + each));
        }
    }

    private <T> T call(Class<T> answer, String path) {
        return Pod.EVENTUALLY.alias(path).until(() -> pods.call(answer, path, Duration.ofSeconds(6)), _ -> true);
    }
}
