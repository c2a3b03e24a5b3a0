package io.kay.benchmarks.stores;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.postgresql.ds.PGSimpleDataSource;

import io.kay.SnapshotSettings;
import io.kay.benchmarks.harness.Outcome;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Scenario;
import io.kay.benchmarks.kay.Kay;
import io.kay.benchmarks.snapshot.Copy;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.jdbc.JdbcStore;
import io.kay.jdbc.JdbcStoreSettings;

/** A temporary directory with a PostgreSQL of its own. It closes what a measurement opens there. */
public final class Site implements Closeable {

    final Path directory = Files.createTempDirectory("kay-postgres");
    final PostgresStore database;
    private final List<Runnable> closings = new ArrayList<>();

    /** A scenario that needs one. */
    public interface Use extends Scenario {

        Outcome run(Site site, Scale scale) throws Exception;

        @Override
        default Outcome run(Scale scale) throws Exception {
            try (Site site = new Site()) {
                return run(site, scale);
            }
        }

        @Override
        default Optional<String> missing() {
            return Program.POSTGRES.missing();
        }
    }

    /** Starts the server, with settings such as {@code shared_buffers=2GB} in the place of the usual ones. */
    public Site(String... settings) throws IOException, InterruptedException, SQLException {
        database = PostgresStore.open(directory, true, settings);
        database.server().await(database::connection).close();
    }

    /** One with an empty cache. */
    JdbcStore store(int domains) throws IOException {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(database.url());
        JdbcStore store = JdbcStore.open(source, JdbcStoreSettings.of("benchmark")
                .domains(domains)
                .timeout(Kay.PATIENCE)
                .cache(Files.createTempDirectory(directory, "cache")));
        closings.add(store::close);
        return store;
    }

    /** For gauges, without a snapshot at the stop. */
    static ActorSystemBuilder builder(Path state) {
        return Kay.builder(Gauge.class).snapshots(SnapshotSettings.in(state).keep(1).onShutdown(false));
    }

    Engine start(ActorSystemBuilder builder) {
        Engine engine = builder.start();
        closings.add(engine::close);
        return engine;
    }

    /** Of this process and the server, with threads that have ended. */
    long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() + serverNanos();
    }

    /** The address of the database, with its user. */
    public String url() {
        return database.url();
    }

    /** As {@link #url}, through a relay that delays each request by a millisecond. */
    public String distantUrl() throws IOException {
        int port = URI.create(url().substring("jdbc:".length())).getPort();
        DelayingRelay relay = new DelayingRelay(port, Duration.ofMillis(1));
        closings.add(() -> {
            try {
                relay.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return url().replace(":" + port + "/", ":" + relay.port() + "/");
    }

    /** It is removed with the site. */
    public Path directory() {
        return directory;
    }

    public long serverNanos() {
        return database.server().cpuNanos();
    }

    @Override
    public void close() throws IOException {
        try (database) {
            closings.reversed().forEach(Runnable::run);
        } finally {
            Copy.remove(directory);
        }
    }
}
