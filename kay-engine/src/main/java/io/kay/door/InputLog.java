package io.kay.door;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.inbox.BlockPool;
import io.kay.message.Block;
import io.kay.message.Moment;
import io.kay.route.Outbox;
import io.kay.route.RegisteredType;
import io.kay.route.Stamp;
import io.kay.store.SlotRange;

/**
 * Records inputs so that a replay can repeat them, and imposes on their producers what a replay needs: one order, a time
 * of arrival, and ids that are still free after a restore. The default methods record nothing and impose nothing.
 * Any thread.
 */
public interface InputLog {

    /** The log of a system without a journal. */
    InputLog NONE = new InputLog() {};

    /** The number by which a sender gets its outbox. */
    default long outboxOf(long sender) {
        return sender;
    }

    /**
     * The time of arrival of what enters by the first outbox now; null to leave it without one. Under that outbox's lock.
     *
     * @param held whether inputs wait for a replay
     */
    default @Nullable Moment arrival(Policy policy, boolean held) {
        return null;
    }

    /** Whether the calling thread must record the changes of timers that it makes, as a replay would not repeat them. */
    default boolean recordsCaller() {
        return false;
    }

    /** Whether an input by key needs the lock of the {@link KeyOrder}. */
    default boolean ordersKeys(KeyOrder keys) {
        return keys.needsStamps();
    }

    /** The ids for births from outside of a type without keys. */
    default SlotRange ids(Outbox outbox, RegisteredType<?> born) {
        return outbox.ids().of(born, false);
    }

    /** The same for a birth whose key has this hash. */
    default SlotRange ids(Outbox outbox, RegisteredType<?> born, long keyHash) {
        return outbox.ids().of(born, keyHash, false);
    }

    /**
     * Records the input that is written behind the end of an outbox's open block. Nothing may fail after this call.
     *
     * @param end where the input ends
     * @return its ticket, 0 if it is not recorded
     * @throws io.kay.JournalException if the journal refuses it
     */
    default long appendInput(Outbox outbox, int lane, Input input, long to, int end) {
        return 0;
    }

    /**
     * Records something else that begins a block, at the time of the caller's open {@link Entry}.
     *
     * @return its ticket, 0 if it is not recorded
     * @throws io.kay.JournalException if the journal refuses it
     */
    default long append(Block record, int end) {
        return 0;
    }

    // Frames of other domains

    /** Runs the delivery of a frame through an outbox of its own. */
    default void arrive(Outbox outbox, boolean hasKeys, Runnable delivery) {
        delivery.run();
    }

    /** Within that delivery: records the frame, as a function writes it to a block of a pool. */
    default void appendFrame(Outbox outbox, Function<BlockPool, Block> record) {}

    /** Whether a message of a frame gets a {@link Stamp} of this domain, as a replay might forward it again. */
    default boolean stamps(long keyHash) {
        return false;
    }

    /** That stamp, for a message of so many bytes; null for none. */
    default @Nullable Stamp stamp(long keyHash, int bytes) {
        return null;
    }

    /** The frame that was recorded last may have such stamps. */
    default void stampsAppended() {}
}
