package io.kay.internal.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.internal.memory.IdLimits;
import io.kay.remote.ClaimedDomain;

/**
 * The file {@value #NAME} in a snapshot directory: how far any process may have given out ids, whatever became of its
 * snapshots. It has room for two records, written alternately, so that a torn one leaves the other intact.
 *
 * <pre>
 *  0 long  {@link #MAGIC}
 *  8 int   {@link #VERSION}
 * 12 int   CRC32C of the record, with zero in this field
 * 16 long  number of the record
 * 24 long  number of processes that may have given out ids
 * 32 int   number of actor types, for each
 *      int   number
 *      int   slots
 *      int   versions
 * </pre>
 *
 * <p>An entry with a negative number belongs to a type with generated keys. The number is the hash code of the type's
 * name with the sign bit set, and the two other ints are the halves of its highest spent key. Releases that do not know
 * such entries keep them unchanged.
 */
public final class IdFile implements IdLimits {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    /** The name of the file. */
    public static final String NAME = "ids";
    static final long MAGIC = ByteBuffer.wrap("kay  ids".getBytes(StandardCharsets.US_ASCII)).getLong();
    static final int VERSION = 1;

    private static final FileFormat FORMAT = new FileFormat("ids", VERSION);
    private static final int VERSION_AT = 8;
    private static final int CRC_AT = 12;
    private static final int COUNT_AT = 32;
    private static final int TYPES_AT = 36;
    private static final int TYPE_BYTES = 3 * Integer.BYTES;
    private static final int GUESSED_SLOTS = 1 << 10;
    /** Room for the maximum number of types. */
    private static final int RECORD_BYTES = 16 << 10;
    /** Delay after a failure before the disk is tried again; otherwise every range of slots would try. */
    private static final long RETRY_NANOS = 1_000_000_000;

    private final SnapshotDirectory directory;
    private final Optional<Contents> before;
    private long number;
    private long starts;
    private final Map<Integer, Noted> notes = new TreeMap<>();
    /** Volatile: written under this, read without waiting for a write. */
    private volatile boolean failing;
    private long failedAt;

    /**
     * How far ids of one actor type may have been given out.
     *
     * @param slots number of slots, starting with 0
     * @param versions of each slot since the first snapshot
     */
    public record Noted(int slots, int versions) {

        /** No ids have been given out. */
        public static final Noted NOTHING = new Noted(0, 1);

        private Noted and(int moreSlots, int moreVersions) {
            return new Noted(Math.max(slots, moreSlots), Math.max(versions, moreVersions));
        }

        private long asKey() {
            return (long) slots << Integer.SIZE | Integer.toUnsignedLong(versions);
        }
    }

    /**
     * What earlier processes noted.
     *
     * @param starts number of earlier processes
     * @param types by number
     * @param whole whether this is certainly the last thing they noted
     */
    public record Contents(long starts, Map<Integer, Noted> types, boolean whole) {}

    private record Entry(long number, Contents contents) {}

    private IdFile(SnapshotDirectory directory, @Nullable Entry newest, boolean whole) {
        this.directory = directory;
        if (newest == null) {
            before = whole ? Optional.empty() : Optional.of(new Contents(0, Map.of(), false));
            starts = 1;
        } else {
            before = Optional.of(new Contents(newest.contents.starts, newest.contents.types, whole));
            number = newest.number;
            starts = newest.contents.starts + 1;
            notes.putAll(newest.contents.types);
        }
    }

    /**
     * Opens the file and reads its contents.
     *
     * @throws SnapshotException if it cannot be read, or has a newer format
     */
    public static IdFile open(SnapshotDirectory directory) {
        Path file = directory.path().resolve(NAME);
        byte[] bytes;
        try {
            bytes = directory.disk().readAll(file);
        } catch (NoSuchFileException e) {
            return new IdFile(directory, null, true);
        } catch (IOException e) {
            throw new SnapshotException("The file " + file.toAbsolutePath() + " cannot be read: " + FileProblems.of(e),
                    e);
        }
        requireKnownFormat(file, bytes);
        Entry first = record(bytes, 0);
        Entry second = record(bytes, RECORD_BYTES);
        boolean whole = bytes.length == 2 * RECORD_BYTES && (first != null || isZero(bytes, 0))
                && (second != null || isZero(bytes, RECORD_BYTES)) && (first != null || second != null);
        if (!whole) {
            LOG.warn("{} is damaged: to be safe, many unused ids are skipped", file);
        }
        return new IdFile(directory, second == null || (first != null && first.number > second.number) ? first : second,
                whole);
    }

    /**
     * Checks the versions of both records: a newer process may have written only one.
     *
     * @throws SnapshotException if one has a newer format
     */
    public static void requireKnownFormat(Path file, byte[] bytes) {
        requireKnownFormat(file, bytes, 0);
        requireKnownFormat(file, bytes, RECORD_BYTES);
    }

    private static void requireKnownFormat(Path file, byte[] bytes, int from) {
        ByteBuffer view = ByteBuffer.wrap(bytes);
        if (from + CRC_AT <= bytes.length && view.getLong(from) == MAGIC) {
            int version = view.getInt(from + VERSION_AT);
            if (FORMAT.isNewer(version, known -> isIntactAs(known, bytes, from))) {
                throw new SnapshotException(FORMAT.refusal(file, version));
            }
        }
    }

    /** The content of a file that has this record from a remote store. */
    public static byte[] withRecord(byte[] record) {
        return ByteBuffer.allocate(2 * RECORD_BYTES).put(0, record).put(RECORD_BYTES, record).array();
    }

    private static boolean isIntactAs(int version, byte[] bytes, int from) {
        byte[] copy = bytes.clone();
        ByteBuffer.wrap(copy).putInt(from + VERSION_AT, version);
        return record(copy, from) != null;
    }

    private static boolean isZero(byte[] bytes, int from) {
        for (int i = from; i < from + RECORD_BYTES; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable Entry record(byte[] bytes, int from) {
        if (from + RECORD_BYTES > bytes.length) {
            return null;
        }
        ByteBuffer record = ByteBuffer.wrap(bytes, from, RECORD_BYTES).slice();
        int count = record.getInt(COUNT_AT);
        if (record.getLong(0) != MAGIC || !FORMAT.reads(record.getInt(VERSION_AT)) || count < 0
                || count > Id.MAX_TYPE || record.getInt(CRC_AT) != crc(record, count)) {
            return null;
        }
        Map<Integer, Noted> types = new TreeMap<>();
        record.position(TYPES_AT);
        for (int i = 0; i < count; i++) {
            types.put(record.getInt(), new Noted(record.getInt(), record.getInt()));
        }
        return new Entry(record.getLong(16), new Contents(record.getLong(24), types, true));
    }

    private static int crc(ByteBuffer record, int count) {
        return Checksum.of(record.slice(0, CRC_AT),
                record.slice(CRC_AT + Integer.BYTES, TYPES_AT + count * TYPE_BYTES - CRC_AT - Integer.BYTES));
    }

    /** What earlier processes noted; empty if there is no file. */
    public Optional<Contents> before() {
        return before;
    }

    /** How many slots of a type earlier processes may have given out; a high guess if the file is damaged. */
    public int slotsBefore(int type) {
        return before
                .map(noted -> noted.types.getOrDefault(type, Noted.NOTHING).slots + (noted.whole ? 0 : GUESSED_SLOTS))
                .orElse(0);
    }

    /** The highest key that earlier processes may have given to an instance of a type; empty if they have noted none. */
    public OptionalLong keysBefore(String type) {
        Noted halves = before.map(noted -> noted.types.get(entryOfKeys(type))).orElse(null);
        return halves == null ? OptionalLong.empty() : OptionalLong.of(halves.asKey());
    }

    /** Notes that instances of a type may get keys up to a number. Not durable until {@link #save}. */
    public synchronized void noteKeys(String type, long highest) {
        if (notes.size() < Id.MAX_TYPE || notes.containsKey(entryOfKeys(type))) { // a longer record counts as damaged
            notes.merge(entryOfKeys(type), new Noted((int) (highest >>> Integer.SIZE), (int) highest),
                    (old, added) -> old.asKey() > highest ? old : added);
        }
    }

    /** By name, because a type may get another number after a return to an older snapshot. */
    private static int entryOfKeys(String type) {
        return type.hashCode() | Integer.MIN_VALUE;
    }

    /**
     * Gives this process a higher number than another one, which the file may not know: it wrote a snapshot and died
     * before it made a note, or the file was lost. Call before anything is saved.
     */
    public synchronized void follow(long process) {
        starts = Math.max(starts, process + 1);
    }

    /** The number of this process among those that make notes. */
    public synchronized long starts() {
        return starts;
    }

    /** Whether the last {@link #save} is durable. If not, a crash may lose an id that no commit has, and repeat it. */
    public boolean isSaved() {
        ClaimedDomain claim = directory.claim();
        return claim == null ? !failing : claim.hasSavedIds();
    }

    @Override
    public synchronized void note(int type, int slots, int versions) {
        notes.merge(type, new Noted(slots, versions), (old, added) -> old.and(added.slots, added.versions));
    }

    @Override
    @SuppressWarnings("ByteBufferBackingArray") // a record fills its array
    public synchronized boolean save() {
        ClaimedDomain claim = directory.claim();
        if (claim != null) { // it is durable before any later commit
            number++;
            claim.saveIds(encode().array());
            return true;
        }
        if (failing && System.nanoTime() - failedAt < RETRY_NANOS) {
            return false;
        }
        try {
            directory.look();
            write();
            failing = false;
            return true;
        } catch (IOException | SnapshotException e) {
            if (!failing) {
                LOG.error(
                        "{} cannot be written: {}. The system keeps running, but if it ends without another snapshot,"
                                + " ids issued from now on may be issued again",
                        directory.path().resolve(NAME),
                        FileProblems.of(e), e);
            }
            failing = true;
            failedAt = System.nanoTime();
            return false;
        }
    }

    private void write() throws IOException {
        number++;
        ByteBuffer record = encode();
        Disk disk = directory.disk();
        Path file = directory.path().resolve(NAME);
        Disk.uninterrupted(() -> {
            if (!exists(disk, file)) {
                create(disk, file);
            }
            try (FileChannel channel = disk.open(file, StandardOpenOption.WRITE)) {
                disk.write(channel, record.rewind(), (number & 1) * RECORD_BYTES);
                disk.force(channel);
            }
            return file;
        });
    }

    private static boolean exists(Disk disk, Path file) throws IOException {
        try {
            return disk.attributes(file).size() == 2 * RECORD_BYTES;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Creates the file at its full size, so that a disk that fills up later does not matter. */
    private void create(Disk disk, Path file) throws IOException {
        Path unfinished = file.resolveSibling(NAME + SnapshotDirectory.HALF);
        disk.deleteIfExists(unfinished);
        try (FileChannel channel = disk.create(unfinished)) {
            disk.write(channel, ByteBuffer.allocate(2 * RECORD_BYTES));
            disk.force(channel);
        }
        disk.move(unfinished, file);
        disk.syncDirectory(directory.path());
    }

    private ByteBuffer encode() {
        ByteBuffer record = ByteBuffer.allocate(TYPES_AT + notes.size() * TYPE_BYTES);
        record.putLong(MAGIC).putInt(VERSION).putInt(0).putLong(number).putLong(starts).putInt(notes.size());
        notes.forEach((type, noted) -> record.putInt(type).putInt(noted.slots).putInt(noted.versions));
        record.putInt(CRC_AT, crc(record, notes.size()));
        return record;
    }
}
