package io.kay.internal.storage.save;

import java.util.ArrayList;
import java.util.List;

import io.kay.internal.commit.CommitPart;
import io.kay.internal.storage.file.CommitLog;
import io.kay.internal.storage.file.LogSize;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.image.CommitSection;

/** The commit at the cut of the snapshot that is being taken. Only the thread that takes it. */
final class SnapshotCommit {

    /** Where the log continues after the snapshot. */
    final CommitLog.Start start;
    final long number;
    /** Whether the snapshot is thin, so that the log before it must stay. */
    final boolean thin;
    private final List<CommitPart.Base> bases = new ArrayList<>();
    private boolean logged;
    private LogSize before = LogSize.EMPTY;
    private long position;

    SnapshotCommit(CommitLog.Start start, long number, boolean thin) {
        this.start = start;
        this.thin = thin;
        this.number = number;
    }

    /** At the cut: takes from each part what the commits after the snapshot build on. */
    void gatherBases(List<CommitPart> parts) {
        for (CommitPart part : parts) {
            CommitPart.Base base = part.base();
            if (base != null) {
                bases.add(base);
            }
        }
    }

    /** Notes how far the log has come with this commit. */
    void logEndsAt(boolean logged, LogSize before, long position) {
        this.logged = logged;
        this.before = before;
        this.position = position;
    }

    /** Whether the log has it. If not, it is durable only with the snapshot. */
    boolean isLogged() {
        return logged;
    }

    /** The log up to this commit. */
    LogSize before() {
        return before;
    }

    /** The position of the snapshot in the log of a remote store. */
    long position() {
        return position;
    }

    void write(SnapshotWriter writer) {
        // A log belongs to a thin snapshot even if no commit will follow it.
        CommitSection.write(writer, thin ? new CommitLog.Start(start.run(), start.file(), true) : start, bases);
    }

    void release() {
        bases.forEach(CommitPart.Base::release);
    }
}
