package io.kay.internal.inbox;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.commit.Edits;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;
import io.kay.message.Step;

/**
 * Copies of messages, packed one after another into blocks. Each takes only its own bytes, and a few of them only a
 * small block. Partition owner only.
 */
public final class PackedMessages {

    private static final Logger LOG = LoggerFactory.getLogger(PackedMessages.class);

    /** An operator is shown so many messages, each with its age. */
    private static final int DATED_MESSAGES = 20;
    private static final long SAME_AGE_NANOS = 1_000_000_000;

    private final BlockPool pool;
    private final ArrayDeque<Block> blocks = new ArrayDeque<>();
    private int messages;
    private long oldest;
    private @Nullable Step step;
    /** What commits have: from the first of these blocks to an offset in the last. */
    private @Nullable Block firstCommitted;
    private @Nullable Block lastCommitted;
    private int committedEnd;
    private long committedBytes;

    public PackedMessages(BlockPool pool) {
        this.pool = pool;
    }

    /** The next copies belong to a step, or to none. */
    public PackedMessages in(@Nullable Step next) {
        step = next;
        return this;
    }

    /** Copies a message from a block to the end. */
    public void add(Block source, int offset, long now) {
        add(source, offset, now, false);
    }

    /** Copies a message from a block to the end. The copy does not wait for its recipient's birth again. */
    public void addHopeless(Block source, int offset, long now) {
        add(source, offset, now, true);
    }

    private void add(Block source, int offset, long now, boolean hopeless) {
        int length = Envelope.length(source, offset);
        Block to = room(length);
        int start = to.end();
        to.copyFrom(source, offset, start, length);
        if (to.messages() == 0) {
            to.fill(now);
            oldest = InboxReader.earlier(oldest, now);
        }
        to.append(start + length, false);
        if (hopeless) {
            Envelope.markHopeless(to, start);
        }
        messages++;
    }

    /** Only a block has a time. So one of the first messages begins a block if it is much younger than the last one. */
    public void keepAge(int bytes, long since) {
        Block last = blocks.peekLast();
        if (messages < DATED_MESSAGES && last != null && since - last.filledSince() > SAME_AGE_NANOS) {
            blocks.addLast(acquire(pool, bytes, true));
        }
    }

    /** The last block, with room for some bytes. */
    public Block room(int bytes) {
        Block last = blocks.peekLast();
        if (last == null || last.free() < bytes || !Objects.equals(last.step(), step)) {
            last = acquire(pool, bytes, last == null);
            last.step(step);
            blocks.addLast(last);
        }
        return last;
    }

    /** A block for a message that must not be lost: on the heap if there is no off-heap memory. */
    public static Block acquire(BlockPool pool, int bytes, boolean first) {
        try {
            return first ? pool.acquireFitting(bytes) : pool.acquire(bytes);
        } catch (OutOfMemoryError e) {
            LOG.warn("A message of {} bytes is queued on the heap: there is no memory outside it", bytes, e);
            return pool.onHeap(bytes);
        }
    }

    /** Adds a block before all others. */
    public void addFirst(Block block) {
        blocks.addFirst(block);
        messages += block.messages();
        oldest = InboxReader.earlier(oldest, block.filledSince());
    }

    /** The time since which the oldest message has waited, 0 if there is none. */
    public long oldest() {
        return oldest;
    }

    /** Has the messages count as waiting since an earlier time. */
    public void backdate(long since) {
        oldest = InboxReader.earlier(oldest, since);
    }

    /** Number of messages. */
    public int messages() {
        return messages;
    }

    /** Shows the messages in order until the visitor stops. */
    public void walk(MessageVisitor visitor) {
        for (Block block : blocks) {
            if (!InboxReader.walk(block, visitor)) {
                return;
            }
        }
    }

    /** Retains the blocks for a snapshot. Under a cut. */
    public void retain(List<RetainedBlock> retained) {
        blocks.forEach(block -> retained.add(RetainedBlock.of(block)));
    }

    /**
     * Adds to a commit what was added here since the last cut. Not after {@link #take}.
     *
     * @param edits null to begin anew, as a snapshot has the messages
     */
    public void commit(long queue, @Nullable Edits edits) {
        if (edits == null) {
            lastCommitted = null;
            committedBytes = 0;
        }
        if (lastCommitted != null) {
            committedBytes += StoredBytes.add(lastCommitted, committedEnd, false, queue, edits);
            for (Block block : CommittedInbox.before(firstCommitted, blocks.iterator()).reversed()) {
                committedBytes += StoredBytes.add(block, 0, true, queue, edits);
            }
        }
        for (Block block : CommittedInbox.before(lastCommitted, blocks.descendingIterator()).reversed()) {
            committedBytes += StoredBytes.add(block, 0, false, queue, edits);
        }
        firstCommitted = blocks.peekFirst();
        lastCommitted = blocks.peekLast();
        committedEnd = lastCommitted == null ? 0 : lastCommitted.end();
    }

    /** The bytes that commits have. */
    public long committedBytes() {
        return committedBytes;
    }

    /** Removes and returns all blocks, in order. The caller then owns them. */
    public List<Block> take() {
        List<Block> taken = new ArrayList<>(blocks);
        blocks.clear();
        messages = 0;
        oldest = 0;
        return taken;
    }
}
