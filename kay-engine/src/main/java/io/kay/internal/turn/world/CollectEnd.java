package io.kay.internal.turn.world;

import java.nio.ByteBuffer;

import org.jspecify.annotations.Nullable;

import io.kay.PanickedException;
import io.kay.internal.message.Envelope;
import io.kay.internal.panic.PanicSummary;
import io.kay.message.Block;

/**
 * The end of the answers of one domain.
 *
 * @param next where to continue in that domain; {@link io.kay.AnswerPage#END} after its last instance
 * @param leftOut number of instances that did not answer, as a panic paused them
 * @param reason why one of them is paused; null if all have answered
 */
record CollectEnd(long next, long leftOut, @Nullable PanickedException reason) {

    /** The bytes that another domain {@linkplain #read reads}. */
    byte[] bytes() {
        byte[] summary = reason == null ? new byte[0] : PanicSummary.of(reason.panic());
        return ByteBuffer.allocate(2 * Long.BYTES + summary.length).putLong(next).putLong(leftOut).put(summary).array();
    }

    /** Reads the end in an answer that begins at an offset. */
    static CollectEnd read(int domain, Block block, int offset) {
        int payload = offset + Envelope.size(Envelope.ANSWER) + 1;
        byte[] bytes = new byte[offset + Envelope.length(block, offset) - payload];
        block.copyTo(payload, bytes, 0, bytes.length);
        ByteBuffer read = ByteBuffer.wrap(bytes);
        long next = read.getLong();
        long leftOut = read.getLong();
        byte[] summary = new byte[read.remaining()];
        read.get(summary);
        return new CollectEnd(next, leftOut, summary.length == 0 ? null : PanicSummary.read(domain, summary));
    }
}
