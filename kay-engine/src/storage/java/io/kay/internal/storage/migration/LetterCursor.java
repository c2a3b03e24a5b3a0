package io.kay.internal.storage.migration;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

import io.kay.internal.commit.StoredQueues;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.storage.file.Disk;
import io.kay.message.Block;

/**
 * Goes through stored messages that lie one after the other. Only a window of them is on the heap. It has the current
 * message whole, and also its follower if it begins a {@link BirthPair}. One thread.
 */
public final class LetterCursor {

    private static final int ENVELOPE = Envelope.size(Envelope.MESSAGE);

    private final InputStream in;
    private byte[] window = new byte[0];
    private Block block = EncodedMessage.open(window);
    private int offset;
    private int length;

    /** A cursor before the first message of a stream that knows how many bytes it has left. */
    public LetterCursor(InputStream in) {
        this.in = in;
    }

    /** Moves to the next message. Returns false if there is none. */
    public boolean next() {
        offset += length;
        length = 0;
        if (!reach(1)) {
            return false;
        }
        length = requireMessage(0);
        if (Envelope.kind(block, offset) == Envelope.SPAWN && reach(length + ENVELOPE) && BirthPair
                .isFollower(Envelope.kind(block, offset + length), Envelope.recipient(block, offset + length))) {
            var _ = requireMessage(length);
        }
        return true;
    }

    /** Has the next move also pass the follower of the current birth. */
    public void skipFollower() {
        length += Envelope.length(block, offset + length);
    }

    /** Contains the current message, until the cursor moves. */
    public Block block() {
        return block;
    }

    public int offset() {
        return offset;
    }

    /** Gets the message into the window that begins at a distance from the current one. Returns its length. */
    private int requireMessage(int distance) {
        int bytes = reach(distance + ENVELOPE) ? Envelope.length(block, offset + distance) : 0;
        if (bytes < ENVELOPE || !reach(distance + bytes)) {
            throw StoredQueues.mismatch("leaves a part of a message");
        }
        return bytes;
    }

    /** Gets this many bytes from the offset on into the window. Returns false if there are fewer. */
    private boolean reach(int bytes) {
        int present = block.end() - offset;
        if (bytes <= present) {
            return true;
        }
        try {
            long left = (long) present + in.available();
            if (bytes > left) {
                return false;
            }
            byte[] former = window;
            if (bytes > window.length) { // with room to look at the next envelope, so that it need not grow for that
                window = new byte[(int) Math.min(left, Math.max(Disk.PIECE, bytes + (long) ENVELOPE))];
                block = EncodedMessage.open(window);
            }
            System.arraycopy(former, offset, window, 0, present);
            offset = 0;
            block.load(0, present + in.readNBytes(window, present, window.length - present));
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
