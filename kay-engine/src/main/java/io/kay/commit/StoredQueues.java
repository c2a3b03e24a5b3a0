package io.kay.commit;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.kay.SnapshotException;

/** The queues that {@link Edits} leave. They refer to the bytes of the sections. One thread. */
public final class StoredQueues {

    private final Map<Long, ArrayDeque<ByteBuffer>> queues = new TreeMap<>();

    /** Applies sections, oldest first. */
    public StoredQueues apply(List<ByteBuffer> sections) {
        for (ByteBuffer in : sections) {
            while (in.hasRemaining()) {
                byte operation = in.get();
                long queue = in.getLong();
                int bytes = in.getInt();
                switch (operation) {
                    case Edits.APPEND -> append(queue, in, bytes);
                    case Edits.PREPEND -> queue(queue).addFirst(take(in, bytes));
                    case Edits.DROP -> drop(queue, bytes);
                    case Edits.CLEAR -> queues.remove(queue);
                    default -> throw mismatch("has the unknown edit " + operation);
                }
            }
        }
        return this;
    }

    /** Moves the next bytes of a buffer to the end of a queue. */
    public void append(long queue, ByteBuffer from, int bytes) {
        if (bytes > 0) {
            queue(queue).addLast(take(from, bytes));
        }
    }

    private ArrayDeque<ByteBuffer> queue(long number) {
        return queues.computeIfAbsent(number, _ -> new ArrayDeque<>(1));
    }

    private static ByteBuffer take(ByteBuffer from, int bytes) {
        ByteBuffer taken = from.slice(from.position(), bytes);
        from.position(from.position() + bytes);
        return taken;
    }

    private void drop(long number, int bytes) {
        ArrayDeque<ByteBuffer> queue = queue(number);
        for (int left = bytes; left > 0;) {
            ByteBuffer first = queue.peekFirst();
            if (first == null) {
                throw mismatch("removes " + left + " bytes more than a queue has");
            }
            left -= take(first, Math.min(left, first.remaining())).remaining();
            if (!first.hasRemaining()) {
                queue.removeFirst();
            }
        }
        if (queue.isEmpty()) {
            queues.remove(number);
        }
    }

    private static SnapshotException mismatch(String what) {
        return new SnapshotException(
                "A commit does not fit its snapshot: it " + what + ". Restore the whole directory from a backup");
    }

    /** The numbers of the queues, ascending. */
    public Set<Long> numbers() {
        return queues.keySet();
    }

    /** A copy of the bytes of a queue; empty if there is no such queue. */
    public byte[] bytes(long number) {
        ArrayDeque<ByteBuffer> queue = queues.getOrDefault(number, new ArrayDeque<>());
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(queue.stream().mapToLong(ByteBuffer::remaining).sum()));
        queue.forEach(piece -> all.put(piece.duplicate()));
        return all.array();
    }
}
