package io.kay.internal.turn.run;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.CommitPart;

/** Updates each {@code CommitWatermark} at a cut. It writes nothing, and must come before the parts that forget changes. */
public final class CommitWatermarks implements CommitPart {

    private final Partitions partitions;

    /** Has the watermarks of all partitions follow their turns. Before the first turn. */
    public CommitWatermarks(Partitions partitions) {
        this.partitions = partitions;
        partitions.all().forEach(partition -> partition.turn().watermark().track());
    }

    @Override
    public void write(CommitOutput out) {
        reset();
    }

    @Override
    public void reset() {
        for (Partition partition : partitions.all()) {
            partition.turn().watermark().cut(!partition.passes().underWay().isEmpty());
        }
    }
}
