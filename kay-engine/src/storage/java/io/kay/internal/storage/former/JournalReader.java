package io.kay.internal.storage.former;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import io.kay.JournalException;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.LogFile;

/** A journal file open for reading. One thread at a time. */
final class JournalReader implements AutoCloseable {

    private final Path path;
    private final long number;
    private final Arena arena;
    private final MemorySegment bytes;
    private final ByteBuffer view;
    private final JournalFormat format = new JournalFormat();
    private final JournalTables tables;
    private final boolean forced;
    private final int begin;
    private int end;
    private int records;
    private boolean followed;
    /** The position before which, according to the records, everything was once on disk. */
    private JournalPosition proof = JournalPosition.START;

    private JournalReader(Path path, long number, Arena arena, MemorySegment bytes) {
        this.path = path;
        this.number = number;
        this.arena = arena;
        this.bytes = bytes;
        this.view = bytes.asByteBuffer().order(ByteOrder.nativeOrder());
        ByteBuffer header = header();
        forced = switch (header.getInt(32)) {
            case 'a', 'i' -> true;
            case 'o' -> false;
            default -> throw new IllegalArgumentException("Unknown code of a way to sync: " + header.getInt(32));
        };
        begin = header.capacity();
        end = begin;
        tables = JournalTables.decode(version(view), header.position(JournalFormat.TABLES_AT).slice());
    }

    /** Opens a file and checks its header. */
    @SuppressWarnings("MustBeClosedChecker") // closed with the file
    static JournalReader open(Disk disk, Path path, long number) throws IOException {
        Arena arena = Arena.ofShared();
        boolean opened = false;
        try (FileChannel channel = disk.open(path, StandardOpenOption.READ)) {
            if (channel.size() > JournalFormat.MAX_FILE_BYTES) {
                throw damaged(path, "its size is " + channel.size() + " bytes");
            }
            JournalReader reader = new JournalReader(path, number, arena,
                    disk.map(channel, MapMode.READ_ONLY, channel.size(), arena));
            opened = true;
            return reader;
        } catch (IllegalArgumentException | BufferUnderflowException | NegativeArraySizeException e) {
            throw damaged(path, "its header cannot be read: " + e);
        } finally {
            if (!opened) {
                arena.close();
            }
        }
    }

    /** Refuses a file of a newer format. Reads no more than its header. */
    static void requireKnownFormat(Path path) throws IOException {
        ByteBuffer start = start(path, JournalFormat.TABLES_AT);
        if (JournalFormat.FORMAT.isNewer(version(start))) {
            requireKnownFormat(path, start(path, Math.max(start.capacity(), headerSize(start))));
        }
    }

    private static ByteBuffer start(Path path, int length) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return ByteBuffer.wrap(in.readNBytes(length)).order(ByteOrder.nativeOrder());
        }
    }

    private static void requireKnownFormat(Path path, ByteBuffer file) {
        if (JournalFormat.FORMAT.isNewer(version(file), known -> isIntactAs(known, file))) {
            throw new JournalException(JournalFormat.FORMAT.refusal(path, version(file)));
        }
    }

    /** 0 if the bytes are not the start of a journal file. */
    private static int version(ByteBuffer file) {
        return file.capacity() >= LogFile.HEADER_CRC && file.getLong(0) == LogFile.MAGIC
                ? file.getInt(LogFile.VERSION_AT)
                : 0;
    }

    private static int headerSize(ByteBuffer file) {
        return file.capacity() < JournalFormat.TABLES_AT ? 0 : file.getInt(LogFile.HEADER_SIZE_AT);
    }

    private static boolean isIntactAs(int version, ByteBuffer file) {
        int size = headerSize(file);
        if (size < JournalFormat.TABLES_AT || size > file.capacity()) {
            return false;
        }
        ByteBuffer header = ByteBuffer.allocate(size).order(ByteOrder.nativeOrder()).put(0, file, 0, size);
        header.putInt(LogFile.VERSION_AT, version);
        return header.getInt(LogFile.HEADER_CRC) == LogFile.headerCrc(header);
    }

    private ByteBuffer header() {
        requireKnownFormat(path, view);
        if (bytes.byteSize() < JournalFormat.TABLES_AT) {
            throw damaged(path, "it has only " + bytes.byteSize() + " bytes");
        }
        if (view.getLong(0) != LogFile.MAGIC) {
            throw damaged(path, "it is not a journal file in this machine's byte order");
        }
        int size = view.getInt(LogFile.HEADER_SIZE_AT);
        if (size < JournalFormat.TABLES_AT || size > bytes.byteSize() || !JournalFormat.FORMAT.reads(version(view))) {
            throw damaged(path, "it has a header of " + size + " bytes in format " + version(view));
        }
        ByteBuffer header = view.slice(0, size).order(ByteOrder.nativeOrder());
        if (header.getInt(LogFile.HEADER_CRC) != LogFile.headerCrc(header)) {
            throw damaged(path, "the checksum of the header is wrong");
        }
        if (header.getLong(16) != number || header.getInt(24) != bytes.byteSize()) {
            throw damaged(path, "it was written as number " + header.getLong(16) + " with " + header.getInt(24)
                    + " bytes and has " + bytes.byteSize());
        }
        return header;
    }

    /** The exception that reports a damaged file. */
    static JournalException damaged(Path file, String what) {
        return new JournalException("The journal file " + file + " is damaged: " + what + ". Restore it from a copy, or"
                + " move all journal files away, which loses the messages sent since the last snapshot");
    }

    JournalException damagedAtEnd() {
        return damaged(path, "there is no valid record at byte " + end + ", although one was written there and later"
                + " records were complete");
    }

    Path path() {
        return path;
    }

    long number() {
        return number;
    }

    JournalTables tables() {
        return tables;
    }

    /** Whether its writer has forced records to disk. */
    boolean wasForced() {
        return forced;
    }

    /** Offset after the last record that was read. */
    int end() {
        return end;
    }

    boolean isEmpty() {
        return records == 0;
    }

    /** Whether the last record says that another file follows. */
    boolean isFollowed() {
        return followed;
    }

    /** The position before which, according to the records seen so far, everything was once on disk. */
    JournalPosition proof() {
        return proof;
    }

    /** Whether this file begins where the previous one ends. */
    boolean follows(JournalReader before) {
        return isRecord(begin) && JournalFormat.endBefore(bytes, begin) == before.end;
    }

    private boolean isRecord(int offset) {
        return format.isRecord(number, bytes, view, offset);
    }

    /** Reads consecutive records until the chain ends. */
    void readRecords() {
        while (isRecord(end)) {
            see(end);
            if (JournalFormat.length(bytes, end) > 0) {
                records++;
            }
            followed |= end > begin && JournalFormat.length(bytes, end) == -JournalFormat.FIRST_BODY;
            end = JournalFormat.next(bytes, end);
        }
    }

    private void see(int offset) {
        proof = JournalPosition.max(proof, JournalFormat.mark(bytes, offset));
    }

    /** Whether there are records after the {@linkplain #end end}. They may prove what was on disk. */
    boolean searchRecords() {
        boolean found = false;
        int offset = end;
        while (offset + JournalFormat.RECORD_HEADER < bytes.byteSize()) {
            if (isRecord(offset)) {
                found = true;
                see(offset);
                offset = JournalFormat.next(bytes, offset);
            } else {
                offset += JournalFormat.ALIGNMENT;
            }
        }
        return found;
    }

    /** Whether there are only zeros after the {@linkplain #end end}. */
    boolean isZeroBehind() {
        for (long offset = end; offset < bytes.byteSize(); offset++) {
            if (bytes.get(JAVA_BYTE, offset) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Passes the users' records to a visitor. */
    void forEach(JournalContents.Visitor visitor) {
        for (int offset = begin; offset < end; offset = JournalFormat.next(bytes, offset)) {
            int length = JournalFormat.length(bytes, offset);
            if (length > 0) {
                visitor.record(tables, JournalFormat.beginsStage(bytes, offset), bytes,
                        offset + (long) JournalFormat.RECORD_HEADER, length);
            }
        }
    }

    /** Releases the file, once. */
    @Override
    public void close() {
        if (arena.scope().isAlive()) {
            arena.close();
        }
    }
}
