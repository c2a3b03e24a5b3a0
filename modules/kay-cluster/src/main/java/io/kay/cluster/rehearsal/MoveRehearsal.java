package io.kay.cluster.rehearsal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Actor;
import io.kay.SnapshotSettings;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.memory.TemporaryDirectories;
import io.kay.internal.storage.file.Disk;
import io.kay.link.DomainIdentity;

/**
 * Saves and resumes a small domain, once in a process. Otherwise the JVM would load and link that code during the first move,
 * while no handler of the domain runs.
 */
public final class MoveRehearsal {

    private static final Logger LOG = LoggerFactory.getLogger(MoveRehearsal.class);

    private static final int CHUNK_BYTES = 4 << 10;
    /** Enough to fill a chunk, which gets a file of its own. */
    private static final int INSTANCES = 300;

    private static boolean begun;

    /** Much of the code runs only if there is an actor type. */
    @ActorType
    abstract static class Placeholder implements Actor<Placeholder> {

        abstract long number();

        abstract void number(long value);

        @Spawn
        void create(Create create) {
            number(create.number());
        }
    }

    record Create(long number) implements Spawning<Placeholder> {}

    private MoveRehearsal() {}

    /** Begins it on another thread, unless it was begun before. The result tells when it is over. */
    public static synchronized CompletableFuture<Void> begin() {
        boolean first = !begun;
        begun = true;
        return first ? CompletableFuture.runAsync(MoveRehearsal::run, Thread.ofPlatform().name("kay-rehearsal")::start)
                : CompletableFuture.completedFuture(null);
    }

    /** Returns whether it succeeded. */
    static boolean run() {
        try {
            Path directory = Files.createTempDirectory(TemporaryDirectories.all().getFirst(), "kay-rehearsal");
            try {
                LOG.info("Rehearsing a move with a small domain, so that the first real one is short");
                try (Engine before = start(SnapshotSettings.in(directory))) {
                    IntStream.range(0, INSTANCES).mapToObj(Create::new).forEach(before::spawn);
                }
                start(SnapshotSettings.in(directory).onShutdown(false)).close();
                return true;
            } finally {
                Disk.REAL.deleteTree(directory);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("No move can be rehearsed, so the first one takes longer", e);
            return false;
        }
    }

    private static Engine start(SnapshotSettings snapshots) {
        return new ActorSystemBuilder().name("kay-rehearsal")
                .domain(DomainIdentity.REHEARSAL)
                .actorType(Placeholder.class)
                .workers(1)
                .chunkBytes(CHUNK_BYTES)
                .snapshots(snapshots)
                .start();
    }
}
