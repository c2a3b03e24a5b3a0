package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;

/** Starts one release of an application after the other on a directory, in a simulation. */
final class Releases {

    private final Simulation simulation = Simulation.inOrder();
    private final Path directory;
    private final boolean commits;

    Releases(Path directory, boolean commits) {
        this.directory = directory;
        this.commits = commits;
    }

    ActorSystemBuilder of(Class<?> type) {
        return simulation.drive(new ActorSystemBuilder())
                .workers(1)
                .partitions(1)
                .failurePolicy(FailurePolicy.UNDO)
                .commits(commits)
                .snapshots(SnapshotSettings.in(directory).onShutdown(!commits))
                .actorType(type);
    }

    void open(ActorSystemBuilder release, Consumer<ActorTestKit> calls) {
        try (ActorTestKit kay = new ActorTestKit(release.start(), simulation, "in order", "this test")) {
            kay.advance(Duration.ofSeconds(2));
            calls.accept(kay);
        }
    }

    /** Lets time pass while no release runs. */
    void waitFor(Duration time) {
        var _ = simulation.moveToTimer(simulation.time() + time.toNanos());
    }

    /** Calls the instance with the key {@code ann}. */
    <A> void run(Class<A> type, Consumer<A> calls) {
        open(of(type), kay -> calls.accept(kay.actors(type).existing("ann")));
    }

    /** The text with which the start and the dry run are refused. Neither may change a file. */
    String refusal(Class<?> release) {
        Map<Path, Integer> before = files();
        SnapshotException refused = catchThrowableOfType(SnapshotException.class, of(release)::dryRun);
        assertThat(refused).as("the refusal").isNotNull();
        assertThat(catchThrowableOfType(SnapshotException.class, of(release)::start))
                .hasMessage(refused.getMessage());
        assertThat(files()).isEqualTo(before);
        return refused.getMessage();
    }

    private Map<Path, Integer> files() {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(entry -> Files.isRegularFile(entry) && !entry.endsWith("lock")).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return hashes;
    }
}
