package io.kay.reply;

import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.failure.HandlerFailedException;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.route.EncodedMessage;

/**
 * A {@link HandlerFailedException} as bytes, for handlers, other domains and request ids. Of its cause they have only the
 * class.
 *
 * <pre>
 * | MARK: long | FOR_OLDER_BUILDS | in doubt: byte | millis: long | instance: long | text | type | message | cause |
 * </pre>
 *
 * <p>A machine on Cedar takes an outcome that it does not know for a dead instance. So a failure has one of the
 * outcomes that it knows, chosen to give it the right {@code mayTakeEffect}, and the mark tells it from those.
 */
public final class FailureSummary {

    /** Stands where an {@link InstanceOutcome} has its id. Too long for an unreadable answer to begin so by chance. */
    private static final long MARK = 0xFA11_ED00_5A3C_96E1L;
    /** What such a machine takes for the reason of a refusal, and sends to its client. */
    private static final String FOR_OLDER_BUILDS = "The request has failed on the server, and nothing was changed.";

    private FailureSummary() {}

    /**
     * A failure.
     *
     * @param message name of the class of the message that has failed
     */
    public static HandlerFailedException failure(String text, long millis, String type, long instance, String message,
            Throwable cause) {
        return new HandlerFailedException(text, new Panic(0, Instant.ofEpochMilli(millis), PanicScope.INSTANCE, type,
                new Id<>(instance), message, new LinkedHashMap<>(), new LinkedHashMap<>(), cause, 0, 0, ""));
    }

    /** What an asker gets for a failure. A call that was {@link Throttled} is nobody's fault, and can be repeated later. */
    public static KayException forAsker(HandlerFailedException failure) {
        if (failure.mayTakeEffect()) {
            return failure;
        }
        String cause = classOfCause(failure.panic());
        String text = String.valueOf(failure.getMessage());
        if (cause.equals(Throttled.Unavailable.class.getName())) {
            return new Throttled.Unavailable(text).forAsker();
        }
        return cause.equals(Throttled.class.getName()) ? new Throttled(text).forAsker() : failure;
    }

    private static String classOfCause(Panic where) {
        return where.cause() instanceof ClassOfCause known ? known.name : where.cause().getClass().getName();
    }

    /** The first byte of the answer that brings a failure. */
    public static byte outcome(HandlerFailedException failure) {
        return failure.mayTakeEffect() ? Envelope.UNKNOWN : Envelope.REFUSED;
    }

    /** The bytes after it. */
    public static byte[] of(HandlerFailedException failure) {
        Panic where = failure.panic();
        String[] texts = {String.valueOf(failure.getMessage()), where.type(), where.subject(),
                classOfCause(where)};
        byte[] bytes = new byte[3 * Long.BYTES + 1 + Block.stringBound(FOR_OLDER_BUILDS)
                + Arrays.stream(texts).mapToInt(Block::stringBound).sum()];
        Block block = EncodedMessage.open(bytes);
        block.seek(0);
        block.putLong(MARK);
        block.putString(failure.mayTakeEffect() ? "" : FOR_OLDER_BUILDS);
        block.putBoolean(failure.mayTakeEffect());
        block.putLong(where.time().toEpochMilli());
        block.putLong(where.id().bits());
        Arrays.stream(texts).forEach(block::putString);
        return Arrays.copyOf(bytes, block.cursor());
    }

    /** The failure in what {@link #of} made; null for the description of any other outcome. */
    public static @Nullable HandlerFailedException read(byte[] bytes) {
        Block block = EncodedMessage.open(bytes);
        block.seek(0);
        if (bytes.length < Long.BYTES || block.nextLong() != MARK) {
            return null;
        }
        var _ = block.nextString();
        boolean inDoubt = block.nextBoolean();
        long millis = block.nextLong();
        long instance = block.nextLong();
        HandlerFailedException failure = failure(block.nextString(), millis, block.nextString(), instance,
                block.nextString(), new ClassOfCause(block.nextString()));
        return inDoubt ? KayException.inDoubt(failure) : failure;
    }

    /** Stands for a cause that has not travelled. */
    private static final class ClassOfCause extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final String name;

        ClassOfCause(String name) {
            super(name + "; the machine of the recipient has the details", null, false, false);
            this.name = name;
        }
    }
}
