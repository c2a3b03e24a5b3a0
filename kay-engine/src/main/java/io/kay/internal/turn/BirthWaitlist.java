package io.kay.internal.turn;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.commit.Edits;
import io.kay.internal.door.Ingress;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.Operation;
import io.kay.message.Block;

/**
 * Messages of one partition to instances that may still be born. They overtook the birth, which is still in another
 * outbox or in the other inbox. They are read right after the birth, in order of arrival. Owner only.
 *
 * <p>An id that was never given out has no birth. A sender knows the id, so the birth was written before the message.
 * There is no birth if every producer has published what it had written when the first such message arrived, and all of
 * it has been read. The grace period is as in read-copy-update: a worker has published once its current turn has ended.
 * Messages in the outboxes of external threads are fetched.
 *
 * <p>As in read-copy-update, many messages share one grace period. Messages are collected during some turns, then the
 * turns under way must end, then a mark passes through the inbox. Each step handles one set of messages at a time,
 * while later messages are collected. So there are at most three sets, however long a step takes.
 */
public final class BirthWaitlist {

    private static final Logger LOG = LoggerFactory.getLogger(BirthWaitlist.class);

    private final TurnState turn;
    private final InboxReader user;
    private final InboxReader essential;
    private final OutboxFetcher gate;
    private final TurnsUnderWay turns;
    private final Ingress sender;
    private final BlockPool blocks;
    private final TimeSource time;
    private final CommittedWaitlist commits = new CommittedWaitlist();
    private @Nullable GracePeriodMessages collected;
    /** Messages waiting for the end of {@link #turnsUnderWay}. */
    private @Nullable GracePeriodMessages inGrace;
    private long[] turnsUnderWay = new long[0];
    /** Messages waiting for a mark in the user inbox. */
    private @Nullable GracePeriodMessages marked;

    /** The turns of all workers. */
    public interface TurnsUnderWay {

        /** The turns currently running, for {@link #haveEnded}. */
        long[] turnsUnderWay();

        /** Whether turns that ran at that earlier moment have ended, and so have published what they sent. */
        boolean haveEnded(long[] turnsUnderWay);
    }

    public BirthWaitlist(TurnState turn, OutboxFetcher gate, TurnsUnderWay turns, Ingress sender, BlockPool blocks,
            TimeSource time) {
        this.turn = turn;
        this.user = turn.user();
        this.essential = turn.essential();
        this.gate = gate;
        this.turns = turns;
        this.sender = sender;
        this.blocks = blocks;
        this.time = time;
    }

    private long now() {
        return time.nanoTime();
    }

    /** Keeps a copy of a message until its recipient is born. The message counts as unread again. */
    public void add(InboxReader from, long recipient, Block block, int offset) {
        GracePeriodMessages known = of(recipient);
        boolean begins = known == null && collected == null;
        (known == null ? collected() : known).add(from, recipient, block, offset, now());
        if (begins) {
            gate.fetch(true); // which probably contains the birth
        }
    }

    /** Whether messages wait for the birth of a recipient. */
    public boolean contains(long recipient) {
        return of(recipient) != null;
    }

    private GracePeriodMessages collected() {
        if (collected == null) {
            collected = new GracePeriodMessages(blocks, commits);
        }
        return collected;
    }

    private @Nullable GracePeriodMessages of(long recipient) {
        if (collected != null && collected.contains(recipient)) {
            return collected;
        }
        if (inGrace != null && inGrace.contains(recipient)) {
            return inGrace;
        }
        return marked != null && marked.contains(recipient) ? marked : null;
    }

    private List<GracePeriodMessages> all() {
        return Stream.of(Optional.ofNullable(collected), Optional.ofNullable(inGrace), Optional.ofNullable(marked))
                .flatMap(Optional::stream)
                .toList();
    }

    /** An instance was born, or its birth failed: messages waiting for it are read next. */
    public void born(long id) {
        GracePeriodMessages messages = of(id);
        if (messages != null) {
            messages.born(id, user, essential, now());
        }
    }

    /** A turn ends: unless earlier messages do, the collected ones now wait for the turns under way. */
    public void endTurn() {
        if (collected == null && inGrace == null) {
            return;
        }
        collected = unlessEmpty(collected);
        inGrace = unlessEmpty(inGrace);
        if (inGrace == null && collected != null) {
            inGrace = collected;
            collected = null;
            turnsUnderWay = turns.turnsUnderWay();
        }
    }

    /** Null if all recipients are born: no check is needed then, and no mark may follow the last message. */
    private @Nullable GracePeriodMessages unlessEmpty(@Nullable GracePeriodMessages messages) {
        if (messages == null || !messages.isEmpty()) {
            return messages;
        }
        messages.hopeless(user, essential, _ -> false, turn.deferred()::addFirst, now()); // releases its blocks
        return null;
    }

    /** Starts to detect ids without a birth: enqueues a mark after everything, once every producer has published. */
    public void fence() {
        GracePeriodMessages next = inGrace;
        if (marked != null || next == null || !turns.haveEnded(turnsUnderWay)) {
            return;
        }
        gate.fetch(true);
        try {
            sender.post(turn.mailbox(), new Mark(this, next));
        } catch (OutOfMemoryError e) { // the next turn retries
            LOG.warn("Messages to unborn ids wait longer: there is no memory for a mark", e);
            return;
        }
        marked = next;
        inGrace = null;
    }

    /** Runs an action when all births have been read that are published by now, or lie in external outboxes. */
    public void afterInbox(Runnable action) {
        gate.fetch(true);
        sender.deliver(turn.mailbox(), new Operation() {
            @Override
            public void run() {
                action.run();
            }

            @Override
            public void abandon(Throwable reason) {
                // The transaction that waits for it ends with the system.
            }
        });
    }

    /** Whether any message may be waiting. */
    public boolean isInUse() {
        return collected != null || inGrace != null || marked != null;
    }

    /** Whether the partition must run again for some messages to make progress. */
    public boolean needsFence() {
        return marked == null && (inGrace != null || collected != null);
    }

    /** Any births of these ids have been read by now. */
    private void hopeless(GracePeriodMessages messages) {
        if (!messages.equals(marked)) {
            return;
        }
        marked = null;
        PausedInstances paused = turn.paused();
        messages.hopeless(user, essential, id -> paused.reason(id) != null, turn.deferred()::addFirst,
                now());
    }

    /** Retains waiting messages for a snapshot. At a safepoint. */
    public void retain(List<RetainedBlock> ofUsers, List<RetainedBlock> ofEssential) {
        all().forEach(messages -> messages.retain(ofUsers, ofEssential));
    }

    /** Writes the changes since the last cut. Without edits, begins anew. */
    public void commit(@Nullable Edits edits) {
        if (edits == null) {
            commits.reset(rooms());
        } else {
            commits.commit(edits);
        }
    }

    /** The committed bytes of each queue of a lane, in the order of {@link #retain}. */
    public Map<Long, Long> extents(boolean ofEssential) {
        return commits.extents(rooms(), ofEssential);
    }

    private List<CommittedWaitlist.Room> rooms() {
        return all().stream().flatMap(messages -> messages.rooms().stream()).toList();
    }

    /** Shows the waiting messages of a lane. Returns false if the visitor has stopped. */
    public boolean walk(boolean ofEssential, MessageVisitor visitor) {
        for (CommittedWaitlist.Room room : rooms()) {
            Block block = room.block;
            int end = room.lane.essential == ofEssential && room.waiting > 0 ? block.end() : 0;
            for (int at = 0; at < end; at += Envelope.length(block, at)) {
                if ((room.gone == null || !room.gone.get(at)) && !visitor.visit(block, at)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Number of messages waiting, of one of the two lanes. */
    public long count(boolean ofEssential) {
        return all().stream().mapToLong(messages -> messages.count(ofEssential)).sum();
    }

    /** The time since which the oldest message of a lane has waited, 0 if there is none. */
    public long oldest(InboxReader lane) {
        return InboxReader.earlier(oldest(marked, lane),
                InboxReader.earlier(oldest(inGrace, lane), oldest(collected, lane)));
    }

    private static long oldest(@Nullable GracePeriodMessages messages, InboxReader lane) {
        return messages == null ? 0 : messages.oldest(lane);
    }

    /** In the user inbox, after any births of the ids. */
    private record Mark(BirthWaitlist waitlist, GracePeriodMessages messages) implements Operation {

        @Override
        public void run() {
            waitlist.hopeless(messages);
        }

        @Override
        public void abandon(Throwable reason) {
            // The messages count as unread.
        }
    }
}
