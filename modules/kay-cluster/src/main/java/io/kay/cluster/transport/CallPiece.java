package io.kay.cluster.transport;

import java.nio.ByteBuffer;

import io.kay.internal.link.stream.Frame;

/**
 * A part of a request or of a response. The parts of one follow each other, with other kinds of frame in between.
 *
 * @param number of the call, counted by the caller for each connection
 * @param kind as in {@link PeerCalls}
 * @param remaining bytes in the parts that follow
 */
record CallPiece(long number, int kind, long remaining, ByteBuffer bytes) implements Frame.OfCall {

    /** Messages and heartbeats wait for one piece at most. */
    static final int MOST_BYTES = 64 << 10;
}
