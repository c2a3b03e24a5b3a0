package io.kay.internal.panic;

import java.lang.foreign.MemorySegment;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;

import io.kay.Id;
import io.kay.KayException;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.QueuedBehindPanicException;
import io.kay.internal.guard.Thrown;
import io.kay.message.Block;

/**
 * A panic as an asker in another domain learns of it: without values of messages and state, which stay with the system
 * that panicked.
 */
public final class PanicSummary {

    /** Longest text, so that a summary is small. */
    private static final int MOST_CHARS = 200;

    /** Follows the summary if the question is still queued. A reader that ignores it loses only the exception's class. */
    private static final byte QUEUED = 1;

    private PanicSummary() {}

    /** What another domain learns of a question that a panic has left without an answer. */
    public static byte[] of(PanickedException reason) {
        byte[] summary = of(reason.panic());
        if (reason instanceof QueuedBehindPanicException) {
            summary = Arrays.copyOf(summary, summary.length + 1);
            summary[summary.length - 1] = QUEUED;
        }
        return summary;
    }

    /** What another domain learns of a panic. */
    public static byte[] of(Panic panic) {
        String scope = panic.scope().name();
        String type = cut(panic.type());
        String subject = cut(panic.subject());
        String cause = cut(Thrown.classOf(panic.cause()));
        String worker = cut(panic.worker());
        byte[] bytes = new byte[4 * Long.BYTES + Integer.BYTES + Block.stringBound(scope) + Block.stringBound(type)
                + Block.stringBound(subject) + Block.stringBound(cause) + Block.stringBound(worker)];
        Block block = new Block(MemorySegment.ofArray(bytes));
        block.seek(0);
        block.putLong(panic.number());
        block.putLong(panic.time().toEpochMilli());
        block.putLong(panic.id().bits());
        block.putLong(panic.turn());
        block.putInt(panic.partition());
        block.putString(scope);
        block.putString(type);
        block.putString(subject);
        block.putString(cause);
        block.putString(worker);
        return Arrays.copyOf(bytes, block.cursor());
    }

    private static String cut(String text) {
        return text.length() <= MOST_CHARS ? text : text.substring(0, MOST_CHARS);
    }

    /**
     * The reason for which a question was not answered.
     *
     * @param domain the domain that panicked
     * @param bytes what {@link #of} made there
     */
    public static PanickedException read(int domain, byte[] bytes) {
        Block block = new Block(MemorySegment.ofArray(bytes));
        block.seek(0);
        long number = block.nextLong();
        Instant time = Instant.ofEpochMilli(block.nextLong());
        Id<?> id = new Id<>(block.nextLong());
        long turn = block.nextLong();
        int partition = block.nextInt();
        PanicScope scope = PanicScope.valueOf(block.nextString());
        String type = block.nextString();
        String subject = block.nextString();
        RuntimeException cause = new DistantCauseException(block.nextString(), domain);
        Panic panic = new Panic(number, time, scope, type, id, subject, new LinkedHashMap<>(),
                new LinkedHashMap<>(), cause, partition, turn, block.nextString());
        return block.cursor() < bytes.length && bytes[block.cursor()] == QUEUED ? new QueuedBehindPanicException(panic)
                : KayException.inDoubt(new PanickedException(panic));
    }

    /** Stands for an exception of another domain, which keeps the exception itself. */
    private static final class DistantCauseException extends RuntimeException implements Thrown.Substitute {

        private static final long serialVersionUID = 1L;

        DistantCauseException(String type, int domain) {
            super(type + " in domain " + domain + ", whose machine has the evidence", null, false, false);
        }
    }
}
