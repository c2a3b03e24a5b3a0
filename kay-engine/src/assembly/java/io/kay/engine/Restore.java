package io.kay.engine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.SnapshotException;
import io.kay.internal.link.endpoint.Forwarding;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.former.replay.Events;
import io.kay.internal.storage.former.replay.JournalReplay;
import io.kay.internal.storage.former.replay.Pace;
import io.kay.internal.storage.image.Cut;
import io.kay.internal.storage.image.ForwardingSection;
import io.kay.internal.storage.image.IdReservations;
import io.kay.internal.storage.image.ImageReader;
import io.kay.internal.storage.image.ImageWriter;
import io.kay.internal.storage.image.LogPosition;
import io.kay.internal.storage.image.MemoryCheck;
import io.kay.internal.storage.image.RecordedTimes;
import io.kay.internal.storage.migration.MigrationHistory;
import io.kay.internal.storage.migration.Migrations;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.storage.mode.Volatile;
import io.kay.internal.storage.parking.Parked;
import io.kay.internal.storage.save.Snapshots;
import io.kay.internal.storage.start.Persistence;
import io.kay.internal.storage.start.Upgrade;
import io.kay.internal.storage.start.UpgradeSettings;
import io.kay.internal.turn.run.Partition;

/**
 * Restores the parts of a system from a directory while it is built, and makes its {@link StoredState}. The thread that
 * builds the system constructs this and calls {@link #finish}.
 */
final class Restore {

    private static final Logger LOG = LoggerFactory.getLogger("io.kay.engine.Engine");

    private final Assembly parts;
    private final Persistence found;
    private final RecordedTimes times;
    private final IdReservations ids;
    private final @Nullable ForwardingSection forwarding;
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

    /** Reads the snapshot, the commits after it and the journal. No file changes before all of them are accepted. */
    Restore(Assembly parts, Persistence found, StoredMessages messages) {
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
            Events events = new Events(parts.ingress, parts.partitions, parts.panics, parts.resolver,
                    times.beginning());
            if (found.needsReplay()) {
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
        position = new LogPosition(found.directory(),
                Math.max(found.journal().nextNumber(), found.log().unusedFile()));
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

    /** The state as it was found, ready to be started. */
    StoredState finish() {
        Snapshots snapshots = snapshots();
        snapshots.expire(upgrade.retention());
        StoredState stored = new StoredState(Optional.of(snapshots), found.restored(), report);
        stored.add(new Directory(parts, snapshots, found.newest(), busy, replay, found.needsReplay(),
                parts.durability instanceof Volatile));
        return stored;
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
        snapshots.atCut(position);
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
     * @param endsJournal whether there is such a replay
     * @param snapshotsAlone whether the system makes no commits
     */
    private record Directory(Assembly parts, Snapshots snapshots, @Nullable SnapshotReader newest,
            Collection<Partition> busy, JournalReplay unreplayed, boolean endsJournal, boolean snapshotsAlone)
            implements StoredState.Part {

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
                    if (journal.hasResolvedAll()) {
                        parts.registry.types().forEach(type -> type.journaled(false));
                    } else {
                        LOG.warn("An open panic of {} holds back messages whose own panics the journal has resolved."
                                + " Resolve it before the next stop, or they are handled again. Until the next start,"
                                + " each failure is a panic", parts.settings.name());
                    }
                    parts.ingress.publishAll();
                }
            } catch (ActorSystemStoppedException e) {
                LOG.info("{} is stopped while it replays the journal; the next start replays all of it",
                        parts.settings.name());
            }
        }

        /** Commits take this snapshot themselves, as their log begins with it. */
        @Override
        public void replayed() {
            if (endsJournal && snapshotsAlone) {
                snapshots.replaceJournal();
            }
        }

        @Override
        public void running() {
            snapshots.start(endsJournal ? null : newest); // that one was verified, and may be gone by now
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
}
