package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The bytes of a file of the commit log, in the native byte order.
 *
 * <pre>
 * header:  0       see {@link LogFile}
 * flush:  40       a record of the flushed offset, overwritten after each flush
 * record:  0 int   size of a commit; or {@link #FLUSHED}, {@link #BASE} or {@link #NEXT}, whose body is a long
 *          4 int   CRC32C of run, file number, offset, the first four bytes and the body
 *          8 …     the body
 * </pre>
 *
 * @param run the random number
 * @param number of the file
 */
record CommitFormat(long run, long number) {

    static final int HEADER_BYTES = LogFile.HEADER_BYTES;
    static final int RECORD_HEADER = 8;
    static final int FLUSHED_AT = HEADER_BYTES;
    static final int RECORDS_AT = FLUSHED_AT + RECORD_HEADER + Long.BYTES;

    /** The offset before which everything is on disk. It tells damage from a torn end. */
    static final int FLUSHED = -1;
    /** The number of the snapshot that the commits after it need, as they do not follow from earlier ones. */
    static final int BASE = -2;
    /** The number of the file in which the log continues. */
    static final int NEXT = -3;

    /** Reads the format from the header of a file. The result is empty if that is damaged or of another format. */
    static Optional<CommitFormat> of(Path file) throws IOException {
        return LogFile.CommitHeader.of(file).map(header -> new CommitFormat(header.run(), header.number()));
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }

    ByteBuffer header() {
        return new LogFile.CommitHeader(run, number).bytes();
    }

    /** What precedes a commit. */
    ByteBuffer recordHeader(int offset, ByteBuffer commit) {
        return buffer(RECORD_HEADER).putInt(commit.remaining()).putInt(crc(offset, commit.remaining(), commit)).flip();
    }

    /** A whole record that is no commit. */
    ByteBuffer record(int offset, int kind, long value) {
        ByteBuffer record = buffer(RECORD_HEADER + Long.BYTES).putInt(0, kind).putLong(RECORD_HEADER, value);
        return record.putInt(Integer.BYTES, crc(offset, kind, record.slice(RECORD_HEADER, Long.BYTES)));
    }

    ByteBuffer flushRecord(int flushed) {
        return record(FLUSHED_AT, FLUSHED, flushed);
    }

    /**
     * Whether the flush record is the beginning of the one for an offset, written over an earlier one. A write that fails can
     * leave that, and no record follows it. A power cut cannot, as a sector is written whole or not at all.
     */
    boolean hasPartialFlushRecord(ByteBuffer file, int flushed) {
        ByteBuffer found = file.slice(FLUSHED_AT, RECORDS_AT - FLUSHED_AT);
        int written = found.mismatch(flushRecord(flushed));
        if (written < 0 || written >= RECORD_HEADER) {
            return true; // the checksum alone vouches for the offset
        }
        long earlier = file.getLong(FLUSHED_AT + RECORD_HEADER);
        return earlier < flushed
                && found.position(written).equals(record(FLUSHED_AT, FLUSHED, earlier).position(written));
    }

    /** Where the record at an offset ends; -1 if there is no intact one. */
    int endOf(ByteBuffer file, int offset) {
        int room = file.capacity() - offset - RECORD_HEADER;
        int first = room > 0 ? file.getInt(offset) : 0;
        int length = first < 0 ? Long.BYTES : first;
        boolean intact = first != 0 && length <= room && file.getInt(offset + Integer.BYTES) == crc(offset, first,
                file.slice(offset + RECORD_HEADER, length));
        return intact ? offset + RECORD_HEADER + length : -1;
    }

    private int crc(int offset, int first, ByteBuffer body) {
        CRC32C crc = new CRC32C();
        crc.update(buffer(3 * Long.BYTES).putLong(run).putLong(number).putInt(offset).putInt(first).flip());
        crc.update(body.duplicate());
        return (int) crc.getValue();
    }
}
