package io.kay.internal.link.stream;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

import io.kay.internal.link.Arrival;
import io.kay.internal.link.Channel;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.StreamId;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/** A frame about to be delivered to a domain, for faults that change it. One thread. */
record Delivery(FaultyNetwork network, int from, int to, Channel channel, Block block, PeerMessages theirs) {

    private static final int MOST_ADDED_BYTES = 1 << 16;

    /** Delivers a copy, as the bytes of what is delivered may be overwritten. */
    void deliver() {
        if (block.messages() > 0) {
            network.gate(to).deliver(new Arrival(stream(), 0, 0, with(offsets()).block), theirs);
        }
    }

    StreamId stream() {
        return new StreamId(from, to, channel);
    }

    /** The domain that neither sent the frame nor is to receive it. */
    int third() {
        return network.domains().filter(domain -> domain != from && domain != to).findFirst().orElse(to);
    }

    Delivery to(int domain) {
        return new Delivery(network, from, domain, channel, block, theirs);
    }

    Delivery from(int domain) {
        return new Delivery(network, domain, to, channel, block, theirs);
    }

    /** Where the messages begin. */
    List<Integer> offsets() {
        List<Integer> offsets = new ArrayList<>();
        for (int offset = 0; offset < block.end(); offset += Envelope.length(block, offset)) {
            offsets.add(offset);
        }
        return offsets;
    }

    /** A frame with these messages of this one. */
    Delivery with(List<Integer> offsets) {
        Block next = new Block(MemorySegment.ofArray(new byte[block.end() + MOST_ADDED_BYTES]));
        for (int offset : offsets) {
            int start = next.end();
            int length = Envelope.length(block, offset);
            next.copyFrom(block, offset, start, length);
            next.append(start + length, false);
        }
        return new Delivery(network, from, to, channel, next, theirs);
    }

    /** A frame with the messages of this one that meet a condition on their offsets. */
    Delivery only(IntPredicate condition) {
        return with(offsets().stream().filter(condition::test).toList());
    }

    byte kind(int offset) {
        return Envelope.kind(block, offset);
    }

    long recipient(int offset) {
        return Envelope.recipient(block, offset);
    }

    void recipient(int offset, long recipient) {
        Envelope.adopt(block, offset, Envelope.tag(block, offset), recipient);
    }

    /** Whether a message is one of the answers to a question to all. */
    boolean isCollected(int offset) {
        return kind(offset) == Envelope.ANSWER
                && Envelope.home(Envelope.asker(block, offset)) == Envelope.COLLECTING
                && block.getByte(offset + Envelope.size(Envelope.ANSWER)) == Envelope.ANSWERED;
    }
}
