package io.kay.internal.commit;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import io.kay.SnapshotException;

/**
 * The queues that {@link Edits} leave. They only say where their bytes are stored, as a queue may be larger than the
 * heap. Valid until their commits are closed. One thread.
 */
public final class StoredQueues {

    /** A piece of a queue is two longs: the number of its source above this many bits of length, and its place. */
    private static final int LENGTH_BITS = 48;
    private static final long LENGTH = (1L << LENGTH_BITS) - 1;

    private final StoredCommits commits;
    private final List<Source> sources = new ArrayList<>();
    private final Map<Long, LongDeque> queues = new TreeMap<>();

    /** Stored bytes. */
    @FunctionalInterface
    public interface Source {

        /** Copies exactly this many bytes. */
        void read(long place, byte[] target, int to, int length);
    }

    public StoredQueues(StoredCommits commits) {
        this.commits = commits;
    }

    /** Applies all sections of a kind and key, oldest first. */
    public StoredQueues apply(Section kind, int key) {
        List<ByteBuffer> sections = commits.sections(kind, key);
        Source log = (place, target, to, length) -> sections.get((int) (place >>> Integer.SIZE))
                .get((int) place, target, to, length);
        for (int section = 0; section < sections.size(); section++) {
            ByteBuffer in = sections.get(section);
            while (in.hasRemaining()) {
                byte operation = in.get();
                long queue = in.getLong();
                int bytes = in.getInt();
                long place = (long) section << Integer.SIZE | in.position();
                switch (operation) {
                    case Edits.APPEND -> append(queue, log, place, skip(in, bytes));
                    case Edits.PREPEND -> prepend(queue(queue), extent(log, skip(in, bytes)), place);
                    case Edits.DROP -> drop(queue, bytes);
                    case Edits.CLEAR -> queues.remove(queue);
                    default -> throw mismatch("has the unknown edit " + operation);
                }
            }
        }
        return this;
    }

    private static int skip(ByteBuffer in, int bytes) {
        in.position(in.position() + bytes);
        return bytes;
    }

    /** Adds stored bytes to the end of a queue. Use few sources. */
    public void append(long queue, Source source, long place, long bytes) {
        if (bytes > 0) {
            LongDeque pieces = queue(queue);
            pieces.addLast(extent(source, bytes));
            pieces.addLast(place);
        }
    }

    private static void prepend(LongDeque pieces, long extent, long place) {
        pieces.addFirst(place);
        pieces.addFirst(extent);
    }

    private long extent(Source source, long bytes) {
        if (!sources.contains(source)) {
            sources.add(source);
        }
        return (long) sources.indexOf(source) << LENGTH_BITS | bytes;
    }

    private LongDeque queue(long number) {
        return queues.computeIfAbsent(number, _ -> new LongDeque(commits::allocate));
    }

    private void drop(long number, int bytes) {
        LongDeque pieces = queue(number);
        for (long left = bytes; left > 0;) {
            if (pieces.size() == 0) {
                throw mismatch("removes " + left + " bytes more than a queue has");
            }
            long extent = pieces.removeFirst();
            long place = pieces.removeFirst();
            if ((extent & LENGTH) > left) {
                prepend(pieces, extent - left, place + left);
            }
            left -= extent & LENGTH;
        }
        if (pieces.size() == 0) {
            queues.remove(number);
        }
    }

    /** The refusal of a commit that does something impossible. */
    public static SnapshotException mismatch(String what) {
        return new SnapshotException(
                "A commit does not fit its snapshot: it " + what + ". Restore the whole directory from a backup");
    }

    /** The numbers of the queues, ascending. */
    public Set<Long> numbers() {
        return queues.keySet();
    }

    /** The bytes of one of the queues. The stream knows how many are {@linkplain InputStream#available left}. */
    public InputStream open(long number) {
        return new Reader(Objects.requireNonNull(queues.get(number)));
    }

    /** A copy of the bytes of one of the queues, if that has only what the run had on the heap. */
    public byte[] bytes(long number) {
        Reader reader = new Reader(Objects.requireNonNull(queues.get(number)));
        byte[] bytes = new byte[Math.toIntExact(reader.left)];
        var _ = reader.read(bytes, 0, bytes.length);
        return bytes;
    }

    private final class Reader extends InputStream {

        private final LongDeque pieces;
        private long left;
        private long piece;
        /** Bytes of that piece that were read. */
        private long done;

        Reader(LongDeque pieces) {
            this.pieces = pieces;
            for (long each = 0; each < pieces.size(); each += 2) {
                left += pieces.get(each) & LENGTH;
            }
        }

        @Override
        public int available() {
            return (int) Math.min(left, Integer.MAX_VALUE);
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int to, int wanted) {
            int length = Math.min(wanted, available());
            for (int copied = 0; copied < length;) {
                long extent = pieces.get(piece);
                int bytes = (int) Math.min(length - copied, (extent & LENGTH) - done);
                sources.get((int) (extent >>> LENGTH_BITS))
                        .read(pieces.get(piece + 1) + done, target, to + copied, bytes);
                copied += bytes;
                done += bytes;
                if (done == (extent & LENGTH)) {
                    piece += 2;
                    done = 0;
                }
            }
            left -= length;
            return length == 0 && wanted > 0 ? -1 : length;
        }
    }
}
