package io.kay.storage.commit;

import java.util.ArrayList;
import java.util.List;

import io.kay.commit.CommitPart;
import io.kay.storage.image.CommitSection;
import io.kay.storage.log.CommitLog;
import io.kay.storage.snapshot.SnapshotWriter;

/** The commit at the cut of the snapshot that is being taken. Only the thread that takes it. */
final class SnapshotCommit {

    /** Where the log continues after the snapshot. */
    final CommitLog.Start start;
    final long number;
    private final List<CommitPart.Base> bases = new ArrayList<>();
    private boolean logged;
    private long written;
    private long position;

    SnapshotCommit(CommitLog.Start start, long number) {
        this.start = start;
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
    void logEndsAt(boolean logged, long written, long position) {
        this.logged = logged;
        this.written = written;
        this.position = position;
    }

    /** Whether the log has it. If not, it is durable only with the snapshot. */
    boolean isLogged() {
        return logged;
    }

    /** Bytes that the run had logged by then. */
    long written() {
        return written;
    }

    /** The position of the snapshot in the log of a remote store. */
    long position() {
        return position;
    }

    void write(SnapshotWriter writer) {
        CommitSection.write(writer, start, bases);
    }

    void release() {
        bases.forEach(CommitPart.Base::release);
    }
}
