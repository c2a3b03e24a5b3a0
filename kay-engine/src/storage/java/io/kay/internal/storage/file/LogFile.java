package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What the files of the journal and of the commit log have in common. They are numbered in one sequence, and their
 * headers begin alike, so that a kay that knows only the journal refuses commits. All is in the native byte order.
 *
 * <pre>
 *  0 long  {@link #MAGIC}
 *  8 int   version; {@link #WITH_COMMITS} for the commit log
 * 12 int   CRC32C of the header, with zero in this field
 * 16 long  number of the file
 * 24 int   zero in the commit log
 * 28 int   size of the header
 * 32 long  in the commit log, the random number of the run that wrote it
 * </pre>
 */
public final class LogFile {

    /** Also reveals the byte order. */
    public static final long MAGIC = ByteBuffer.wrap("kay jrnl".getBytes(StandardCharsets.US_ASCII)).getLong();
    /** The version of files that have commits instead of messages. */
    public static final int WITH_COMMITS = 4;

    public static final int VERSION_AT = 8;
    public static final int HEADER_CRC = 12;
    public static final int HEADER_SIZE_AT = 28;
    /** The whole header of a file with commits, and the fixed part of a journal's. */
    public static final int HEADER_BYTES = 40;

    private static final int NUMBER_AT = 16;
    private static final int RUN_AT = 32;

    private LogFile() {}

    /**
     * The header of a file with commits.
     *
     * @param run the random number of the run that wrote it, as in its snapshot
     * @param number of the file
     */
    public record CommitHeader(long run, long number) {

        /** Reads the header of a file. The result is empty if it is damaged or of another kind. */
        public static Optional<CommitHeader> of(Path file) throws IOException {
            if (!Files.isRegularFile(file)) {
                return Optional.empty();
            }
            ByteBuffer found = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.nativeOrder());
            try (var in = Files.newInputStream(file)) {
                found.put(0, in.readNBytes(HEADER_BYTES));
            }
            CommitHeader header = new CommitHeader(found.getLong(RUN_AT), found.getLong(NUMBER_AT));
            return header.bytes().equals(found) ? Optional.of(header) : Optional.empty();
        }

        public ByteBuffer bytes() {
            ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES)
                    .order(ByteOrder.nativeOrder())
                    .putLong(0, MAGIC)
                    .putInt(VERSION_AT, WITH_COMMITS)
                    .putLong(NUMBER_AT, number)
                    .putInt(HEADER_SIZE_AT, HEADER_BYTES)
                    .putLong(RUN_AT, run);
            return header.putInt(HEADER_CRC, headerCrc(header));
        }
    }

    /** Whether a file belongs to the commit log, not to the journal. */
    public static boolean hasCommits(Path file) throws IOException {
        return CommitHeader.of(file).isPresent();
    }

    /** The checksum of a whole header, whatever its checksum field contains. */
    public static int headerCrc(ByteBuffer header) {
        return Checksum.of(header.slice(0, HEADER_CRC), ByteBuffer.allocate(Integer.BYTES),
                header.slice(HEADER_CRC + Integer.BYTES, header.capacity() - HEADER_CRC - Integer.BYTES));
    }

    /** The files of both kinds in a directory, by number. */
    public static List<Path> list(Disk disk, Path directory) throws IOException {
        return disk.list(directory)
                .stream()
                .filter(file -> SnapshotDirectory.journalNumber(file).isPresent())
                .sorted(Comparator.comparingLong(file -> SnapshotDirectory.journalNumber(file).getAsLong()))
                .toList();
    }
}
