package io.kay.internal.inbox;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.Edits;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/** The messages of a block that a commit {@linkplain Envelope#isStored stores}, from an offset to its end. */
final class StoredBytes {

    private StoredBytes() {}

    static int count(Block block, int from) {
        int bytes = 0;
        for (int at = from; at < block.end(); at += Envelope.length(block, at)) {
            bytes += Envelope.isStored(Envelope.kind(block, at)) ? Envelope.length(block, at) : 0;
        }
        return bytes;
    }

    /** Writes the bytes that {@link #count} has counted. */
    private static void write(Block block, int from, int bytes, CommitOutput out) {
        if (bytes == block.end() - from) {
            out.write(block.bytes(), from, bytes);
            return;
        }
        for (int at = from; at < block.end(); at += Envelope.length(block, at)) {
            if (Envelope.isStored(Envelope.kind(block, at))) {
                out.write(block.bytes(), at, Envelope.length(block, at));
            }
        }
    }

    /** Adds the messages to one end of a queue, unless there are no edits to write. Returns their bytes. */
    static int add(Block block, int from, boolean inFront, long queue, @Nullable Edits edits) {
        int bytes = count(block, from);
        if (edits != null && bytes > 0) {
            write(block, from, bytes, inFront ? edits.prepend(queue, bytes) : edits.append(queue, bytes));
        }
        return bytes;
    }

    static boolean areTransient(Block block, int from, MessageVisitor isTransient) {
        for (int at = from; at < block.end(); at += Envelope.length(block, at)) {
            if (Envelope.isStored(Envelope.kind(block, at)) && !isTransient.visit(block, at)) {
                return false;
            }
        }
        return true;
    }
}
