package io.kay.internal.turn;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.commit.Edits;
import io.kay.internal.guard.Durations;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.inbox.PackedMessages;
import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.TurnSteps;
import io.kay.message.Block;

/**
 * User messages deferred until an instance of one partition resumes after a panic. They are then read before all
 * others, in order of arrival. They count as unread, with their bytes. Owner only.
 */
public final class DeferredMessages {

    private final BlockPool pool;
    private final TimeSource time;
    private final InboxReader user;
    private final InboxReader essential;
    private final TurnSteps steps;
    private final PausedInstances paused;
    private final Map<Long, PackedMessages> byId = new LinkedHashMap<>();
    /** By recipient, how many of its messages are births that were sent with another message. */
    private final Map<Long, Long> pairedBirths = new HashMap<>();
    /** Recipients whose committed messages were released since the last cut. */
    private final List<Long> released = new ArrayList<>();

    DeferredMessages(BlockPool pool, TimeSource time, InboxReader user, InboxReader essential, TurnSteps steps,
            PausedInstances paused) {
        this.steps = steps;
        this.paused = paused;
        this.pool = pool;
        this.time = time;
        this.user = user;
        this.essential = essential;
    }

    /** Keeps a copy of a message from a block. It keeps its age, but not its step, which must not wait for an operator. */
    public void add(long recipient, Block block, int offset) {
        if (steps.current() != null && !BirthPair.isAt(block, offset)) { // of a pair, the follower counts
            steps.noteFailure(Objects.requireNonNull(paused.reason(recipient)));
        }
        long since = InboxReader.earlier(block.filledSince(), time.nanoTime());
        int span = BirthPair.span(block, offset);
        if (!BirthPair.isFollower(Envelope.kind(block, offset), Envelope.recipient(block, offset))) {
            waiting(recipient).keepAge(span, since);
        }
        waiting(recipient).room(span);
        waiting(recipient).add(block, offset, since);
        user.inbox.handled(-1, -Envelope.length(block, offset));
        countIfPaired(recipient, block, offset);
    }

    private void countIfPaired(long recipient, Block block, int offset) {
        if (BirthPair.isAt(block, offset)) {
            pairedBirths.merge(recipient, 1L, Long::sum);
        }
    }

    /** The births that only come with a message. Their instances live, so to an operator they are no messages. */
    public long pairedBirths() {
        return pairedBirths.isEmpty() ? 0 : pairedBirths.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Keeps a broadcast message for one recipient. */
    public void add(long recipient, EncodedMessage message) {
        Block block = block(Envelope.MESSAGE, recipient, message);
        try {
            add(recipient, block, 0);
        } finally {
            pool.release(block);
        }
    }

    /** A new block with one message. */
    public Block block(byte kind, long recipient, EncodedMessage message) {
        int start = Envelope.size(kind);
        int end = Math.addExact(start, message.size());
        Block block = pool.acquireFitting(end);
        Envelope.write(block, 0, end, message.type().tag(), kind, recipient, 0, 0);
        message.copyTo(block, start);
        block.fill(time.nanoTime());
        block.append(end, kind == Envelope.SPAWN);
        return block;
    }

    /**
     * Has a message read before all pending ones.
     *
     * @param standsStill whether its recipient is paused; if so, a user message is deferred, before earlier ones
     */
    public void readFirst(Id<?> recipient, boolean spawning, EncodedMessage message, boolean standsStill) {
        readFirst(recipient, block(spawning ? Envelope.SPAWN : Envelope.MESSAGE, recipient.bits(), message), message,
                standsStill);
    }

    /** As above, with the message already in a block. */
    public void readFirst(Id<?> recipient, Block block, EncodedMessage message, boolean standsStill) {
        InboxReader lane = message.type().codec().essential() ? essential : user;
        lane.inbox.handled(-1, -block.end());
        if (standsStill && !lane.essential) {
            waiting(recipient.bits()).addFirst(block);
        } else {
            lane.readFirst(List.of(block));
        }
    }

    /** Defers blocks of messages already counted as unread, before those already deferred for their recipient. */
    void addFirst(long recipient, List<Block> blocks) {
        PackedMessages waiting = waiting(recipient);
        for (Block block : blocks.reversed()) {
            waiting.addFirst(block);
        }
    }

    private PackedMessages waiting(long recipient) {
        return byId.computeIfAbsent(recipient, _ -> new PackedMessages(pool));
    }

    /** Messages deferred for this recipient are read next. */
    public void release(long recipient) {
        pairedBirths.remove(recipient);
        PackedMessages waiting = byId.remove(recipient);
        if (waiting != null) {
            user.readFirst(waiting.take());
            if (waiting.committedBytes() > 0) {
                released.add(recipient);
            }
        }
    }

    /** Retains deferred messages for a snapshot. At a safepoint. */
    public void retain(List<RetainedBlock> ofUsers) {
        byId.values().forEach(waiting -> waiting.retain(ofUsers));
    }

    /** Writes the changes since the last cut, a queue for each recipient. Without edits, begins anew. */
    public void commit(@Nullable Edits edits) {
        if (edits != null) {
            released.forEach(edits::clear);
        }
        released.clear();
        byId.forEach((recipient, waiting) -> waiting.commit(recipient, edits));
    }

    /** The committed bytes of each queue, in the order of {@link #retain}. */
    public Map<Long, Long> extents() {
        Map<Long, Long> extents = new LinkedHashMap<>();
        byId.forEach((recipient, waiting) -> extents.put(recipient, waiting.committedBytes()));
        return extents;
    }

    /**
     * Defers the messages of an earlier process again. Before the first turn.
     *
     * @param paused when the recipient panicked. Their age counts from then, as the time of their arrival is not stored
     */
    public void restore(long recipient, List<Block> blocks, Instant paused) {
        blocks.forEach(block -> user.inbox.bypassed(block.messages(), block.end()));
        addFirst(recipient, blocks);
        walk(recipient, (block, offset) -> {
            countIfPaired(recipient, block, offset);
            return true;
        });
        if (!blocks.isEmpty() && paused.isBefore(time.now())) {
            waiting(recipient).backdate(time.nanoTime() - Durations.nanos(Duration.between(paused, time.now())));
        }
    }

    /** The time since which the oldest deferred message has waited, 0 if there is none. */
    public long oldest() {
        long oldest = 0;
        if (!byId.isEmpty()) { // spares each turn an iterator
            for (PackedMessages waiting : byId.values()) {
                oldest = InboxReader.earlier(oldest, waiting.oldest());
            }
        }
        return oldest;
    }

    /** Shows the messages deferred for a recipient until the visitor stops. */
    public void walk(long recipient, MessageVisitor visitor) {
        PackedMessages waiting = byId.get(recipient);
        if (waiting != null) {
            waiting.walk(visitor);
        }
    }

    /** Number of messages deferred for this recipient. */
    public long count(long recipient) {
        PackedMessages waiting = byId.get(recipient);
        return waiting == null ? 0 : waiting.messages();
    }

    /** Shows the deferred messages of each recipient. They must not be changed. */
    public void forEach(BiConsumer<Long, PackedMessages> visitor) {
        byId.forEach(visitor);
    }

    public boolean isEmpty() {
        return byId.isEmpty();
    }

    /** Number of deferred messages. */
    public long count() {
        return byId.values().stream().mapToLong(PackedMessages::messages).sum();
    }

    /** Visits the messages of all paused instances. */
    public void walkAll(MessageVisitor visitor) {
        byId.values().forEach(waiting -> waiting.walk(visitor));
    }
}
