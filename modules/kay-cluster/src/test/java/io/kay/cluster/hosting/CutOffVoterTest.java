package io.kay.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.cluster.AgreedNumbers;
import io.kay.cluster.ClusterEntry;
import io.kay.cluster.ClusterTable;
import io.kay.link.LinkView;

/** Whether the machine a, which knows of no leader, leaves its traffic to the others. */
class CutOffVoterTest {

    private static final List<String> VOTERS = List.of("a", "b", "c");

    private ClusterTable table = ClusterTable.EMPTY;

    CutOffVoterTest() {
        for (String name : List.of("a", "b", "c", "follower")) {
            table = table.apply(new ClusterEntry.Join(name, 1, "127.0.0.1", 7400, VOTERS, AgreedNumbers.NONE,
                    ClusterEntry.NO_DOMAIN, 0)).table().apply(new ClusterEntry.Up(name, 1)).table();
        }
    }

    private Optional<String> withoutLinksTo(String... machines) {
        return MachineHost.whyCutOff(table, VOTERS,
                Stream.of(machines).map(name -> new LinkView(name, false, 0, 0, 0, 0, 0, 0, 0, 0, 0, "")).toList());
    }

    @Test
    void aMajorityThatItDoesNotReachMayGoOnWithoutIt() {
        assertThat(withoutLinksTo("b", "c")).get().asString().contains("b, c");
    }

    @Test
    void aMinorityCannot() {
        assertThat(withoutLinksTo("b", "follower")).isEmpty();
    }

    @Test
    void norCanVotersThatShutDown() {
        table = table.apply(new ClusterEntry.Leave("c", 1)).table();

        assertThat(withoutLinksTo("b", "c")).isEmpty();
    }
}
