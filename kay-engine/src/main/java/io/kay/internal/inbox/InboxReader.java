package io.kay.internal.inbox;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.Edits;
import io.kay.internal.guard.Invariants;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/** An inbox as its owner sees it: with the block being read, and blocks to read before all others. */
public final class InboxReader {

    public final Inbox inbox;
    public final boolean essential;
    private final ArrayDeque<Block> first = new ArrayDeque<>();
    private @Nullable Block current;
    /** Null without commits. */
    private @Nullable CommittedInbox committed;

    public InboxReader(Inbox inbox, boolean essential) {
        this.inbox = inbox;
        this.essential = essential;
    }

    /** The block to continue reading, null if there is none. Owner only. */
    @Nullable
    public Block current() {
        if (current == null) {
            current = first.isEmpty() ? inbox.poll() : first.poll();
        }
        return current;
    }

    /**
     * Has a block read next without passing through the inbox, unless other messages wait before it. Owner only.
     *
     * @return whether the block was taken
     */
    public boolean bypass(Block block) {
        if (!isEmpty()) {
            return false;
        }
        inbox.bypassed(block.messages(), block.end());
        current = block;
        return true;
    }

    /** Whether this is the block to continue reading. Owner only. */
    public boolean isCurrent(Block block) {
        return current == block;
    }

    /** The block has been read to its end. Owner only. */
    public void next() {
        if (current != null) {
            inbox.left(current);
            if (committed != null) {
                committed.finished(current);
            }
        }
        current = null;
    }

    /**
     * Takes the next block together with the small ones that wait behind it, as far as they fit into one block. Their
     * messages count as handled. Only for an owner that never reads a part of a block.
     *
     * @return null if none waits
     */
    public @Nullable Block takeJoined(BlockPool pool) {
        Block taken = current();
        if (taken == null) {
            return null;
        }
        assert taken.readOffset() == 0 : Invariants.broken("a block leaves whole");
        next();
        if (fitsAfter(taken, taken.end(), pool)) {
            taken = joined(taken, pool);
        }
        inbox.handled(taken.messages(), taken.end());
        return taken;
    }

    private boolean fitsAfter(Block head, int bytes, BlockPool pool) {
        Block next = current();
        return next != null && next.trace() == head.trace()
                && next.end() <= Math.min(pool.smallBytes(), pool.blockBytes() - bytes);
    }

    /** A new block, as a snapshot may still read the others. */
    private Block joined(Block head, BlockPool pool) {
        List<Block> parts = new ArrayList<>(List.of(head));
        int bytes = head.end();
        while (fitsAfter(head, bytes, pool)) {
            parts.add(Objects.requireNonNull(current));
            bytes += parts.getLast().end();
            next();
        }
        Block joined;
        try {
            joined = pool.acquireFitting(bytes);
        } catch (OutOfMemoryError e) { // taking blocks frees memory, so it must not need any
            readFirst(parts.subList(1, parts.size()));
            return head;
        }
        joined.trace(head.trace());
        for (Block part : parts) {
            joined.copyFrom(part, 0, joined.end(), part.end());
            joined.appendAll(joined.end() + part.end(), part.messages());
            pool.release(part);
        }
        return joined;
    }

    /** Puts blocks before all unread messages, including the rest of the current block. Owner only. */
    public void readFirst(List<Block> blocks) {
        if (blocks.isEmpty()) {
            return;
        }
        if (current != null) {
            first.addFirst(current);
            current = null;
        }
        blocks.reversed().forEach(first::addFirst);
    }

    /** Whether any block taken from the inbox is not yet read to its end. Owner only. */
    public boolean isReading() {
        return current != null || !first.isEmpty();
    }

    /** Whether there is nothing to read. Owner only. */
    public boolean isEmpty() {
        return !isReading() && inbox.isEmpty();
    }

    /** Shows unread messages in order until the visitor stops; all of them stay unread. Owner only. */
    public void walk(MessageVisitor visitor) {
        if (current != null && !walk(current, visitor)) {
            return;
        }
        for (Block block : first) {
            if (!walk(block, visitor)) {
                return;
            }
        }
        // An inbox cannot be iterated, so its blocks are moved after those already taken.
        for (Block block = inbox.poll(); block != null; block = inbox.poll()) {
            first.addLast(block);
            if (!walk(block, visitor)) {
                return;
            }
        }
    }

    /** Retains unread messages for a snapshot, in order. At a safepoint. */
    public void retain(List<RetainedBlock> retained) {
        if (current != null) {
            retained.add(RetainedBlock.of(current));
        }
        for (Block block = inbox.poll(); block != null; block = inbox.poll()) {
            first.addLast(block);
        }
        assert first.stream().distinct().count() == first.size() && !first.contains(current)
                : Invariants.broken("an inbox holds a block once");
        first.forEach(block -> retained.add(RetainedBlock.of(block)));
    }

    /**
     * Brings a commit up to date with the unread messages. At a cut.
     *
     * @param isTransient accepts the questions that may be left out if nothing else follows them; null to leave out none
     * @param edits null to begin anew, as a snapshot has the messages
     */
    public void commit(@Nullable MessageVisitor isTransient, @Nullable Edits edits) {
        if (edits == null || committed == null) {
            committed = new CommittedInbox(queue(essential));
        }
        if (isEmpty() && committed.bytes() == 0) {
            return;
        }
        for (Block block = inbox.poll(); block != null; block = inbox.poll()) {
            first.addLast(block);
        }
        if (current != null) {
            first.addFirst(current);
        }
        try {
            committed.commit(first, isTransient, edits);
        } finally {
            if (current != null) {
                first.removeFirst();
            }
        }
    }

    /** The number of an inbox among the queues of a commit. */
    public static int queue(boolean ofEssential) {
        return ofEssential ? 1 : 0;
    }

    /** The bytes of messages that were committed as unread at the last cut. Owner only. */
    public long committedBytes() {
        return committed == null ? 0 : committed.bytes();
    }

    public static boolean walk(Block block, MessageVisitor visitor) {
        for (int at = block.readOffset(); at < block.end(); at += Envelope.length(block, at)) {
            if (!visitor.visit(block, at)) {
                return false;
            }
        }
        return true;
    }

    /** Counts unread user messages and removes them. Only after all workers have ended. */
    public long countUnread() {
        long unread = 0;
        for (Block block = current(); block != null; block = current()) {
            for (int at = block.readOffset(); at < block.end(); at += Envelope.length(block, at)) {
                if (Envelope.isFromUser(Envelope.kind(block, at))) {
                    unread++;
                }
            }
            next();
        }
        return unread;
    }

    /** The time since which the oldest unread message has waited, 0 if there is none. Owner only. */
    public long oldest() {
        Block oldest = current != null ? current : first.isEmpty() ? inbox.peek() : first.peek();
        return oldest == null ? 0 : oldest.filledSince();
    }

    /** Whether the next unread message may have been sent before a sequence number. Owner only. */
    public boolean beginsBefore(long sequence) {
        Block next = current != null ? current : first.isEmpty() ? inbox.peek() : first.peek();
        return next != null && next.opened() <= sequence;
    }

    /** The earlier of two results of {@link #oldest}. */
    public static long earlier(long one, long other) {
        return one == 0 || (other != 0 && other - one < 0) ? other : one;
    }
}
