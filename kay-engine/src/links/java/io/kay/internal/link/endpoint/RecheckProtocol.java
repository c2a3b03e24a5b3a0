package io.kay.internal.link.endpoint;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.door.Input;
import io.kay.internal.guard.Durations;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.panic.PanicSummary;
import io.kay.internal.reply.FailureSummary;
import io.kay.internal.reply.InstanceOutcome;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySchema;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.message.Block;
import io.kay.message.TraceContext;

/**
 * The bytes of the call by which a front has a domain recheck an answer.
 *
 * <pre>
 * request   long recipient, int hash of the question's name, digest of the schemas, digest of the known answer,
 *           int length and UTF-8 of the trace context (-1 for none), the payload with its key
 * response  the payload of an {@link Envelope#ANSWER}; empty if the front must ask through its stream instead
 * </pre>
 *
 * <p>For a question that may be stale, two longs of nanoseconds take the place of the known answer: its staleness and its
 * timeout. The response {@link Envelope#INTERRUPTED} says that it may have been handled.
 */
final class RecheckProtocol {

    static final String SERVICE = "kay.recheck";
    static final String STALE_SERVICE = "kay.stale-read";

    private static final int DIGEST_BYTES = 32;

    /** A request that has passed all checks. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Request(Input question, byte[] terms, @Nullable TraceContext trace) {

        Duration staleness() {
            return Duration.ofNanos(ByteBuffer.wrap(terms).getLong(0));
        }

        Duration timeout() {
            return Duration.ofNanos(ByteBuffer.wrap(terms).getLong(Long.BYTES));
        }
    }

    private RecheckProtocol() {}

    static byte[] terms(Duration staleness, Duration timeout) {
        byte[] terms = new byte[DIGEST_BYTES];
        ByteBuffer.wrap(terms).putLong(Durations.nanos(staleness)).putLong(Durations.nanos(timeout));
        return terms;
    }

    /** Whether a call has brought no outcome, although its question may have been handled. */
    static boolean isInDoubt(byte @Nullable [] response, @Nullable Throwable failure) {
        return response != null ? Arrays.equals(response, new byte[] {Envelope.INTERRUPTED})
                : !(failure instanceof DomainCallException known
                        && known.reason() != DomainCallException.Reason.FAILED);
    }

    static boolean foundNobody(byte @Nullable [] response) {
        return Arrays.equals(response, new byte[] {Envelope.NO_INSTANCE});
    }

    static byte[] request(Registry registry, Input question, byte[] terms, @Nullable TraceContext trace) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeLong(question.to());
            out.writeInt(question.type().codec().nameHash());
            out.write(schemas(registry, question.to(), question.type()));
            out.write(terms);
            if (trace == null) {
                out.writeInt(-1);
            } else {
                byte[] text = trace.text().getBytes(StandardCharsets.UTF_8);
                out.writeInt(text.length);
                out.write(text);
            }
            out.write(((EncodedMessage) question.message()).payload());
            KeyedRecipient key = question.key();
            if (key != null) {
                out.write(key.suffix());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Decodes a request. Returns null if this build reads its bytes differently, or no type here takes it. */
    static @Nullable Request read(Registry registry, byte[] request) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(request))) {
            long to = in.readLong();
            MessageType type = registry.messages().questionOf(in.readInt());
            RegisteredType<?> recipient = registry.typeOf(to);
            if (type == null || recipient == null || Id.slot(to) == Id.ALL_SLOTS || !recipient.understands(type)
                    || !Arrays.equals(in.readNBytes(DIGEST_BYTES), schemas(registry, to, type))) {
                return null;
            }
            byte[] terms = in.readNBytes(DIGEST_BYTES);
            int traceBytes = in.readInt();
            TraceContext trace = traceBytes < 0 ? null
                    : new TraceContext(new String(in.readNBytes(traceBytes), StandardCharsets.UTF_8), null);
            byte[] payload = in.readAllBytes();
            Block block = EncodedMessage.open(payload);
            int end = KeySuffix.isNamedBy(to) ? recipient.checkKey(block.bytes(), 0, payload.length) : payload.length;
            requireEnd(type, type.codec().check(block, 0, end), end);
            return new Request(new Input(Envelope.QUESTION, to, EncodedMessage.checked(type, payload), false),
                    terms, trace);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Equal in two builds only if the question, its answer and its key have the same bytes in both. */
    private static byte[] schemas(Registry registry, long to, MessageType type) {
        QuestionCodec<Object, Object> codec = type.question();
        RegisteredType<?> keyed = KeySuffix.isNamedBy(to) ? registry.typeAnywhere(to) : null;
        String key = keyed == null ? "" : registry.messages().keys().get(KeySchema.entryName(keyed.name()));
        return digest(String.join("\n", codec.name(), codec.schema(), codec.answerSchema(), key)
                .getBytes(StandardCharsets.UTF_8));
    }

    static byte[] digest(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Each JVM has SHA-256", e);
        }
    }

    static byte[] answered(byte[] answer) {
        return response(Envelope.ANSWERED, answer);
    }

    /** Encodes a failure. It is final only if it happened in the partition: a stopped domain has a successor. */
    static byte[] failed(Throwable failure, boolean repeatable) {
        return switch (failure) {
            case HandlerFailedException thrown -> response(FailureSummary.outcome(thrown), FailureSummary.of(thrown));
            case RefusedException refusal -> response(Envelope.REFUSED, InstanceOutcome.describe(refusal));
            case PanickedException panic -> response(Envelope.PANICKED, PanicSummary.of(panic));
            case NoSuchInstanceException _ -> new byte[] {Envelope.NO_INSTANCE};
            default -> repeatable ? declined() : new byte[] {Envelope.INTERRUPTED};
        };
    }

    static byte[] declined() {
        return new byte[0];
    }

    private static byte[] response(byte outcome, byte[] rest) {
        byte[] response = new byte[1 + rest.length];
        response[0] = outcome;
        System.arraycopy(rest, 0, response, 1, rest.length);
        return response;
    }

    /** A response that is not empty, checked, and in an envelope as a stream would bring it. */
    static Block asAnswer(MessageType type, byte[] response) {
        if (response[0] == Envelope.ANSWERED) {
            requireEnd(type, type.question().checkAnswer(EncodedMessage.open(response), 1, response.length),
                    response.length);
        }
        return EncodedMessage.open(EncodedMessage.checked(type, response).letter(Envelope.ANSWER, 0));
    }

    private static void requireEnd(MessageType type, int end, int expected) {
        if (end != expected) {
            throw new MalformedMessageException(type.codec().type().getSimpleName(), "further bytes follow it");
        }
    }
}
