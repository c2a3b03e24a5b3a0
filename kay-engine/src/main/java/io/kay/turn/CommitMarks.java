package io.kay.turn;

import org.jspecify.annotations.Nullable;

import io.kay.commit.CommitOutput;
import io.kay.commit.CommitPart;

/** Updates each {@link CommitMark} at a cut. It writes nothing, and must come before the parts that forget changes. */
public final class CommitMarks implements CommitPart {

    private final Partitions partitions;

    public CommitMarks(Partitions partitions) {
        this.partitions = partitions;
    }

    @Override
    public void write(CommitOutput out) {
        reset();
    }

    @Override
    public void reset() {
        for (Partition partition : partitions.all()) {
            partition.turn().mark().cut(!partition.passes().underWay().isEmpty());
            assumeAllUnread(partition);
        }
    }

    @Override
    public @Nullable Base base() {
        partitions.all().forEach(CommitMarks::assumeAllUnread);
        return null;
    }

    /** A part that leaves questions out corrects this. */
    private static void assumeAllUnread(Partition partition) {
        TurnState turn = partition.turn();
        turn.mark().unreadInCommit(turn.mailbox().user().messages() > 0 || turn.mailbox().essential().messages() > 0
                || !turn.user().isEmpty() || !turn.essential().isEmpty() || turn.deferred().count() > 0
                || partition.waitlist().count(false) > 0 || partition.waitlist().count(true) > 0);
    }
}
