package io.kay;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

import io.kay.internal.guard.Durations;

/**
 * Where and when snapshots are taken. A snapshot is cut while every worker is between two handlers, so it is a state
 * that really existed. A restart restores the newest one, and then the {@linkplain io.kay.commits commits} after it.
 *
 * <p>A normal stop drains all inboxes and takes a last snapshot. It loses nothing, unless that snapshot fails or is
 * switched off. Without Spring, close the system when the program ends, for example in a shutdown hook.
 *
 * <h2>What a restart finds</h2>
 *
 * <ul>
 * <li>Instances have all their state and their ids. An id that is stored elsewhere, as in a database, stays valid.
 * <li>Unread messages are handled in their order, and a broadcast continues with the instances that it had not visited.
 * <li>A timer without a name has the same time left. For a named timer the downtime counts, and an overdue one fires
 *     once. Name a timer that start-up code sets, or each start adds another.
 * <li>Without commits, the instance of an open panic is rolled back, and its message is the first to be handled again.
 *     With commits, the panic stays open.
 * <li>A future, {@code Mono} or {@code Flux} ends with its process. Its question is still handled, and the answer is
 *     dropped.
 * <li>A {@link Reply} ends, also that of offloaded work, and the message given to {@code orElseSend} is sent. A
 *     function given to {@code orElseSend} runs at the last snapshot of a normal stop, with an
 *     {@link AskTimeoutException} that tells of the restart, and its result is sent after the restart. After a crash
 *     the function is lost, and the log counts such replies.
 * <li>{@link External} objects are absent, and {@code getOrSet} makes each again when it is needed. If all must exist
 *     at once, send a message of your own to all instances when {@link ActorSystem#restored} is not empty.
 * <li>Counters, watches and dead letters start empty.
 * </ul>
 *
 * <h2>How a snapshot is written</h2>
 *
 * <p>Each worker stops after the message that it is handling, so no backlog delays a snapshot. The pause hardly depends
 * on the number of instances, as kay only notes what must be written. Afterwards, each worker copies a chunk of its
 * instances (4 MiB) between two turns when the snapshot asks for one. Until then, a handler that writes to the chunk
 * keeps the bytes that it replaces, so the snapshot still gets the state at the cut.
 *
 * <p>While handlers run, a snapshot writes, uploads and removes a megabyte at a time, and rests between these steps. A
 * process has one such snapshot at a time. It rests less if changes come faster than it advances. It hurries on an idle
 * system, and when a start, a stop, a move or a commit waits for it. Then up to sixteen files are flushed at a time.
 *
 * <p>A chunk is copied at once if a quarter of it has been replaced, or if a broadcast is about to write it. If that
 * happens faster than the disk accepts the copies, they can take as much memory as the state. Where
 * {@code kay.memory-limit} allows no more, handlers wait until earlier ones are written. The last snapshot of a stop or a
 * move writes the chunks themselves, and needs no copies.
 *
 * <p>A long handler delays the snapshot, but no other handler. After 10 ms the other workers are released, and they are
 * called again when it has returned. If another long handler runs by then, they wait twice as long each time. In the
 * last second of the {@link #patience()} they wait until its end. Then the snapshot fails with an error that names the
 * handler, its line and how long it has run at least. The next interval tries again. The snapshot also fails if a
 * handler begins after the cut, runs longer than the patience, and so keeps chunks from being copied.
 *
 * <p>An unchanged chunk is not written again. The snapshot gets a hard link to its file, so each snapshot is complete
 * by itself, and can be deleted or copied alone. A chunk counts as changed once a handler that may write has run in it.
 * A question or {@code collect} whose handler only reads changes none, unless it has a request id or restarts an idle
 * time. Unread messages, free slots and chunks that are not yet full are always written.
 *
 * <p>The manifest is written last. It is a text file that says what is stored where, with a CRC32C checksum for
 * everything. The snapshot's folder gets its name only when all of it is on disk. Unfinished files of a dead process
 * end with {@code .part}, and the next start removes them.
 *
 * <h2>How it is restored</h2>
 *
 * <p>Chunks are mapped into memory, not decoded. Changes go to memory, never to the files of a snapshot. If the files
 * are not in the page cache, the first messages wait for the disk, and Linux reads much more than they need.
 *
 * <p>Each id contains the numbers of its actor type and partition, and these come from the snapshot. So other partition
 * settings are ignored for stored types, and the log says so. The number of the domain must be the same.
 *
 * <p>A start or dry run refuses a snapshot that does not fit {@code kay.memory-limit}, and gives both figures.
 * Instances may take three quarters of the limit. Above that, they are restored with a warning if they leave an eighth
 * of it and 8 MiB free, but they cannot grow.
 *
 * <p>A start needs no larger heap than the run did, as inboxes, unconfirmed frames, lists and maps pass through the
 * heap in pieces. That also holds for snapshots, conversions and the dry run. Three things are on the heap as a whole:
 * a single message, several times over while it is converted; the requests of one instance whose kept answers are
 * converted; and, in a stored journal, each list or map that a skipped handler has changed since the snapshot. A
 * converted type needs memory outside the heap for both layouts at once.
 *
 * <h2>Ids</h2>
 *
 * <p>An id that may have been seen is never given to another instance, even if a crash has lost its instance, or if you
 * move the newest snapshots away. The file {@code ids} says how far ids may have been given out. It is written ahead,
 * for a million slots at a time, so that spawning does not wait for the disk.
 *
 * <p>After a crash, the ids that were free in the snapshot are skipped, and their slots are used with the next version.
 * The slot of a dead instance is used again when a snapshot contains the death, or when very many such slots wait:
 * 262,144, or a quarter of all slots if that is more. If no snapshot is taken for a long time, such slots use up many
 * versions, and a crash skips as many.
 *
 * <p>Copy the file together with its directory. If it is missing or damaged, the log says so, and the system skips
 * about a million slots and 16 versions to be safe. If it cannot be written, the log says so and the system keeps
 * running, but it may reuse ids after a crash.
 *
 * <h2>The directory</h2>
 *
 * <p>kay uses only its own names: snapshots such as {@code 2026-11-30T17-24-05-12}, {@code journal-<n>}, {@code ids},
 * {@code lock}, {@code spare.part}, {@code starting}, {@code stuck}, {@code before-upgrade}, {@code rolled-back}, and
 * unfinished files. It neither reads nor counts nor removes anything else. What it creates is readable by the owner
 * only, and an existing directory keeps its permissions. {@link DirectoryInUseException} describes the lock.
 *
 * <p>The file system must have file locks and atomic renames. kay is tested on
 * Linux, where its tests imitate the following file systems:
 *
 * <ul>
 * <li>Without hard links, kay copies unchanged chunks, so each snapshot takes its full size.
 * <li>If files in use cannot be renamed or deleted, as on Windows, kay removes the other old files, warns, and tries
 *     again after each snapshot. The snapshot that a system was restored from may stay until its next run.
 * <li>If a chunk cannot be mapped, or its file is read-only, kay reads it at the start.
 * <li>If a directory cannot be synced, kay warns once and continues. It knows this case by the English text of the
 *     error.
 * <li>If the file system reports no size, kay keeps no room free for the next snapshot.
 * </ul>
 *
 * <p>If handlers write during a snapshot and there is no memory for its copies, they wait for the disk.
 *
 * <h2>Which snapshots remove an erased value</h2>
 *
 * <ul>
 * <li>On PostgreSQL, the snapshot of a start does not count, as it keeps the older one and its log. With
 *     {@code kay.snapshot.interval}, or if the daily one was missed, the next one follows within a minute.
 * <li>In a cluster, each domain counts its own snapshots. The last one before a stop or a move does not count, as it
 *     removes no older one.
 * <li>A pod's cached copy of a domain that runs elsewhere goes about two minutes after the copy in the tables.
 * <li>With cluster snapshots, the value also stays until two of those are complete. If you take them only on request,
 *     the last two stay.
 * </ul>
 *
 * <p>A snapshot ends by deleting what it replaces. If that fails, the log warns, and kay tries again. If the process
 * dies, the next owner finishes it after its start.
 *
 * @param directory where snapshots are stored; used by one system at a time
 * @param interval time from one snapshot to the next. With zero, a system with commits takes one each day between 23:00
 *     and midnight UTC, so that erased values leave its files, and any other takes them only on request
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
        /**
         * Before the first message is handled. Damaged data is never used. Every byte is read once, so the start takes
         * longer the more state there is.
         */
        START,
        /**
         * While the system is already working, from a second after its start. If damage is found, the whole system
         * panics at that moment. With commits, this choice has no effect.
         *
         * <p>The start reads only what the first messages need. If the files are in the page cache, its time hardly
         * depends on the number of instances, and most of it goes to loading classes. A class cache removes much of
         * that: run the program once from jars with {@code -XX:AOTCacheOutput=app.aot}, and from then on with
         * {@code -XX:AOTCache=app.aot}.
         */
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
     * Snapshots on request, when the system stops, and with commits daily; the last two are kept.
     *
     * @param directory directory of the snapshots; created if missing
     * @return the settings
     */
    public static SnapshotSettings in(Path directory) {
        return new SnapshotSettings(directory, Duration.ZERO, 2, true, Verification.START, PATIENCE, Set.of(),
                Set.of());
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
