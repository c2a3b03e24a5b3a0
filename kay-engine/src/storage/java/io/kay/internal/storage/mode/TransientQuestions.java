package io.kay.internal.storage.mode;

import java.util.function.LongPredicate;

import org.jspecify.annotations.Nullable;

import io.kay.internal.inbox.BlockPool;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.BirthPair;
import io.kay.message.Block;

/**
 * A question to another domain is <em>transient</em> if its asker would not survive a crash. Commits need contain
 * neither it nor its answer, so a read writes nothing on either side.
 *
 * <p>In return it is never sent again after a crash of either domain. The receiver may have forgotten that it refused
 * the question, and might accept it the second time. A filler takes its place, as both ends of a stream count messages.
 */
public final class TransientQuestions {

    private TransientQuestions() {}

    /**
     * Flags the transient questions in a block that leaves.
     *
     * @param askedByHandler whether a handler waits for the answer to the question with a number
     * @return whether external threads have asked all its messages, so that none shows uncommitted state
     */
    static boolean flag(Block block, LongPredicate askedByHandler) {
        boolean allExternal = true;
        for (int first = 0; first < block.end(); first += BirthPair.span(block, first)) {
            // A birth and its question are lost together or not at all.
            int at = BirthPair.isAt(block, first) ? first + Envelope.length(block, first) : first;
            byte kind = Envelope.kind(block, at);
            boolean external = (kind == Envelope.QUESTION || Envelope.isAboutInstance(kind))
                    && Envelope.asker(block, at) == Envelope.ASKED_FROM_OUTSIDE
                    && (at != first || !BirthPair.isFollower(kind, Envelope.recipient(block, at)))
                    && !askedByHandler.test(Envelope.number(block, at));
            if (external || kind == Envelope.COLLECT || kind == Envelope.PAGE) {
                Envelope.markTransient(block, first);
                Envelope.markTransient(block, at);
            }
            allExternal &= external;
        }
        return allExternal;
    }

    /** Whether a checked block has only transient questions, and answers for futures. */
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

    /** A copy with answers to nobody in the place of transient questions; null if there is none. */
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
