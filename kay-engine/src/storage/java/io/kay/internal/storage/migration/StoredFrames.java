package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import io.kay.SnapshotException;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.message.Block;

/**
 * Gives the unconfirmed frames of a snapshot the tags and payloads of this build, which is the one that their receiver
 * hears of. A frame keeps its number of messages, as both ends of a stream count them. One thread.
 */
public final class StoredFrames {

    private static final int OUTCOME = Envelope.size(Envelope.ANSWER);
    /** Every build has it, and nobody looks at it in an answer without a value. */
    private static final short ANY_TAG = 0;

    private final StoredMessages messages;
    private final Map<String, String> answers;
    private final BlockPool blocks;

    /** A message in a block, and the tag that it gets. */
    private record Part(short tag, Block block, int offset) {

        int length() {
            return Envelope.length(block, offset);
        }
    }

    /**
     * Reads the frames of one snapshot.
     *
     * @param answers by class of the question, the schema that its answers had
     */
    public StoredFrames(StoredMessages messages, Map<String, String> answers, BlockPool blocks) {
        this.messages = messages;
        this.answers = answers;
        this.blocks = blocks;
    }

    /** The frame that begins at an offset, in a block of the pool. */
    public Block read(Block stored, int offset, int count, int length, int receiver) {
        String place = "an unconfirmed frame to domain " + receiver;
        List<Part> parts = new ArrayList<>();
        for (int at = offset; at < offset + length; at += Envelope.length(stored, at)) {
            parts.add(Envelope.kind(stored, at) == Envelope.ANSWER ? answer(stored, at) : message(stored, at, place));
        }
        if (length == 0) { // a commit has left out calls and their answers
            parts.addAll(Collections.nCopies(count, unknown(0, Envelope.ASKED_FROM_OUTSIDE)));
        }
        long bytes = parts.stream().mapToLong(Part::length).sum();
        if (bytes > BlockPool.MAX_MESSAGE_BYTES) {
            throw new SnapshotException("The snapshot contains " + place + " that has " + bytes + " bytes once it is"
                    + " converted; at most " + BlockPool.MAX_MESSAGE_BYTES + " are possible. Start the version that"
                    + " wrote the snapshot again while that domain runs, then upgrade");
        }
        Block frame = blocks.acquireFitting((int) bytes);
        int end = 0;
        for (Part part : parts) {
            frame.copyFrom(part.block(), part.offset(), end, part.length());
            Envelope.adopt(frame, end, part.tag(), Envelope.recipient(frame, end));
            end += part.length();
        }
        frame.load(count, end);
        return frame;
    }

    /** An answer to an asker of no domain, which every receiver ignores, replaces a call or a discarded message. */
    private Part message(Block stored, int at, String place) {
        if (Envelope.kind(stored, at) == Envelope.CANCEL_NAMED_TIMER) {
            return new Part(ANY_TAG, stored, at);
        }
        StoredMessages.Letter letter = Envelope.isTransient(stored, at) ? null : messages.read(stored, at, place);
        return letter == null ? unknown(0, Envelope.ASKED_FROM_OUTSIDE)
                : new Part(letter.type().tag(), letter.block(), letter.offset());
    }

    /** An answer prevents no start, as its asker may be gone. If not, it learns that the builds differ. */
    private Part answer(Block stored, int at) {
        byte outcome = stored.getByte(at + OUTCOME);
        if (outcome == Envelope.UNKNOWN || outcome == Envelope.INTERRUPTED) {
            return new Part(ANY_TAG, stored, at);
        }
        StoredClass question = messages.storedClass(Envelope.tag(stored, at));
        try {
            if (outcome != Envelope.ANSWERED) {
                return new Part(question.type().tag(), stored, at);
            }
            int start = at + OUTCOME + 1;
            int end = at + Envelope.length(stored, at);
            var value = question.convertAnswer(answers.getOrDefault(question.name(), ""),
                    stored.bytes().asSlice(start, end - start));
            return new Part(question.type().tag(), StoredMessages.replace(stored, at, start, end, value), 0);
        } catch (SnapshotException _) {
            return unknown(Envelope.recipient(stored, at), Envelope.asker(stored, at));
        }
    }

    private static Part unknown(long number, int asker) {
        Block block = EncodedMessage.open(new byte[OUTCOME + 2]); // a payload says that it may have been handled
        Envelope.write(block, 0, block.capacity(), ANY_TAG, Envelope.ANSWER, number, 0, asker);
        block.putByte(OUTCOME, Envelope.UNKNOWN);
        return new Part(ANY_TAG, block, 0);
    }
}
