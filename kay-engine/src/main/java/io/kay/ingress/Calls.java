package io.kay.ingress;

import org.jspecify.annotations.Nullable;

import io.kay.inbox.BlockPool;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.reply.PendingAsks;
import io.kay.route.BirthPair;

/**
 * A <em>call</em> is a question to another domain whose asker would not survive a crash. Commits need contain neither
 * it nor its answer, so a read writes nothing on either side.
 *
 * <p>In return it is never sent again after a crash of either domain. The receiver may have forgotten that it refused
 * the call, and might accept it the second time. A filler takes its place, as both ends of a stream count messages.
 */
public final class Calls {

    private Calls() {}

    /**
     * Marks the calls in a block that leaves.
     *
     * @return whether external threads have asked all its messages, so that none shows uncommitted state
     */
    static boolean mark(Block block, PendingAsks asks) {
        boolean allExternal = true;
        for (int at = 0; at < block.end(); at += Envelope.length(block, at)) {
            byte kind = Envelope.kind(block, at);
            boolean external = (kind == Envelope.QUESTION || Envelope.isAboutInstance(kind))
                    && Envelope.asker(block, at) == Envelope.ASKED_FROM_OUTSIDE
                    && !BirthPair.isFollower(kind, Envelope.recipient(block, at))
                    && !asks.isOfHandler(Envelope.number(block, at));
            if (external || kind == Envelope.COLLECT || kind == Envelope.PAGE) {
                Envelope.markTransient(block, at);
            }
            allExternal &= external;
        }
        return allExternal;
    }

    /** Whether a checked block has only calls, and answers for futures. */
    public static boolean isTransient(Block block) {
        for (int at = 0; at < block.end(); at += Envelope.length(block, at)) {
            if (!Envelope.isTransient(block, at) && !isForFuture(block, at)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isForFuture(Block block, int at) {
        return Envelope.kind(block, at) == Envelope.ANSWER && Envelope.home(Envelope.asker(block, at)) < 0;
    }

    /** A copy with answers to nobody in the place of calls; null if there is no call. */
    static @Nullable Block without(Block block, BlockPool blocks) {
        Block copy = null;
        for (int at = 0; at < block.end(); at += Envelope.length(block, at)) {
            if (Envelope.isTransient(block, at)) {
                if (copy == null) {
                    copy = blocks.acquireFitting(block.end());
                    copy.copyOf(block);
                }
                Envelope.write(copy, at, Envelope.length(block, at), (short) 0, Envelope.ANSWER, 0, 0,
                        Envelope.ASKED_FROM_OUTSIDE);
                copy.putByte(at + Envelope.size(Envelope.ANSWER), Envelope.UNKNOWN);
            }
        }
        return copy;
    }
}
