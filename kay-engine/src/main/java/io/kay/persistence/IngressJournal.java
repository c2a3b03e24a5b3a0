package io.kay.persistence;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.JournalSettings;
import io.kay.JournalStatistics;
import io.kay.file.SnapshotDirectory;
import io.kay.journal.Journal;
import io.kay.journal.JournalContents;
import io.kay.journal.JournalTables;
import io.kay.journal.JournalTables.MessageSchema;
import io.kay.route.Registry;
import io.kay.route.TypeNumbers;
import io.kay.snapshot.SnapshotReader;
import io.kay.snapshot.SnapshotWriter;
import io.kay.turn.Partitions;

/**
 * Keeps the messages from outside between the snapshots of a system. Without a journal it only removes the journal
 * files of earlier processes once a snapshot contains them.
 */
public final class IngressJournal implements AtCut {

    private static final String SECTION = "journal";

    private final Partitions partitions;
    private final SnapshotDirectory directory;
    /** Volatile: cleared by the thread that starts a system with commits, read by any thread. */
    private volatile @Nullable Journal journal;
    private final RecordedTimes times;
    /** Only the thread that takes a snapshot, once the system is built. */
    private long unwritten;
    /** The journal file that continues after the snapshot being taken. Only the thread that takes it. */
    private long file;

    /**
     * Where the journal continues after a snapshot.
     *
     * @param file number of the first file after the snapshot
     * @param expected whether that file must exist
     */
    record Start(long file, boolean expected) {

        /** Without a snapshot: at the beginning. */
        static final Start FIRST = new Start(1, false);

        static Start of(SnapshotReader snapshot) {
            ByteBuffer section = ByteBuffer.wrap(snapshot.section(SECTION).orElseThrow());
            return new Start(section.getLong(), section.get() != 0);
        }
    }

    /**
     * Continues after the journal that was read, if settings are given.
     *
     * @param causes as for {@link Journal#begin}
     */
    public IngressJournal(String system, Partitions partitions, SnapshotDirectory directory,
            @Nullable JournalSettings settings, JournalContents before, RecordedTimes times, BooleanSupplier causes) {
        this.times = times;
        times.begin();
        this.partitions = partitions;
        this.directory = directory;
        this.unwritten = before.nextNumber();
        if (settings == null) {
            journal = null;
        } else {
            before.repair();
            journal = Journal.begin(directory, settings, tables(partitions.registry()), before, this::stateBytes,
                    causes, system + "-journal");
        }
    }

    private JournalTables tables(Registry all) {
        TreeMap<Integer, String> names = new TreeMap<>();
        all.types().forEach(type -> names.put(type.number(), type.name()));
        all.traits().forEach((name, number) -> names.put(number, name));
        for (TypeNumbers.Retired gone : all.retired()) {
            names.put(gone.number(), gone.name());
        }
        List<MessageSchema> messages = StoredMessages.entries(all.messages())
                .stream()
                .map(entry -> new MessageSchema(entry.className(), entry.schema()))
                .toList();
        return new JournalTables(all.domain(), names, messages, JournalTables.TIMED, times.started());
    }

    RecordedTimes times() {
        return times;
    }

    long stateBytes() {
        return partitions.registry().mailboxes().stream().mapToLong(mailbox -> mailbox.counters().storeBytes()).sum();
    }

    /** Without a journal, the next snapshot makes all files below this one obsolete. */
    public void skipTo(long number) {
        unwritten = Math.max(unwritten, number);
    }

    /** Whether messages from outside are kept. */
    public boolean isOn() {
        return journal != null;
    }

    /** Statistics, empty if messages are not kept. Any thread. */
    public Optional<JournalStatistics> statistics() {
        return Optional.ofNullable(journal).map(Journal::statistics);
    }

    /** The journal, null if there is none. */
    public @Nullable Journal journal() {
        return journal;
    }

    @Override
    public void prepare() {
        if (journal != null) {
            journal.prepareCut();
        }
    }

    @Override
    public void cut(long snapshot) {
        file = journal == null ? unwritten : journal.cut();
        times.cut();
    }

    /** Records in a snapshot where the journal continues after it. */
    void write(SnapshotWriter writer) {
        ByteBuffer section = ByteBuffer.allocate(Long.BYTES + 1);
        section.putLong(file).put((byte) (journal == null ? 0 : 1));
        writer.section(SECTION, section.array(), section.capacity());
        if (journal != null) {
            times.write(writer);
        }
    }

    @Override
    public void complete(long snapshot) {
        if (journal == null) {
            JournalContents.remove(directory, file);
        } else {
            journal.completed(file);
        }
    }

    /** Closes the journal that has served a system with commits until its start. */
    public void end() {
        close();
        journal = null;
    }

    public void close() {
        if (journal != null) {
            journal.close();
        }
    }

    /** By name, the numbers that actor types and traits had when the journal was written, as far as tables tell. */
    static Map<String, Integer> numbers(List<JournalTables> tables) {
        Map<String, Integer> numbers = new TreeMap<>();
        tables.forEach(table -> table.types().forEach((number, name) -> numbers.put(name, number)));
        return numbers;
    }
}
