package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ClassPathResource;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Slow;

class KayPropertiesTests {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class));

    @Test
    void defaultsAreThoseOfTheEngine() {
        ActorSystemBuilder engine = new ActorSystemBuilder();

        runner.run(context -> {
            KayProperties properties = context.getBean(KayProperties.class);
            assertThat(properties.name()).isEqualTo(field(engine, "name"));
            assertThat(properties.domain()).isEqualTo(field(engine, "domain"));
            assertThat(properties.turnMessages()).isEqualTo(field(engine, "turnMessages"));
            assertThat((int) properties.blockSize().toBytes()).isEqualTo(field(engine, "blockBytes"));
            assertThat(properties.inbox().limit().toBytes()).isEqualTo(field(engine, "inboxLimit"));
            assertThat(properties.inbox().maxWait()).isEqualTo(field(engine, "inboxWait"));
            assertThat(properties.ask().timeout()).isEqualTo(field(engine, "askTimeout"));
            KaySubscriptionProperties subscriptions = Binder.get(context.getEnvironment())
                    .bindOrCreate(KaySubscriptionProperties.PREFIX, KaySubscriptionProperties.class);
            assertThat(subscriptions.limit()).isEqualTo(field(engine, "subscriptions"));
            assertThat(subscriptions.buffer()).isEqualTo(field(engine, "subscriberBuffer"));
            assertThat(properties.workers()).isNull();
            assertThat(properties.partitions()).isNull();
        });
    }

    @Test
    void defaultsOfWhatIsKeptAreThoseOfTheEngine() {
        SnapshotSettings snapshots = SnapshotSettings.in(Path.of("x"));

        runner.run(context -> {
            KayProperties properties = context.getBean(KayProperties.class);
            assertThat(properties.snapshot().directory()).isNull();
            assertThat(properties.snapshot().interval()).isEqualTo(snapshots.interval());
            assertThat(properties.snapshot().keep()).isEqualTo(snapshots.keep());
            assertThat(properties.snapshot().onShutdown()).isEqualTo(snapshots.onShutdown());
            assertThat(properties.snapshot().verify()).isEqualTo(snapshots.verification());
        });
    }

    private static Object field(ActorSystemBuilder builder, String name) {
        Object value = ReflectionTestUtils
                .getField(Objects.requireNonNull(ReflectionTestUtils.getField(builder, "chosen")), name);
        assertThat(value).as(name).isNotNull();
        return value;
    }

    @Test
    void drainsForLessThanSpringWaitsForALifecyclePhase() {
        runner.run(context -> assertThat(context.getBean(KayProperties.class).shutdown().drainTimeout())
                .isPositive()
                .isLessThan(Duration.ofSeconds(30)));
    }

    @ParameterizedTest
    @CsvSource({"domain,-1", "domain,16383", "workers,0", "workers,65", "partitions,0", "partitions,3",
            "partitions,128", "memory-limit,1023KB", "turn-messages,0", "turn-messages,1048577", "block-size,1023B",
            "block-size,1048577B", "max-message-size,1023B", "max-message-size,65MB", "max-body-size,1023B",
            "inbox.limit,1023B", "inbox.total-limit,1023B", "inbox.max-wait,-1ms", "inbox.max-wait,366d",
            "ask.timeout,0", "ask.timeout,366d",
            "shutdown.drain-timeout,-1s", "shutdown.drain-timeout,366d", "name,' '", "snapshot.interval,-1s",
            "snapshot.interval,366d", "snapshot.keep,0", "snapshot.max-age,0", "snapshot.max-age,366d",
            "commits.enabled,true", "subscriptions.limit,-1", "subscriptions.buffer,0"})
    void refusesWhatIsOutOfRange(String property, String value) {
        runner.withPropertyValues("kay." + property + "=" + value)
                .run(context -> assertThat(context).getFailure()
                        .rootCause()
                        .hasMessageContaining(property)
                        .hasMessageContaining("must"));
    }

    @ParameterizedTest
    @CsvSource({"domain,0", "domain,16382", "workers,1", "workers,64", "partitions,1", "partitions,64",
            "turn-messages,1", "turn-messages,1048576", "block-size,1KB", "block-size,1MB", "inbox.limit,1KB",
            "inbox.limit,1TB", "inbox.max-wait,0", "inbox.max-wait,365d", "ask.timeout,1ns", "ask.timeout,365d",
            "shutdown.drain-timeout,0", "shutdown.drain-timeout,365d", "snapshot.interval,0", "snapshot.interval,365d",
            "snapshot.keep,1", "memory-limit,64MB", "snapshot.max-age,1ms"})
    @Slow
    void takesTheWholeRange(String property, String value) {
        runner.withPropertyValues("kay.storage=memory", "kay." + property + "=" + value)
                .run(context -> assertThat(context).hasNotFailed());
    }

    static List<String> durations() throws Exception {
        List<String> names = new ArrayList<>();
        for (JsonNode property : metadata().get("properties")) {
            String name = property.get("name").asString();
            if (property.path("type").asString("").equals(Duration.class.getName()) && name.startsWith("kay.")
                    && !name.startsWith("kay.cluster.")) {
                names.add(name);
            }
        }
        return names;
    }

    /** Far beyond what a long of nanoseconds holds, and as far below zero. */
    @ParameterizedTest
    @MethodSource("durations")
    @Slow
    void everyDurationHasARange(String property) {
        for (String value : List.of(Long.MAX_VALUE + "s", Long.MIN_VALUE + "s", "107000d")) {
            runner.withUserConfiguration(KayBrowserPropertiesTests.Bound.class)
                    .withPropertyValues("kay.storage=memory", property + "=" + value)
                    .run(context -> assertThat(context).getFailure()
                            .rootCause()
                            .hasMessageContaining(property.substring("kay.".length()))
                            .hasMessageContaining("must"));
        }
    }

    /** The names of all properties with a prefix. */
    private static Set<String> names(String prefix) throws IOException {
        return metadata().get("properties")
                .valueStream()
                .map(property -> property.get("name").asString())
                .filter(name -> name.startsWith(prefix))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static JsonNode metadata() throws IOException {
        return JsonMapper.builder()
                .build()
                .readTree(new ClassPathResource("META-INF/spring-configuration-metadata.json",
                        KayPropertiesTests.class.getClassLoader()).getContentAsByteArray());
    }

    @Test
    void describesEveryPropertyForTheIde() throws Exception {
        JsonNode metadata = metadata();

        Set<String> names = new TreeSet<>();
        for (JsonNode property : metadata.get("properties")) {
            names.add(property.get("name").asString());
            assertThat(property.path("description").asString("")).as(property.get("name").asString())
                    .matches("[A-Z].*\\.");
            assertThat(property.path("type").asString("")).isNotEmpty();
        }
        names.removeAll(names("kay.browser.")); // the generated reference has them
        assertThat(names).containsExactly("kay.ask.timeout", "kay.block-size", "kay.cluster.accept-loss",
                "kay.cluster.detection",
                "kay.cluster.directory", "kay.cluster.discovery.dns", "kay.cluster.discovery.jdbc",
                "kay.cluster.discovery.seeds", "kay.cluster.domains",
                "kay.cluster.enabled", "kay.cluster.failover", "kay.cluster.host",
                "kay.cluster.insecure", "kay.cluster.join-timeout", "kay.cluster.machine", "kay.cluster.name",
                "kay.cluster.patience", "kay.cluster.port", "kay.cluster.recovery", "kay.cluster.snapshot-interval",
                "kay.cluster.ssl-bundle", "kay.cluster.voters", "kay.commits.enabled",
                "kay.commits.interval", "kay.commits.sync", "kay.commits.timeout",
                "kay.domain", "kay.failures.park", "kay.failures.policy", "kay.failures.stuck",
                "kay.failures.types",
                "kay.inbox.limit", "kay.inbox.max-wait", "kay.inbox.total-limit", "kay.max-body-size",
                "kay.max-message-size", "kay.memory-limit", "kay.name", "kay.packages",
                "kay.panic.health-scope", "kay.panic.scope", "kay.panic.types", "kay.partitions",
                "kay.problem-details.enabled", "kay.read-only", "kay.reads.lease", "kay.shutdown.drain-timeout",
                "kay.slow-handler",
                "kay.snapshot.directory", "kay.snapshot.discard-fields", "kay.snapshot.discard-messages",
                "kay.snapshot.discard-on-mismatch", "kay.snapshot.discard-types", "kay.snapshot.dry-run",
                "kay.snapshot.interval",
                "kay.snapshot.keep", "kay.snapshot.keep-before-upgrade",
                "kay.snapshot.max-age", "kay.snapshot.on-shutdown", "kay.snapshot.patience",
                "kay.snapshot.rerun-migrations",
                "kay.snapshot.verify", "kay.storage", "kay.store.application", "kay.store.cache", "kay.store.export-to",
                "kay.store.import-from", "kay.store.jdbc.data-source", "kay.store.jdbc.initialize-schema",
                "kay.store.jdbc.schema", "kay.store.jdbc.timeout", "kay.store.type",
                "kay.subscriptions.buffer", "kay.subscriptions.limit", "kay.tables.password",
                "kay.tables.schema", "kay.tables.url", "kay.tables.username", "kay.tracing.enabled",
                "kay.transactions.request-ids", "kay.turn-messages", "kay.workers", "management.endpoint.kay.access",
                "management.endpoint.kay.cache.time-to-live", "management.endpoint.kay.roles",
                "management.endpoint.kay.show-values", "management.endpoint.kay.timeout",
                "management.endpoint.kay.write-roles",
                "management.endpoint.kaybrowsers.access", "management.endpoint.kaybrowsers.cache.time-to-live",
                "management.health.kay-cluster.enabled", "management.health.kay.enabled");
    }
}
