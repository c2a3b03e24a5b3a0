package io.kay.internal.turn;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.Edits;
import io.kay.internal.inbox.MessageVisitor;

/**
 * The transactions of one partition, as its turns drive them: is there work, and is it done? Each default is the answer of
 * a system without transactions. Owner only, unless a method says otherwise.
 */
public interface TransactionWork {

    TransactionWork NONE = new TransactionWork() {};

    /** What the run of a handler asks. */
    default TransactionHooks hooks() {
        throw new IllegalStateException("This system has no transactions");
    }

    /** What messages and queries ask. */
    default TransactionLocks locks() {
        throw new IllegalStateException("This system has no transactions");
    }

    /** Before the first turn, and after the stored state is restored. */
    default void begin() {}

    /** Whether the partition needs a turn for something that has arrived. Any thread. */
    default boolean hasNotes() {
        return false;
    }

    /** Reads the notes. That installs what is committed, but runs no handler. */
    default void receive() {}

    /** Runs the handlers that can go on, after the messages of a turn. Returns whether more remain. */
    default boolean work() {
        return false;
    }

    /**
     * Whether read views keep the partition from beginning the next block or broadcast. If they do not, it keeps for them
     * what the rows were, before it changes any. It is scheduled when they let it go.
     */
    default boolean isHeldByViews() {
        return false;
    }

    /** The watermark of the turn is known. */
    default void endTurn() {}

    /** Whether nothing is locked, undecided or unclaimed. */
    default boolean isIdle() {
        return true;
    }

    /** Whether a callee has spawned an id, whose birth leaves when its transaction is installed. */
    default boolean isPromised(long id) {
        return false;
    }

    /** Whether the partition is installing what is committed, which may use the reserve of the memory. */
    default boolean isInstalling() {
        return false;
    }

    /** The class of the message that a callee is handling; null if none runs. */
    default @Nullable Class<?> runningCallee() {
        return null;
    }

    /** Undoes a callee whose thread never returns, and returns whether one was running. Its transaction times out. */
    default boolean cutCalleeShort() {
        return false;
    }

    /** Writes how the stored entries have changed since the last call, or with null only forgets that. At a cut. */
    default void commit(@Nullable Edits edits) {}

    /** The entries for a snapshot, by their numbers. At a cut. */
    default Map<Long, byte[]> image() {
        return Map.of();
    }

    /** The attempts that are committed here, and of which a participant may not know. */
    default Set<?> decisions() {
        return Set.of();
    }

    /** Ends all restored transactions as the decisions of all domains say, without a turn. What waits at locks is removed. */
    default void settle(Set<Object> decisions, MessageVisitor sent, MessageVisitor queued) {}

    /** After all workers have ended. The caller runs the abandonments, which may call user code. */
    default void abandon(Throwable reason, List<Runnable> abandonments) {}

    /** How many locks there were at the end of the last turn. Any thread: the read races with the owner, and is only shown. */
    default int locked() {
        return 0;
    }
}
