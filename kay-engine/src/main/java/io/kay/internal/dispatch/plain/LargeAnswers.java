package io.kay.internal.dispatch.plain;

import java.lang.foreign.Arena;
import java.lang.ref.WeakReference;

import io.kay.MessageTooLargeException;
import io.kay.internal.guard.Heap;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;

/** Keeps the copies of a large answer from filling the heap: there is only one, and only if it fits. Any thread. */
public final class LargeAnswers {

    /** Answers with a bound up to this need no care. */
    public static final int SMALL_BYTES = 64 << 10;
    /** No objects take more than so many times the bytes of their encoding. */
    private static final long MOST_EXPANSION = 40;

    /** The last copy that this thread has made, until somebody takes it. */
    private static final ThreadLocal<WeakReference<Object>> FRESH = new ThreadLocal<>();

    private LargeAnswers() {}

    /** Refuses an answer before it is copied, given the bound of its encoding. */
    public static void requireRoom(QuestionCodec<?, ?> codec, Object answer, int bound) {
        if (bound > MessageType.MAX_BYTES) {
            throw new MessageTooLargeException("An answer to " + codec.name() + " takes up to "
                    + (bound >= Block.BOUNDLESS ? "2 GiB or more" : bound + " bytes") + "; at most "
                    + MessageType.MAX_BYTES + " (64 MiB) are possible: return it in parts");
        }
        long most = MOST_EXPANSION * bound;
        if (!Heap.isPlentiful(most)) {
            long bytes = Math.min(most, Heap.sizeOf(answer));
            // A heap that others have filled is no fault of a modest answer.
            if (bytes > Heap.MAX_BYTES / 8 && !Heap.hasRoom(0, bytes)) {
                throw new MessageTooLargeException("An answer to " + codec.name() + " needs "
                        + (bytes > Heap.MAX_BYTES ? "more than " + (Heap.MAX_BYTES >> 20) : "about " + (bytes >> 20))
                        + " MB as objects, but a quarter of the heap of " + (Heap.MAX_BYTES >> 20)
                        + " MB must stay free: return it in parts, or raise -Xmx");
            }
        }
    }

    /** Makes a copy that no handler has seen. Its encoding lies outside the heap. */
    static <R> R copy(QuestionCodec<?, R> codec, R answer, int bound) {
        requireRoom(codec, answer, bound);
        try (Arena memory = Arena.ofConfined()) {
            Block bytes = new Block(memory.allocate(bound, Long.BYTES));
            var _ = codec.writeAnswer(answer, bytes, 0);
            R copy = codec.readAnswer(bytes, 0);
            FRESH.set(new WeakReference<>(copy));
            return copy;
        }
    }

    /** Whether an answer is such a copy, and so needs no other. That holds only for the first who asks. */
    public static boolean takeFresh(Object answer) {
        WeakReference<Object> fresh = FRESH.get();
        FRESH.remove();
        return fresh != null && fresh.refersTo(answer);
    }
}
