package io.kay.internal.turn;

import io.kay.internal.dispatch.plain.LargeAnswers;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;

/**
 * Copies an answer that is delivered as an object, not as bytes, if the handler could have kept it and still change it.
 * Any thread.
 */
public final class AnswerCopy {

    private AnswerCopy() {}

    /**
     * The answer as it would arrive in another partition.
     *
     * @throws RuntimeException if it cannot be encoded, for example because a component is null
     */
    public static Object of(BlockPool blocks, MessageType asked, Object answer) {
        QuestionCodec<Object, Object> codec = asked.question();
        if (!codec.isAnswerMutable()) {
            return answer;
        }
        int bound = codec.answerBound(answer);
        if (bound > LargeAnswers.SMALL_BYTES) {
            if (LargeAnswers.takeFresh(answer)) {
                return answer;
            }
            LargeAnswers.requireRoom(codec, answer, bound);
        }
        Block block = blocks.acquire(bound);
        try {
            codec.writeAnswer(answer, block, 0);
            return codec.readAnswer(block, 0);
        } finally {
            blocks.release(block);
        }
    }
}
