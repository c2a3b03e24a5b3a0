package io.kay.gateway;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.emit.SubscriberBudget.Backlog;

/**
 * What waits for one page. While one frame is on its way, the next records gather in another, so frames grow with the
 * load. Records that newer ones may replace join a frame as late as possible. A frame stays here until the page has received
 * it, so that another connection can send it again. Any thread adds; one connection at a time takes.
 */
final class SendQueue {

    /** The heap of a frame beside its bytes: the buffer, the head of its array, and its place in a queue. */
    static final int FRAME_OVERHEAD = 88;

    private static final int FIRST_BYTES = 1 << 10;
    private static final int FRAME_BYTES = 64 << 10;
    /** A page confirms after fewer bytes. */
    private static final long LEAST_WINDOW = 128 << 10;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<ByteBuffer> full = new ArrayDeque<>();
    /** Frames that were taken, and that the page may not have received. The oldest comes first. */
    private final Deque<ByteBuffer> sent = new ArrayDeque<>();
    private final LatestRecords latest = new LatestRecords();
    private final long limit;
    private final QueueMemory memory;
    private @Nullable ByteBuffer open;
    private long bytes;
    /** Those of the frames that were taken. */
    private long sentBytes;
    /** How many frames the page has received. */
    private long received;
    /** When the page last confirmed a frame, or had nothing to confirm. */
    private long behindSince;
    private @Nullable Object taker;
    private boolean closed;

    /** What became of a record that replaces others. */
    enum Result {
        /** It waits. */
        ADDED,
        /** It waits where another one did. */
        REPLACED,
        /** Too much waits now, or the queue is closed. */
        TOO_MUCH
    }

    /**
     * The queue of one page.
     *
     * @param limit the most bytes that the page may not have received
     * @param memory counts what waits for all pages
     */
    SendQueue(long limit, QueueMemory memory) {
        this.limit = limit;
        this.memory = memory;
    }

    /**
     * Adds a record after all others with the same recipient.
     *
     * @param to the recipient
     * @param size its length
     * @param writing writes exactly this many bytes
     * @return false if too much waits already, or if the queue is closed; then the record is not added
     */
    boolean add(long to, int size, Consumer<ByteBuffer> writing) {
        lock.lock();
        try {
            if (closed || bytes + size > limit) {
                return false;
            }
            if (!latest.isEmpty()) {
                append(latest.takeFor(to));
            }
            writing.accept(room(size, size));
            grow(size);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        memory.add(size);
        return true;
    }

    /**
     * Adds a record that replaces an equal one, unless that has left.
     *
     * @param to the recipient
     * @return what became of it
     */
    Result replace(long to, LatestRecord record) {
        long added = record.size();
        Result result = Result.ADDED;
        lock.lock();
        try {
            if (closed) {
                return Result.TOO_MUCH;
            }
            LatestRecord replaced = latest.put(to, record);
            if (replaced != null) {
                added -= replaced.size();
                result = Result.REPLACED;
            }
            grow(added);
            if (bytes > limit) {
                result = Result.TOO_MUCH;
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        memory.add(added);
        return result;
    }

    private void grow(long added) {
        if (bytes == 0) {
            behindSince = System.nanoTime();
        }
        bytes += added;
    }

    /** Nothing replaces the records any more. */
    private void append(List<LatestRecord> records) {
        int left = records.stream().mapToInt(record -> record.bytes().length).sum();
        for (LatestRecord record : records) {
            room(record.bytes().length, left).put(record.bytes());
            left -= record.bytes().length;
        }
        long freed = (long) records.size() * LatestRecord.OVERHEAD;
        bytes -= freed;
        memory.remove(freed);
    }

    /**
     * The open frame, with room for a record.
     *
     * @param size length of the record
     * @param soon length of all records that follow at once, with this one
     */
    private ByteBuffer room(int size, int soon) {
        ByteBuffer now = open;
        if (now != null && now.position() + size > FRAME_BYTES) { // a larger record gets a frame of its own
            full.add(now.flip());
            now = null;
        }
        if (now == null || now.remaining() < size) {
            int used = now == null ? 0 : now.position();
            int wanted = Math.max(used + size, Math.min(FRAME_BYTES, Math.max(used + soon, 2 * used)));
            ByteBuffer larger = ByteBuffer.allocate(Math.max(FIRST_BYTES, wanted)).order(ByteOrder.LITTLE_ENDIAN);
            open = now == null ? larger : larger.put(now.flip());
        }
        return Objects.requireNonNull(open);
    }

    /**
     * Lets another connection take frames, beginning with the first one that the page has not received. The connection
     * before gets none any more.
     */
    void hand(Object next) {
        lock.lock();
        try {
            while (!sent.isEmpty()) {
                full.addFirst(sent.removeLast());
            }
            sentBytes = 0;
            taker = next;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * The page says how many frames it has received in all.
     *
     * @return false if there were not as many
     */
    boolean confirm(long frames) {
        long freed = 0;
        lock.lock();
        try {
            if (frames > received + sent.size()) {
                return false;
            }
            for (; received < frames; received++) {
                freed += sent.remove().remaining();
            }
            bytes -= freed;
            sentBytes -= freed;
            if (freed > 0) {
                behindSince = System.nanoTime();
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        memory.remove(freed);
        return true;
    }

    /**
     * Takes the next frame.
     *
     * @param connection sends it
     * @param nanos how long to wait for one
     * @return null if there is none, if the queue is closed, or if another connection takes the frames
     * @throws InterruptedException if the thread is interrupted while it waits
     */
    @Nullable
    ByteBuffer take(Object connection, long nanos) throws InterruptedException {
        lock.lock();
        try {
            long left = nanos;
            while (connection.equals(taker) && (isWindowFull() || isEmpty()) && left > 0) {
                left = changed.awaitNanos(left);
            }
            boolean allowed = connection.equals(taker) && !isWindowFull();
            if (allowed && full.isEmpty()) { // all of them: what changes often would hold up the others
                append(latest.takeAll());
            }
            ByteBuffer frame = allowed ? full.poll() : null;
            if (frame == null && allowed && open != null) {
                frame = open.flip();
                open = null;
            }
            if (frame == null) {
                return null;
            }
            if (frame.remaining() < frame.capacity() / 2) { // it stays until it is confirmed, maybe among thousands
                frame = ByteBuffer.wrap(Arrays.copyOf(frame.array(), frame.limit())).order(ByteOrder.LITTLE_ENDIAN);
            }
            sent.add(frame);
            sentBytes += frame.remaining();
            return frame.duplicate();
        } finally {
            lock.unlock();
        }
    }

    private boolean isEmpty() {
        return full.isEmpty() && open == null && latest.isEmpty();
    }

    /**
     * Whether the page must first confirm some of what was sent. So most of what a slow page has not received waits here,
     * whatever the network and the web server would take.
     */
    private boolean isWindowFull() {
        return sentBytes >= Math.max(LEAST_WINDOW, limit / 4);
    }

    /** Bytes that the page may not have received. */
    long bytes() {
        lock.lock();
        try {
            return bytes;
        } finally {
            lock.unlock();
        }
    }

    /**
     * The heap that it takes, for the budget of all subscribers; null if nothing waits.
     *
     * @param end closes the page
     */
    @Nullable
    Backlog backlog(Runnable end) {
        lock.lock();
        try {
            if (bytes == 0) {
                return null;
            }
            long spare = Stream.concat(full.stream(), sent.stream())
                    .mapToLong(frame -> FRAME_OVERHEAD + frame.capacity() - frame.limit())
                    .sum() + (open == null ? 0 : FRAME_OVERHEAD + open.remaining());
            return new Backlog(bytes + spare, System.nanoTime() - behindSince, end);
        } finally {
            lock.unlock();
        }
    }

    /** Drops what waits, and accepts nothing more. */
    void close() {
        lock.lock();
        try {
            closed = true;
            taker = null;
            full.clear();
            sent.clear();
            latest.takeAll();
            open = null;
            memory.remove(bytes);
            bytes = 0;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
