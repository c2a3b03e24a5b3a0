package io.kay.internal.reply;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.kay.RefusedException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.guard.Text;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.PayloadConverter;

/**
 * The answer to a request, its refusal or the failure of its handle, as it is stored.
 *
 * <pre>
 * | question: int | format: int | refused: byte | payload |
 * </pre>
 *
 * <p>Some formats are marks instead of hashes.
 *
 * @param question {@linkplain AnswerHandles#hash hash} of the name of the question's class
 * @param format hash of the schema of its answers
 * @param payload the answer as its codec wrote it, the reason in UTF-8, an {@link EncodedRefusal}, or a {@link FailureSummary}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record KeptOutcome(int question, int format, boolean refused, byte[] payload) {

    private static final int HEAD = 2 * Integer.BYTES + 1;

    /** The handle is in a parked message. */
    private static final int IN_DOUBT = AnswerHandles.hash("#in doubt");
    /** The handle was in a message that has ended unhandled. */
    private static final int FAILED = AnswerHandles.hash("#failed");
    /** The refusal has a record. */
    private static final int TYPED = AnswerHandles.hash("#typed");
    /** Not a handler but kay has refused, as an instance that had the handle is gone. */
    private static final int ABANDONED = AnswerHandles.hash("#abandoned");

    /** Encodes an answer. Throws if that is impossible, for example because a component is null. */
    public static KeptOutcome answered(MessageType asked, Object answer) {
        byte[] bytes = new byte[asked.answerBound(answer)];
        int end = asked.question().writeAnswer(answer, EncodedMessage.open(bytes), 0);
        return new KeptOutcome(asked.codec().nameHash(), format(asked), false, Arrays.copyOf(bytes, end));
    }

    /** Keeps the reason of a refusal. */
    public static KeptOutcome of(MessageType asked, RefusedException refusal) {
        return refusal.reason() == null ? ofText(asked, refusal)
                : new KeptOutcome(asked.codec().nameHash(), TYPED, true, EncodedRefusal.of(refusal));
    }

    private static KeptOutcome ofText(MessageType asked, RefusedException refusal) {
        return new KeptOutcome(asked.codec().nameHash(), format(asked), true,
                String.valueOf(Text.messageAsThrown(refusal)).getBytes(StandardCharsets.UTF_8));
    }

    /** Keeps the refusal of a handle whose instance has ended without an answer. */
    public static KeptOutcome abandoned(MessageType asked, String reason) {
        return new KeptOutcome(asked.codec().nameHash(), ABANDONED, true, reason.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Keeps the failure of a handle.
     *
     * @param isFinal false while a retry may still bring the answer
     */
    public static KeptOutcome failed(MessageType asked, HandlerFailedException failure, boolean isFinal) {
        return new KeptOutcome(asked.codec().nameHash(), isFinal ? FAILED : IN_DOUBT, false,
                FailureSummary.withoutFrames(failure));
    }

    /** The failure of the handle; null for an answer or a refusal. */
    public @Nullable HandlerFailedException failure() {
        return isFailure() ? FailureSummary.read(payload) : null;
    }

    private boolean isFailure() {
        return !refused && (format == IN_DOUBT || format == FAILED);
    }

    /**
     * Whether it takes the place of an outcome that came before it. A failure tells only that no answer has come, so it
     * gives way to what a handler says, also by another copy of the handle.
     */
    public boolean replaces(KeptOutcome earlier) {
        return earlier.isFailure()
                && (isFailure() ? format == FAILED && earlier.format == IN_DOUBT : format != ABANDONED);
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
    public RefusedException refusal(MessageType asked, PayloadConverter converter) {
        return format == TYPED
                ? EncodedRefusal.read(payload, asked.codec().type(), converter)
                : new RefusedException(new String(payload, StandardCharsets.UTF_8));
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
