package io.kay.internal.storage.save;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Snapshot;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.save.SnapshotProgress.Phase;

/** Which snapshots of real systems go at leisure. Only those have the disk write each step back. */
@Slow
class PacedSnapshotsTest {

    private static final int PAGES = 1_000;

    @TempDir private Path directory;
    private final List<Engine> systems = new CopyOnWriteArrayList<>();
    /** The progress at each step that was written back. */
    private final List<SnapshotProgress> steps = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final AtomicBoolean holds = new AtomicBoolean();

    @ActorType(partitions = 1)
    static class Page {

        @Key private int number;
        private String text = "";

        public void write(String value) {
            text = value;
        }

        public int length() {
            return text.length();
        }
    }

    /** A handler runs before each call of the disk, so the system is never idle. */
    private final class BusyDisk extends Disk {

        volatile Engine system;

        @Override
        public void before(Call call) {
            Engine running = system;
            if (running != null && running.phase() == LifeCycle.Phase.RUNNING) {
                running.actors(Page.class).ask(0, Page::length).handle((_, _) -> true).join();
            }
        }

        @Override
        public void writeBack(FileChannel file) throws IOException {
            steps.add(progress(system).orElseThrow());
            if (holds.getAndSet(false)) {
                released.join();
            }
            super.writeBack(file);
        }
    }

    @AfterEach
    void stop() {
        released.complete(true);
        systems.forEach(Engine::close);
    }

    private Engine start() {
        BusyDisk disk = new BusyDisk();
        ActorSystemBuilder builder = new ActorSystemBuilder().workers(1)
                .chunkBytes(64 << 10)
                .actorType(Page.class)
                .snapshots(SnapshotSettings.in(directory.resolve("system-" + systems.size())).onShutdown(false));
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, disk));
        Engine system = builder.start();
        systems.add(system);
        Actors<Page> pages = system.actors(Page.class);
        String text = "x".repeat(900);
        IntStream.range(0, PAGES)
                .mapToObj(number -> pages.run(number, page -> page.write(text)))
                .toList()
                .forEach(CompletableFuture::join);
        disk.system = system;
        return system;
    }

    private static Optional<SnapshotProgress> progress(Engine system) {
        return system.snapshots().orElseThrow().progress();
    }

    /** Begins a snapshot, and holds it in its first step. */
    private CompletableFuture<Snapshot> held(Engine system) {
        holds.set(true);
        CompletableFuture<Snapshot> taken = system.snapshot();
        await().until(() -> steps.size() == 1);
        return taken;
    }

    private void assertHurriesAfter(BooleanSupplier waiting, CompletableFuture<Snapshot> taken) {
        await().until(waiting::getAsBoolean);
        released.complete(true);
        taken.join();
        assertThat(steps).hasSize(1);
    }

    @Test
    void aSnapshotThatIsAskedForUnderLoadGoesInStepsAndRests() {
        Engine system = start();

        system.snapshot().join();

        assertThat(steps).hasSizeGreaterThan(10).allMatch(step -> step.phase() == Phase.WRITING && !step.hurried());
        assertThat(steps).extracting(SnapshotProgress::done).isSorted();
        assertThat(steps.getLast().fraction()).isBetween(0.8, 1.0);
        assertThat(system.snapshots().orElseThrow().rested()).isPositive();
        assertThat(progress(system)).isEmpty();
    }

    @Test
    void theNextOwnerHurriesIt() {
        Engine system = start();
        CompletableFuture<Snapshot> taken = held(system);

        CompletableFuture<?> shortened = system.snapshots().orElseThrow().shortenLog();

        assertHurriesAfter(() -> true, taken);
        shortened.join();
        system.actors(Page.class).of(1).write("changed");
        system.snapshot().join();
        assertThat(steps).as("a later snapshot is at leisure again").hasSizeGreaterThan(1);
    }

    @Test
    void aStopHurriesIt() {
        Engine system = start();
        CompletableFuture<Snapshot> taken = held(system);

        Thread.startVirtualThread(system::close);

        assertHurriesAfter(() -> system.phase() == LifeCycle.Phase.STOPPING, taken);
    }

    @Test
    void theSnapshotOfAnotherSystemWaitsForIt() {
        Engine first = start();
        Engine second = start();
        CompletableFuture<Snapshot> earlier = held(first);

        CompletableFuture<Snapshot> later = second.snapshot();

        await().until(() -> second.snapshots().orElseThrow().rested().isPositive());
        assertThat(progress(second).orElseThrow().phase()).isEqualTo(Phase.WAITING);
        released.complete(true);
        assertThat(later.join().time()).isAfter(earlier.join().time());
    }
}
