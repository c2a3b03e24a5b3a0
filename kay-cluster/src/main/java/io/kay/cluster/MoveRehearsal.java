package io.kay.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.file.Disk;
import io.kay.link.DomainIdentity;

/**
 * Saves and resumes an empty domain, once in a process. Otherwise the JVM would load and link that code during the first move,
 * while no handler of the domain runs.
 */
final class MoveRehearsal {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private static boolean begun;

    private MoveRehearsal() {}

    /** Begins it on another thread, unless it was begun before. The result tells when it is over. */
    static synchronized CompletableFuture<Void> begin() {
        boolean first = !begun;
        begun = true;
        return first ? CompletableFuture.runAsync(MoveRehearsal::run, Thread.ofPlatform().name("kay-rehearsal")::start)
                : CompletableFuture.completedFuture(null);
    }

    /** Returns whether it succeeded. */
    static boolean run() {
        try {
            Path directory = Files.createTempDirectory("kay-rehearsal");
            try {
                LOG.info("Rehearsing a move with an empty domain, so that the first real one is short");
                startAndStop(SnapshotSettings.in(directory));
                startAndStop(SnapshotSettings.in(directory).onShutdown(false));
                return true;
            } finally {
                Disk.REAL.deleteTree(directory);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("No move can be rehearsed, so the first one takes longer", e);
            return false;
        }
    }

    private static void startAndStop(SnapshotSettings snapshots) {
        new ActorSystemBuilder().name("kay-rehearsal")
                .domain(DomainIdentity.REHEARSAL)
                .workers(1)
                .snapshots(snapshots)
                .start()
                .close();
    }
}
