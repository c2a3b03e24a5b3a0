package io.kay.internal.door;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.Inbox;
import io.kay.internal.link.Departure;
import io.kay.internal.link.DomainEndpoint;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/**
 * What an acknowledgement of a system means. A system has one of these, chosen when it is built. The other parts tell it
 * what has happened and do what it answers; none asks which one it is. The implementations are in
 * {@code io.kay.internal.storage.mode}, and each states its guarantees in its comment.
 *
 * <p>A default method does what a system does that stores nothing: it holds nothing back. Any thread.
 */
public interface Durability {

    /** In the place of a commit: the output does not pass the {@link OutputGate}, and leaves on the calling thread. */
    long UNGATED = -1;

    /** What a crash would cost, as a sentence for the log. */
    String crashCost();

    // Clusters

    /** Why a cluster must not set this domain back to a snapshot when another has crashed; empty if it may. */
    default Optional<String> obstacleToClusterRecovery() {
        return Optional.empty();
    }

    /**
     * Lets the owner of a later epoch take the directory while this system runs. Before the start.
     *
     * @param directory fences the directory, and returns the path through the fence
     * @return that path; null if nothing is fenced, as the system could still acknowledge after a takeover
     */
    default @Nullable Path fence(Supplier<Path> directory) {
        return null;
    }

    // Inputs: messages, questions and timers from outside

    /** Whether an input needs no receipt, so that a plain send needs no {@link Entry}. Constant. */
    default boolean allowsPlainSend() {
        return false;
    }

    /**
     * Lets an input of the application enter. Under the lock of an outbox.
     *
     * @throws io.kay.KayException if it could not become durable
     */
    default void requireWritable() {}

    /** The fault of the storage for which inputs are refused at present; null if there is none. Does not block. */
    default @Nullable Throwable storageFault() {
        return null;
    }

    /** What the sender of an entry must wait for. Under the lock of its outbox, before anything is published. */
    Receipt receipt(Entry entry);

    /**
     * Returns when the inputs of a receipt are acknowledged. Under no lock, and never for {@link Receipt#NONE}.
     *
     * @throws io.kay.KayException that may take effect, if they are not known to be durable
     */
    void await(Receipt receipt);

    /** Runs a batch: code that sends many inputs, and then waits for all their receipts. */
    default void runBatch(Runnable batch) {
        batch.run();
    }

    /** Sends many messages in the fastest way that acknowledges them all. */
    default void sendAll(BulkSend messages) {
        messages.together(messages::oneByOne);
    }

    /** A message is sent before a start that will replay a journal. Throws if its sender would wait for that start. */
    default void sendBeforeReplay() {}

    /** A timer was set or cancelled after the stop. Throws the reason if a normal return would acknowledge the change. */
    default void timerAfterStop(ActorSystemStoppedException reason) {}

    // Outputs. Each method returns the commit that an output waits for at the gate, or UNGATED.

    /**
     * For an answer or a refusal to code outside the system.
     *
     * @param cause the last commit with a change from which it follows
     */
    long commitForAnswer(long cause);

    /** For the messages that handlers have sent to pages so far, and the values that they have emitted. */
    default long commitForPages() {
        return UNGATED;
    }

    /** For work that a handler has offloaded. */
    default long commitForWork() {
        return UNGATED;
    }

    /** Whether the calling thread may spin while it waits for an answer. */
    default boolean maySpinForAnswer() {
        return true;
    }

    /** Whether a thread that waits for an answer completes its future itself, and so saves the callback thread. */
    default boolean handsAnswersOver() {
        return false;
    }

    /** Where a worker has the continuations of futures run, given the threads for callbacks. */
    default Executor continuations(Executor callbacks) {
        return Runnable::run;
    }

    /** Why a handler that never returns panics, given the reason; null to count its message as handled. */
    default @Nullable Throwable panicOnExit(Supplier<Throwable> reason) {
        return null;
    }

    // Frames: blocks of messages to and from other domains

    /** Has a listener told the number of a domain for which a frame that was held back may leave. */
    default void onFrameDue(IntConsumer listener) {}

    /**
     * As {@link DomainEndpoint#numbered}.
     *
     * @param from the inbox that had the block
     * @param askedByHandler whether a handler waits for the answer to the question with a number
     */
    default @Nullable Departure depart(int to, Block frame, Inbox from, LongPredicate askedByHandler) {
        return null;
    }

    /** As {@link DomainEndpoint#afterCrash}. */
    default @Nullable Block afterCrash(Block frame, BlockPool blocks) {
        return null;
    }

    /** How a question that is forwarded by key names its asker, which is an external thread of this domain. */
    default int forwardedAsker(int domain) {
        return Envelope.ASKED_FROM_OUTSIDE;
    }

    /** A question of an external thread of this domain was forwarded, and has come back in a frame. */
    default void questionReturned() {}

    /** The messages of a frame are in their inboxes, and no cut was made since. */
    default void delivered(Block frame) {}

    /** Whether the frames that were delivered so far may be confirmed. If not, runs the action when they may. */
    default boolean mayConfirm(Runnable then) {
        return true;
    }
}
