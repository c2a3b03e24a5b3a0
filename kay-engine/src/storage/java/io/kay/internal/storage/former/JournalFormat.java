package io.kay.internal.storage.former;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

import io.kay.internal.storage.file.FileFormat;
import io.kay.internal.storage.file.LogFile;

/**
 * The bytes of a journal file, in the native byte order of the machine.
 *
 * <pre>
 * header:   0 long  {@link LogFile#MAGIC}
 *           8 int   version, up to {@link JournalTables#VERSION}
 *          12 int   CRC32C of the header, with zero in this field
 *          16 long  number of the file
 *          24 int   size of the file
 *          28 int   size of the header: the first record starts after it
 *          32 int   when it was forced to disk: 'a' always, 'i' at intervals, 'o' never
 *          36 int   zero
 *          40 …     {@link JournalTables}, then zeros up to a multiple of 8
 * record:   0 int   size of the body in bytes; negative if a user did not send it; with {@link #STAGE} if it begins a stage
 *           4 int   CRC32C of the file number, the offset of the record, its first four bytes and the body
 *           8 …     the body, then zeros up to a multiple of 8. From version 3 on, the body ends with its Moment
 * mark:     8 long  number of a file
 *          16 long  offset in it: everything before was on disk when the mark was written
 * first:    8 long  offset where the previous file ends: the first record, if there is a previous file
 * last:     8 long  number of the next file: the last record, once there is one. Same kind as first
 * </pre>
 *
 * The last record is followed by zeros. The checksum of a record covers its location, so bytes copied elsewhere are not
 * a valid record.
 */
final class JournalFormat {

    static final FileFormat FORMAT = new FileFormat("journal", JournalTables.VERSION);

    static final int TABLES_AT = LogFile.HEADER_BYTES;
    static final int RECORD_HEADER = 8;
    static final int MARK_BODY = 16;
    static final int FIRST_BODY = 8;
    static final int MAX_FILE_BYTES = 1 << 30;

    /** Added to the size of a record that begins a stage of the replay. No file is that large. */
    static final int STAGE = MAX_FILE_BYTES;
    /** Records start at multiples of this. */
    static final int ALIGNMENT = 8;

    private final CRC32C crc = new CRC32C();
    private final ByteBuffer place = ByteBuffer.allocate(20).order(ByteOrder.nativeOrder());

    /** Size of a record whose body has {@code body} bytes. */
    static int recordBytes(int body) {
        return align(RECORD_HEADER + body);
    }

    private static int align(int bytes) {
        return Math.addExact(bytes, ALIGNMENT - 1) & -ALIGNMENT;
    }

    /**
     * The checksum of a record.
     *
     * @param view the bytes of the file; its position and limit are changed
     * @param first the first four bytes of the record
     */
    int recordCrc(long number, ByteBuffer view, int offset, int first) {
        crc.reset();
        place.clear().putLong(number).putLong(offset).putInt(first).flip();
        crc.update(place);
        view.limit(offset + RECORD_HEADER + Math.abs(length(first))).position(offset + RECORD_HEADER);
        crc.update(view);
        return (int) crc.getValue();
    }

    /** Whether there is a valid record at an offset. */
    boolean isRecord(long number, MemorySegment bytes, ByteBuffer view, int offset) {
        long room = bytes.byteSize() - offset - RECORD_HEADER;
        if (room <= 0) {
            return false;
        }
        int length = length(bytes, offset);
        return length != 0 && length >= -MARK_BODY && Math.abs(length) <= room
                && bytes.get(JAVA_INT, offset + 4L) == recordCrc(number, view, offset, bytes.get(JAVA_INT, offset));
    }

    /** Size of a record's body in bytes; negative if a user did not send it. */
    static int length(MemorySegment bytes, int offset) {
        return length(bytes.get(JAVA_INT, offset));
    }

    /** As above, from the first four bytes of a record. */
    static int length(int first) {
        return first > 0 ? first & ~STAGE : first;
    }

    /** Whether a record begins a stage. */
    static boolean beginsStage(MemorySegment bytes, int offset) {
        int first = bytes.get(JAVA_INT, offset);
        return first > 0 && (first & STAGE) != 0;
    }

    /** Where the previous file ends; -1 if the record does not say so. */
    static long endBefore(MemorySegment bytes, int offset) {
        return length(bytes, offset) == -FIRST_BODY ? bytes.get(JAVA_LONG, offset + (long) RECORD_HEADER) : -1;
    }

    /** The position before which everything was on disk when the record was written, if the record says so. */
    static JournalPosition mark(MemorySegment bytes, int offset) {
        return length(bytes, offset) == -MARK_BODY
                ? new JournalPosition(bytes.get(JAVA_LONG, offset + (long) RECORD_HEADER),
                        Math.toIntExact(bytes.get(JAVA_LONG, offset + (long) RECORD_HEADER + Long.BYTES)))
                : JournalPosition.START;
    }

    /** The offset after a record. */
    static int next(MemorySegment bytes, int offset) {
        return offset + recordBytes(Math.abs(length(bytes, offset)));
    }
}
