package io.kay.turn;

import io.kay.commit.CommitOutput;
import io.kay.commit.CommitPart;

/** Updates each {@link CommitMark} at a cut. It writes nothing, and must come before the parts that forget changes. */
public final class CommitMarks implements CommitPart {

    private final Partitions partitions;

    /** Has the marks of all partitions follow their turns. Before the first turn. */
    public CommitMarks(Partitions partitions) {
        this.partitions = partitions;
        partitions.all().forEach(partition -> partition.turn().mark().track());
    }

    @Override
    public void write(CommitOutput out) {
        reset();
    }

    @Override
    public void reset() {
        for (Partition partition : partitions.all()) {
            partition.turn().mark().cut(!partition.passes().underWay().isEmpty());
        }
    }
}
