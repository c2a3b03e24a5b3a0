package io.kay.image;

import java.nio.ByteBuffer;
import java.util.Arrays;

import io.kay.commit.CommitOutput;
import io.kay.commit.CommitPart;
import io.kay.commit.Section;
import io.kay.commit.StoredCommits;
import io.kay.timer.SystemTime;

/**
 * The part of a commit that has the uptime, followed by the jumps of the wall clock if these have changed. It comes
 * last, as time alone is no reason to write a commit.
 */
public final class ClockChanges implements CommitPart {

    private static final byte[] NOTHING = {};

    private final SystemTime time;
    private byte[] written = NOTHING;

    public ClockChanges(SystemTime time) {
        this.time = time;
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
        }
    }

    @Override
    public void reset() {
        written = NOTHING;
    }

    static void restore(StoredCommits commits, SystemTime time) {
        commits.sections(Section.CLOCK, 0).forEach(section -> read(section, time));
    }

    /** Reads the section of a commit, or that of a snapshot. */
    static void read(ByteBuffer section, SystemTime time) {
        time.reached(section.getLong());
        if (section.hasRemaining()) {
            time.jumps().restore(section);
        }
    }
}
