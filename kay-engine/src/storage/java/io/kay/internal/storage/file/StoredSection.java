package io.kay.internal.storage.file;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Objects;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;

/** A section of a snapshot that stays in its file, as it may be larger than the heap. One thread. */
public final class StoredSection implements AutoCloseable {

    /** Stands for a section that a snapshot does not have. */
    static final StoredSection EMPTY = new StoredSection(null, 0, 0, e -> new SnapshotException(e.toString(), e));

    private final @Nullable FileChannel file;
    private final long offset;
    private final long size;
    private final Function<IOException, SnapshotException> damaged;

    StoredSection(@Nullable FileChannel file, long offset, long size,
            Function<IOException, SnapshotException> damaged) {
        this.file = file;
        this.offset = offset;
        this.size = size;
        this.damaged = damaged;
    }

    /** {@return its size in bytes} */
    public long size() {
        return size;
    }

    /**
     * Fills a buffer.
     *
     * @param from offset in the section
     * @param target gets as many bytes as it has room for
     * @throws SnapshotException if the file cannot be read
     */
    public void read(long from, ByteBuffer target) {
        Objects.checkFromIndexSize(from, target.remaining(), size);
        try {
            if (file != null) {
                Disk.read(file, target, offset + from);
            }
        } catch (IOException e) {
            throw damaged.apply(e);
        }
    }

    /** {@return all bytes, in a stream that knows how many are {@linkplain InputStream#available left}} */
    public DataInputStream stream() {
        return new DataInputStream(new BufferedInputStream(new Reader(), Math.clamp(size, 1, Disk.PIECE)));
    }

    @Override
    public void close() {
        if (file != null) {
            FileProblems.close(file);
        }
    }

    private final class Reader extends InputStream {

        private long done;

        @Override
        public int available() {
            return (int) Math.min(size - done, Integer.MAX_VALUE);
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int to, int wanted) {
            int length = Math.min(wanted, available());
            StoredSection.this.read(done, ByteBuffer.wrap(target, to, length));
            done += length;
            return length == 0 && wanted > 0 ? -1 : length;
        }
    }
}
