package io.kay.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.engine.Execution;
import io.kay.internal.lifecycle.Clock;
import io.kay.internal.lifecycle.Debugger;
import io.kay.internal.reply.Results;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FileProblems;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.image.ImageWriter;
import io.kay.internal.storage.parking.ParkingLot;
import io.kay.internal.storage.parking.SetAside;
import io.kay.internal.storage.start.Persistence;
import io.kay.internal.storage.start.StartNote;
import io.kay.internal.storage.start.StoredBacklog;
import io.kay.internal.storage.start.StuckNote;
import io.kay.internal.storage.start.Watchdog;
import io.kay.internal.storage.start.WatchedCalls;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.internal.worker.Workers;
import io.kay.parking.ParkedMessage;

/**
 * Decides whether the calls of a system are watched: for {@code kay.failures.stuck}, or as its last starts have died
 * early. Reads the notes of the last process, and removes them once the stored messages are handled. The state is whole
 * without a note, so none ever fails a start.
 */
final class StuckSetup {

    private static final Logger LOG = LoggerFactory.getLogger(ParkedMessage.class);

    private static final String SETTING = "kay.failures.stuck (builder: stuck) is ";
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(365);
    /** A start records its calls after so many early deaths in a row. */
    private static final int DEATHS = 2;

    private final Settings settings;
    private final Execution execution;
    /** Null without storage, in a dry run and in a simulation. */
    private final @Nullable Persistence found;
    private final boolean halts;
    private final List<String> noted;
    /** Null unless this start may meet what has ended the last process. */
    private final @Nullable StartNote startNote;
    private final StartNote.Found last;
    private final List<WatchedCalls> watched = new ArrayList<>();

    static Duration checked(Duration limit) {
        if (!limit.isZero() && (limit.compareTo(SHORTEST) < 0 || limit.compareTo(LONGEST) > 0)) {
            throw new IllegalArgumentException(SETTING + limit + "; use 0 to switch it off, or a time such as 30s."
                    + " It must be at least one second and at most 365d");
        }
        return limit;
    }

    /** A simulation ignores the setting, as a test has the properties of the application without its storage. */
    static void requireCommits(Duration limit, boolean commits, Execution execution) {
        if (!limit.isZero() && !commits && !execution.isVirtual()) {
            throw new IllegalArgumentException(SETTING + limit + ", but commits are off. It halts the process, and only"
                    + " commits let the next start park the message and keep all else. Set kay.commits.enabled=true"
                    + " (builder: commits), or remove the setting");
        }
    }

    StuckSetup(Settings settings, Execution execution, @Nullable Persistence persistence) {
        this.settings = settings;
        this.execution = execution;
        this.found = execution.isVirtual() || settings.upgrade().dryRun() ? null : persistence;
        boolean isSet = found != null && !settings.failures().stuck().isZero();
        this.halts = isSet && !isDebugged();
        this.noted = found != null && isSet ? read(new StuckNote(found.directory())) : List.of();
        // The cache of a remote store does not outlast its process.
        StartNote note = found != null && found.directory().disk().equals(Disk.REAL) ? new StartNote(found.directory())
                : null;
        this.last = note == null ? StartNote.Found.NOTHING : read(note);
        this.startNote = last.deaths() > 0 || (found != null && hasUnfinishedWork(found)) ? note : null;
    }

    private static boolean isDebugged() {
        boolean debugged = Debugger.hasAgent();
        if (debugged) {
            LOG.warn("kay.failures.stuck does not halt this process: it has the agent of a debugger (jdwp), and a"
                    + " breakpoint looks like a stuck handler");
        }
        return debugged;
    }

    /** After a stop that has drained the inboxes and taken its snapshot, there is none. */
    private static boolean hasUnfinishedWork(Persistence found) {
        SnapshotReader newest = found.newest();
        return found.log().count() > 0 || !found.journal().isEmpty()
                || (newest != null && ImageWriter.hasUnread(newest.manifest()));
    }

    private static List<String> read(StuckNote note) {
        try {
            return note.exists() ? note.read() : List.of();
        } catch (IOException e) {
            LOG.warn("The note of stuck calls in {} is ignored: {}. If a call is stuck again, a new one is stored",
                    note,
                    FileProblems.of(e));
            return List.of();
        }
    }

    private static StartNote.Found read(StartNote note) {
        try {
            return note.read();
        } catch (IOException e) {
            LOG.debug("The note of the last start cannot be read", e);
            return StartNote.Found.NOTHING;
        }
    }

    /** The calls for which the last process has halted. */
    List<String> noted() {
        return noted;
    }

    /** A start that has recorded its calls and died in none has cleared the handlers, and the count begins again. */
    private boolean records() {
        return last.recorded() ? !last.running().isEmpty() : last.deaths() >= DEATHS;
    }

    /** The dispatcher to use for a partition: the given one, unless calls are watched. */
    Dispatcher watch(Partition partition, Dispatcher handlers) {
        if (!(halts || records()) || partition.type().definition().equals(ParkingLot.TYPE)) {
            return handlers;
        }
        WatchedCalls calls = new WatchedCalls(partition, handlers);
        watched.add(calls);
        return calls;
    }

    /** Empty if there is nothing to watch, and no note to write or remove. */
    Optional<StoredState.Part> part(Partitions partitions, Workers workers, Results results, SetAside setAside) {
        StuckNote note = found == null ? null : new StuckNote(found.directory());
        return note != null && (halts || startNote != null || note.exists())
                ? Optional.of(new Notes(note, partitions, workers, results, setAside))
                : Optional.empty();
    }

    /** The start hands it to its own thread, and the stop takes it back by ending that. */
    private final class Notes implements StoredState.Part {

        private final StuckNote stuckNote;
        private final Workers workers;
        private final Results results;
        private final SetAside setAside;
        private final StoredBacklog backlog;
        private @Nullable Watchdog watchdog;
        /** Volatile: written by the thread that starts the system, read by the clock's and the one that stops it. */
        private volatile @Nullable Clock clock;
        private volatile boolean running;
        private @Nullable CompletableFuture<?> committed;
        private boolean settled;

        Notes(StuckNote stuckNote, Partitions partitions, Workers workers, Results results, SetAside setAside) {
            this.results = results;
            this.stuckNote = stuckNote;
            this.workers = workers;
            this.setAside = setAside;
            this.backlog = new StoredBacklog(partitions.registry().mailboxes(), workers);
        }

        @Override
        public Runnable aroundStart(Runnable startWorkers) {
            return () -> {
                begin();
                startWorkers.run();
            };
        }

        private void begin() {
            reportLastProcess();
            if (startNote != null) {
                try {
                    startNote.write(last.recorded() && !records() ? 1 : Math.min(last.deaths(), DEATHS) + 1,
                            records() ? watched : List.of());
                } catch (IOException | RuntimeException e) {
                    LOG.debug("The note of this start cannot be written", e);
                }
            }
            watchdog = halts ? new Watchdog(settings.failures().stuck(), watched, workers, stuckNote, setAside) : null;
            Clock own = execution.watchClock(settings.name() + "-stuck");
            clock = own;
            if (own != null) {
                lookLater(own);
            }
        }

        private void reportLastProcess() {
            List<String> applied = setAside.noted();
            if (!applied.isEmpty()) {
                LOG.error(
                        "The last process halted, as the handlers of {} exceeded kay.failures.stuck. They are not called"
                                + " for these instances, and their messages are parked, until you retry one or restart. To set"
                                + " them aside for all instances, set kay.failures.park={}",
                        applied, classes(applied));
            } else if (!last.running().isEmpty()) {
                LOG.error(
                        "The last starts died early, the latest while it ran the handlers of {}. Nothing was set aside."
                                + " Unless something else has ended the process, start with kay.failures.park={}, or for all"
                                + " instances with kay.failures.park={}",
                        last.running(), String.join(",", last.running()),
                        classes(last.running()));
            } else if (records()) {
                LOG.warn("The last {} starts died before they had handled the stored messages. Until this one has, it"
                        + " records which handlers run. If it dies in one, the next start names it", DEATHS);
            }
            List<String> gone = noted.stream().filter(entry -> !applied.contains(entry)).toList();
            if (!gone.isEmpty()) {
                LOG.info("The note of stuck calls names {}, which no actor type handles; that is ignored", gone);
            }
        }

        private static String classes(List<String> entries) {
            return entries.stream()
                    .map(entry -> entry.replaceFirst("@.*", ""))
                    .distinct()
                    .collect(Collectors.joining(","));
        }

        @Override
        public void running() {
            running = true;
        }

        private void lookLater(Clock own) {
            try {
                var _ = own.after(Watchdog.INTERVAL_NANOS, () -> {
                    try {
                        look();
                    } catch (Throwable thrown) { // otherwise it would never look again
                        LOG.error("The search for stuck handlers failed", thrown);
                    }
                    if (halts || !settled) {
                        lookLater(own);
                    } else {
                        own.stop();
                    }
                });
            } catch (RejectedExecutionException e) {
                LOG.debug("The system has stopped", e);
            }
        }

        private void look() {
            if (watchdog != null) {
                watchdog.look();
            }
            if (running && !settled && backlog.isHandled() && isParkedDurably()) {
                settled = true;
                if (records()) {
                    watched.forEach(calls -> calls.stopRecording(!halts));
                    LOG.info("The stored messages are handled, so calls are not recorded any longer");
                }
                removeNotes(true);
            }
        }

        /** Until then a crash brings the messages back, and the next start needs the note again. */
        private boolean isParkedDurably() {
            if (noted.isEmpty()) {
                return true;
            }
            if (committed == null || committed.isCompletedExceptionally()) {
                committed = results.committed(true);
            }
            return committed.state() == Future.State.SUCCESS;
        }

        private void removeNotes(boolean alsoOfStuckCalls) {
            try {
                if (found != null && found.directory().isLost()) {
                    return; // they belong to the next owner
                }
                if (startNote != null) {
                    startNote.remove();
                }
                if (alsoOfStuckCalls && stuckNote.exists()) {
                    stuckNote.remove();
                }
            } catch (IOException | RuntimeException e) {
                LOG.warn("The notes of this start cannot be removed; the next start removes them: {}", e.toString());
            }
        }

        @Override
        public void stop(StoredState.Step step, boolean ran, ActorSystemStoppedException reason) {
            Clock own = clock;
            if (own != null) {
                own.stop();
                if (!settled) {
                    removeNotes(ran && !workers.isBusy());
                }
            }
        }
    }
}
