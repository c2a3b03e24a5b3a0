package io.kay.cluster.transport;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.kay.internal.guard.StoredName;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;

/**
 * Lets a method of a plain class replace a one-way message record in a rolling update. A call of the method is a question, which the build with the record does not know.
 * So the greeting lists it a second time, as a message, and calls that nobody waits for go to such a build with the tag of that entry.
 *
 * @param replacements for some tags of this build, those of their second entries
 */
record OneWayTags(Map<Short, Short> replacements) {

    static final OneWayTags NONE = new OneWayTags(Map.of());

    /** Whether it is the call of a method. */
    static boolean concerns(MessageCodec<?> codec) {
        return codec instanceof QuestionCodec && StoredName.isOfCall(codec.type());
    }

    static OneWayTags between(List<MessageClass> theirs, List<MessageClass> ours) {
        Set<MessageClass> known = Set.copyOf(theirs);
        Map<Short, Short> replacements = new HashMap<>();
        MessageClass.tags(ours).forEach((entry, tag) -> {
            if (known.contains(entry) && !known.contains(ours.get(tag))) {
                replacements.put(tag, (short) ours.indexOf(entry));
            }
        });
        return new OneWayTags(replacements);
    }

    /** Changes a copy, as the stream keeps its block and may send it again, to another build. */
    ByteBuffer apply(ByteBuffer messages) {
        if (replacements.isEmpty()) {
            return messages;
        }
        byte[] copy = new byte[messages.remaining()];
        messages.get(messages.position(), copy);
        Block block = new Block(MemorySegment.ofArray(copy));
        for (int offset = 0; offset < copy.length; offset += Envelope.length(block, offset)) {
            byte kind = Envelope.kind(block, offset);
            Short replacement = replacements.get(Envelope.tag(block, offset));
            if (replacement != null && (kind == Envelope.MESSAGE || kind == Envelope.SET_NAMED_TIMER)) {
                Envelope.tag(block, offset, replacement);
            }
        }
        return ByteBuffer.wrap(copy);
    }
}
