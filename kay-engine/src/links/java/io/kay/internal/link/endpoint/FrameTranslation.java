package io.kay.internal.link.endpoint;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.InconvertibleException;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.Translation;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.reply.KeptOutcome;
import io.kay.internal.route.EncodedMessage;
import io.kay.message.Block;

/**
 * Converts the payloads in a frame of another version of the application. What cannot be converted stays as it is, so
 * {@link Adoption} takes it for an unknown message, or finds that it is malformed. Used once, by one thread.
 */
final class FrameTranslation {

    private final MessageTypes messages;
    private final PeerMessages theirs;
    /** By their offsets in the new frame, the tags that the converted messages have in this build. */
    private final Map<Integer, Short> tags = new HashMap<>();

    FrameTranslation(MessageTypes messages, PeerMessages theirs) {
        this.messages = messages;
        this.theirs = theirs;
    }

    Map<Integer, Short> tags() {
        return tags;
    }

    /** Returns a frame with as many messages, which the caller must release. */
    Block convert(Block sent, BlockPool blocks) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(sent.end());
        int at = 0;
        while (isWhole(sent, at)) {
            byte[] letter = bytes(sent, at, at + Envelope.length(sent, at));
            at += letter.length;
            Block converted = convert(EncodedMessage.open(letter));
            if (converted != null
                    && converted.capacity() <= BlockPool.MAX_MESSAGE_BYTES - out.size() - (sent.end() - at)) {
                Translation translation = theirs.translationOfTheirs(Envelope.tag(converted, 0));
                if (translation != null) {
                    tags.put(out.size(), translation.tag());
                }
                letter = bytes(converted, 0, converted.capacity());
            }
            out.writeBytes(letter);
        }
        out.writeBytes(bytes(sent, at, sent.end()));
        Block frame = blocks.acquireFitting(out.size());
        frame.copyFrom(EncodedMessage.open(out.toByteArray()), 0, 0, out.size());
        frame.load(sent.messages(), out.size());
        frame.trace(sent.trace());
        return frame;
    }

    private static boolean isWhole(Block frame, int at) {
        int left = frame.end() - at;
        return left >= Envelope.size(Envelope.MESSAGE) && Envelope.length(frame, at) <= left
                && Envelope.length(frame, at) >= Adoption.payloadOffset(Envelope.kind(frame, at));
    }

    /** Returns null for a message that needs no conversion, or has none. */
    private @Nullable Block convert(Block letter) {
        byte kind = Envelope.kind(letter, 0);
        if (kind == Envelope.CANCEL_NAMED_TIMER) {
            return null;
        }
        int start = Adoption.payloadOffset(kind);
        Translation translation = theirs.translationOfTheirs(Envelope.tag(letter, 0));
        try {
            if (translation == null) {
                return isLateAnswer(letter) ? lateAnswer(letter, start) : null;
            } else if (kind == Envelope.FIND
                    || (kind == Envelope.ANSWER && letter.getByte(start - 1) != Envelope.ANSWERED)) {
                boolean fits = kind == Envelope.ANSWER
                        || messages.of(translation.tag()).codec().kind() == MessageCodec.Kind.SPAWNING;
                return fits ? letter : null;
            }
            byte[] payload = bytes(letter, start, letter.capacity());
            return with(letter, start,
                    kind == Envelope.ANSWER ? answer(translation, payload) : call(translation, kind, payload));
        } catch (InconvertibleException | MalformedMessageException _) {
            return null;
        }
    }

    private byte[] call(Translation translation, byte kind, byte[] payload) {
        boolean asked = kind == Envelope.QUESTION || kind == Envelope.COLLECT || kind == Envelope.PAGE;
        return translation.receive(messages, payload, asked || Envelope.isAwaitedSpawn(kind));
    }

    private byte[] answer(Translation translation, byte[] payload) {
        if (!(messages.of(translation.tag()).codec() instanceof QuestionCodec<?, ?> question)) {
            throw new InconvertibleException("it is no question in this version");
        }
        byte[] answer = translation.outward().answer(payload, false);
        var _ = question.checkAnswer(EncodedMessage.open(answer), 0, answer.length);
        return answer;
    }

    private boolean isLateAnswer(Block letter) {
        short tag = theirs.tag(Envelope.tag(letter, 0));
        return Envelope.kind(letter, 0) == Envelope.MESSAGE && tag != PeerMessages.UNKNOWN
                && messages.of(tag).codec().type() == LateAnswer.class;
    }

    /** The answer to a request with an id goes to the instance that remembers it, inside another message. */
    private @Nullable Block lateAnswer(Block letter, int start) {
        var _ = LateAnswer.CODEC.check(letter, start, letter.capacity());
        LateAnswer late = LateAnswer.CODEC.read(letter, start);
        KeptOutcome kept = KeptOutcome.read(late.outcome());
        for (Translation translation : theirs.translations()) {
            if (!kept.refused() && kept.question() == AnswerHandles.hash(translation.name())
                    && kept.format() == AnswerHandles.hash(translation.answerSchema())) {
                byte[] answer = answer(translation, kept.payload());
                QuestionCodec<?, ?> own = messages.of(translation.tag()).question();
                LateAnswer converted = new LateAnswer(late.handle(),
                        new KeptOutcome(own.nameHash(), AnswerHandles.hash(own.answerSchema()), false, answer).bytes());
                return with(letter, start, EncodedMessage.onHeap(messages.of(converted), converted).payload());
            }
        }
        return null;
    }

    private static Block with(Block letter, int start, byte[] payload) {
        byte[] bytes = Arrays.copyOf(bytes(letter, 0, start), start + payload.length);
        System.arraycopy(payload, 0, bytes, start, payload.length);
        Block converted = EncodedMessage.open(bytes);
        Envelope.length(converted, 0, bytes.length);
        return converted;
    }

    private static byte[] bytes(Block block, int from, int to) {
        byte[] bytes = new byte[to - from];
        block.copyTo(from, bytes, 0, bytes.length);
        return bytes;
    }
}
