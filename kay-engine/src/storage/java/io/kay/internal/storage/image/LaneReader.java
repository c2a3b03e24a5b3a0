package io.kay.internal.storage.image;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.PanickedException;
import io.kay.SnapshotException;
import io.kay.internal.inbox.BlockFiller;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.route.BirthPair;
import io.kay.internal.storage.migration.LetterCursor;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.timer.Tick;
import io.kay.internal.turn.run.Partition;
import io.kay.message.Block;
import io.kay.message.Moment;

/** Enqueues the unread messages of a snapshot again. One thread, before any other thread uses the system. */
final class LaneReader {

    private final BlockPool blocks;
    private final TimeSource time;
    private final StoredMessages messages;
    private final Set<Partition> busy;
    /** Of the messages being read. */
    private @Nullable Moment moment;
    /** Whether their recipients have the policy undo. */
    private boolean undoes;

    /**
     * Reads the lanes of one snapshot.
     *
     * @param messages those of the snapshot
     * @param busy gets the partitions that have messages
     */
    LaneReader(BlockPool blocks, TimeSource time, StoredMessages messages, Set<Partition> busy) {
        this.blocks = blocks;
        this.time = time;
        this.messages = messages;
        this.busy = busy;
    }

    /**
     * Enqueues the messages of one lane.
     *
     * @param letters the messages as encoded, one after the other, in a stream that knows how many bytes are left
     * @param essential which of the partition's lanes
     * @throws SnapshotException if the partition can no longer handle one of them
     */
    void read(InputStream letters, Partition partition, boolean essential) {
        read(letters, partition, (essential ? partition.mailbox().essential() : partition.mailbox().user())::offer);
    }

    /** As {@link #read(InputStream, Partition, boolean)}, for messages that wait until an instance resumes. */
    void defer(InputStream letters, Partition partition, long id) {
        List<Block> deferred = new ArrayList<>();
        read(letters, partition, deferred::add);
        PanickedException paused = partition.turn().paused().reason(id);
        if (paused == null) {
            deferred.forEach(partition.mailbox().user()::offer);
        } else {
            partition.turn().deferred().restore(id, deferred, paused.panic().time());
        }
    }

    /** Shows each message instead of enqueueing it, and of a pair only the birth. */
    void forEach(InputStream letters, Partition partition, ObjIntConsumer<Block> visitor) {
        read(letters, partition, block -> {
            for (int at = 0; at < block.end(); at += BirthPair.span(block, at)) {
                visitor.accept(block, at);
            }
            blocks.release(block);
        });
    }

    private void read(InputStream letters, Partition partition, Consumer<Block> queue) {
        moment = null;
        undoes = partition.type().undoes();
        BlockFiller filler = new BlockFiller(blocks, block -> {
            queue.accept(timed(block));
            busy.add(partition);
        });
        String place = "an inbox of " + partition.type().name();
        for (LetterCursor cursor = new LetterCursor(letters); cursor.next();) {
            Block from = cursor.block();
            int at = cursor.offset();
            if (Envelope.kind(from, at) == Envelope.MOMENT) {
                filler.done();
                int payload = Envelope.size(Envelope.MOMENT);
                moment = Envelope.length(from, at) == payload ? null : Moment.read(from, at + payload);
                continue;
            }
            if (Envelope.kind(from, at) == Envelope.TICK) {
                Block to = filler.room(Tick.BYTES);
                to.fill(time.nanoTime());
                Tick.read(from, at).appendTo(to);
                continue;
            }
            StoredMessages.Letter letter = messages.readFor(partition.type(), from, at, place);
            if (BirthPair.isAt(from, at)) {
                StoredMessages.Letter follower =
                        messages.readFor(partition.type(), from, at + Envelope.length(from, at), place);
                copyPair(letter, follower, filler);
                cursor.skipFollower();
            } else if (letter != null) {
                copy(letter.block(), letter.offset(), letter.type(), filler);
            }
        }
        filler.done();
    }

    private void copyPair(StoredMessages.@Nullable Letter birth, StoredMessages.@Nullable Letter follower,
            BlockFiller filler) {
        if (birth != null && follower != null) {
            filler.room(Math.min(BirthPair.bytes(birth.message(), follower.message()), BlockPool.MAX_MESSAGE_BYTES));
        }
        if (birth != null) {
            copy(birth.block(), birth.offset(), birth.type(), filler);
        }
        if (follower != null) {
            copy(follower.block(), follower.offset(), follower.type(), filler);
        }
    }

    /** A moment or a recipient that awaits its birth may have a single message, which must not take a full block. */
    private Block timed(Block filled) {
        if (!blocks.fitsSmall(filled.end())) {
            filled.moment(moment);
            return filled;
        }
        Block fitting = blocks.acquireFitting(filled.end());
        fitting.copyOf(filled);
        fitting.moment(moment);
        blocks.release(filled);
        return fitting;
    }

    /**
     * Copies a message. No asker of this domain waits for an answer any longer, and a timer has a new number. Under the
     * policy undo a question or an awaited birth stays one: if it fails, it must neither be parked nor hold its instance.
     */
    private void copy(Block from, int at, MessageType type, BlockFiller filler) {
        byte before = Envelope.kind(from, at);
        boolean awaited = (before == Envelope.QUESTION || Envelope.isAboutInstance(before))
                && Envelope.isAway(Envelope.asker(from, at));
        if (before == Envelope.FIND && !awaited) {
            return;
        }
        boolean staysAsked = undoes && (Envelope.isAwaitedSpawn(before)
                || (before == Envelope.QUESTION && type.codec().kind() == MessageCodec.Kind.QUESTION));
        byte kind = awaited || staysAsked ? before : Envelope.isSpawn(before) ? Envelope.SPAWN : Envelope.MESSAGE;
        int payload = Envelope.length(from, at) - Envelope.size(before);
        int length = Envelope.size(kind) + payload;
        Block to = filler.room(length);
        int start = to.end();
        Envelope.write(to, start, type.tag(), kind, Envelope.recipient(from, at),
                awaited ? Envelope.number(from, at) : PendingAsks.NOBODY,
                awaited ? Envelope.asker(from, at) : Envelope.ASKED_FROM_OUTSIDE);
        if (Envelope.isFromGuest(from, at)) {
            Envelope.markFromGuest(to, start);
        }
        Envelope.attempts(to, start, Envelope.attempts(from, at));
        if (Envelope.isFromTimer(from, at)) {
            Envelope.markFromTimer(to, start);
        }
        if (Envelope.isGuarded(from, at)) {
            Envelope.markGuarded(to, start);
        }
        to.copyFrom(from, at + Envelope.size(before), start + Envelope.size(kind), payload);
        Envelope.length(to, start, length);
        if (to.messages() == 0) {
            to.fill(time.nanoTime());
        }
        to.append(start + length, Envelope.isSpawn(kind));
    }
}
