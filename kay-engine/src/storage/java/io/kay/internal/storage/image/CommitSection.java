package io.kay.internal.storage.image;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.CommitPart;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.storage.file.CommitLog;
import io.kay.internal.storage.file.CommitLogReader;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.file.StoredSection;

/**
 * The section by which a snapshot leads to the commits after it.
 *
 * <pre>
 * run (8) | first file (8) | whether it exists (1) | the sections of all {@link CommitPart.Base}s
 * </pre>
 */
public final class CommitSection {

    private static final String SECTION = "commits";
    private static final int START_BYTES = 2 * Long.BYTES + 1;
    private static final int MOST_ON_HEAP = 1 << 20;

    private CommitSection() {}

    public static void write(SnapshotWriter writer, CommitLog.Start start, List<CommitPart.Base> bases) {
        try (CommitOutput out = CommitOutput.ofSnapshot()) {
            out.writeLong(start.run());
            out.writeLong(start.file());
            out.write(start.exists() ? 1 : 0);
            bases.forEach(base -> base.write(out));
            writer.section(SECTION, out.finish());
        }
    }

    /** Reads the base of a snapshot, if it has one, and the log after it. */
    public static void read(@Nullable SnapshotReader snapshot, CommitLogReader log) {
        ByteBuffer in = snapshot == null ? ByteBuffer.allocate(0) : load(snapshot, SECTION, log.commits());
        if (in.hasRemaining()) {
            log.commits().add(in, START_BYTES, in.limit());
            Manifest.Thin thin = Objects.requireNonNull(snapshot).manifest().thin();
            if (thin == null) {
                log.read(start(in));
            } else {
                log.readThin(start(in), thin.commits(), thin.stores());
            }
        } else {
            log.read(null);
        }
    }

    /** The bytes of a section, none if there is no such section. Valid until the commits are closed. */
    static ByteBuffer load(SnapshotReader snapshot, String name, StoredCommits commits) {
        try (StoredSection section = snapshot.openSection(name)) {
            ByteBuffer bytes = section.size() <= MOST_ON_HEAP ? ByteBuffer.allocate((int) section.size())
                    : commits.allocate(section.size()).asByteBuffer();
            section.read(0, bytes);
            return bytes.flip();
        }
    }

    /** Where the log continues after a snapshot that was taken with commits. */
    public static CommitLog.Start start(SnapshotReader snapshot) {
        try (StoredSection section = snapshot.openSection(SECTION)) {
            ByteBuffer in = ByteBuffer.allocate(START_BYTES);
            section.read(0, in);
            return start(in.flip());
        }
    }

    private static CommitLog.Start start(ByteBuffer in) {
        return new CommitLog.Start(in.getLong(), in.getLong(), in.get() != 0);
    }
}
