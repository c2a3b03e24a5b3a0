package io.kay.internal.storage.mode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.LongPredicate;

import io.kay.internal.commit.Commits;
import io.kay.internal.door.OutputGate;
import io.kay.internal.door.RemoteAnswers;
import io.kay.internal.inbox.Inbox;
import io.kay.internal.link.Departure;
import io.kay.message.Block;

/**
 * Holds back frames and confirmations until their commits are durable. So each message is with its committed sender or
 * its committed receiver, and its number tells duplicates. A confirmation that arrives asks for no commit, or two
 * domains would never rest. Any thread.
 *
 * <p>They do not wait at the {@link OutputGate}: a stop drains that one, while other domains go on sending.
 */
public final class HeldFrames implements Commits.Listener {

    private final Commits commits;
    private final OutputGate outputs;
    /** The domains for which a frame is held back. Links add one before they read the durable commit. */
    private final Set<Integer> waiting = ConcurrentHashMap.newKeySet();
    /** In the order of their commits. Under its own lock. */
    private final Queue<Confirmation> confirmations = new ArrayDeque<>();
    /** The last commits that must contain a frame. Volatile: set to the open one, while no cut is made. */
    private volatile long lastSent;
    private volatile long lastReceived;
    /** Volatile: set when the domain is connected, called by the thread that commits. */
    private volatile IntConsumer ready = _ -> {};

    private record Confirmation(long commit, Runnable send) {}

    /** The frames of one domain. It must be made a listener of the commits. */
    public HeldFrames(Commits commits, OutputGate outputs) {
        this.commits = commits;
        this.outputs = outputs;
    }

    /** Has someone told the number of a domain for which a frame may leave now. */
    void onReady(IntConsumer listener) {
        ready = listener;
    }

    /** A block of an inbox has become a frame. It counts there until it is sent, so that the inbox's limit holds. */
    Departure numbered(int to, Inbox inbox, Block block, LongPredicate askedByHandler) {
        boolean external = !outputs.acknowledgesQuestions() && TransientQuestions.flag(block, askedByHandler);
        long commit = external || RemoteAnswers.areCleared(block) ? OutputGate.NO_COMMIT : commits.open();
        if (!TransientQuestions.isTransient(block)) {
            lastSent = commit;
        }
        inbox.bypassed(block.messages(), block.end());
        return new Departure() {
            @Override
            public boolean isDue() {
                if (commit > commits.durable()) {
                    waiting.add(to);
                    commits.want(commit);
                }
                return commit <= commits.durable();
            }

            @Override
            public void end() {
                inbox.handled(block.messages(), block.end());
            }
        };
    }

    /** A frame was delivered, and no cut was made since. */
    void delivered(Block block) {
        commits.arrived(block.messages());
        if (!TransientQuestions.isTransient(block)) {
            lastReceived = commits.open();
            commits.want(lastReceived);
        }
    }

    /** As {@link io.kay.internal.link.DomainEndpoint#isKept}. */
    boolean isDurable(Runnable then) {
        synchronized (confirmations) {
            long commit = lastReceived;
            if (commit <= commits.durable()) {
                return true;
            }
            confirmations.add(new Confirmation(commit, then));
            return false;
        }
    }

    /** Whether the open commit must be written even if nothing but streams has changed. At a cut. */
    public boolean needsCommit() {
        return Math.max(lastSent, lastReceived) == commits.open();
    }

    @Override
    public void durable(long commit) {
        List<Runnable> due = new ArrayList<>();
        synchronized (confirmations) {
            while (!confirmations.isEmpty() && confirmations.element().commit <= commit) {
                due.add(confirmations.remove().send);
            }
        }
        due.forEach(Runnable::run);
        for (Integer to : List.copyOf(waiting)) {
            waiting.remove(to);
            ready.accept(to);
        }
    }
}
