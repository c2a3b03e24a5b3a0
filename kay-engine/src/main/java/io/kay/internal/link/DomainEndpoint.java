package io.kay.internal.link;

import java.util.Map;
import java.util.function.IntConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.message.Block;

/**
 * One domain as links see it: blocks of messages for other domains leave here, and those of other domains arrive. The
 * engine of the domain implements it.
 */
public interface DomainEndpoint {

    /** The number of the domain in its ids. */
    int domain();

    /** Its services for other domains, by default none, and its way to theirs. */
    default DomainCalls calls() {
        return new DomainCalls();
    }

    /** Tells which domains run on machines with another build, as far as that is known. One thread at a time. */
    default void otherBuilds(Map<Integer, PeerMessages> byDomain) {}

    /**
     * Who is told the number of a domain for which blocks wait. Called by the thread that published a block while none
     * waited, which may be a worker, and harmless if called more often. It returns at once. Set before the domain is
     * connected.
     */
    void onDeparture(IntConsumer ready);

    /**
     * The next block for another domain, in the order in which it was published. The caller owns it until it calls
     * {@link #release}. One thread at a time for each domain and channel.
     *
     * @return null if none waits
     */
    @Nullable
    Block next(int to, Channel channel);

    /** Counts a frame against the limit of what waits for its receiver, until the result is run. Any thread. */
    default Runnable charge(int to, Channel channel, Block frame) {
        return () -> {};
    }

    /**
     * A block from {@link #next} has become a frame. No cut is made between the two calls.
     *
     * @return null if the domain makes no commits
     */
    default @Nullable Departure numbered(int to, Channel channel, Block block) {
        return null;
    }

    /**
     * What is sent in the place of a frame whose receiver has crashed after it may have got it.
     *
     * @return a block with as many messages, which the caller must {@link #release}; null to send the same
     */
    default @Nullable Block afterCrash(Block sent) {
        return null;
    }

    /** Takes back a block from {@link #next}, or one of the {@link StreamsImage} that the domain began with. Any thread. */
    void release(Block block);

    /** How many messages wait for {@link #next}. Any thread. */
    long waiting(int to, Channel channel);

    /**
     * Puts messages into the inboxes of this domain, in their order. The block stays the caller's, but its bytes may be
     * overwritten. One thread at a time for each stream.
     *
     * @param arrival nothing in its messages is checked yet
     * @param theirs translates the tags of the sender's build
     * @return false if the domain cannot take them now. The sender must send them again when there is {@link #hasRoom room}
     * @throws MalformedFrameException if a byte is wrong; no message was delivered
     * @throws UnreadableMessageException if a message must wait for another build; none was delivered either
     */
    boolean deliver(Arrival arrival, PeerMessages theirs);

    /**
     * Whether all messages delivered so far are as durable as they will be. Only then are they confirmed, as the sender
     * forgets them. Any thread.
     *
     * @param then if they are not, runs when they are, on another thread
     */
    boolean isKept(Runnable then);

    /**
     * Whether the domain can take more messages. If not, links let the senders wait and ask again after about a
     * millisecond. Any thread.
     */
    boolean hasRoom(Channel channel);
}
