package io.kay.internal.storage.start;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.storage.file.FileProblems;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.migration.Losses;
import io.kay.internal.storage.migration.Obstacles.Discard;
import io.kay.internal.storage.migration.Rollout;
import io.kay.internal.storage.migration.StoredCalls;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.storage.remote.StateCopies;
import io.kay.remote.ClaimedDomain;

/**
 * Answers for what one start drops of the stored state: it refuses, or reports the loss and keeps a copy. One thread.
 *
 * <p>A version that has removed a field looks just like one from before it was added, or one that has renamed it. So
 * only what the settings name is dropped.
 */
public final class Upgrade {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    private final UpgradeSettings settings;
    private final Persistence found;
    private final TimeSource time;
    private @Nullable CopyRetention retention;

    /** The upgrade of the state that was found. */
    public Upgrade(UpgradeSettings settings, Persistence found, TimeSource time) {
        this.settings = settings;
        this.found = found;
        this.time = time;
    }

    /**
     * Refuses the start with all obstacles that it has found, if there are any.
     *
     * @param messages through which the start has read
     * @throws SnapshotException also if it would lose anything that the settings do not name
     */
    public void requireNoObstacle(StoredMessages messages) {
        Losses losses = messages.losses();
        losses.requireSameRequestIds(settings.discardFields());
        losses.requireUnambiguous(settings.discardFields());
        losses.requireNamed(settings.discardFields(), found.settings().discardTypes());
        if (settings.inCluster() && !losses.obstacles().isEmpty()) {
            messages.noteRemovedClasses();
        }
        losses.obstacles()
                .requireNone(Map.of(Discard.FIELDS, settings.discardFields(), Discard.TYPES,
                        found.settings().discardTypes(), Discard.MESSAGES, found.settings().discardMessages()),
                        settings.inCluster());
    }

    /**
     * Logs the report. Call it when all that is stored has been converted in memory, and before any file changes.
     *
     * @param messages through which the start has read
     * @param findings the report so far
     * @return the whole report, with the lines on messages and on dropped values
     * @throws SnapshotException if there is an obstacle, or the copy cannot be made
     */
    public List<String> accept(StoredMessages messages, List<String> findings) {
        requireNoObstacle(messages);
        Losses losses = messages.losses();
        List<String> report = new ArrayList<>(
                losses.completed(Stream.concat(findings.stream(), messages.report().stream()).toList()));
        SnapshotReader newest = found.newest();
        // A dry run hands its report to its caller. A start on a remote store makes one too, and must not report twice.
        if (settings.dryRun()) {
            if (newest != null && (settings.inCluster() || StoredCalls.isOfCluster(newest))) {
                report.addAll(Rollout.of(newest, messages));
            }
            return report;
        }
        ClaimedDomain claim = found.directory().claim();
        StateCopies remote = claim == null ? null : claim.copies();
        retention = new CopyRetention(remote != null ? remote : new DirectoryCopies(found.directory()), settings.keep(),
                time);
        String fate = losses.isEmpty() ? "" : keep(retention);
        String source = newest == null ? ""
                : "Snapshot " + newest.manifest().name() + " of domain " + newest.manifest().domain() + ": ";
        report.forEach(line -> LOG.atLevel(losses.isWarning(line) ? Level.WARN : Level.INFO).log("{}{}", source, line));
        if (!fate.isEmpty()) {
            LOG.warn("This start drops or migrates stored values. {}", fate);
        }
        return report;
    }

    private String keep(CopyRetention copies) {
        if (settings.keep().isZero()) {
            return "No copy of the state from before is kept, as kay.snapshot.keep-before-upgrade is 0";
        }
        try {
            String place = copies.keep(found.directory().newest().orElse(null), files());
            return "The state from before is kept for " + shown(settings.keep())
                    + " (kay.snapshot.keep-before-upgrade) in " + place;
        } catch (IOException e) {
            throw unkept(FileProblems.of(e), e);
        } catch (SnapshotException e) {
            throw unkept(e.getMessage(), e);
        }
    }

    /** Lists the files to copy. The file of ids is left out, so that a rollback gives no id out twice. */
    private List<Path> files() throws IOException {
        return DomainFiles.files(found)
                .stream()
                .filter(file -> !file.endsWith(IdFile.NAME) && !file.endsWith(SnapshotDirectory.PINNED))
                .toList();
    }

    private static SnapshotException unkept(@Nullable String reason, Exception cause) {
        return new SnapshotException("This version drops stored values, but the state from before cannot be kept: "
                + reason + ". The state is unchanged. Mend that, or set kay.snapshot.keep-before-upgrade=0 (builder:"
                + " keepBeforeUpgrade) to upgrade without a way back", cause);
    }

    private static String shown(Duration time) {
        return time.equals(Duration.ofDays(time.toDays())) ? time.toDays() + "d"
                : time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    /** Knows when the copies are to be deleted; null for a dry run. Call it after {@link #accept}. */
    public @Nullable CopyRetention retention() {
        return retention;
    }
}
