package io.kay.internal.turn.run;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.CommitPart;
import io.kay.internal.commit.Edits;
import io.kay.internal.commit.Section;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.OutputGate;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.message.Envelope;
import io.kay.internal.reply.CommittedReplies;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.Routing;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/**
 * The part of a commit that has what one partition has yet to do: messages, broadcasts and awaited replies.
 *
 * <p>A snapshot has the messages of each lane in one piece. Its base only says how they divide into queues, first for
 * the user lane, then for the essential one:
 *
 * <pre>
 * lane:    deferred extents | waiting extents | bytes that belong to passes (8) | bytes of the inbox (8)
 * extents: count (4) | for each: queue (8) | bytes (8)
 * </pre>
 */
public final class QueueChanges implements CommitPart {

    private final Partition partition;
    private final TurnState turn;
    private final Routing routing;
    private final LifeCycle lifeCycle;
    private final OutputGate gate;
    private final PendingAsks asks;
    private final int key;
    /** The number of panics at the last cut. */
    private long panics;
    private CommittedPasses passes = CommittedPasses.NONE;
    private @Nullable CommittedReplies replies;

    public QueueChanges(Partition partition, Ingress ingress, LifeCycle lifeCycle, PendingAsks asks) {
        this.partition = partition;
        this.turn = partition.turn();
        this.routing = ingress.routing();
        this.gate = ingress.gate();
        this.asks = asks;
        this.lifeCycle = lifeCycle;
        this.key = Section.key(partition.type().number(), partition.mailbox().index());
    }

    @Override
    public void write(CommitOutput out) {
        commitInboxes(new Edits(out, Section.MESSAGES, key));
        turn.deferred().commit(new Edits(out, Section.DEFERRED, key));
        partition.waitlist().commit(new Edits(out, Section.WAITING, key));
        if (turn.isEnlisted()) {
            turn.transactions().commit(new Edits(out, Section.TRANSACTIONS, key));
        }
        CommittedPasses earlier = passes;
        passes = underWay();
        passes.write(earlier, new Edits(out, Section.PASSES, key));
        Objects.requireNonNull(replies).commit(new Edits(out, Section.REPLIES, key));
    }

    @Override
    public void reset() {
        commitInboxes(null);
        turn.deferred().commit(null);
        partition.waitlist().commit(null);
        turn.transactions().commit(null);
        passes = underWay();
        replies = partition.replies().track(routing);
    }

    /** A normal stop loses no question, and the asker of one behind a panic is told that it stays queued. */
    private void commitInboxes(@Nullable Edits edits) {
        boolean all = gate.acknowledgesQuestions() || !lifeCycle.accepting();
        boolean behindPanic = turn.isPaused() || panics != turn.counters().panics;
        panics = turn.counters().panics;
        turn.user().commit(all || behindPanic ? null : this::isTransient, edits);
        turn.essential().commit(all ? null : this::isTransient, edits);
        turn.watermark()
                .unreadInCommit(turn.user().committedBytes() + turn.essential().committedBytes() > 0
                        || !turn.deferred().isEmpty() || partition.waitlist().isInUse());
    }

    /** Whether only an answer acknowledges a message, so that a crash may lose it while it is unread. */
    private boolean isTransient(Block block, int offset) {
        int at = BirthPair.isAt(block, offset) ? offset + Envelope.length(block, offset) : offset;
        byte kind = Envelope.kind(block, at);
        if (kind != Envelope.QUESTION && !Envelope.isAboutInstance(kind)) {
            return false;
        }
        return Envelope.asker(block, at) == Envelope.ASKED_FROM_OUTSIDE ? !asks.isOfHandler(Envelope.number(block, at))
                : Envelope.isFromGuest(block, at) || Envelope.isTransient(block, at);
    }

    private CommittedPasses underWay() {
        return CommittedPasses.of(partition.passes().underWay(), turn.alarms().retries());
    }

    @Override
    public Base base() {
        Lane user = new Lane(turn.deferred().extents(), partition.waitlist().extents(false), bytesOfPasses(),
                turn.user().committedBytes());
        Lane essential = new Lane(Map.of(), partition.waitlist().extents(true), 0, turn.essential().committedBytes());
        CommittedPasses underWay = passes;
        Base awaited = Objects.requireNonNull(replies).base(key);
        return out -> {
            user.write(out.section(Section.EXTENTS, key));
            essential.write(out);
            underWay.write(CommittedPasses.NONE, new Edits(out, Section.PASSES, key));
            awaited.write(out);
        };
    }

    /** What {@link Passes#retain} adds to a snapshot. A committed pass defers that itself, as the pause survives. */
    private long bytesOfPasses() {
        long bytes = 0;
        for (BroadcastPass pass : partition.passes().underWay()) {
            bytes += (long) pass.unvisited(turn.paused().ids()).size()
                    * (Envelope.size(Envelope.MESSAGE) + pass.message().size());
        }
        return bytes;
    }

    private record Lane(Map<Long, Long> deferred, Map<Long, Long> waiting, long ofPasses, long inbox) {

        void write(CommitOutput out) {
            for (Map<Long, Long> extents : List.of(deferred, waiting)) {
                out.writeInt(extents.size());
                extents.forEach((queue, bytes) -> {
                    out.writeLong(queue);
                    out.writeLong(bytes);
                });
            }
            out.writeLong(ofPasses);
            out.writeLong(inbox);
        }
    }
}
