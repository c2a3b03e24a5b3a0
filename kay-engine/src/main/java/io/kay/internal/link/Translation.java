package io.kay.internal.link;

import java.lang.foreign.MemorySegment;

import io.kay.internal.guard.UserCode;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageTypes;
import io.kay.message.Block;

/**
 * How one message class passes between this build and another one, in which it has another name or form. Any thread.
 *
 * @param tag that of the class in this build
 * @param name that of the class in the other build, which the next three components describe too
 * @param answerSchema empty unless it is a question
 * @param inward for the calls of the other build, and their answers
 * @param outward for the calls of this build, and their answers
 */
public record Translation(short tag, String name, MessageCodec.Kind kind, String schema, String answerSchema,
        Way inward, Way outward) {

    /** From a sender to a receiver, and back. A conversion may throw an {@link InconvertibleException}. */
    public interface Way {

        /** Whether the types fit, so that only single values can fail. */
        boolean isPossible();

        /**
         * Converts a payload for its receiver. A key behind it stays as it is.
         *
         * @param asked whether the sender waits for an answer; if it could read none, the call must not take effect
         */
        byte[] call(byte[] payload, boolean asked);

        /**
         * Converts an answer for the sender of the call.
         *
         * @param toHandler whether a handler gets it, which could store or send on what is left of it
         */
        byte[] answer(byte[] answer, boolean toHandler);
    }

    /**
     * Converts and checks a call of the other build.
     *
     * @param awaited whether its sender can be told of a failure. Then the constructors of its records run once here, as
     *     one that rejects a converted value would otherwise fail the handler
     * @throws InconvertibleException if this build cannot take it
     */
    public byte[] receive(MessageTypes ours, byte[] payload, boolean awaited) {
        byte[] converted = inward.call(payload, awaited);
        MessageCodec<?> codec = ours.of(tag).codec();
        Block block = new Block(MemorySegment.ofArray(converted));
        Throwable thrown = UserCode.attempt(() -> {
            var _ = codec.check(block, 0, converted.length);
            if (awaited) {
                var _ = codec.read(block, 0);
            }
        });
        if (thrown != null) {
            throw new InconvertibleException("its values are rejected with " + thrown.getClass().getName());
        }
        return converted;
    }
}
