package io.kay.internal.storage.save;

import java.io.IOException;
import java.util.function.LongSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.internal.storage.file.LogSize;
import io.kay.internal.storage.file.SnapshotDirectory;

/** Says when the commit log needs a snapshot, so that its size and the time of a restart stay bounded. */
final class LogBudget {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);
    private static final long SMALLEST = 64 << 20;
    /** How often the budget fits into the largest log. Commits go on while a snapshot is written, or fails. */
    private static final int OVERDRAFT = 4;
    private static final long LOOK_EVERY = 256 << 10;

    private final SnapshotDirectory directory;
    private final LongSupplier stateBytes;
    /** Volatile: written under the lock of the commits, as all fields are, and read by any thread. */
    private volatile long written;
    private volatile LogSize kept = LogSize.EMPTY;
    private long looked;
    private volatile long budget = SMALLEST;
    private volatile long room = Long.MAX_VALUE;

    LogBudget(SnapshotDirectory directory, LongSupplier stateBytes) {
        this.directory = directory;
        this.stateBytes = stateBytes;
    }

    void add(int commit) {
        long all = written + commit;
        LogSize longer = kept.plusCommit(commit);
        written = all;
        kept = longer;
        if (all - looked >= LOOK_EVERY) {
            looked = all;
            look();
        }
    }

    /** On a small disk the log takes half of what a snapshot would leave, as only a snapshot can free it. */
    private void look() {
        long state = stateBytes.getAsLong();
        budget = Math.max(SMALLEST, state);
        try {
            room = Math.max(LOOK_EVERY, directory.disk().usableBytes(directory.path()) - state);
        } catch (IOException e) {
            LOG.debug("The free space cannot be read", e);
        }
    }

    /** This run continues the log of an earlier one. */
    void inherit(LogSize earlier) {
        kept = earlier;
        look();
    }

    /** A complete snapshot contains the beginning of the log. */
    void freed(LogSize beginning) {
        kept = kept.minus(beginning);
    }

    /** Size of all commits of this run. */
    long written() {
        return written;
    }

    /** The commits that a restart needs. */
    LogSize kept() {
        return kept;
    }

    boolean wantsSnapshot() {
        return kept.bytes() > Math.min(budget, room);
    }

    /** Whether a snapshot must hurry, so that the log exhausts neither its budget nor the disk. */
    boolean isRunningOut() {
        return kept.bytes() > Math.min(OVERDRAFT / 2 * budget, room);
    }

    /** Whether further commits must wait for a snapshot. */
    boolean isExhausted() {
        return kept.bytes() > OVERDRAFT * budget;
    }
}
