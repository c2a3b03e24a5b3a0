package io.kay.internal.storage.mode;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.commits.CommitException;
import io.kay.internal.door.BulkSend;
import io.kay.internal.door.Durability;
import io.kay.internal.door.Entry;
import io.kay.internal.door.OutputGate;
import io.kay.internal.door.Policy;
import io.kay.internal.door.Receipt;
import io.kay.internal.guard.Durations;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.Inbox;
import io.kay.internal.link.Departure;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.Scheduler;
import io.kay.message.Block;

/**
 * Lets nothing be seen that a crash could undo.
 *
 * <ul>
 * <li><b>A send returns</b> when a durable commit contains its message, or what the handler made of it. A message to
 *     another domain is in a commit of this one then, and will arrive.
 * <li><b>An answer leaves</b> when the last change that it can show is durable. So a read of committed state
 *     waits for nothing. The ask itself returns at once: its answer is its acknowledgement.
 * <li><b>A frame</b> leaves when the commit that contains it is durable, and is confirmed when the receiver's is.
 * <li><b>Messages to pages and offloaded work</b> wait for the commit that contains their handler's turn.
 * </ul>
 *
 * <p>This class says which commit each needs. {@link OutputGate} and {@link HeldFrames} do the waiting.
 */
public class Committed implements Durability {

    static final String CRASH_COST = "a crash loses nothing that was acknowledged or answered, as commits are on";

    private final OutputGate gate;
    private final HeldFrames frames;
    private final Peers peers;
    private final Scheduler workers;
    private final Duration peerTimeout;

    /**
     * The durability of one system.
     *
     * @param peerTimeout how long a sender waits until another domain confirms its message
     */
    public Committed(OutputGate gate, HeldFrames frames, Peers peers, Scheduler workers, Duration peerTimeout) {
        this.gate = gate;
        this.frames = frames;
        this.peers = peers;
        this.workers = workers;
        this.peerTimeout = peerTimeout;
    }

    @Override
    public String crashCost() {
        return CRASH_COST;
    }

    // Clusters

    @Override
    public Optional<String> obstacleToClusterRecovery() {
        return Optional.of("It makes commits, but kay.cluster.recovery is cluster, which would undo what they have"
                + " acknowledged. Set it to domain, or switch commits off");
    }

    @Override
    public Path fence(Supplier<Path> directory) {
        gate.fenceReads();
        return directory.get();
    }

    // Inputs

    @Override
    public @Nullable Throwable storageFault() {
        return gate.refusal();
    }

    @Override
    public void requireWritable() {
        gate.requireWritable();
    }

    /** Also tells the gate of the change, so that a commit follows even if nobody waits for it. */
    @Override
    public Receipt receipt(Entry entry) {
        Policy policy = entry.policy();
        if (!policy.changes()) {
            return Receipt.NONE; // it changes nothing, or follows from the state
        }
        if (workers.isCurrent()) { // it cannot wait, but the answer of its handler can
            gate.changeShared();
            return Receipt.NONE;
        }
        if (policy.answered()) {
            if (!entry.isInBatch()) {
                return Receipt.NONE;
            }
            gate.acknowledgeQuestions();
        }
        long commit = gate.change();
        return policy.waits() ? new Receipt(commit, peers.of(entry)) : Receipt.NONE;
    }

    @Override
    public void await(Receipt receipt) {
        if (receipt.commit() != OutputGate.NO_COMMIT) {
            gate.await(receipt.commit());
        }
        for (Receipt.Peer peer : receipt.peers()) {
            // The commit has it, so it will arrive in any case. The wait lets a read through any machine find it.
            var _ = peers.await(peer, gate.isSimulated() ? 0 : Durations.nanos(peerTimeout));
        }
    }

    @Override
    public void sendAll(BulkSend messages) {
        if (peers.arePossible()) {
            messages.together(messages::oneByOne);
        } else {
            gate.requireWritable();
            messages.together(messages::inBlocks);
        }
    }

    @Override
    public void sendBeforeReplay() {
        throw new CommitException("The message was not sent: the directory has a journal of an earlier release, and"
                + " nothing can be committed before the start has replayed it. Send after the start, as in an"
                + " ApplicationRunner, or start the release that wrote the journal once more and stop it in order");
    }

    @Override
    public void timerAfterStop(ActorSystemStoppedException reason) {
        throw reason;
    }

    // Outputs

    @Override
    public long commitForAnswer(long cause) {
        return gate.neededFor(cause);
    }

    @Override
    public long commitForPages() {
        return gate.open();
    }

    /** The replay of an old journal waits for its work, and the first commit waits for that replay. */
    @Override
    public long commitForWork() {
        return gate.isReplaying() ? UNGATED : gate.open();
    }

    /** A virtual thread that spins takes the carrier of other callers. */
    @Override
    public boolean maySpinForAnswer() {
        return !Thread.currentThread().isVirtual();
    }

    @Override
    public boolean handsAnswersOver() {
        return true;
    }

    /** What a continuation sends on a worker could not be acknowledged by a commit. */
    @Override
    public Executor continuations(Executor callbacks) {
        return callbacks;
    }

    /** Its message may be acknowledged, so it must not get lost. */
    @Override
    public @Nullable Throwable panicOnExit(Supplier<Throwable> reason) {
        return reason.get();
    }

    // Frames

    @Override
    public void onFrameDue(IntConsumer listener) {
        frames.onReady(listener);
    }

    @Override
    public @Nullable Departure depart(int to, Block frame, Inbox from, LongPredicate askedByHandler) {
        return frames.numbered(to, from, frame, askedByHandler);
    }

    @Override
    public @Nullable Block afterCrash(Block frame, BlockPool blocks) {
        return TransientQuestions.without(frame, blocks);
    }

    /** Names this domain as the asker. Otherwise the forwarded question would count as one that needs no commit: it would leave early, and a restore would forward it a second time. */
    @Override
    public int forwardedAsker(int domain) {
        return Envelope.askerOf(domain, Envelope.ASKED_FROM_OUTSIDE);
    }

    /** Its answer needs no frame, but must wait too: after a crash it would come again, and might get another. */
    @Override
    public void questionReturned() {
        gate.changeShared();
    }

    @Override
    public void delivered(Block frame) {
        frames.delivered(frame);
    }

    @Override
    public boolean mayConfirm(Runnable then) {
        return frames.isDurable(then);
    }
}
