package io.kay.internal.storage.former;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.JournalException;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.LogFile;
import io.kay.internal.storage.file.SnapshotDirectory;

/**
 * The records in a directory's journal files that continue a snapshot, all of them checked. One thread at a time.
 *
 * <p>Records follow each other within a file and from file to file. The chain ends where writing stopped, or where a
 * crash of the process or the machine tore a record. A torn record was never acknowledged and is dropped. The end
 * counts as damage, and is refused, if there is proof that records after it were once on disk. A later mark is such
 * proof; in files that are never forced to disk, so is any later record.
 */
public final class JournalContents implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JournalContents.class);

    private final List<JournalReader> files;
    private final long nextNumber;

    /** Receives the records in order. */
    @FunctionalInterface
    public interface Visitor {

        /**
         * Receives the body of a record.
         *
         * @param tables what the numbers in records mean
         * @param stage whether it begins a stage: all that precede it were handled when it was written
         * @param bytes memory with the record
         * @param offset offset of its first byte
         * @param length number of bytes
         */
        void record(JournalTables tables, boolean stage, MemorySegment bytes, long offset, int length);
    }

    private JournalContents(List<JournalReader> files, long nextNumber) {
        this.files = files;
        this.nextNumber = nextNumber;
    }

    /**
     * {@return the contents of a directory}
     *
     * @param directory where the files are
     * @param from number of the file that continues the snapshot, 1 without a snapshot
     * @param expected whether such a file existed
     * @throws JournalException if a file is damaged, missing or unreadable, or has a newer format
     */
    public static JournalContents read(SnapshotDirectory directory, long from, boolean expected) {
        return read(directory.disk(), directory.path(), from, expected);
    }

    static JournalContents read(Disk disk, Path directory, long from, boolean expected) {
        List<JournalReader> files = new ArrayList<>();
        try {
            for (Path file : LogFile.list(disk, directory)) {
                long number = SnapshotDirectory.journalNumber(file).getAsLong();
                if (number >= from && !LogFile.hasCommits(file)) {
                    requireFile(file);
                    requireNext(directory, file, number, from + files.size());
                    files.add(JournalReader.open(disk, file, number));
                }
            }
            if (files.isEmpty() && expected) {
                LOG.warn("There is no journal file in {}, but the snapshot refers to {}: messages sent since"
                        + " the snapshot are lost", directory, SnapshotDirectory.journal(from));
            }
            return follow(directory, files, from);
        } catch (IOException e) {
            files.forEach(JournalReader::close);
            throw new JournalException("The journal in " + directory + " cannot be read: " + e, e);
        } catch (JournalException e) {
            files.forEach(JournalReader::close);
            throw e;
        }
    }

    /**
     * Checks the version of one file, and nothing else.
     *
     * @param file a journal file
     * @throws JournalException if it has a newer format
     */
    public static void requireKnownFormat(Path file) throws IOException {
        JournalReader.requireKnownFormat(file);
    }

    /** Numbers have no gaps, so a name taken by something else would be in the way later. */
    private static void requireFile(Path file) {
        if (Files.isDirectory(file)) {
            throw new JournalException(file + " is a directory with the name of a journal file; move it away");
        }
    }

    private static void requireNext(Path directory, Path file, long number, long expected) {
        if (number != expected) {
            throw JournalReader.damaged(directory.resolve(SnapshotDirectory.journal(expected)),
                    "it is missing, but " + file.getFileName() + " exists");
        }
    }

    /** Reads the records, checks what comes after them, and skips files without records. */
    private static JournalContents follow(Path directory, List<JournalReader> files, long from) {
        int last = 0;
        for (int i = 0; i < files.size(); i++) {
            if (i > 0 && !files.get(i).follows(files.get(i - 1))) {
                break;
            }
            files.get(i).readRecords();
            last = i;
        }
        if (files.isEmpty()) {
            return new JournalContents(files, from);
        }
        JournalReader end = files.get(last);
        if (last == files.size() - 1 && end.isFollowed()) {
            throw JournalReader.damaged(directory.resolve(SnapshotDirectory.journal(end.number() + 1)),
                    "it is missing, but " + end.path().getFileName() + " refers to it");
        }
        boolean torn = !end.isZeroBehind();
        boolean anyRecord = false;
        JournalPosition proof = JournalPosition.START;
        for (int i = 0; i < files.size(); i++) {
            anyRecord |= i >= last && files.get(i).searchRecords();
            proof = JournalPosition.max(proof, files.get(i).proof());
        }
        torn |= anyRecord;
        if (proof.compareTo(new JournalPosition(end.number(), end.end())) > 0
                || (anyRecord && !end.wasForced())) {
            throw end.damagedAtEnd();
        }
        long next = from + files.size();
        List<JournalReader> unread = files.subList(last + 1, files.size());
        unread.forEach(JournalReader::close);
        unread.clear();
        if (torn) {
            LOG.warn("{} ends with an incomplete record at byte {}; it was never acknowledged and is"
                    + " dropped", end.path(), end.end());
        }
        return new JournalContents(files, next);
    }

    /** {@return whether there are no records} */
    public boolean isEmpty() {
        return files.stream().allMatch(JournalReader::isEmpty);
    }

    /** {@return when the first system was built that recorded a time; empty if none has} */
    public Optional<Long> started() {
        return files.stream()
                .filter(file -> !file.isEmpty() && file.tables().version() >= JournalTables.TIMED)
                .map(file -> file.tables().started())
                .findFirst();
    }

    /** {@return what the numbers mean, for each file} */
    public List<JournalTables> tables() {
        return files.stream().map(JournalReader::tables).toList();
    }

    /**
     * {@return what the numbers mean, for each file of a directory that need not be open} Reads no records.
     *
     * @param directory where the files are
     * @param from number of the first file
     * @throws JournalException if a header is damaged or unreadable, or has a newer format
     */
    public static List<JournalTables> tables(Path directory, long from) {
        List<JournalTables> tables = new ArrayList<>();
        try {
            for (Path file : LogFile.list(Disk.REAL, directory)) {
                long number = SnapshotDirectory.journalNumber(file).getAsLong();
                if (number >= from && !LogFile.hasCommits(file)) {
                    try (JournalReader reader = JournalReader.open(Disk.REAL, file, number)) {
                        tables.add(reader.tables());
                    }
                }
            }
        } catch (IOException e) {
            throw new JournalException("The journal in " + directory + " cannot be read: " + e, e);
        }
        return tables;
    }

    /**
     * Passes all records to a visitor, in order.
     *
     * @param visitor receives each record
     */
    public void forEach(Visitor visitor) {
        files.forEach(file -> file.forEach(visitor));
    }

    /** {@return a number above those of all its files, also of those after a torn record, which must never be read} */
    public long nextNumber() {
        return nextNumber;
    }

    /** Releases the files. */
    @Override
    public void close() {
        files.forEach(JournalReader::close);
    }
}
