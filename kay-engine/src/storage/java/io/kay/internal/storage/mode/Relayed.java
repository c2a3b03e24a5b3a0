package io.kay.internal.storage.mode;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.KayException;
import io.kay.commits.CommitException;
import io.kay.internal.door.Durability;
import io.kay.internal.door.Entry;
import io.kay.internal.door.OutputGate;
import io.kay.internal.door.Policy;
import io.kay.internal.door.Receipt;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.Inbox;
import io.kay.internal.link.Departure;
import io.kay.message.Block;

/**
 * For a front, which stores nothing and passes each input on to a domain that is {@link Committed}.
 *
 * <ul>
 * <li><b>A send returns</b> when each domain that it was sent to has confirmed it, which that does once a durable commit
 *     contains it.
 * <li><b>An answer leaves</b> at once, as the domain that gave it has held it back until its commit. The ask itself
 *     returns at once.
 * <li><b>A frame</b> leaves at once, and is confirmed at once. Its {@link TransientQuestions} are not sent again after a
 *     crash.
 * <li><b>An input is refused</b> while this machine's store is away, as a domain would refuse it.
 * </ul>
 */
public final class Relayed implements Durability {

    private final Peers peers;
    private final OutputGate gate;
    private final Duration timeout;
    /** How many threads send a batch or wait for it. Raised before a link can see the first message of one. */
    private final AtomicInteger batches = new AtomicInteger();

    /**
     * The durability of one front.
     *
     * @param gate holds nothing, but knows how long a sender waits, and whether the store is away
     */
    public Relayed(Peers peers, OutputGate gate) {
        this.peers = peers;
        this.gate = gate;
        this.timeout = gate.timeout();
    }

    @Override
    public String crashCost() {
        return Committed.CRASH_COST;
    }

    @Override
    public void requireWritable() {
        gate.requireWritable();
    }

    @Override
    public Receipt receipt(Entry entry) {
        Policy policy = entry.policy();
        boolean acknowledged = policy.waits() && policy.changes() && (!policy.answered() || entry.isInBatch());
        return acknowledged ? new Receipt(OutputGate.NO_COMMIT, peers.of(entry)) : Receipt.NONE;
    }

    @Override
    public void await(Receipt receipt) {
        receipt.peers().forEach(this::awaitCommitOf);
    }

    /** Waits like a sender at the gate of that domain: as long, and also if it is interrupted. */
    private void awaitCommitOf(Receipt.Peer peer) {
        long deadline = System.nanoTime() + Durations.nanos(timeout);
        while (!Interrupts.setAside(() -> peers.await(peer, deadline - System.nanoTime()))) {
            if (deadline - System.nanoTime() <= 0) {
                throw KayException.inDoubt(new CommitException("Domain " + peer.domain()
                        + " has not confirmed a commit within " + timeout + " (kay.commits.timeout)"
                        + gate.storeFailure()
                                .or(() -> peers.whyWaiting(peer))
                                .map(why -> ": " + why)
                                .orElse("; the health of the cluster tells why")
                        + ". The call may take effect or not; repeat it only with a request id"));
            }
        }
    }

    @Override
    public void runBatch(Runnable batch) {
        batches.incrementAndGet();
        try {
            batch.run();
        } finally {
            batches.decrementAndGet();
        }
    }

    @Override
    public void timerAfterStop(ActorSystemStoppedException reason) {
        throw reason;
    }

    @Override
    public long commitForAnswer(long cause) {
        return UNGATED;
    }

    /** A read of this machine needs no round trip. A virtual thread that spins takes the carrier of other callers. */
    @Override
    public boolean maySpinForAnswer() {
        return !Thread.currentThread().isVirtual();
    }

    @Override
    public boolean handsAnswersOver() {
        return true;
    }

    /** A batch acknowledges its questions too, so none is transient while one is under way. */
    @Override
    public @Nullable Departure depart(int to, Block frame, Inbox from, LongPredicate askedByHandler) {
        if (batches.get() == 0) {
            var _ = TransientQuestions.flag(frame, askedByHandler);
        }
        return null;
    }

    @Override
    public @Nullable Block afterCrash(Block frame, BlockPool blocks) {
        return TransientQuestions.without(frame, blocks);
    }
}
