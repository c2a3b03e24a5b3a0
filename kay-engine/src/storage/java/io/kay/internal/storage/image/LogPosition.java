package io.kay.internal.storage.image;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.LogFile;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.remote.Pace;

/**
 * The number of the file in which the log continues after a snapshot. All files
 * before it are obsolete once the snapshot is complete, also those that a process with other settings has left. Only the
 * thread that takes a snapshot, once the system is built.
 */
public final class LogPosition implements AtCut {

    private static final Logger LOG = LoggerFactory.getLogger(LogPosition.class);
    private static final String SECTION = "journal";

    private final SnapshotDirectory directory;
    private long unwritten;
    private Start afterCut = Start.FIRST;

    /**
     * Where the log continues after a snapshot.
     *
     * @param file number of the first file after the snapshot
     * @param expected whether that file must exist, as a journal was being written
     */
    public record Start(long file, boolean expected) {

        /** Without a snapshot: at the beginning. */
        public static final Start FIRST = new Start(1, false);

        public static Start of(SnapshotReader snapshot) {
            ByteBuffer section = ByteBuffer.wrap(snapshot.section(SECTION).orElseThrow());
            return new Start(section.getLong(), section.get() != 0);
        }
    }

    /** A position behind all files that the start has found. */
    public LogPosition(SnapshotDirectory directory, long unwritten) {
        this.directory = directory;
        this.unwritten = unwritten;
    }

    /** The next snapshot makes all files below this one obsolete. */
    public void skipTo(long number) {
        unwritten = Math.max(unwritten, number);
    }

    @Override
    public void cut(long snapshot) {
        afterCut = new Start(unwritten, false);
    }

    /** Where the log goes on after the last cut. */
    public Start afterCut() {
        return afterCut;
    }

    void write(SnapshotWriter writer) {
        ByteBuffer section = ByteBuffer.allocate(Long.BYTES + 1);
        section.putLong(afterCut.file()).put((byte) (afterCut.expected() ? 1 : 0));
        writer.section(SECTION, section.array(), section.capacity());
    }

    @Override
    public void complete(long snapshot) {
        // calls may wait for this, so the files are removed afterwards
    }

    /** Removes the files that the last snapshot has made obsolete. It must be complete. */
    public void removeObsolete(Pace pace) {
        Disk disk = directory.disk();
        try {
            disk.deleteAll(LogFile.list(disk, directory.path())
                    .stream()
                    .filter(file -> SnapshotDirectory.journalNumber(file).getAsLong() < afterCut.file())
                    .filter(file -> !Files.isDirectory(file))
                    .toList(), pace);
        } catch (IOException e) {
            LOG.warn("Old journal files could not be removed from {}", directory.path(), e);
        }
    }
}
