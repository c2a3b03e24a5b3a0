package io.kay.reply;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.kay.RefusedException;
import io.kay.guard.Text;
import io.kay.message.AnswerHandles;
import io.kay.message.MalformedMessageException;
import io.kay.message.MessageType;
import io.kay.route.EncodedMessage;

/**
 * The answer to a request or its refusal, as it is stored.
 *
 * <pre>
 * | question: int | format: int | refused: byte | payload |
 * </pre>
 *
 * @param question {@linkplain AnswerHandles#hash hash} of the name of the question's class
 * @param format hash of the schema of its answers
 * @param payload the answer as its codec wrote it, or the reason in UTF-8
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record KeptOutcome(int question, int format, boolean refused, byte[] payload) {

    private static final int HEAD = 2 * Integer.BYTES + 1;

    /** Encodes an answer. Throws if that is impossible, for example because a component is null. */
    public static KeptOutcome answered(MessageType asked, Object answer) {
        byte[] bytes = new byte[asked.answerBound(answer)];
        int end = asked.question().writeAnswer(answer, EncodedMessage.open(bytes), 0);
        return new KeptOutcome(asked.codec().nameHash(), format(asked), false, Arrays.copyOf(bytes, end));
    }

    /** Keeps the reason of a refusal. */
    public static KeptOutcome of(MessageType asked, RefusedException refusal) {
        return new KeptOutcome(asked.codec().nameHash(), format(asked), true,
                String.valueOf(Text.message(refusal)).getBytes(StandardCharsets.UTF_8));
    }

    private static int format(MessageType asked) {
        return AnswerHandles.hash(asked.question().answerSchema());
    }

    /** Reads what {@link #bytes} returned. */
    public static KeptOutcome read(byte[] bytes) {
        ByteBuffer head = ByteBuffer.wrap(bytes);
        return new KeptOutcome(head.getInt(), head.getInt(), head.get() != 0,
                Arrays.copyOfRange(bytes, HEAD, bytes.length));
    }

    /** The stored form. */
    public byte[] bytes() {
        return ByteBuffer.allocate(HEAD + payload.length)
                .putInt(question)
                .putInt(format)
                .put((byte) (refused ? 1 : 0))
                .put(payload)
                .array();
    }

    /** The reason, if it was refused. */
    public RefusedException refusal() {
        return new RefusedException(new String(payload, StandardCharsets.UTF_8));
    }

    /** Whether it is an answer that this build can decode. A machine with another build may have written it. */
    public boolean isAnswerTo(MessageType asked) {
        try {
            return !refused && format == format(asked)
                    && asked.question().checkAnswer(EncodedMessage.open(payload), 0, payload.length) == payload.length;
        } catch (MalformedMessageException _) {
            return false;
        }
    }

    /** Decodes the answer, which runs the constructors of its records. */
    public Object answer(MessageType asked) {
        return asked.question().readAnswer(EncodedMessage.open(payload), 0);
    }
}
