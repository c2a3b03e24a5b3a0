package io.kay.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.kay.ActorSystemStoppedException;
import io.kay.Snapshot;
import io.kay.internal.storage.save.Snapshots;
import io.kay.remote.ClaimedDomain;

/**
 * Owns what a system keeps on disk, from the {@link Restore} that makes it to the stop. It has a part for each kind of
 * file: snapshots, a commit log. A system without a directory has no part, and each step does nothing.
 */
final class StoredState {

    private final List<Part> parts = new ArrayList<>();
    private final Optional<Snapshots> snapshots;
    private final Optional<Snapshot> restored;
    private final List<String> report;

    /** Runs one step of a stop. If that throws, the stop goes on. */
    interface Step {

        void run(String what, Runnable action);
    }

    /** What one kind of file needs when the system starts and stops. The steps are in the order in which they come. */
    interface Part {

        /** The system is built. */
        default void open() {}

        /** The actors exist, and no turn has run. */
        default void prepare() {}

        /** Adds to the start of the workers. */
        default Runnable aroundStart(Runnable startWorkers) {
            return startWorkers;
        }

        /** The workers run, and messages from outside still wait. */
        default void replay() {}

        /** The system runs, but its timers do not yet. */
        default void replayed() {}

        /** All of the system runs. */
        default void running() {}

        /** A system that ran has drained its inboxes, and is still connected to other domains. */
        default void drained(Step step) {}

        /** Nothing arrives any more, and the workers still run. */
        default void stop(Step step, boolean ran, ActorSystemStoppedException reason) {}

        /** The workers have ended. */
        default void close(Step step) {}

        default Optional<ClaimedDomain> claim() {
            return Optional.empty();
        }
    }

    /**
     * The state of one system.
     *
     * @param restored the snapshot from which it was restored
     * @param report what was done with that snapshot, one line per item
     */
    StoredState(Optional<Snapshots> snapshots, Optional<Snapshot> restored, List<String> report) {
        this.snapshots = snapshots;
        this.restored = restored;
        this.report = List.copyOf(report);
    }

    /** That of a system without a directory. */
    static StoredState none() {
        return new StoredState(Optional.empty(), Optional.empty(), List.of());
    }

    /** Adds a part, whose steps follow those of the earlier ones. While the system is built. */
    void add(Part part) {
        parts.add(part);
    }

    // Start

    void open() {
        parts.forEach(Part::open);
    }

    void prepare() {
        parts.forEach(Part::prepare);
    }

    /** Starts the workers, and has them repeat what the last run has left. */
    void start(Runnable startWorkers) {
        Runnable start = startWorkers;
        for (Part part : parts) {
            start = part.aroundStart(start);
        }
        start.run();
        parts.forEach(Part::replay);
    }

    void replayed() {
        parts.forEach(Part::replayed);
    }

    void running() {
        parts.forEach(Part::running);
    }

    // Stop

    void drained(Step step) {
        parts.forEach(part -> part.drained(step));
    }

    /** Takes the last snapshot, and ends the commits. */
    void stop(Step step, boolean ran, ActorSystemStoppedException reason) {
        parts.forEach(part -> part.stop(step, ran, reason));
    }

    /** Closes all files, and unlocks the directory. */
    void close(Step step) {
        parts.forEach(part -> part.close(step));
    }

    // What it shows

    Optional<Snapshots> snapshots() {
        return snapshots;
    }

    Optional<Snapshot> restored() {
        return restored;
    }

    List<String> report() {
        return report;
    }

    Optional<ClaimedDomain> claim() {
        return parts.stream().flatMap(part -> part.claim().stream()).findAny();
    }
}
