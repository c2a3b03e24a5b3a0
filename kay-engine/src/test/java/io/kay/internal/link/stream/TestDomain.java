package io.kay.internal.link.stream;

import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.Arrival;
import io.kay.internal.link.Channel;
import io.kay.internal.link.DomainEndpoint;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.StreamId;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/**
 * A domain without an engine. Its messages are numbers; it knows which ones it sent and received. Released blocks are
 * overwritten, so a link that still uses one is found out.
 */
final class TestDomain implements DomainEndpoint {

    private static final int MESSAGE_BYTES = 16;
    private static final int BLOCK_BYTES = 8 * MESSAGE_BYTES;
    private static final long RELEASED = -1;

    private final int number;
    private final Map<StreamId, Deque<Block>> waiting = new HashMap<>();
    private final Map<StreamId, List<Long>> sent = new HashMap<>();
    private final Map<StreamId, List<Long>> received = new HashMap<>();
    private final Deque<Block> free = new ArrayDeque<>();
    private IntConsumer ready = _ -> {};
    private boolean full;
    private boolean keeping = true;
    private final List<Runnable> unkept = new ArrayList<>();

    TestDomain(int number) {
        this.number = number;
    }

    // What a test does

    synchronized Block blockOf(long... messages) {
        Block block = free.isEmpty() ? new Block(MemorySegment.ofArray(new byte[BLOCK_BYTES])) : free.pop();
        for (long message : messages) {
            int end = block.end();
            Envelope.write(block, end, MESSAGE_BYTES, (short) 0, Envelope.MESSAGE, message, 0, 0);
            block.append(end + MESSAGE_BYTES, false);
        }
        return block;
    }

    /** Sends at most eight messages as one block. */
    void send(int to, Channel channel, long... messages) {
        StreamId id = new StreamId(number, to, channel);
        Block block = blockOf(messages);
        IntConsumer told;
        synchronized (this) {
            waiting.computeIfAbsent(id, _ -> new ArrayDeque<>()).add(block);
            for (long message : messages) {
                sent(id).add(message);
            }
            told = ready;
        }
        told.accept(to);
    }

    synchronized void full(boolean now) {
        full = now;
    }

    /** Whether what arrives is as durable as it will be, at once. */
    void keeping(boolean now) {
        List<Runnable> kept;
        synchronized (this) {
            keeping = now;
            kept = now ? List.copyOf(unkept) : List.of();
        }
        kept.forEach(Runnable::run);
    }

    synchronized List<Long> sent(StreamId id) {
        return sent.computeIfAbsent(id, _ -> new ArrayList<>());
    }

    synchronized List<Long> received(StreamId id) {
        return received.computeIfAbsent(id, _ -> new ArrayList<>());
    }

    /** A domain with the same past, as after a restart from a snapshot; what waits to be sent gets new numbers. */
    synchronized TestDomain copy() {
        TestDomain copy = new TestDomain(number);
        sent.forEach((id, messages) -> copy.sent(id).addAll(messages));
        received.forEach((id, messages) -> copy.received(id).addAll(messages));
        waiting.forEach((id, blocks) -> blocks.forEach(block -> copy.sent(id).removeAll(messagesOf(block))));
        return copy;
    }

    static List<Long> messagesOf(Block block) {
        List<Long> messages = new ArrayList<>();
        for (int at = 0; at < block.end(); at += Envelope.length(block, at)) {
            messages.add(Envelope.recipient(block, at));
        }
        return messages;
    }

    // What links do

    @Override
    public int domain() {
        return number;
    }

    @Override
    public synchronized void onDeparture(IntConsumer told) {
        ready = told;
    }

    @Override
    public synchronized @Nullable Block next(int to, Channel channel) {
        Deque<Block> blocks = waiting.get(new StreamId(number, to, channel));
        return blocks == null ? null : blocks.poll();
    }

    @Override
    public synchronized void release(Block block) {
        if (block.messages() == 0 || Envelope.recipient(block, 0) == RELEASED) {
            throw new AssertionError("released twice");
        }
        block.putLong(8, RELEASED);
        block.clear();
        free.push(block);
    }

    @Override
    public synchronized long waiting(int to, Channel channel) {
        return waiting.getOrDefault(new StreamId(number, to, channel), new ArrayDeque<>())
                .stream()
                .mapToLong(Block::messages)
                .sum();
    }

    @Override
    public synchronized boolean deliver(Arrival arrival, PeerMessages theirs) {
        received(arrival.stream()).addAll(messagesOf(arrival.messages()));
        return true;
    }

    @Override
    public synchronized boolean isKept(Runnable then) {
        if (!keeping) {
            unkept.add(then);
        }
        return keeping;
    }

    @Override
    public synchronized boolean hasRoom(Channel channel) {
        return channel == Channel.ESSENTIAL || !full;
    }
}
