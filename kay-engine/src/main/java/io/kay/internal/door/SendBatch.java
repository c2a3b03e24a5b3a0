package io.kay.internal.door;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.JournalException;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.Registry;
import io.kay.message.Block;

/**
 * Many messages of one external thread. The thread writes them to blocks that only it knows, so a message takes no lock. Its
 * outbox publishes these blocks, which keeps them in order with its other messages. One thread.
 */
public final class SendBatch implements AutoCloseable {

    private static final int ENVELOPE_BYTES = Envelope.size(Envelope.MESSAGE);

    private final Registry registry;
    private final BlockPool pool;
    private final Ingress ingress;
    private final IngressOutbox outbox;
    /** By lane. */
    private final @Nullable Block[] blocks;
    /** The lanes that have a block. */
    private final int[] open;
    private int openCount;

    /** An empty batch of the calling thread. */
    public SendBatch(Ingress ingress) {
        this.registry = ingress.routing().registry();
        this.pool = ingress.routing().blocks();
        this.ingress = ingress;
        this.outbox = ingress.outbox(Policy.USER);
        this.blocks = new Block[registry.lanes()];
        this.open = new int[registry.lanes()];
    }

    /**
     * Takes a message to one instance of this domain, once its inbox has room.
     *
     * @return false for any other address. The messages before it are published then, and the caller sends this one
     * @throws io.kay.InboxFullException if the inbox stays full
     */
    public boolean add(long to, MessageType type, Object message) {
        int lane = registry.lane(to, type);
        if (registry.leaves(lane)) {
            publish();
            return false;
        }
        int bytes = ENVELOPE_BYTES + (type.size() == MessageCodec.VARIABLE ? type.bound(message) : type.size());
        Block block = blocks[lane];
        if (block == null || block.free() < bytes) {
            block = open(lane, to, type, bytes);
        }
        int start = block.end();
        int end = type.untyped().write(message, block, start + ENVELOPE_BYTES);
        Envelope.write(block, start, end - start, type.tag(), Envelope.MESSAGE, to, 0, 0);
        block.append(end, false);
        outbox.probe.sent(to, message);
        return true;
    }

    /** Waits for room before a block is written, not before it is published. So a full inbox drops nothing that was taken. */
    private Block open(int lane, long to, MessageType type, int bytes) {
        ingress.backpressure.requireUnblocked(type);
        if (blocks[lane] != null || !ingress.hasRoom(to, type)) {
            publish();
            ingress.backpressure.awaitRoom(to, type);
        }
        Block block;
        try {
            block = pool.acquire(bytes);
        } catch (OutOfMemoryError e) {
            throw ingress.notSent(e);
        }
        block.opened(ingress.time().sequence());
        blocks[lane] = block;
        open[openCount++] = lane;
        return block;
    }

    private void publish() {
        if (openCount == 0) {
            return;
        }
        for (int i = 0; i < openCount; i++) {
            ingress.publishOthers(open[i], outbox);
        }
        try (Entry _ = ingress.admit(Policy.USER, outbox)) {
            while (openCount > 0) {
                int lane = open[--openCount];
                Block block = blocks[lane];
                blocks[lane] = null;
                outbox.publish(lane, Objects.requireNonNull(block));
            }
        }
    }

    /**
     * Publishes the rest.
     *
     * @throws io.kay.ActorSystemStoppedException if the system is being stopped; the rest is not sent then
     */
    @Override
    public void close() {
        try {
            publish();
        } catch (JournalException refused) { // the system goes on, and needs the memory
            while (openCount > 0) {
                pool.release(Objects.requireNonNull(blocks[open[--openCount]]));
            }
            throw refused;
        }
    }
}
