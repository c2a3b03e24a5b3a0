package io.kay.cluster.hosting;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.kay.DirectoryInUseException;
import io.kay.cluster.ClusterEntry;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterException.Reason;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.table.DomainFolder;
import io.kay.internal.storage.start.StateLocation;

/**
 * Holds back the join of a machine that sees the state of a single system, until that state is a domain. It may have an
 * instance with any key, so only a new cluster takes it; and no file moves before the table has shown that the cluster
 * is new. A new table waits for all voters, so their order does not matter. One thread at a time.
 */
public final class SingleSystemImport {

    /** Changes nothing. Once it is applied, this machine has the current table. */
    private static final ClusterEntry NO_OP = new ClusterEntry.SnapshotFailed(0, "");

    private final SingleSystemState state;
    private final ClusterSettings settings;
    private boolean tableIsCurrent;
    private Duration waitedForLock = Duration.ZERO;

    /** @throws ClusterException if the directory shows by itself that no cluster can use it */
    public SingleSystemImport(SingleSystemState state, ClusterSettings settings) {
        this.state = state;
        this.settings = settings;
        Path root = state.root();
        List<Path> folders = StateLocation.domainFolders(root); // first: another machine may be moving the files
        if (!StateLocation.hasState(root)) {
            return;
        }
        if (!folders.isEmpty()) {
            throw new ClusterException(Reason.REFUSED, StateLocation.twoStates(root, folders), null);
        }
        LabelFile.read(root).ifPresent(label -> {
            throw new ClusterException(Reason.REFUSED, root + " has the files of domain " + label.number()
                    + ", which belong in a folder " + DomainFolder.name(label.number()) + " of kay.snapshot.directory."
                    + " Move them there, or set that property to the directory above", null);
        });
    }

    /**
     * Takes the next step. Call it for each attempt to join, after the previous entry was applied.
     *
     * @return what to propose instead of the machine's arrival; empty if it may arrive
     * @throws ClusterException if the cluster cannot take the state
     */
    public Optional<ClusterEntry> step(ClusterTable table) {
        Path source = state.find().orElse(null);
        if (source == null) {
            return Optional.empty();
        }
        if (!tableIsCurrent) {
            tableIsCurrent = true;
            return Optional.of(NO_OP);
        }
        if (!table.domains().isEmpty()) {
            requireOwnDomain(source, table);
            return Optional.empty();
        }
        // The cluster would not wait for another machine. On shared storage a voter does it.
        return settings.voters().contains(settings.machine()) && convert() ? Optional.empty() : Optional.of(NO_OP);
    }

    /** A folder of this machine that has only lost its label is for the table to judge. */
    private void requireOwnDomain(Path source, ClusterTable table) {
        if (source.equals(state.root()) || table.ownDomain(settings.machine())
                .filter(domain -> source.endsWith(DomainFolder.name(domain.number())))
                .isEmpty()) {
            throw new ClusterException(Reason.REFUSED, source + " has the state of a single system, but the cluster has"
                    + " begun without it, and their ids and keys would collide. Nothing was changed. To keep this state,"
                    + " begin a new cluster in which " + settings.machine() + " is a voter: with an empty"
                    + " kay.cluster.directory on all machines, and no other state. To join without it, set another"
                    + " kay.snapshot.directory", null);
        }
    }

    private boolean convert() {
        try {
            state.convert(settings.machine());
            return true;
        } catch (DirectoryInUseException e) {
            // Another machine needs the lock only for a few renames. The join timeout would not name the holder.
            waitedForLock = waitedForLock.plusMillis(ClusterMember.TICK_MILLIS);
            if (waitedForLock.compareTo(settings.joinTimeout().dividedBy(4)) > 0) {
                throw e;
            }
            return false;
        }
    }
}
