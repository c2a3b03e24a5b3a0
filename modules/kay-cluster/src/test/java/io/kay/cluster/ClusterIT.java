package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;

/** Machines as processes, without TLS. */
@Slow
class ClusterIT {

    private final Map<String, MemberProcess> members = new HashMap<>();
    private MemberProcesses processes;

    @BeforeEach
    void startThreeMachinesTogether(@TempDir Path directory) throws IOException {
        processes = new MemberProcesses(directory);
        for (String name : MemberProcesses.VOTERS) {
            members.put(name, processes.start(name));
        }
    }

    @AfterEach
    void stop() {
        processes.close();
    }

    @Test
    void machinesAgreeOnWhoBelongsToTheClusterAndWhoRunsWhat() throws IOException {
        List<String> domains = members.values().stream().map(member -> member.awaitLine("JOINED")).toList();
        assertThat(domains).containsExactlyInAnyOrder("JOINED 0", "JOINED 1", "JOINED 2");
        members.values().forEach(member -> member.awaitUp("a", "b", "c"));

        MemberProcess fourth = processes.start("d");
        assertThat(fourth.awaitLine("JOINED")).isEqualTo("JOINED 3");
        members.values().forEach(member -> member.awaitUp("a", "b", "c", "d"));

        fourth.command("move 0 nowhere");
        assertThat(fourth.awaitLine("REFUSED")).isEqualTo(
                "REFUSED nowhere cannot take a domain: it does not belong to the cluster");
        fourth.command("move 0 d");
        fourth.awaitLine("DONE");

        fourth.command("leave");
        fourth.awaitLine("LEFT");
        fourth.awaitEnd();
        members.values().forEach(member -> member.awaitUp("a", "b", "c"));

        MemberProcess second = processes.start("a", processes.port("e"), 1);
        assertThat(second.awaitLine("FAILED")).isEqualTo("FAILED The cluster has a machine named a already."
                + " Give this machine another name, or stop the other one");
        assertThat(members.get("a").lines()).noneMatch(line -> line.startsWith("REMOVED"));
        assertThat(members.values()).allSatisfy(
                member -> assertThat(member.lines()).noneMatch(line -> line.startsWith("WARNING")));
    }

    @Test
    void killedMachinesAreRemovedWhetherTheyLedOrNotAndMayComeBack() throws IOException {
        String leader = members.get("a").awaitUp("a", "b", "c");
        String follower = leader.equals("c") ? "b" : "c";
        String other = leader.equals("a") ? "b" : "a";
        other = other.equals(follower) ? "c" : other;

        measure(follower + ", a follower,", members.get(follower), members.get(other), leader, other);
        members.put(follower, processes.start(follower));
        members.get(follower).awaitUp("a", "b", "c");
        members.get(other).awaitUp("a", "b", "c");

        measure(leader + ", the leader,", members.get(leader), members.get(other), follower, other);
        members.put(leader, processes.start(leader));
        members.get(leader).awaitUp("a", "b", "c");
    }

    private static void measure(String who, MemberProcess victim, MemberProcess witness, String one, String other) {
        long start = System.nanoTime();
        victim.kill();
        witness.awaitUp(one.compareTo(other) < 0 ? new String[] {one, other} : new String[] {other, one});
        System.out.println(who + " was removed after ms " + (System.nanoTime() - start) / 1_000_000);
    }
}
