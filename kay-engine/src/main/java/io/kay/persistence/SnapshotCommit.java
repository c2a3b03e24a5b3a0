package io.kay.persistence;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.commit.CommitOutput;
import io.kay.commit.CommitPart;
import io.kay.journal.CommitLog;
import io.kay.journal.CommitLogReader;
import io.kay.snapshot.SnapshotReader;
import io.kay.snapshot.SnapshotWriter;

/**
 * The commit at the cut of one snapshot, and the section by which the snapshot leads to the commits after it. Only the
 * thread that takes the snapshot.
 *
 * <pre>
 * run (8) | first file (8) | whether it exists (1) | the sections of all {@link CommitPart.Base}s
 * </pre>
 */
final class SnapshotCommit {

    private static final String SECTION = "commits";
    private static final int START_BYTES = 2 * Long.BYTES + 1;
    private static final int MAX_BYTES = Integer.MAX_VALUE - 64;

    final List<CommitPart.Base> bases = new ArrayList<>();
    final CommitLog.Start start;
    long number;
    /** Whether the log has it. If not, it is durable only with the snapshot. */
    boolean logged;
    /** Bytes that the run had logged by then. */
    long written;
    /** Its place in the log of a remote store. */
    long position;

    SnapshotCommit(CommitLog.Start start) {
        this.start = start;
    }

    @SuppressWarnings("ByteBufferBackingArray") // an output begins where its array does
    void write(SnapshotWriter writer) {
        CommitOutput out = new CommitOutput(MAX_BYTES);
        out.writeLong(start.run());
        out.writeLong(start.file());
        out.write(start.exists() ? 1 : 0);
        bases.forEach(base -> base.write(out));
        ByteBuffer bytes = out.finish();
        writer.section(SECTION, bytes.array(), bytes.limit());
    }

    /** Reads the base of a snapshot, if it has one, and the log after it. */
    static void read(@Nullable SnapshotReader snapshot, CommitLogReader log) {
        byte[] section = snapshot == null ? null : snapshot.section(SECTION).orElse(null);
        if (section == null) {
            log.read(null);
        } else {
            ByteBuffer in = ByteBuffer.wrap(section);
            log.commits().add(in, START_BYTES, section.length);
            log.read(start(in));
        }
    }

    /** Where the log continues after a snapshot that was taken with commits. */
    static CommitLog.Start start(SnapshotReader snapshot) {
        return start(ByteBuffer.wrap(snapshot.section(SECTION).orElseThrow()));
    }

    private static CommitLog.Start start(ByteBuffer in) {
        return new CommitLog.Start(in.getLong(), in.getLong(), in.get() != 0);
    }
}
