package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.cluster.MembershipOracle.Milestone;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/**
 * Seeded runs of a cluster's life keep each {@link MembershipOracle.Invariant}.
 *
 * <p>Three to five machines run on one thread, and a seed chooses their settings and ten events: stops, moves, drains,
 * removals, giving up, changes of voters, kills, power cuts, freezes, full disks, missing volumes, emptied Raft logs,
 * partitions, and lost, repeated or late messages.
 *
 * <p>{@code Membership}, MicroRaft and its store, the table, {@code DomainHost}, and the labels and checks of
 * directories are real. The network and its failure detection, engines, locks, and the waits of {@code ClusterMember}
 * and {@code HostDriver} are modelled. Left out are cluster snapshots and rollbacks, migration, older backups, machines
 * without state, and failover without shared storage.
 */
@Slow
class MembershipRunsTest {

    private static final int SEEDS = 25;
    /** Any change of the product changes all runs, and so the seed that first reaches a rare milestone. */
    private static final int MOST_SEEDS = 300;

    @Test
    void newSeedsAndThoseThatOnceFailedKeepAllPromises() {
        Seeds.of(MembershipRunsTest.class, 1, 1)
                .forEach(seed -> assertThat(MembershipRun.of(seed).violation()).isEmpty());
    }

    @Test
    void theFirstSeedsKeepAllPromisesAndReachEachMilestone() throws IOException {
        Set<Milestone> reached = EnumSet.noneOf(Milestone.class);

        for (long seed = 0; seed < (reached.size() < Milestone.values().length ? MOST_SEEDS : SEEDS); seed++) {
            MembershipRun run = MembershipRun.of(seed);
            assertThat(run.violation()).as("-Dtest.seed=%d", seed).isEmpty();
            reached.addAll(run.milestones());
        }

        assertThat(reached).containsExactly(Milestone.values());
    }

    @Test
    void theSameSeedGivesTheSameRun() throws IOException {
        MembershipRun first = MembershipRun.of(1);

        assertThat(MembershipRun.of(2).trace()).isNotEqualTo(first.trace());
        assertThat(MembershipRun.of(1).trace()).containsExactlyElementsOf(first.trace());
    }
}
