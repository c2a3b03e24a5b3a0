package io.kay.internal.link.stream;

import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.StreamId;
import io.kay.message.Block;

/** What travels between two machines. */
public sealed interface Frame {

    /** The first frame of a connection; the transport defines its content. */
    non-sealed interface Greeting extends Frame {}

    /** A frame of {@link DomainCalls}; the transport defines its content. */
    non-sealed interface OfCall extends Frame {}

    /** A frame about one stream. */
    sealed interface OfStream extends Frame {

        StreamId stream();

        /** The number of the {@link Open} that opened the stream. A frame of an earlier one is ignored. */
        int opening();
    }

    /**
     * Opens a stream, or opens it again. The receiver answers with {@link Confirm} as soon as it knows the same owners of
     * both domains.
     *
     * @param sourceEpoch epoch of the domain that sends
     * @param targetEpoch epoch of the domain that receives
     * @param run of the domain that sends, when it first sent the next frame
     * @param number how many messages of that incarnation the stream carried before the next frame. The receiver has them
     *            or will never have them.
     */
    record Open(StreamId stream, int opening, int sourceEpoch, int targetEpoch, long run, long number)
            implements OfStream {}

    /**
     * Messages of a stream.
     *
     * @param epoch of the domain that sends
     * @param run of the domain that sends, when it sent them for the first time
     * @param number how many messages of that incarnation the stream carried before
     * @param position how many bytes were sent before it since the stream was opened
     */
    record Messages(StreamId stream, int opening, int epoch, long run, long number, long position,
            Block block) implements OfStream {

        /** Maximum size of the payload: one message of the largest size. */
        public static final int MOST_BYTES = BlockPool.MAX_MESSAGE_BYTES;

        /** The same frame with its messages in another block. */
        public Messages with(Block copy) {
            return new Messages(stream, opening, epoch, run, number, position, copy);
        }
    }

    /**
     * Says how far a stream was received. Each of them replaces all before it, so one that is lost or repeated changes
     * nothing.
     *
     * @param run of the frame received last
     * @param received number of the next message that is expected of that run
     * @param allowed position up to which the sender may send
     */
    record Confirm(StreamId stream, int opening, long run, long received, long allowed) implements OfStream {}

    /** The receiver does not know the stream, as its domain has just come. The sender opens it again. */
    record Reopen(StreamId stream, int opening) implements OfStream {}

    /**
     * Shows that the machine is alive, and measures the round trip.
     *
     * @param answer whether it answers one
     * @param time any number; the answer returns it
     */
    record Heartbeat(boolean answer, long time) implements Frame {}
}
