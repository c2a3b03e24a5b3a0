package io.kay.remote;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.api.Internal;
import io.kay.internal.door.Lease;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.remote.StateCopies;

/**
 * The right to change one domain in a {@link DomainStore}, until the next claim. Any thread.
 *
 * <p>Writes take effect in the order of their calls, and none is skipped: the store repeats them until it succeeds, or
 * the claim ends. A method that waits throws a {@link SnapshotException} if the claim is lost, or the store does not
 * answer in time. What it has waited for may still take effect.
 */
public interface ClaimedDomain extends AutoCloseable {

    /** {@return the snapshot directory in the cache, with the state at the time of the claim} */
    Path directory();

    /** Throws if files of the download have vanished, as a wiped cache must not pass for an empty domain. */
    void requireCached();

    /** {@return completes with the reason if another owner has come, or the store has lost acknowledged writes} */
    CompletableFuture<SnapshotException> lost();

    /** {@return whether {@link #lost} or {@link #failure} tell of another owner although nothing is written} */
    @Internal
    default boolean isCheckedWhileIdle() {
        return false;
    }

    /**
     * {@return whether the store has confirmed the claim by a statement that began within a time} It does not wait.
     *
     * @param time counted back from now
     */
    @Internal
    default boolean isConfirmedWithin(Duration time) {
        return false;
    }

    /** {@return the lease of this claim, null if the store gives none} */
    @Internal
    default @Nullable Lease lease() {
        return null;
    }

    /** Ends the lease for good, and lets the next owner start without waiting for it. {@link #close} waits for that note. */
    @Internal
    default void releaseLease() {}

    /** {@return why the store failed at the last attempt, empty if it answered} It does not wait. */
    default Optional<SnapshotException> failure() {
        return Optional.empty();
    }

    /** {@return the same, once it has failed for so long that new calls are refused} */
    @Internal
    default Optional<SnapshotException> outage() {
        return Optional.empty();
    }

    /**
     * Adds a commit to the log, without waiting.
     *
     * @param commit is copied
     */
    void append(ByteBuffer commit);

    /** Waits until all appended commits are durable. Any later owner gets them. */
    void flush();

    /** Waits until all writes are durable, and the store has confirmed the claim at a time after this call began. */
    void confirm();

    /** Has the next {@link #flush} also wait as {@link #confirm} would if it were called now. */
    @Internal
    default void confirmAtFlush() {
        confirm();
    }

    /**
     * Lets reads have the claim confirmed without a commit. Call it once.
     *
     * @param confirmed gets the highest number that has passed, on the thread of the statement; it must not block
     * @return asks for a confirmation by a statement that begins later, and returns its number without waiting.
     *     {@link #sendConfirmations} must follow. Null if only a commit can confirm this claim
     */
    @Internal
    default @Nullable LongSupplier confirmations(LongConsumer confirmed) {
        return null;
    }

    /**
     * Has the store begin the confirmations that were asked for, without waiting. A query first asks the claims of all
     * its domains, so that they share one statement.
     */
    @Internal
    default void sendConfirmations() {}

    /**
     * As {@link DomainStore#together}, if this is the store's only claim. Otherwise it only runs the action.
     *
     * @param appending must not wait for the store
     */
    @Internal
    default void writeOnThisThread(Runnable appending) {
        appending.run();
    }

    /** {@return whether {@link #flush} is known to return at once} It does not wait. */
    @Internal
    default boolean isFlushed() {
        return false;
    }

    /** {@return the position in the log of the commit that was appended last} */
    long position();

    /**
     * Makes a snapshot the one from which the next owner starts, and waits for that. One call at a time.
     *
     * @param snapshot a complete one in the {@link #directory}
     * @param position of the last commit that it contains
     */
    void upload(Path snapshot, long position);

    /**
     * {@return whether a thin snapshot may be uploaded} That needs a stored snapshot that the store's own log continues,
     * and that is the one which this claim has downloaded or uploaded last.
     */
    @Internal
    default boolean acceptsThin() {
        return false;
    }

    /**
     * As {@link #upload(Path, long)}, but it may leave what the snapshot replaces to {@link #removeReplaced}.
     *
     * @param snapshot a complete one in the {@link #directory}
     * @param position of the last commit before its cut
     * @param thin whether the log stays whole, so that the next owner also gets the commits before this snapshot
     * @param pace gets a step for each piece
     */
    @Internal
    default void upload(Path snapshot, long position, boolean thin, Pace pace) {
        if (thin) {
            throw new SnapshotException("This store takes no thin snapshots");
        }
        upload(snapshot, position);
    }

    /**
     * Removes all that only snapshots before the stored one needed, whichever owner has left it. Not during an upload.
     *
     * @param pace gets a step for each removal
     */
    @Internal
    default void removeReplaced(Pace pace) {}

    /**
     * Replaces the record of the ids given out. Waits while the store answers, and never throws.
     *
     * @param record the newest one of the file {@code ids}
     */
    void saveIds(byte[] record);

    /** {@return whether the store is known to have the last record given to {@link #saveIds}} It must not wait. */
    default boolean hasSavedIds() {
        return failure().isEmpty();
    }

    /**
     * Replaces the label, without waiting. An export writes it as {@code domain.properties}.
     *
     * @param label the text of that file
     */
    void saveLabel(String label);

    /**
     * Replaces the note of stuck calls, without waiting. The next owner finds it in its {@link #directory}.
     *
     * @param note the bytes of the file {@code stuck}; none to remove it
     */
    @Internal
    default void saveStuckNote(byte[] note) {
        throw new SnapshotException("This store keeps no note of stuck calls");
    }

    /** {@return the copies from before upgrades; null if the store has none, so that they stay in the cache} */
    @Internal
    default @Nullable StateCopies copies() {
        return null;
    }

    /** Writes nothing more. A system closes its claim when it stops, or cannot be built. */
    @Override
    void close();
}
