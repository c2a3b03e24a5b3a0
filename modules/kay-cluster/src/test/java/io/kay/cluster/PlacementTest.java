package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.kay.cluster.ClusterEntry.Abort;
import io.kay.cluster.ClusterEntry.Join;
import io.kay.cluster.ClusterEntry.Leave;
import io.kay.cluster.ClusterEntry.Move;
import io.kay.cluster.ClusterEntry.Moved;
import io.kay.cluster.ClusterEntry.Remove;
import io.kay.cluster.ClusterEntry.Restore;
import io.kay.cluster.ClusterEntry.Restored;
import io.kay.cluster.ClusterEntry.Up;
import io.kay.fixtures.Seeds;

class PlacementTest {

    private ClusterTable table = ClusterTable.EMPTY;

    private void apply(ClusterEntry entry) {
        table = table.apply(entry).table();
    }

    private void join(String machine, int domain) {
        apply(new Join(machine, 1, "127.0.0.1", 7400, RandomEntries.VOTERS, AgreedNumbers.NONE, domain, 0));
        apply(new Up(machine, 1));
    }

    private void join(String... machines) {
        for (String machine : machines) {
            join(machine, ClusterEntry.NO_DOMAIN);
        }
    }

    /** Does what the machines would do, until nothing is left to change. */
    private int settle() {
        int steps = 0;
        for (List<ClusterEntry> changes = Placement.changes(table); !changes.isEmpty();
                changes = Placement.changes(table)) {
            for (ClusterEntry change : changes) {
                apply(change);
                apply(switch (change) {
                    case Move move -> new Moved(move.domain(), move.epoch(), move.to());
                    case Restore restore -> new Restored(restore.domain(), restore.epoch(), restore.to());
                    default -> throw new AssertionError(change);
                });
                steps++;
            }
            assertThat(steps).isLessThan(100);
        }
        return steps;
    }

    @Test
    void machinesWithOneDomainEachKeepThem() {
        join("a", "b", "c");

        assertThat(Placement.changes(table)).isEmpty();
    }

    @Test
    void domainsOfDeadMachinesAreSharedOutAndComeHomeOneByOne() {
        join("a", "b", "c", "d", "e");
        apply(new Remove("d", 1, false));
        apply(new Remove("e", 1, false));

        assertThat(Placement.changes(table)).containsExactly(new Restore(3, 1, "a"), new Restore(4, 1, "b"));
        settle();
        join("d", 3);

        assertThat(Placement.changes(table)).containsExactly(new Move(3, 2, "d", false));
        apply(new Move(3, 2, "d", false));
        assertThat(Placement.changes(table)).isEmpty();
    }

    @Test
    void aMachineThatCouldNotResumeADomainGetsItAgainOnlyIfThereIsNoOther() {
        join("a", "b", "c");
        apply(new Remove("c", 1, true));
        assertThat(Placement.changes(table)).containsExactly(new Restore(2, 1, "a"));

        apply(new Restore(2, 1, "a"));
        apply(new Abort(2, 1));
        assertThat(Placement.changes(table)).containsExactly(new Restore(2, 1, "b"));

        apply(new Restore(2, 1, "b"));
        apply(new Abort(2, 1));
        assertThat(Placement.changes(table)).containsExactly(new Restore(2, 1, "a"));
    }

    @Test
    void aDomainDoesNotReturnToAHomeThatCouldNotResumeIt() {
        join("a", "b");
        apply(new Move(0, 1, "b", true));
        apply(new Abort(0, 1));

        assertThat(Placement.changes(table)).isEmpty();
    }

    @Test
    void theDomainsOfALeavingMachineMoveAway() {
        join("a", "b");
        apply(new Leave("a", 1));

        assertThat(Placement.changes(table)).containsExactly(new Move(0, 1, "b", false));
    }

    @Test
    void whateverHappenedAllDomainsRunInTheEndAndTheLoadIsEven() {
        Seeds.of(PlacementTest.class, 5, 10).forEach(this::settleRandomTable);
    }

    private void settleRandomTable(long seed) {
        table = ClusterTable.EMPTY;
        RandomEntries entries = new RandomEntries(new Random(seed));
        for (int i = 0; i < 300; i++) {
            apply(entries.next(table));
        }
        table.machines().values().forEach(machine -> apply(new Remove(machine.name(), machine.incarnation(), false)));
        join("f", "g", "h");

        settle();

        assertThat(table.domains().values()).allMatch(
                domain -> domain.isRunning() || domain.state() == ClusterDomain.State.LOST);
        Map<String, Long> loads = new TreeMap<>(table.domains()
                .values()
                .stream()
                .filter(ClusterDomain::isRunning)
                .collect(Collectors.groupingBy(ClusterDomain::owner, Collectors.counting())));
        assertThat(loads).containsOnlyKeys("f", "g", "h");
        assertThat(loads.values().stream().mapToLong(Long::longValue).max().orElseThrow()
                - loads.values().stream().mapToLong(Long::longValue).min().orElseThrow()).isLessThanOrEqualTo(1);
        assertThat(settle()).isZero();
    }
}
