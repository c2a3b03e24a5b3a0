package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import io.kay.cluster.ClusterEntry.Abort;
import io.kay.cluster.ClusterEntry.Join;
import io.kay.cluster.ClusterEntry.Leave;
import io.kay.cluster.ClusterEntry.Lost;
import io.kay.cluster.ClusterEntry.Move;
import io.kay.cluster.ClusterEntry.Moved;
import io.kay.cluster.ClusterEntry.Remove;
import io.kay.cluster.ClusterEntry.Restore;
import io.kay.cluster.ClusterEntry.Restored;
import io.kay.cluster.ClusterEntry.Up;
import io.kay.cluster.ClusterTable.Outcome;
import io.kay.internal.link.stream.Location;
import io.kay.internal.route.GuestIncarnations;

class ClusterTableTest {

    private static final AgreedNumbers NAMES =
            new AgreedNumbers(Map.of("Bus", AgreedNumbers.ANY, "Car", AgreedNumbers.ANY), Map.of());

    private ClusterTable table = ClusterTable.EMPTY;

    private static Join join(String machine, long incarnation, AgreedNumbers numbers, int domain) {
        return new Join(machine, incarnation, "127.0.0.1", 7400, List.of("a", "b"), numbers, domain, 4);
    }

    private static Join empty(String machine, long incarnation) {
        return join(machine, incarnation, NAMES, ClusterEntry.NO_DOMAIN);
    }

    private void apply(ClusterEntry... entries) {
        for (ClusterEntry entry : entries) {
            Outcome outcome = table.apply(entry);
            assertThat(outcome.refusal()).isEmpty();
            table = outcome.table();
        }
    }

    private String refusal(ClusterEntry entry) {
        Outcome outcome = table.apply(entry);
        assertThat(outcome.table()).isSameAs(table);
        assertThat(outcome.accepted()).isFalse();
        return outcome.refusal();
    }

    private ClusterDomain domain(int number) {
        return table.domains().get(number);
    }

    @Test
    void theFirstMachineNumbersTheTypesByNameAndGetsTheFirstDomain() {
        apply(empty("a", 1));

        assertThat(table.numbers().types()).isEqualTo(Map.of("Bus", 1, "Car", 2));
        assertThat(domain(0)).isEqualTo(ClusterDomain.first(0, "a", 1));
        assertThat(table.machines().get("a").voter()).isTrue();
    }

    @Test
    void theFirstMachineBringsTheNumbersOfItsDirectory() {
        apply(join("a", 1, new AgreedNumbers(Map.of("Car", 7), Map.of("Listener", 1)), 12), empty("b", 2));

        assertThat(table.numbers()).isEqualTo(new AgreedNumbers(Map.of("Car", 7, "Bus", 2), Map.of("Listener", 1)));
        assertThat(domain(12).incarnation()).isEqualTo(5);
        assertThat(domain(0).owner()).isEqualTo("b");
    }

    @Test
    void aDirectoryWithOtherNumbersIsRefused() {
        apply(empty("a", 1));

        assertThat(refusal(join("b", 2, new AgreedNumbers(Map.of("Car", 5), Map.of()), -1))).isEqualTo(
                "b cannot join: its directory has number 5 for the actor type Car, but the cluster has 2."
                        + " Start it with an empty directory");
        assertThat(refusal(join("b", 2, new AgreedNumbers(Map.of(), Map.of("Listener", 1)), -1)))
                .contains("number 1 for the trait Listener, but the cluster uses 1 for another one");
    }

    @Test
    void aNameThatIsTakenIsRefusedUntilItsMachineIsRemoved() {
        apply(empty("a", 1));

        assertThat(refusal(empty("a", 2))).isEqualTo("The name a is taken by the machine at 127.0.0.1:7400."
                + " Give this machine another name, or wait until the other one has left");

        apply(new Remove("a", 1, false), empty("a", 2));
    }

    @Test
    void aMachineWithOtherVotersIsRefused() {
        apply(empty("a", 1));

        assertThat(refusal(new Join("c", 1, "127.0.0.1", 7400, List.of("c"), NAMES, -1, 0)))
                .endsWith("Give all machines the same voters");
    }

    @Test
    void aMachineThatComesBackWithItsDirectoryGetsItsDomainBack() {
        apply(empty("a", 1), empty("b", 2), new Remove("a", 1, false));
        assertThat(domain(0).location()).isEqualTo(new Location("", 1, 1));

        apply(join("a", 3, NAMES, 0));
        assertThat(domain(0).location()).isEqualTo(new Location("a", 2, 2));

        apply(new Leave("a", 3), new Remove("a", 3, true), join("a", 4, NAMES, 0));
        assertThat(domain(0).location()).as("nothing was lost").isEqualTo(new Location("a", 3, 2));
    }

    @Test
    void aMachineThatComesBackWithoutItsDirectoryGetsANewDomain() {
        apply(empty("a", 1), empty("b", 2), new Remove("a", 1, true), empty("a", 3));

        assertThat(domain(0).state()).isEqualTo(ClusterDomain.State.LOST);
        assertThat(domain(2).owner()).isEqualTo("a");
        assertThat(table.topology().domains()).containsOnlyKeys(1, 2);

        apply(new Remove("a", 3, true));
        assertThat(refusal(join("a", 4, NAMES, 0))).contains("given up", "Start the machine with an empty directory");
    }

    @Test
    void theDirectoryOfAnotherMachineIsRefused() {
        apply(empty("a", 1));

        assertThat(refusal(join("b", 2, NAMES, 0))).isEqualTo("The directory of b has domain 0, which belongs to a."
                + " Start the machine with its own or an empty directory");
        assertThat(refusal(join("b", 2, NAMES, 8192))).contains("use 0 to 8191");
    }

    @Test
    void onlyTheNewOwnerEndsAMove() {
        apply(empty("a", 1), empty("b", 2), new Up("b", 2), new Move(0, 1, "b", false));
        assertThat(domain(0).location()).isEqualTo(new Location("a", 1, 1));
        assertThat(refusal(new Moved(0, 1, "a"))).contains("was not given to a");

        apply(new Moved(0, 1, "b"));
        assertThat(domain(0).location()).isEqualTo(new Location("b", 2, 1));
        apply(new Moved(0, 1, "b"));
        assertThat(domain(0).epoch()).as("a repeated entry changes nothing").isEqualTo(2);
        assertThat(refusal(new Move(0, 1, "a", false))).contains("its epoch is 2, not 1");
        assertThat(domain(0).home()).isEqualTo("a");
        apply(new Up("a", 1), new Move(1, 1, "a", true));
        assertThat(domain(1).home()).isEqualTo("a");
    }

    @Test
    void domainsThatJoinBeforeAnyMachineIsUpShareTheKeysAndLaterOnesTakeSomeOver() {
        apply(empty("a", 1), empty("b", 2));
        assertThat(table.keyShares()).isEmpty();
        apply(new Up("b", 2), empty("c", 3), new Up("a", 1), empty("d", 4), new Up("c", 3), new Up("d", 4));
        assertThat(table.keyShares()).isEqualTo(List.of(List.of(0, 1), List.of(2), List.of(3)));

        apply(new Remove("a", 1, true), new Lost(0, 1));

        assertThat(table.keyShares()).isEqualTo(List.of(List.of(1), List.of(2), List.of(3)));
    }

    @Test
    void aDomainThatCameWithStateHasTheKeysBeforeNewOnes() {
        apply(empty("a", 1), join("b", 2, AgreedNumbers.NONE, 12), new Up("a", 1));

        assertThat(table.keyShares()).isEqualTo(List.of(List.of(12), List.of(0)));
    }

    @Test
    void aMoveToAMachineThatDiesIsWithdrawn() {
        apply(empty("a", 1), empty("b", 2), new Up("b", 2), new Move(0, 1, "b", false), new Remove("b", 2, false));

        assertThat(domain(0)).isEqualTo(ClusterDomain.first(0, "a", 1).sharingKeysSince(1));
        assertThat(refusal(new Moved(0, 1, "b"))).contains("was not given to b");
        assertThat(refusal(new Move(0, 1, "b", false))).contains("does not belong to the cluster");
    }

    @Test
    void aDomainOfADeadMachineIsRestoredInANewIncarnation() {
        apply(empty("a", 1), empty("b", 2), new Up("b", 2), new Remove("a", 1, false), new Restore(0, 1, "b"));
        assertThat(domain(0).location()).isEqualTo(new Location("", 1, 1));
        apply(new Abort(0, 1));
        assertThat(domain(0).state()).isEqualTo(ClusterDomain.State.CRASHED);
        assertThat(table.machines().get("b").unfit()).containsExactly(0);

        apply(new Restore(0, 1, "b"), new Restored(0, 1, "b"));

        assertThat(domain(0).location()).isEqualTo(new Location("b", 2, 2));
        assertThat(refusal(new Lost(0, 2))).contains("cannot be given up: it is RUNNING");
    }

    @Test
    void aDomainThatRunsElsewhereWaitsForAMoveWhenItsHomeComesBack() {
        apply(empty("a", 1), empty("b", 2), new Up("b", 2), new Move(0, 1, "b", false), new Moved(0, 1, "b"),
                new Remove("a", 1, true), join("a", 3, NAMES, 0));
        assertThat(domain(0).owner()).isEqualTo("b");

        apply(new Remove("b", 2, true), new Remove("a", 3, true), join("a", 4, NAMES, 0));
        assertThat(domain(0).isVacant()).as("the state of a is older than that of b").isTrue();
    }

    @Test
    void linksSeeIpAddressesResolvedAndHostNamesUnresolved() {
        apply(empty("a", 1), new Join("b", 2, "b.example", 7400, List.of("a", "b"), NAMES, -1, 0));

        assertThat(table.topology().machines()).extracting(machine -> machine.address())
                .containsExactly(new InetSocketAddress("127.0.0.1", 7400),
                        InetSocketAddress.createUnresolved("b.example", 7400));
    }

    @Test
    void whenAllNumbersOfDomainsAreUsedAnEmptyMachineIsRefused() {
        SortedMap<Integer, ClusterDomain> domains = new TreeMap<>();
        for (int i = 0; i <= ClusterDomain.MAX_NUMBER; i++) {
            domains.put(i, ClusterDomain.first(i, "a", 1).vacant(true));
        }
        table = new ClusterTable(1, List.of("a", "b"), new TreeMap<>(), domains, AgreedNumbers.NONE,
                ClusterSnapshots.NONE);

        assertThat(refusal(empty("a", -1))).contains("has used all 8192 numbers of domains");
        apply(join("a", -1, NAMES, ClusterDomain.MAX_NUMBER));
    }

    @Test
    void domainsThatExistAtTheSameTimeGivePagesDifferentIds() {
        apply(empty("a", 1), empty("b", 2));
        for (int start = 2; start < GuestIncarnations.DOMAINS; start++) {
            apply(new Remove("b", start, false), empty("b", start + 1));
        }
        assertThat(domain(63).owner()).isEqualTo("b");

        apply(new Remove("b", GuestIncarnations.DOMAINS, false), empty("b", -1));

        assertThat(table.domains()).containsKey(65).doesNotContainKey(64);
        assertThat(refusal(join("c", 1, NAMES, 64)))
                .isEqualTo("The directory of c has domain 64, which would give pages"
                        + " of browsers the same ids as domain 0. Start a with an empty directory first, so that it gets another"
                        + " domain");
    }

    @Test
    void aClusterHasALimitedNumberOfDomains() {
        for (int i = 0; i < GuestIncarnations.DOMAINS; i++) {
            apply(empty("m" + i, 1));
        }

        assertThat(refusal(empty("a", 1)))
                .isEqualTo("The cluster has 64 domains, as many as it can have at a time. Run fewer machines");
    }

    @Test
    void theDomainsOfAMachineThatKeepsNoStateEndWithItAndNeverMove() {
        apply(join("a", 1, NAMES, ClusterEntry.NO_STATE), empty("b", 2), new Up("a", 1), new Up("b", 2));

        assertThat(refusal(new Move(0, 1, "b", true))).isEqualTo("Domain 0 cannot move: a keeps no state");
        assertThat(refusal(new Move(1, 1, "a", true))).isEqualTo("a cannot take a domain: it keeps no state");

        apply(new Remove("a", 1, false));
        assertThat(domain(0).state()).isEqualTo(ClusterDomain.State.LOST);
        assertThat(table.topology().domains()).containsOnlyKeys(1);
    }
}
