package io.kay.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The bytes of a journal file with commits, in the native byte order. It begins as any {@link JournalFormat} does, so
 * that an older kay refuses it.
 *
 * <pre>
 * header:  0 long  magic number
 *          8 int   {@link JournalFormat#WITH_COMMITS}
 *         12 int   CRC32C of the header, with zero in this field
 *         16 long  number of the file
 *         24 int   zero
 *         28 int   size of the header
 *         32 long  random number of the run that wrote it, as in its snapshot
 * mark:   40       a record that is overwritten after each flush
 * record:  0 int   size of a commit; or {@link #MARK}, {@link #BASE} or {@link #NEXT}, whose body is a long
 *          4 int   CRC32C of run, file number, offset, the first four bytes and the body
 *          8 …     the body
 * </pre>
 *
 * @param run the random number
 * @param number of the file
 */
record CommitFormat(long run, long number) {

    static final int HEADER_BYTES = JournalFormat.TABLES_AT;
    static final int RECORD_HEADER = 8;
    static final int MARK_AT = HEADER_BYTES;
    static final int RECORDS_AT = MARK_AT + RECORD_HEADER + Long.BYTES;

    /** The offset before which everything is on disk. It tells damage from a torn end. */
    static final int MARK = -1;
    /** The number of the snapshot that the commits after it need, as they do not follow from earlier ones. */
    static final int BASE = -2;
    /** The number of the file in which the log continues. */
    static final int NEXT = -3;

    private static final int NUMBER_AT = 16;
    private static final int RUN_AT = 32;

    /** Empty if the file does not begin with an intact header of this format. */
    static Optional<CommitFormat> of(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        ByteBuffer found = buffer(HEADER_BYTES);
        try (var in = Files.newInputStream(file)) {
            found.put(0, in.readNBytes(HEADER_BYTES));
        }
        CommitFormat format = new CommitFormat(found.getLong(RUN_AT), found.getLong(NUMBER_AT));
        return format.header().equals(found) ? Optional.of(format) : Optional.empty();
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }

    ByteBuffer header() {
        ByteBuffer header = buffer(HEADER_BYTES).putLong(0, JournalFormat.MAGIC)
                .putInt(JournalFormat.VERSION_AT, JournalFormat.WITH_COMMITS)
                .putLong(NUMBER_AT, number)
                .putInt(JournalFormat.HEADER_SIZE_AT, HEADER_BYTES)
                .putLong(RUN_AT, run);
        return header.putInt(JournalFormat.HEADER_CRC, JournalFormat.headerCrc(header));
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

    ByteBuffer mark(int flushed) {
        return record(MARK_AT, MARK, flushed);
    }

    /**
     * Whether the mark is the beginning of the one for an offset, written over an earlier one. A write that fails can
     * leave that, and no record follows it. A power cut cannot, as a sector is written whole or not at all.
     */
    boolean hasPartialMark(ByteBuffer file, int flushed) {
        ByteBuffer found = file.slice(MARK_AT, RECORDS_AT - MARK_AT);
        int written = found.mismatch(mark(flushed));
        if (written < 0 || written >= RECORD_HEADER) {
            return true; // the checksum alone vouches for the offset
        }
        long earlier = file.getLong(MARK_AT + RECORD_HEADER);
        return earlier < flushed && found.position(written).equals(record(MARK_AT, MARK, earlier).position(written));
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
