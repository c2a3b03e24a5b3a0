package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;

/** The life of an application on real processes, while clients pay by key. */
@Slow
class GrowAndShrinkIT {

    private static final long NUMBERS_OF_A_CLIENT = 1_000_000_000;
    private static final Duration POLL = Duration.ofMillis(500);

    private final Map<String, MemberProcess> machines = new TreeMap<>();
    /** The first number of each client that pays, by its machine. */
    private final Map<String, Long> paying = new TreeMap<>();
    /** The ranges that were acknowledged to the others, by their first number. */
    private final Map<Long, String> acknowledged = new TreeMap<>();
    private MemberProcesses processes;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        processes = new MemberProcesses(directory);
    }

    @AfterEach
    void killAll() {
        processes.close();
    }

    @Test
    void votersGoFromOneToThreeToFiveToThreeAndEachDepositCountsOnce() throws IOException, InterruptedException {
        start(List.of("a"), "a");
        start(List.of("a"), "b", "c");
        changeVoters("a b c");

        start(List.of("a", "b", "c"), "d", "e");
        changeVoters("a b c d e");

        kill("a"); // the failovers need the votes of d and e
        kill("b");
        awaitDeposits();
        start(List.of("a", "b", "c", "d", "e"), "b");
        changeVoters("c d e");
        rest("b");
        assertThat(machines.get("c").tell("drain a")).isEmpty();
        assertThat(machines.get("c").tell("drain b")).isEmpty();
        machines.get("b").terminate();
        machines.remove("b").awaitEnd();

        kill("c"); // two of five would be no majority
        awaitDeposits();
        rest("d");
        rest("e");

        assertEachDepositCountsOnce("d");
    }

    @Test
    void aKilledSystemContinuesAsAClusterAndAKilledClusterAsASystem() throws IOException {
        List<String> noCluster = List.of();
        for (List<String> voters : List.of(noCluster, List.of("a"), noCluster, List.of("a"))) {
            start(voters, "a");
            rest("a");
            assertEachDepositCountsOnce("a");
            machines.remove("a").kill();
        }
    }

    private void assertEachDepositCountsOnce(String asked) {
        String expected = String.join(" ", acknowledged.values());
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(POLL)
                .untilAsserted(() -> assertThat(machines.get(asked).tell("deposits")).isEqualTo(expected));
    }

    private void start(List<String> voters, String... names) throws IOException {
        for (String name : names) {
            machines.put(name, processes.startPassbooks(name, voters));
        }
        for (String name : names) {
            paying.put(name, (paying.size() + acknowledged.size()) * NUMBERS_OF_A_CLIENT);
            machines.get(name).tell("pay " + paying.get(name));
        }
        awaitDeposits();
    }

    private void changeVoters(String names) {
        assertThat(machines.get("c").tell("change-voters " + names)).isEmpty();
        machines.values()
                .forEach(machine -> await().atMost(Passbooks.TIMEOUT)
                        .pollInterval(POLL)
                        .until(() -> machine.tell("voters"), names::equals));
        awaitDeposits();
    }

    private void awaitDeposits() {
        Map<String, Long> before = new TreeMap<>();
        paying.keySet().forEach(name -> before.put(name, count(name, "acknowledged")));
        before.forEach((name, then) -> await().atMost(Passbooks.TIMEOUT)
                .pollInterval(POLL)
                .until(() -> count(name, "acknowledged") > then + 50));
    }

    private long count(String machine, String command) {
        return Long.parseLong(machines.get(machine).tell(command));
    }

    private void rest(String machine) {
        long first = paying.remove(machine);
        acknowledged.put(first, first + "-" + (first + count(machine, "rest") - 1));
    }

    /** Its own client rests first, so that no deposit is in doubt. Those of the others go on. */
    private void kill(String machine) {
        rest(machine);
        machines.remove(machine).kill();
    }
}
