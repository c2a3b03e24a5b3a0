package io.kay.persistence;

import java.nio.ByteBuffer;
import java.util.List;

import io.kay.commit.CommitOutput;
import io.kay.commit.CommitPart;
import io.kay.commit.Section;
import io.kay.commit.StoredCommits;
import io.kay.timer.SystemTime;

/** The part of a commit that has the uptime. It comes last, as time alone is no reason to write a commit. */
public final class ClockChanges implements CommitPart {

    private final SystemTime time;

    public ClockChanges(SystemTime time) {
        this.time = time;
    }

    @Override
    public void write(CommitOutput out) {
        if (!out.isEmpty()) {
            out.section(Section.CLOCK, 0).writeLong(time.uptime());
        }
    }

    @Override
    public void reset() {
        // A snapshot has the uptime.
    }

    static void restore(StoredCommits commits, SystemTime time) {
        List<ByteBuffer> sections = commits.sections(Section.CLOCK, 0);
        if (!sections.isEmpty()) {
            time.reached(sections.getLast().getLong());
        }
    }
}
