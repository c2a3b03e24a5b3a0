package io.kay.internal.inbox;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.Edits;
import io.kay.internal.guard.Invariants;
import io.kay.message.Block;

/**
 * What commits contain of one inbox. Blocks join an inbox only at its ends, and leave only at its front. So a cut finds
 * all changes without looking at the blocks between the first and the last that it knows:
 *
 * <pre>
 * | put in front | committed | left out | arrived |
 * </pre>
 *
 * Blocks at the end with only questions that nobody has acknowledged are left out, or reads alone would
 * keep commits going. Owner only, or at a cut.
 */
final class CommittedInbox {

    private final long queue;
    private final ArrayDeque<Committed> committed = new ArrayDeque<>();
    private final ArrayDeque<Block> leftOut = new ArrayDeque<>();
    /** What the queue had after the last cut, and how much of it was read since. */
    private long bytes;
    private long read;

    private record Committed(Block block, int from, int bytes) {}

    CommittedInbox(long queue) {
        this.queue = queue;
    }

    long bytes() {
        return bytes;
    }

    /** A block was read to its end. It may come again with other messages. */
    void finished(Block block) {
        if (!committed.isEmpty() && committed.getFirst().block == block) {
            read += committed.removeFirst().bytes;
        } else if (leftOut.peekFirst() == block) {
            leftOut.removeFirst();
        }
    }

    /** See {@link InboxReader#commit}. */
    void commit(ArrayDeque<Block> unread, @Nullable MessageVisitor isTransient, @Nullable Edits edits) {
        dropRead(edits);
        Block first = committed.isEmpty() ? leftOut.peekFirst() : committed.getFirst().block;
        Block last = leftOut.isEmpty() && !committed.isEmpty() ? committed.getLast().block : leftOut.peekLast();
        if (first != null) {
            for (Block block : before(first, unread.iterator()).reversed()) {
                committed.addFirst(add(block, true, edits));
            }
        }
        for (Block block : before(last, unread.descendingIterator()).reversed()) {
            leftOut.addLast(block);
            if (isTransient != null && !StoredBytes.areTransient(block, block.readOffset(), isTransient)) {
                addLeftOut(edits);
            }
        }
        if (isTransient == null) {
            addLeftOut(edits);
        }
        assert committed.size() + leftOut.size() == unread.size() : Invariants.broken("a commit knows each block once");
    }

    private void dropRead(@Nullable Edits edits) {
        Committed head = committed.peekFirst();
        if (head != null && head.from != head.block.readOffset()) {
            int rest = StoredBytes.count(head.block, head.block.readOffset());
            read += committed.removeFirst().bytes - rest;
            committed.addFirst(new Committed(head.block, head.block.readOffset(), rest));
        }
        if (edits != null) {
            edits.drop(queue, read);
        }
        bytes -= read;
        read = 0;
    }

    private void addLeftOut(@Nullable Edits edits) {
        while (!leftOut.isEmpty()) {
            committed.addLast(add(leftOut.removeFirst(), false, edits));
        }
    }

    private Committed add(Block block, boolean inFront, @Nullable Edits edits) {
        int added = StoredBytes.add(block, block.readOffset(), inFront, queue, edits);
        bytes += added;
        return new Committed(block, block.readOffset(), added);
    }

    /** The blocks that come before a known one; all if there is none. */
    static List<Block> before(@Nullable Block known, Iterator<Block> blocks) {
        List<Block> found = new ArrayList<>();
        while (blocks.hasNext()) {
            Block block = blocks.next();
            if (block == known) {
                break;
            }
            found.add(block);
        }
        return found;
    }
}
