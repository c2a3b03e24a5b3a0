package io.kay.internal.reply;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.dispatch.plain.CallerFrames;
import io.kay.internal.guard.StoredName;
import io.kay.internal.guard.Text;
import io.kay.internal.guard.Thrown;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.message.Block;

/**
 * A {@link HandlerFailedException} as bytes, for handlers, other domains and request ids. Of its cause they have only the
 * class, and the frames of the handlers.
 *
 * <pre>
 * | MARK: long | AS_REFUSAL | in doubt: byte | millis: long | instance: long | text | type | message | cause |
 * | number of frames: int | for each: class, method, file, line: int |
 * </pre>
 *
 * <p>The frames are not kept for request ids.
 *
 * <p>A failure has no outcome of its own, as frames with these bytes are stored. The mark tells it from the outcome
 * that it uses.
 */
public final class FailureSummary {

    /** How the text of the {@code IllegalStateException} begins with which a transaction is refused a further call. */
    public static final String CALL_LIMIT = "A transaction makes at most ";
    /** Travels in the place of the class of that exception. */
    private static final String TOO_MANY_CALLS = "too many calls in a transaction";

    /** Stands where an {@link InstanceOutcome} has its id. Too long for an unreadable answer to begin so by chance. */
    private static final long MARK = 0xFA11_ED00_5A3C_96E1L;
    /** Stands where a refusal has its reason. It is a part of the stored form, which {@link #read} passes over. */
    private static final String AS_REFUSAL = "The request has failed on the server, and nothing was changed.";

    /** Of one stack trace, the outermost frames travel, which include the handler. */
    private static final int FRAMES_OF_TRACE = 32;
    private static final int MAX_FRAMES = 128;
    /** Causes may form a cycle. */
    private static final int MAX_CAUSES = 16;

    private FailureSummary() {}

    /**
     * A failure. It has no stack trace until it reaches a caller, as the frames of a worker tell nobody anything.
     *
     * @param message name of the class of the message that has failed
     */
    public static HandlerFailedException failure(String text, long millis, String type, long instance, String message,
            Throwable cause) {
        HandlerFailedException failure = new HandlerFailedException(text,
                new Panic(0, Instant.ofEpochMilli(millis), PanicScope.INSTANCE, type, new Id<>(instance), message,
                        new LinkedHashMap<>(), new LinkedHashMap<>(), cause, 0, 0, ""));
        failure.setStackTrace(new StackTraceElement[0]);
        return failure;
    }

    /** Whether a lambda or a handler has failed because its transaction has reached the limit of calls. */
    public static boolean hasTooManyCalls(Throwable thrown) {
        Throwable first = wayOf(thrown).getLast();
        return first.getClass() == IllegalStateException.class
                ? String.valueOf(first.getMessage()).startsWith(CALL_LIMIT)
                : nameOf(first).equals(TOO_MANY_CALLS);
    }

    /** An exception and its causes, up to the first that is no failure of a handler. */
    private static List<Throwable> wayOf(Throwable thrown) {
        List<Throwable> way = new ArrayList<>(List.of(thrown));
        while (way.getLast() instanceof HandlerFailedException failure && way.size() < MAX_CAUSES) {
            way.add(failure.panic().cause());
        }
        return way;
    }

    /** What an asker gets for a failure. A call that was {@link Throttled} is nobody's fault, and can be repeated later. */
    public static KayException forAsker(HandlerFailedException failure) {
        if (failure.mayTakeEffect()) {
            return failure;
        }
        String cause = nameOf(failure.panic().cause());
        String text = String.valueOf(failure.getMessage());
        if (cause.equals(StoredName.of(Throttled.Unavailable.class))) {
            return new Throttled.Unavailable(text).forAsker();
        }
        return cause.equals(StoredName.of(Throttled.class)) ? new Throttled(text).forAsker() : failure;
    }

    private static String nameOf(Throwable cause) {
        return cause instanceof ClassOfCause known ? known.name : StoredName.of(cause.getClass());
    }

    /** The first byte of the answer that brings a failure. */
    public static byte outcome(HandlerFailedException failure) {
        return failure.mayTakeEffect() ? Envelope.UNKNOWN : Envelope.REFUSED;
    }

    /** The bytes after it. */
    public static byte[] of(HandlerFailedException failure) {
        List<StackTraceElement> frames = framesOf(failure);
        List<String> texts = frames.stream()
                .flatMap(frame -> Stream.of(frame.getClassName(), frame.getMethodName(),
                        Objects.requireNonNullElse(frame.getFileName(), "")))
                .toList();
        byte[] head = withoutFrames(failure);
        byte[] bytes = Arrays.copyOf(head,
                head.length + (1 + frames.size()) * Integer.BYTES + texts.stream().mapToInt(Block::stringBound).sum());
        Block block = EncodedMessage.open(bytes);
        block.seek(head.length);
        block.putInt(frames.size());
        for (int i = 0; i < frames.size(); i++) {
            texts.subList(3 * i, 3 * i + 3).forEach(block::putString);
            block.putInt(frames.get(i).getLineNumber());
        }
        return Arrays.copyOf(bytes, block.cursor());
    }

    /** The frames of all handlers that a failure has passed, from the innermost. */
    private static List<StackTraceElement> framesOf(HandlerFailedException failure) {
        List<StackTraceElement> frames = new ArrayList<>();
        for (Throwable each : wayOf(failure).reversed()) {
            List<StackTraceElement> own = CallerFrames.ofHandlers(Text.stackTrace(each)).toList();
            boolean ofOneHandler = !(each instanceof HandlerFailedException || each instanceof ClassOfCause);
            frames.addAll(ofOneHandler ? own.subList(Math.max(0, own.size() - FRAMES_OF_TRACE), own.size()) : own);
        }
        return frames.subList(0, Math.min(frames.size(), MAX_FRAMES));
    }

    /** The bytes to store. The lines of the code would not be those of the next version. */
    static byte[] withoutFrames(HandlerFailedException failure) {
        Panic where = failure.panic();
        String[] texts = {String.valueOf(failure.getMessage()), where.type(), where.subject(),
                hasTooManyCalls(failure) ? TOO_MANY_CALLS : nameOf(where.cause())};
        byte[] bytes = new byte[3 * Long.BYTES + 1 + Block.stringBound(AS_REFUSAL)
                + Arrays.stream(texts).mapToInt(Block::stringBound).sum()];
        Block block = EncodedMessage.open(bytes);
        block.seek(0);
        block.putLong(MARK);
        block.putString(failure.mayTakeEffect() ? "" : AS_REFUSAL);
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
        failure.panic().cause().setStackTrace(readFrames(block, bytes.length));
        return inDoubt ? KayException.inDoubt(failure) : failure;
    }

    private static StackTraceElement[] readFrames(Block block, int end) {
        int count = end - block.cursor() < Integer.BYTES ? 0 : Math.clamp(block.nextInt(), 0, MAX_FRAMES);
        StackTraceElement[] frames = new StackTraceElement[count];
        for (int i = 0; i < count; i++) {
            frames[i] = new StackTraceElement(block.nextString(), block.nextString(), block.nextString(),
                    block.nextInt());
        }
        return frames;
    }

    /** Stands for a cause that has not travelled. */
    private static final class ClassOfCause extends RuntimeException implements Thrown.Substitute {

        private static final long serialVersionUID = 1L;

        private final String name;

        ClassOfCause(String name) {
            super(name + "; the machine of the recipient has the details", null, false, true);
            this.name = name;
        }
    }
}
