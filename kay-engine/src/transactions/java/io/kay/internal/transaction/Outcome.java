package io.kay.internal.transaction;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.dispatch.plain.CallerFrames;
import io.kay.internal.guard.BlankedMessages;
import io.kay.internal.inbox.BlockShelf;
import io.kay.internal.link.InconvertibleException;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.FailureSummary;
import io.kay.internal.reply.InstanceOutcome;
import io.kay.internal.reply.Throttled;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.PayloadConverter;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.row.RowAccess;
import io.kay.internal.turn.Bytes;
import io.kay.message.Block;

/**
 * How a call has ended. It is bytes within a domain too, so that callers see the same wherever their callee lives.
 *
 * @param original the failure with its cause, as long as the outcome has not left its domain; for a refusal that
 *     quotes hidden values of the callee, one with the blanked text
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Outcome(Kind kind, byte[] bytes, @Nullable Throwable original) {

    /** Ends the text of a change in a read-only transaction. */
    public static final String ONLY_READS = "the transaction only reads; use run or get instead of read";

    /** Their order is part of the protocol. */
    public enum Kind {
        ANSWER, ID, REFUSED, NO_INSTANCE, KEY_TAKEN, FAILED,
        /** The callee is paused, or runs another version. The call may succeed later. */
        UNAVAILABLE,
        /** The call breaks a rule of transactions. */
        ILLEGAL,
        /** The call would add to something full, and may succeed later. */
        THROTTLED
    }

    static Outcome answer(BlockShelf blocks, MessageType asked, Object answer) {
        Block block = blocks.acquire(asked.answerBound(answer));
        try {
            byte[] bytes = new byte[asked.question().writeAnswer(answer, block, 0)];
            block.copyTo(0, bytes, 0, bytes.length);
            return new Outcome(Kind.ANSWER, bytes, null);
        } finally {
            blocks.release(block);
        }
    }

    /**
     * An answer in the form that its caller reads. If that runs another version which has no such value, this throws while
     * the call can still be undone.
     */
    static Outcome answer(BlockShelf blocks, EncodedMessage question, Object answer, boolean toHandler) {
        Outcome own = answer(blocks, question.type(), answer);
        if (!(question instanceof EncodedMessage.Converted foreign)) {
            return own;
        }
        try {
            return new Outcome(Kind.ANSWER, foreign.translation.inward().answer(own.bytes, toHandler), null);
        } catch (InconvertibleException e) {
            throw new Throttled.Unavailable("The call of " + question.type().codec().name() + " is undone, as its"
                    + " caller runs another version of the application: " + e.getMessage());
        }
    }

    static Outcome id(Kind kind, long id) {
        return new Outcome(kind, ByteBuffer.allocate(Long.BYTES).putLong(id).array(), null);
    }

    /** What the creator of a generated key gets instead of an id, if all numbers up to a limit are spent. */
    public record Spent(long limit) {}

    /** A taken key without an owner. Only a caller that has marked its birth as generated gets it. */
    static Outcome spent(long limit) {
        return new Outcome(Kind.KEY_TAKEN,
                ByteBuffer.allocate(2 * Long.BYTES).putLong(Id.none().bits()).putLong(limit).array(), null);
    }

    public static Outcome text(Kind kind, @Nullable String text) {
        return new Outcome(kind, String.valueOf(text).getBytes(StandardCharsets.UTF_8), null);
    }

    static Outcome refused(RefusedException refusal) {
        String blanked = BlankedMessages.of(refusal);
        return new Outcome(Kind.REFUSED, InstanceOutcome.describe(refusal),
                blanked == null ? null : new RefusedException(blanked));
    }

    /** The text of a refusal without the callee's hidden values; empty if it has none. */
    byte[] blankedText() {
        return kind == Kind.REFUSED && original != null ? text(kind, original.getMessage()).bytes : Bytes.NONE;
    }

    Outcome blankedAs(byte[] text) {
        return text.length == 0 ? this
                : new Outcome(kind, bytes, new RefusedException(new String(text, StandardCharsets.UTF_8)));
    }

    static Outcome failed(HandlerFailedException failure) {
        return new Outcome(Kind.FAILED, FailureSummary.of(failure), failure);
    }

    static Outcome unavailable(Throwable reason) {
        Kind kind = reason instanceof Throttled.Unavailable ? Kind.UNAVAILABLE : Kind.THROTTLED;
        return new Outcome(kind, text(kind, reason.getMessage()).bytes, reason);
    }

    public boolean isSuccess() {
        return kind == Kind.ANSWER || kind == Kind.ID;
    }

    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns or throws what a caller gets whose callee may run another version. */
    @Nullable
    public Object get(Routing routing, BlockShelf blocks, Invocation call) {
        if (kind == Kind.REFUSED) {
            throw refusal(call, routing.refusals());
        }
        return get(routing.registry(), blocks, call);
    }

    /** Returns or throws what a caller of the callee's version gets. */
    @Nullable
    public Object get(Registry registry, BlockShelf blocks, Invocation call) {
        if (original instanceof Error noRoom) {
            throw noRoom;
        }
        return switch (kind) {
            case ANSWER -> readAnswer(blocks, typeOf(call));
            case ID -> readId();
            case REFUSED -> throw refusal(call, null);
            case NO_INSTANCE -> {
                RegisteredType<?> type = registry.typeAnywhere(call.to());
                throw new NoSuchInstanceException(text(), type == null ? null : type.name());
            }
            case KEY_TAKEN -> {
                if (bytes.length == Long.BYTES) {
                    throw new KeyTakenException(String.valueOf(registry.typeAnywhere(readId().bits())), readId());
                }
                yield new Spent(ByteBuffer.wrap(bytes).getLong(Long.BYTES));
            }
            case FAILED -> throw CallerFrames.added(original instanceof HandlerFailedException known ? known
                    : Objects.requireNonNull(FailureSummary.read(bytes)));
            case UNAVAILABLE -> throw new Throttled.Unavailable(text());
            case THROTTLED -> throw new Throttled(text());
            case ILLEGAL -> throw new IllegalStateException(text());
        };
    }

    /** The caller may pass it on to a watch, a span or the log, and does not know what its callee hides. */
    private RefusedException refusal(Invocation call, @Nullable PayloadConverter converter) {
        RefusedException refusal = InstanceOutcome.refusal(bytes, typeOf(call).codec().type(), converter);
        if (original != null) {
            String blanked = String.valueOf(original.getMessage());
            BlankedMessages.blank(refusal, _ -> blanked);
        }
        return refusal;
    }

    private static MessageType typeOf(Invocation call) {
        return Objects.requireNonNull(call.message()).type();
    }

    private Id<?> readId() {
        return new Id<>(ByteBuffer.wrap(bytes).getLong());
    }

    private @Nullable Object readAnswer(BlockShelf blocks, MessageType asked) {
        if (asked.question().answersNothing()) {
            return null;
        }
        Block block = blocks.acquire(bytes.length);
        try {
            MemorySegment.copy(bytes, 0, block.bytes(), RowAccess.BYTE, 0, bytes.length);
            return asked.question().readAnswer(block, 0);
        } finally {
            blocks.release(block);
        }
    }
}
