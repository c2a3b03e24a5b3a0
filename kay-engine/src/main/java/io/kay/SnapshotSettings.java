package io.kay;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

import io.kay.guard.Durations;

/**
 * Where and when snapshots are taken.
 *
 * @param directory where snapshots are stored; used by one system at a time
 * @param interval time from one snapshot to the next; zero to take them only on request
 * @param keep number of snapshots to keep, 1 or more
 * @param onShutdown whether to take a last snapshot when the system stops
 * @param verification when checksums are verified
 * @param patience how long a snapshot waits for running handlers to return; until the last second of it, other handlers
 *     continue to run
 * @param discardTypes names of removed actor types whose instances a snapshot may still contain
 * @param discardMessages names of changed or removed message classes whose stored messages are dropped, such as
 *     {@code com.example.Cart.Expire}; messages that can be handled without a conversion are kept
 */
public record SnapshotSettings(Path directory, Duration interval, int keep, boolean onShutdown,
        Verification verification, Duration patience, Set<String> discardTypes, Set<String> discardMessages) {

    /** The default patience. */
    public static final Duration PATIENCE = Duration.ofSeconds(10);
    /** The longest patience. */
    public static final Duration MAX_PATIENCE = Duration.ofDays(1);

    /** When checksums are verified. */
    public enum Verification {
        /** Before the first message is handled. Damaged data is never used. */
        START,
        /** While the system is already working. If damage is found, the whole system panics at that moment. */
        BACKGROUND
    }

    /** Checks the ranges. */
    public SnapshotSettings {
        Durations.requireNotNegative("The snapshot interval", interval);
        if (keep < 1) {
            throw new IllegalArgumentException("keep is " + keep + "; use 1 or more");
        }
        Durations.requirePositive("The snapshot patience", patience, MAX_PATIENCE);
        discardTypes = Set.copyOf(discardTypes);
        discardMessages = Set.copyOf(discardMessages);
    }

    /**
     * Settings that discard no messages.
     *
     * @param directory as {@link #directory()}
     * @param interval as {@link #interval()}
     * @param keep as {@link #keep()}
     * @param onShutdown as {@link #onShutdown()}
     * @param verification as {@link #verification()}
     * @param patience as {@link #patience()}
     * @param discardTypes as {@link #discardTypes()}
     */
    public SnapshotSettings(Path directory, Duration interval, int keep, boolean onShutdown, Verification verification,
            Duration patience, Set<String> discardTypes) {
        this(directory, interval, keep, onShutdown, verification, patience, discardTypes, Set.of());
    }

    /**
     * Settings with the default patience.
     *
     * @param directory as {@link #directory()}
     * @param interval as {@link #interval()}
     * @param keep as {@link #keep()}
     * @param onShutdown as {@link #onShutdown()}
     * @param verification as {@link #verification()}
     * @param discardTypes as {@link #discardTypes()}
     * @deprecated use {@link #in} and the methods that change one setting
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // kay does not depend on Error Prone's annotations
    public SnapshotSettings(Path directory, Duration interval, int keep, boolean onShutdown, Verification verification,
            Set<String> discardTypes) {
        this(directory, interval, keep, onShutdown, verification, PATIENCE, discardTypes);
    }

    /**
     * Snapshots only on request and when the system stops; the last two are kept.
     *
     * @param directory directory of the snapshots; created if missing
     * @return the settings
     */
    public static SnapshotSettings in(Path directory) {
        return new SnapshotSettings(directory, Duration.ZERO, 2, true, Verification.START, PATIENCE, Set.of());
    }

    /**
     * Changes the interval.
     *
     * @param value as {@link #interval()}
     * @return a copy with this value
     */
    public SnapshotSettings interval(Duration value) {
        return new SnapshotSettings(directory, value, keep, onShutdown, verification, patience, discardTypes,
                discardMessages);
    }

    /**
     * Changes the number of snapshots to keep.
     *
     * @param value as {@link #keep()}
     * @return a copy with this value
     */
    public SnapshotSettings keep(int value) {
        return new SnapshotSettings(directory, interval, value, onShutdown, verification, patience, discardTypes,
                discardMessages);
    }

    /**
     * Changes whether the system takes a last one.
     *
     * @param value as {@link #onShutdown()}
     * @return a copy with this value
     */
    public SnapshotSettings onShutdown(boolean value) {
        return new SnapshotSettings(directory, interval, keep, value, verification, patience, discardTypes,
                discardMessages);
    }

    /**
     * Changes when checksums are verified.
     *
     * @param value as {@link #verification()}
     * @return a copy with this value
     */
    public SnapshotSettings verification(Verification value) {
        return new SnapshotSettings(directory, interval, keep, onShutdown, value, patience, discardTypes,
                discardMessages);
    }

    /**
     * Changes the patience.
     *
     * @param value as {@link #patience()}
     * @return a copy with this value
     */
    public SnapshotSettings patience(Duration value) {
        return new SnapshotSettings(directory, interval, keep, onShutdown, verification, value, discardTypes,
                discardMessages);
    }

    /**
     * Changes which removed actor types are discarded.
     *
     * @param value as {@link #discardTypes()}
     * @return a copy with this value
     */
    public SnapshotSettings discardTypes(Set<String> value) {
        return new SnapshotSettings(directory, interval, keep, onShutdown, verification, patience, value,
                discardMessages);
    }

    /**
     * Changes which changed or removed message classes are discarded.
     *
     * @param value as {@link #discardMessages()}
     * @return a copy with this value
     */
    public SnapshotSettings discardMessages(Set<String> value) {
        return new SnapshotSettings(directory, interval, keep, onShutdown, verification, patience, discardTypes, value);
    }
}
