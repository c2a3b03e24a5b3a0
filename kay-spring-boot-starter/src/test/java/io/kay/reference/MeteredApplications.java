package io.kay.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.inspect.Inspector;
import io.kay.jdbc.JdbcStore;
import io.kay.spring.boot.autoconfigure.metrics.KayMetricsAutoConfiguration;

/** Runs applications that together have each feature with a meter. */
final class MeteredApplications {

    /** Compiled here, so that no other test finds its actor types. */
    private static final String SHOP = """
            package metered;

            import io.kay.*;
            import io.kay.annotation.*;
            import io.kay.events.*;
            import io.kay.index.Index;

            @org.springframework.boot.autoconfigure.SpringBootApplication
            public class Shop {

                @ActorType
                @Publishes(Product.Sold.class)
                public abstract static class Product implements Actor<Product> {

                    public record Stock() implements Spawning<Product> {}
                    public record Sold() {}

                    @Index abstract long barcode();
                    abstract void barcode(long value);

                    @Spawn void stock(Stock stock) {}
                }

                @ActorType
                public abstract static class Visit implements Actor<Visit> {

                    public record Begin() implements Spawning<Visit> {}

                    @Spawn void begin(Begin begin) {}
                }

                @org.springframework.stereotype.Component
                public static class Receipts {

                    @KayListener("mail") void on(Product.Sold sold) {}
                }
            }
            """;

    private final Path folder;
    private final int firstPort = FreePorts.two();
    private final List<Meter> meters = new ArrayList<>();

    private MeteredApplications(Path folder) {
        this.folder = folder;
    }

    /** The meters of kay that they register. A name comes once for each application and set of tags. */
    static List<Meter> meters(Path folder) throws IOException, ClassNotFoundException {
        MeteredApplications applications = new MeteredApplications(folder);
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader classes = applications.compile()) {
            Thread.currentThread().setContextClassLoader(classes);
            applications.runCluster(classes.loadClass("metered.Shop"));
            applications.runWithStore(classes.loadClass("metered.Shop$Visit"));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        return applications.meters;
    }

    private URLClassLoader compile() throws IOException {
        Path source = Files.writeString(folder.resolve("Shop.java"), SHOP);
        Path classes = folder.resolve("classes");
        assertThat(ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-d", classes.toString(), "-processor", "io.kay.processor.KayProcessor",
                        source.toString()))
                .as("result of javac")
                .isZero();
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
    }

    /** A link has meters only while there is a second machine. */
    private void runCluster(Class<?> shop) {
        try (ConfigurableApplicationContext first = machine(shop, "first", firstPort)
                .properties("kay.browser.enabled=true", "server.address=127.0.0.1", "server.port=0")
                .run();
                var _ = machine(shop, "second", FreePorts.two()).properties("spring.main.web-application-type=none")
                        .run()) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> first.getBean(MeterRegistry.class).find("kay.link.missing").meter() != null);
            collect(first);
        }
    }

    private SpringApplicationBuilder machine(Class<?> shop, String name, int port) {
        return new SpringApplicationBuilder(shop).properties("kay.commits.enabled=true",
                "kay.snapshot.directory=" + folder.resolve(name), "kay.cluster.enabled=true",
                "kay.cluster.machine=" + name, "kay.cluster.port=" + port, "kay.cluster.voters=first",
                "kay.cluster.discovery.seeds=127.0.0.1:" + (firstPort + 1),
                "kay.cluster.directory=" + folder.resolve("raft"));
    }

    /** The store's meter is registered without a call of the store, so this needs no PostgreSQL. */
    private void runWithStore(Class<?> type) {
        try (Engine engine = new ActorSystemBuilder().actorType(type)
                .snapshots(SnapshotSettings.in(folder.resolve("store")))
                .build()) {
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(MetricsAutoConfiguration.class, KayMetricsAutoConfiguration.class))
                    .withBean(SimpleMeterRegistry.class)
                    .withBean(Inspector.class, engine::inspector)
                    .withBean(JdbcStore.class, () -> mock(JdbcStore.class))
                    .run(this::collect);
        }
    }

    private void collect(ApplicationContext context) {
        context.getBean(MeterRegistry.class)
                .getMeters()
                .stream()
                .filter(meter -> meter.getId().getName().startsWith("kay."))
                .forEach(meters::add);
    }
}
