package io.kay.internal.door;

import io.kay.internal.message.Envelope;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.message.Block;

/**
 * Answers to the threads of other domains, and to pages. They travel in blocks, and a block waits for the open commit, as
 * nobody knows what its messages show. But the partition knows at the end of its turn whether it would let such answers go
 * to a thread of its own domain. If so, it <em>clears</em> them, and a block with nothing else leaves at once.
 */
public final class RemoteAnswers {

    private RemoteAnswers() {}

    /**
     * Whether the message at an offset is a question of another domain that would be sent again after a crash. It might get
     * another answer then, so a commit must record that it was handled. A page that is connected to this process does not
     * repeat its questions, but a front repeats those of its pages.
     */
    public static boolean mayComeAgain(byte kind, Block block, int offset, Registry registry) {
        return (kind == Envelope.QUESTION || Envelope.isAboutInstance(kind))
                && Envelope.isAway(Envelope.asker(block, offset)) && !Envelope.isTransient(block, offset)
                && !(Envelope.isFromGuest(block, offset) && registry.isAlone());
    }

    /** Whether the open blocks of an outbox have only such answers. */
    public static boolean fill(Outbox outbox) {
        for (int i = 0; i < outbox.touchedCount(); i++) {
            if (outbox.messages(outbox.touched(i)) == 0 || !fill(outbox.block(outbox.touched(i)))) {
                return false;
            }
        }
        return true;
    }

    private static boolean fill(Block block) {
        for (int at = 0; at < block.end(); at += Envelope.length(block, at)) {
            if (Envelope.kind(block, at) != Envelope.ANSWER || !isThreadOrPage(Envelope.asker(block, at))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isThreadOrPage(int asker) {
        return Envelope.isAway(asker) && (OtherDomains.isGuest(Envelope.domain(asker))
                || Envelope.home(asker) == Envelope.ASKED_FROM_OUTSIDE);
    }

    /** Clears the answers that {@linkplain #fill(Outbox) fill} the open blocks of an outbox. */
    public static void clear(Outbox outbox) {
        for (int i = 0; i < outbox.touchedCount(); i++) {
            Block block = outbox.block(outbox.touched(i));
            for (int at = 0; at < block.end(); at += Envelope.length(block, at)) {
                Envelope.markCleared(block, at);
            }
        }
    }

    /** Whether a block has only cleared answers. */
    public static boolean areCleared(Block block) {
        for (int at = 0; at < block.end(); at += Envelope.length(block, at)) {
            if (!Envelope.isCleared(block, at)) {
                return false;
            }
        }
        return true;
    }
}
