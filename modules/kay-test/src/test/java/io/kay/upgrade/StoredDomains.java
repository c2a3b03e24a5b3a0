package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.simulation.Simulation;

/** Two simulated domains with commits, whose directories go into a zip file and come back from it. */
final class StoredDomains implements AutoCloseable {

    private final Simulation simulation = Simulation.inOrder();
    private final CrashingDomains domains;
    private Consumer<ActorSystemBuilder> resuming = _ -> {};

    StoredDomains(Class<?> type) throws IOException {
        this(builder -> builder.actorType(type));
    }

    StoredDomains(Consumer<ActorSystemBuilder> application) throws IOException {
        domains = new CrashingDomains(simulation, 2,
                application.andThen(builder -> builder.partitions(1).failurePolicy(FailurePolicy.UNDO))
                        .andThen(builder -> resuming.accept(builder)));
    }

    Domain get(int index) {
        return domains.all().get(index);
    }

    void run() {
        while (simulation.step()) {
            assertThat(simulation.steps()).isLessThan(1_000_000);
        }
    }

    /** Takes one step, or else moves the time to the next timer. */
    void step() {
        assertThat(simulation.step() || simulation.moveToTimer(simulation.time() + Duration.ofMinutes(1).toNanos()))
                .as("whether anything is left to do")
                .isTrue();
    }

    void advance(Duration duration) {
        for (long end = simulation.time() + duration.toNanos(); simulation.moveToTimer(end);) {
            run();
        }
    }

    void open(String name) throws IOException {
        open(name, UnaryOperator.identity());
    }

    /** The settings hold only for this start. */
    void open(String name, UnaryOperator<SnapshotSettings> settings) throws IOException {
        domains.all().forEach(Domain::crash);
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/resources/stored", name))) {
            for (Domain domain : domains.all()) {
                domain.replaceFiles(zip.getPath(domain.directory().getFileName().toString()));
                resuming = builder -> builder
                        .snapshots(settings.apply(SnapshotSettings.in(domain.directory()).keep(1).onShutdown(false)));
                domain.resume(domains.all().indexOf(domain));
            }
        } finally {
            resuming = _ -> {};
        }
        run();
    }

    /** Crashes both, and writes the file that the property {@code kay.stored.write} names. */
    void write() throws IOException {
        domains.all().forEach(Domain::crash);
        Path file = Path.of(System.getProperty("kay.stored.write"));
        try (FileSystem zip = FileSystems.newFileSystem(file, Map.of("create", true))) {
            for (Domain domain : domains.all()) {
                copy(domain.directory(), zip.getPath(domain.directory().getFileName().toString()));
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).filter(each -> !each.endsWith("lock")).toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    @Override
    public void close() throws IOException {
        domains.close();
    }
}
