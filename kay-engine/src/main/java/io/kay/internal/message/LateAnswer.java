package io.kay.internal.message;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;

import io.kay.Answer;
import io.kay.Message;
import io.kay.message.Block;

/**
 * Brings an answer or refusal to the instance that remembers its request. Unlike an {@link Envelope#ANSWER} it changes
 * state, so it is an ordinary message, which snapshots and journals keep. No handler sees it.
 *
 * @param handle leads to the record of the request
 * @param outcome the bytes of a {@code KeptOutcome}
 */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
public record LateAnswer(Answer<?> handle, byte[] outcome) implements Message<Object> {

    /** The last of the handled messages of each actor type that answers a request later. */
    public static final MessageCodec<LateAnswer> CODEC = new Codec();

    /**
     * Itself, unless it is a typed refusal for another domain as releases up to Ginkgo have stored it. That has the
     * ticket and the question at the end of the outcome instead of in the handle.
     */
    public LateAnswer revealed() {
        if (handle.low() != 0) {
            return this;
        }
        int end = outcome.length - Long.BYTES;
        return new LateAnswer(Answer.ofBits(handle.high(), new Block(MemorySegment.ofArray(outcome)).getLong(end)),
                Arrays.copyOf(outcome, end));
    }

    private static final class Codec extends MessageCodec<LateAnswer> {

        private static final int HANDLE = 2 * Long.BYTES;

        Codec() {
            super(LateAnswer.class, Kind.MESSAGE, false, VARIABLE, "(handle answer, outcome [byte])");
        }

        @Override
        public boolean carriesArrays() {
            return true;
        }

        @Override
        public int bound(LateAnswer message) {
            return HANDLE + Integer.BYTES + message.outcome.length;
        }

        @Override
        public int write(LateAnswer message, Block block, int offset) {
            block.seek(offset);
            block.putLong(message.handle.high());
            block.putLong(message.handle.low());
            block.putBytes(message.outcome);
            return block.cursor();
        }

        @Override
        public LateAnswer read(Block block, int offset) {
            block.seek(offset);
            return new LateAnswer(Answer.ofBits(block.nextLong(), block.nextLong()), block.nextBytes());
        }

        @Override
        public int check(Block block, int from, int to) {
            if (HANDLE > to - from) {
                throw BlockCheck.missing("LateAnswer.handle");
            }
            return BlockCheck.elements(block, from + HANDLE, to, 1, "LateAnswer.outcome");
        }
    }
}
