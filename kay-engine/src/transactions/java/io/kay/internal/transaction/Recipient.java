package io.kay.internal.transaction;

import java.lang.foreign.MemorySegment;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeySuffix;
import io.kay.message.Block;

/**
 * The recipient of a call or of a message, as its sender has named it.
 *
 * @param name its id, or the hash of its key
 */
public record Recipient(int type, By by, long name) {

    public enum By {
        ID, KEY, BROADCAST
    }

    /** The suffix is empty unless a key names it. */
    public static Recipient of(long to, byte[] suffix) {
        return suffix.length == 0 ? of(to)
                : new Recipient(Id.type(to), By.KEY, KeySuffix.hash(MemorySegment.ofArray(suffix), suffix.length));
    }

    /** That of the message at an offset. */
    static Recipient of(Block block, int offset) {
        long to = Envelope.recipient(block, offset);
        return !KeySuffix.isNamedBy(to) ? of(to)
                : new Recipient(Id.type(to), By.KEY,
                        KeySuffix.hash(block.bytes(), offset + Envelope.length(block, offset)));
    }

    private static Recipient of(long to) {
        return new Recipient(Id.type(to), Id.slot(to) == Id.ALL_SLOTS ? By.BROADCAST : By.ID, to);
    }

    /** Only the instance knows whether an id and a key are both its own. */
    public boolean mayBe(Recipient other) {
        return type == other.type && (by != other.by || by == By.BROADCAST || name == other.name);
    }

    /** The error of a call that would overtake a message, which waits for the end of the call's own transaction. */
    public static IllegalStateException overtaken(String what, String type) {
        return new IllegalStateException(what + " would miss a message that its transaction has sent to a " + type
                + ", as that leaves with the commit. Make a call in place of the send, or send last. If the two are"
                + " different instances, name both by key or both by id");
    }
}
