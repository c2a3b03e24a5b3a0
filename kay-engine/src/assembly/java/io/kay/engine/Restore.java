package io.kay.engine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.JournalStatistics;
import io.kay.SnapshotException;
import io.kay.door.Ingress;
import io.kay.durability.JournalClock;
import io.kay.durability.JournalToCommits;
import io.kay.durability.Journaled;
import io.kay.journal.Journal;
import io.kay.journal.replay.Events;
import io.kay.journal.replay.IngressJournal;
import io.kay.journal.replay.JournalReplay;
import io.kay.journal.replay.Pace;
import io.kay.link.endpoint.Forwarding;
import io.kay.parking.run.Parked;
import io.kay.persistence.Snapshots;
import io.kay.storage.image.AtCut;
import io.kay.storage.image.Cut;
import io.kay.storage.image.ForwardingSection;
import io.kay.storage.image.IdReservations;
import io.kay.storage.image.ImageReader;
import io.kay.storage.image.ImageWriter;
import io.kay.storage.image.LogPosition;
import io.kay.storage.image.MemoryCheck;
import io.kay.storage.image.RecordedTimes;
import io.kay.storage.migration.MigrationHistory;
import io.kay.storage.migration.Migrations;
import io.kay.storage.migration.StoredMessages;
import io.kay.storage.snapshot.Manifest;
import io.kay.storage.snapshot.SnapshotReader;
import io.kay.storage.start.Persistence;
import io.kay.storage.start.Upgrade;
import io.kay.storage.start.UpgradeSettings;
import io.kay.store.InstanceStore;
import io.kay.turn.run.Partition;

/**
 * Restores the parts of a system from a directory while it is built, and makes its {@link StoredState}. The thread that
 * builds the system constructs this, begins a journal if there is to be one, and calls {@link #finish}.
 */
final class Restore {

    private static final Logger LOG = LoggerFactory.getLogger("io.kay.engine.Engine");

    private final Assembly parts;
    private final Persistence found;
    private final RecordedTimes times;
    private final IdReservations ids;
    private final @Nullable ForwardingSection forwarding;
    private final Events events;
    private final JournalReplay replay;
    private final Upgrade upgrade;
    private final MigrationHistory history;
    private final List<String> examples;
    private final LogPosition position;
    /** What the first snapshot may build on. Null if it must be a full one, as when it is to erase dropped values. */
    private final @Nullable Manifest base;
    /** The restored partitions that have work to do. */
    private final Collection<Partition> busy;
    private final List<String> report = new ArrayList<>();
    private final List<AtCut> atCut = new ArrayList<>();
    private final List<StoredState.Part> begun = new ArrayList<>();

    /**
     * Reads the snapshot, the commits after it and the journal. No file changes before all of them are accepted.
     *
     * @param recordedTime whether handlers begin with the times that a journal records
     */
    Restore(Assembly parts, Persistence found, StoredMessages messages, boolean recordedTime) {
        this.parts = parts;
        this.found = found;
        SnapshotReader newest = found.newest();
        times = new RecordedTimes(parts.partitions, newest, found.journal());
        if (found.needsReplay()) {
            Migrations.requireNone(parts.dependencies.keySet());
        }
        UpgradeSettings wanted = parts.settings.upgrade();
        upgrade = new Upgrade(wanted, found, parts.execution);
        history = new MigrationHistory(parts.registry, newest);
        Migrations migrations = new Migrations(history,
                new Migrations.Settings(wanted.discardFields(), wanted.reruns()),
                messages.losses(), parts.dependencies, parts.execution);
        ImageReader reader = newest == null ? null
                : new ImageReader(parts.routing, parts.partitions, parts.ingress, parts.execution, parts.storage,
                        parts.settings.memory().chunkBytes(), newest, found.commits(), messages, migrations,
                        found.settings().discardTypes(), this::watch, parts::transactions);
        Optional<String> memoryWarning = Optional.empty();
        try {
            if (newest != null && reader != null) {
                memoryWarning = new MemoryCheck(parts.storage, parts.partitions, newest.manifest()).restore(reader);
            }
            ids = new IdReservations(parts.registry, found.ids(), newest, !found.journal().isEmpty());
            if (reader != null) {
                reader.correctIds();
                parts.parking.restored();
            }
            Forwarding forwarded = parts.endpoint == null ? null : parts.endpoint.forwarding();
            forwarding = forwarded == null ? null : new ForwardingSection(parts.registry, forwarded);
            if (forwarding != null) {
                forwarding.restore(newest, found.journal());
                forwarding.apply(found.commits());
            }
            events = new Events(parts.ingress, parts.partitions, parts.panics, parts.resolver, times.beginning());
            if (recordedTime) {
                parts.storage.pages().forbid();
                events.connect();
                times.restore();
            }
            replay = new JournalReplay(parts.ingress, events, ids, parts.streams, forwarded, found, messages);
        } catch (SnapshotException last) { // the start cannot go on, so it names what it has found until here
            messages.losses().obstacles().add(last);
            upgrade.requireNoObstacle(messages);
            throw last;
        }
        examples = wanted.dryRun() ? migrations.examples() : List.of();
        List<String> findings = new ArrayList<>(reader == null ? List.of() : reader.report());
        findings.remove(Parked.NAME + ": 0 instances unchanged"); // a type that the application does not know
        memoryWarning.map(messages.losses()::warnOf).ifPresent(findings::add);
        report.addAll(upgrade.accept(messages, findings));
        base = newest != null && messages.losses().isEmpty() && !found.needsReplay() ? newest.manifest() : null;
        if (found.log().count() > 0) {
            report.add(found.log().count() + " commits after the snapshot were applied");
        }
        times.begin();
        position = new LogPosition(found.directory(), Math.max(found.journal().nextNumber(), found.log().unusedFile()));
        atCut.add(position);
        busy = reader == null ? List.of() : reader.busy();
    }

    /** Some migrated instances before and after, if this is a dry run. */
    List<String> examples() {
        return examples;
    }

    /** A thin snapshot must know whether the rest of the restore changes a store. */
    private void watch(InstanceStore store) {
        if (found.directory().claim() != null) {
            store.track(parts.tracking);
        }
    }

    /** Continues the journal that was read, for the whole run. */
    void beginJournal(Journaled durability) {
        IngressJournal journal = begin(durability);
        atCut.add(journal);
        begun.add(new RunningJournal(journal.journal()));
    }

    /** Continues it only until the start, which precedes each snapshot. */
    void beginJournal(Journaled durability, JournalToCommits handover) {
        Ingress ingress = parts.ingress;
        Events recorded = events;
        begun.add(new EndingJournal(begin(durability).journal(), closing -> ingress.whileNobodyAppends(() -> {
            closing.run();
            recorded.endRecording();
            handover.endJournal();
        })));
    }

    private IngressJournal begin(Journaled durability) {
        JournalClock clock = new JournalClock(parts.execution, times::now, parts.outputs, parts.workers::isIdle);
        IngressJournal journal = new IngressJournal(parts.settings.name(), parts.registry, found.directory(),
                durability.settings(), found.journal(), position, times.started(), clock::beginsStage);
        events.beginRecording(durability.begin(parts.ingress, journal.journal(), clock));
        if (parts.endpoint != null) {
            parts.endpoint.forwarding().successors().useJournal();
        }
        return journal;
    }

    /** The state as it was found, ready to be started. */
    StoredState finish() {
        boolean complete = false;
        try {
            Snapshots snapshots = snapshots();
            snapshots.expire(upgrade.retention());
            StoredState stored = new StoredState(Optional.of(snapshots), found.restored(), report);
            begun.forEach(stored::add);
            stored.add(new Directory(parts, snapshots, found.newest(), busy, replay,
                    found.needsReplay() && !(parts.durability instanceof Journaled)));
            complete = true;
            return stored;
        } finally {
            if (!complete) { // a journal's thread would go on creating files in a directory that others may open
                begun.forEach(part -> part.close((_, action) -> action.run()));
            }
        }
    }

    private Snapshots snapshots() {
        ImageWriter.Sections sections = new ImageWriter.Sections(parts.settings.name(), parts.registry, parts.blocks,
                position, times, ids, forwarding, history);
        Cut cut = new Cut(parts.routing, parts.partitions, parts.workers, parts.ingress, parts.timers, parts.panics,
                parts.endpoint, parts.streams);
        Snapshots snapshots = new Snapshots(
                new Snapshots.Services(parts.lifeCycle, parts.execution, parts.execution, cut, parts.partitions,
                        parts.storage, parts.timers, parts.panics, parts.callbacks, sections),
                found.settings(), found.directory(), found.restored().orElse(null));
        if (base != null) {
            snapshots.buildOn(base);
        }
        atCut.forEach(snapshots::atCut);
        snapshots.atCut(times);
        snapshots.atCut(ids);
        if (forwarding != null) {
            snapshots.atCut(forwarding);
        }
        return snapshots;
    }

    /**
     * The snapshots of a directory, and the replay of what its journal contains.
     *
     * @param endsJournal whether there is such a replay, after which the system runs without a journal
     */
    private record Directory(Assembly parts, Snapshots snapshots, @Nullable SnapshotReader newest,
            Collection<Partition> busy, JournalReplay unreplayed, boolean endsJournal) implements StoredState.Part {

        @Override
        public void prepare() {
            unreplayed.prepare();
        }

        @Override
        public void replay() {
            busy.forEach(partition -> partition.mailbox().schedule(parts.execution.nanoTime()));
            try (JournalReplay journal = unreplayed) {
                Pace pace = parts.drain().pace(parts.lifeCycle::accepting);
                journal.run(pace);
                if (endsJournal) {
                    var _ = pace.rest(); // the failure policies apply only to what the journal does not contain
                    parts.registry.types().forEach(type -> type.journaled(false));
                }
            } catch (ActorSystemStoppedException e) {
                LOG.info("{} is stopped while it replays the journal; the next start replays all of it",
                        parts.settings.name());
            }
        }

        @Override
        public void running() {
            snapshots.start(newest);
        }

        @Override
        public void stop(StoredState.Step step, boolean ran, ActorSystemStoppedException reason) {
            step.run("the last snapshot", () -> snapshots.stop(ran, parts.workers::relieveExited));
        }

        @Override
        public void close(StoredState.Step step) {
            step.run("closing what was not replayed", unreplayed::close);
            step.run("unlocking the directory", snapshots::close);
        }
    }

    private record RunningJournal(Journal files) implements StoredState.Part {

        @Override
        public void close(StoredState.Step step) {
            step.run("closing the journal", files::close);
        }

        @Override
        public Optional<JournalStatistics> journal() {
            return Optional.of(files.statistics());
        }
    }

    /** A journal that commits take over from at the start. */
    private static final class EndingJournal implements StoredState.Part {

        /** Runs the closing of the journal, and has commits acknowledge from then on. */
        private final Consumer<Runnable> handOver;
        /** Volatile: emptied by the thread that starts the system, read by any thread. */
        private volatile Optional<Journal> files;

        EndingJournal(Journal files, Consumer<Runnable> handOver) {
            this.files = Optional.of(files);
            this.handOver = handOver;
        }

        @Override
        public void prepare() {
            handOver.accept(this::end);
        }

        @Override
        public void close(StoredState.Step step) {
            step.run("closing the journal", this::end);
        }

        private void end() {
            files.ifPresent(Journal::close);
            files = Optional.empty();
        }

        @Override
        public Optional<JournalStatistics> journal() {
            return files.map(Journal::statistics);
        }
    }
}
