package io.kay.internal.turn.run;

import java.util.List;
import java.util.function.ObjIntConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.NamedRecipients;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/** The messages queued for a partition, as its owner sees them between two turns. Valid only during that call. */
public final class QueuedMessages {

    private final TurnState turn;
    private final BirthWaitlist waitlist;
    private final MessageTypes messages;
    private final TimeSource time;

    QueuedMessages(TurnState turn, BirthWaitlist waitlist, MessageTypes messages,
            TimeSource time) {
        this.turn = turn;
        this.waitlist = waitlist;
        this.messages = messages;
        this.time = time;
    }

    /**
     * The time since which the oldest message of a partition has waited, wherever it waits; 0 if there is none. At the
     * end of a turn, when only the waitlist can have essential ones.
     */
    static long oldest(TurnState turn, BirthWaitlist waitlist) {
        long oldest = oldest(turn, waitlist, turn.user());
        return waitlist.isInUse() ? InboxReader.earlier(oldest, waitlist.oldest(turn.essential())) : oldest;
    }

    private static long oldest(TurnState turn, BirthWaitlist waitlist, InboxReader lane) {
        long oldest = InboxReader.earlier(lane.oldest(), lane.essential ? 0 : turn.deferred().oldest());
        return waitlist.isInUse() ? InboxReader.earlier(oldest, waitlist.oldest(lane)) : oldest;
    }

    /** {@return the message types of the tags} */
    public MessageTypes messageTypes() {
        return messages;
    }

    /**
     * {@return the essential lane, which overtakes the other and is handled even during a panic, or the other lane}
     *
     * @param ofEssential whether to walk the essential messages
     */
    public OfLane lane(boolean ofEssential) {
        return new OfLane(turn, waitlist, time, turn.reader(ofEssential));
    }

    /**
     * Visits the user messages of one class that wait for an instance, also deferred ones and broadcasts.
     *
     * @param id the instance
     * @param className that of the messages
     * @param visitor receives the block and the offset of each message
     */
    public void forEachTo(long id, String className, ObjIntConsumer<Block> visitor) {
        NamedRecipients named = new NamedRecipients(turn.store());
        MessageVisitor matching = (block, offset) -> {
            if (Envelope.isFromUser(Envelope.kind(block, offset))
                    && messages.of(Envelope.tag(block, offset)).codec().name().equals(className)
                    && (Id.slot(Envelope.recipient(block, offset)) == Id.ALL_SLOTS || named.id(block, offset) == id)) {
                visitor.accept(block, offset);
            }
            return true;
        };
        var _ = walkDeferred(id, matching);
        turn.user().walk(matching);
    }

    /**
     * Visits the messages that are deferred for a paused instance, until the visitor has seen enough.
     *
     * @param id the instance
     * @param visitor receives each message
     * @return how many are deferred
     */
    public long walkDeferred(long id, MessageVisitor visitor) {
        turn.deferred().walk(id, visitor);
        List<Block> atLock = turn.isEnlisted() ? turn.locks().waitingFor(id).toList() : List.of();
        var _ = atLock.stream().allMatch(block -> InboxReader.walk(block, visitor));
        return turn.deferred().count(id) + atLock.stream().mapToInt(Block::messages).sum();
    }

    /**
     * Visits the messages of a lane that wait for a birth or for their turn, until the visitor has seen enough.
     *
     * @param ofEssential whether to walk the essential messages
     * @param visitor receives each message
     * @return how many there are
     */
    public long walkUndeferred(boolean ofEssential, MessageVisitor visitor) {
        InboxReader lane = turn.reader(ofEssential);
        if (waitlist.walk(ofEssential, visitor)) {
            lane.walk(visitor);
        }
        return lane.inbox.messages() - (ofEssential ? 0 : turn.deferred().count());
    }

    /** The messages queued in one of a partition's two inboxes. */
    public static final class OfLane {

        private final TurnState turn;
        private final BirthWaitlist waitlist;
        private final TimeSource time;
        private final InboxReader lane;
        private final NamedRecipients named;

        OfLane(TurnState turn, BirthWaitlist waitlist, TimeSource time, InboxReader lane) {
            this.turn = turn;
            this.waitlist = waitlist;
            this.time = time;
            this.lane = lane;
            this.named = new NamedRecipients(turn.store());
        }

        /** {@return the number of messages, including the engine's own and deferred ones} */
        public long messages() {
            return lane.inbox.messages();
        }

        /** {@return the size of the messages, in bytes} */
        public long bytes() {
            return lane.inbox.bytes();
        }

        /**
         * Age of the oldest message in nanoseconds, deferred ones included; 0 if there is none.
         *
         * @return the age
         */
        public long oldestNanos() {
            long since = oldest(turn, waitlist, lane);
            return since == 0 ? 0 : Math.max(0, time.nanoTime() - since);
        }

        /** {@return the number of deferred messages: their recipient is not yet born, or is paused} */
        public long setAside() {
            return waitlist.count(lane.essential) + (lane.essential ? 0 : turn.deferred().count());
        }

        /**
         * The key that names the recipient of a message, as people write it.
         *
         * @param block contains the message, which is neither an answer nor an operation
         * @param offset where it begins
         * @return null if an id names the recipient
         */
        public @Nullable String key(Block block, int offset) {
            return named.key(block, offset);
        }

        /**
         * Visits the messages in the order in which they will be handled, without deferred ones, until the visitor has
         * seen enough.
         *
         * @param visitor receives each message
         */
        public void walk(MessageVisitor visitor) {
            lane.walk(visitor);
        }
    }
}
