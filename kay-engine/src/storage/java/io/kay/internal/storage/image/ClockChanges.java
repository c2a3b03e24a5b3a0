package io.kay.internal.storage.image;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.CommitPart;
import io.kay.internal.commit.Section;
import io.kay.internal.commit.StoredCommits;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.timer.ClockJumps;
import io.kay.internal.timer.Outages;
import io.kay.internal.timer.SystemTime;
import io.kay.internal.timer.Ticks;

/**
 * The part of a commit that has the uptime, followed by the jumps of the wall clock if these have changed. A
 * second section has the grace periods of idle expiry, also if they have changed. It comes last, as time alone is no
 * reason to write a commit.
 */
public final class ClockChanges implements CommitPart {

    private static final byte[] NOTHING = {};
    /** The key of the second section. */
    private static final int OUTAGES = 1;

    private final SystemTime time;
    private final Outages outages;
    private byte[] written = NOTHING;
    private byte[] writtenOutages = NOTHING;

    public ClockChanges(Ticks ticks) {
        this.time = ticks.time();
        this.outages = ticks.outages();
    }

    @Override
    public void write(CommitOutput out) {
        if (!out.isEmpty()) {
            out.section(Section.CLOCK, 0).writeLong(time.uptime());
            byte[] jumps = time.jumps().save(time.uptime());
            if (!Arrays.equals(jumps, written)) {
                out.write(jumps);
                written = jumps;
            }
            byte[] grace = outages.save();
            if (!Arrays.equals(grace, writtenOutages)) {
                out.section(Section.CLOCK, OUTAGES).write(grace);
                writtenOutages = grace;
            }
        }
    }

    @Override
    public void reset() {
        written = NOTHING;
        writtenOutages = NOTHING;
    }

    static void restore(StoredCommits commits, Ticks ticks) {
        commits.sections(Section.CLOCK, 0).forEach(section -> read(section, ticks.time()));
        commits.sections(Section.CLOCK, OUTAGES).forEach(ticks.outages()::restore);
    }

    /** When the last commit after a snapshot was made; empty if their format lacks the wall clock. */
    public static Optional<Instant> timeOfLast(SnapshotReader snapshot, StoredCommits commits) {
        List<ByteBuffer> sections = commits.sections(Section.CLOCK, 0);
        if (sections.isEmpty()) {
            return Optional.empty();
        }
        Stream<ByteBuffer> ofSnapshot = snapshot.section(Manifest.CLOCK).map(ByteBuffer::wrap).stream();
        return Stream.concat(sections.reversed().stream(), ofSnapshot)
                .filter(section -> section.remaining() > Long.BYTES)
                .findFirst()
                .flatMap(section -> ClockJumps.wallTime(section.position(Long.BYTES), sections.getLast().getLong()));
    }

    /** Reads the section of a commit, or that of a snapshot. */
    static void read(ByteBuffer section, SystemTime time) {
        time.reached(section.getLong());
        if (section.hasRemaining()) {
            time.jumps().restore(section);
        }
    }
}
