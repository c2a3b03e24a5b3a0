package io.kay.internal.storage.image;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.CommitPart;
import io.kay.internal.commit.Section;
import io.kay.internal.memory.Tombstones;
import io.kay.internal.memory.TrackingBudget;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/** The part of a commit that has the instances, timers and tombstones of all partitions. */
public final class StateChanges implements CommitPart {

    private final Partitions partitions;
    private final TrackingBudget budget;
    /** Whether the snapshot that the commits build on says that collections may have pages. */
    private boolean marked;

    public StateChanges(Partitions partitions, TrackingBudget budget) {
        this.budget = budget;
        this.partitions = partitions;
    }

    @Override
    public void write(CommitOutput out) {
        if (!marked && mayHavePages()) { // commits have no version that could say so
            throw new CommitOutput.TooLargeException("The first large collection needs a newer snapshot format");
        }
        for (Partition partition : partitions.all()) {
            int key = Section.key(partition.type().number(), partition.mailbox().index());
            partition.store().writeChanges(out, key);
            partitions.timers().of(partition.mailbox()).writeChanges(out, key);
            Tombstones tombstones = partition.requests().tombstones();
            if (tombstones != null) {
                tombstones.store()
                        .writeChanges(out,
                                Section.key(Tombstones.storedNumber(partition.type().number()),
                                        partition.mailbox().index()));
            }
        }
    }

    @Override
    public void reset() {
        marked = mayHavePages();
        for (Partition partition : partitions.all()) {
            partition.store().track(budget);
            partitions.timers().of(partition.mailbox()).track(budget);
            Tombstones tombstones = partition.requests().tombstones();
            if (tombstones != null) {
                tombstones.store().track(budget);
            }
        }
    }

    private boolean mayHavePages() {
        return !partitions.all().isEmpty() && partitions.all().getFirst().store().mayHavePages();
    }
}
