package io.kay.replay;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.JournalSettings;
import io.kay.JournalStatistics;
import io.kay.convert.StoredMessages;
import io.kay.file.SnapshotDirectory;
import io.kay.image.AtCut;
import io.kay.image.LogPosition;
import io.kay.journal.Journal;
import io.kay.journal.JournalContents;
import io.kay.journal.JournalTables;
import io.kay.journal.JournalTables.MessageSchema;
import io.kay.route.Registry;
import io.kay.route.TypeNumbers;

/** Keeps the messages from outside between the snapshots of a system, if it has a journal. */
public final class IngressJournal implements AtCut {

    private final LogPosition position;
    /** Volatile: cleared by the thread that starts a system with commits, read by any thread. */
    private volatile @Nullable Journal journal;

    /**
     * Continues after the journal that was read, if settings are given.
     *
     * @param causes as for {@link Journal#begin}
     */
    public IngressJournal(String system, Registry registry, SnapshotDirectory directory,
            @Nullable JournalSettings settings, JournalContents before, LogPosition position, long started,
            BooleanSupplier causes) {
        this.position = position;
        if (settings == null) {
            journal = null;
        } else {
            before.repair();
            journal = Journal.begin(directory, settings, tables(registry, started), before, registry::storeBytes,
                    causes, system + "-journal");
        }
    }

    private static JournalTables tables(Registry all, long started) {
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
        return new JournalTables(all.domain(), names, messages, JournalTables.TIMED, started);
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
        if (journal != null) {
            position.journalContinuesIn(journal.cut());
        }
    }

    @Override
    public void complete(long snapshot) {
        if (journal != null) {
            journal.completed(position.afterCut().file());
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
}
