package io.kay.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.kay.cluster.Consensus;

/** Voters come and go while the group runs. All times are virtual. */
class VoterChangesTest {

    @Test
    void votersGoFromOneToThreeToFiveToThreeUnderLoad() {
        VirtualGroup group = VirtualGroup.running("a", "bcde");
        int entries = 1;
        for (String voters : List.of("abc", "abcde", "cde", "abc", "e")) {
            group.wanted = voters;
            for (int round = 0; round < 100; round++) {
                String name = VirtualGroup.names("abcde").get(round % 5);
                assertThat(group.commit(name, voters + round)).isEqualTo(String.valueOf(++entries));
                group.run(40);
            }
            assertThat(group.all()).allMatch(machine -> machine.raft.voters().equals(VirtualGroup.names(voters)));

            String minority = voters.substring(0, voters.length() / 2);
            group.kill("abcde");
            group.start(voters.substring(minority.length()));
            assertThat(group.commit(group.leader(), "by a majority")).isEqualTo(String.valueOf(++entries));
            group.start("abcde");
        }
    }

    @Test
    void anEmptiedVoterVotesAgainBeforeItsFirstProposalCounts() {
        VirtualGroup group = VirtualGroup.running("abc", "");
        group.commitMany("a");
        for (String name : VirtualGroup.names("bacab")) {
            group.wipe(name);
            group.start(name);
            group.commit(name, "back");
        }

        assertThat(group.awaitEqual()).hasSize(102);
    }

    /** Neither the names of the voters nor a join alone show that a voter is replaced, so the runbook awaits both. */
    @Test
    void anEmptiedVoterThatCannotVoteYetIsEitherKeptOutOrNotListed() {
        VirtualGroup group = VirtualGroup.running("abc", "");
        group.wipe("c");
        group.lost = packet -> packet.to().equals("c") && packet.has(ConsensusMessage.Raft.class);
        group.start("c");
        CompletableFuture<String> join = group.propose("c", "join");
        group.run(20_000);
        assertThat(group.get("c").raft.voters()).containsExactly("a", "b", "c");
        assertThat(join).isNotDone();

        group.lost = _ -> false;
        group.until(() -> !group.get("a").raft.voters().contains("c"));
        group.file("c").writesUntilFull = 0; // after the old voter has gone, and before the new one votes
        group.commit("a", "finds the disk full");
        group.until(join::isDone);
        assertThat(join).isCompletedWithValue("3");
        assertThat(group.get("c").raft.voters()).containsExactly("a", "b");

        group.file("c").writesUntilFull = Integer.MAX_VALUE;
        group.until(() -> group.get("c").raft.voters().contains("c"));
        group.kill("a");
        assertThat(group.commit("c", "with its vote")).isEqualTo("4");
    }

    @Test
    void anEmptiedVoterDoesNotElectOneThatLacksAnEntry() {
        VirtualGroup group = VirtualGroup.running("abc", "");
        group.kill("c");
        group.commit("a", "second");
        group.kill("a");
        group.wipe("b");
        group.start("bc");
        group.run(20_000);
        assertThat(group.get("c").raft.obstacle()).contains("Missing voters: a.", "former Raft log: b.");

        group.start("a");
        assertThat(group.commit("b", "third")).isEqualTo("3");
    }

    @Test
    void aVoterWithAnOlderCopyOfItsFileCatchesUp() {
        VirtualGroup group = VirtualGroup.running("abc", "");
        Optional<byte[]> backup = group.file("c").content;
        group.commit("c", "second");
        group.file("c").content = backup;
        group.start("c");
        assertThat(group.commit("c", "third")).isEqualTo("3");

        group.kill("a");
        assertThat(group.commit("c", "fourth")).isEqualTo("4");
    }

    @Test
    void aVoterThatWasReplacedWhileItWasAwayReturnsAsAnObserver() {
        VirtualGroup group = VirtualGroup.running("abc", "d");
        group.kill("c");
        group.changeVoters("abd");
        group.start("c");

        assertThat(group.commit("c", "second")).isEqualTo("2");
        assertThat(group.get("c").raft.voters()).containsExactly("a", "b", "d");
        assertThat(group.get("c").raft.leader()).contains(new Consensus.Leader("a", 1));
    }

    @Test
    void aMachineThatDoesNotCatchUpDoesNotVote() {
        VirtualGroup group = VirtualGroup.running("a", "b");
        group.lost = packet -> packet.has(ConsensusMessage.Raft.class);
        group.wanted = "bcd";
        group.run(20_000);

        assertThat(group.commit("a", "second")).isEqualTo("2");
        assertThat(group.get("a").raft.voters()).containsExactly("a");
    }

    @Test
    void noVoterGoesWhomTheMajorityNeeds() {
        VirtualGroup group = VirtualGroup.running("abcde", "");
        group.kill("bc");
        group.wanted = "abc";
        group.run(20_000);

        assertThat(group.commit("a", "second")).isEqualTo("2");
        assertThat(group.get("a").raft.voters()).hasSize(5);
    }

    @Test
    void halfOfFourVotersCommitNothing() {
        VirtualGroup group = VirtualGroup.running("abc", "d");
        group.changeVoters("abcd");
        group.lost = packet -> "cd".contains(packet.to()) && packet.has(ConsensusMessage.Raft.class);
        CompletableFuture<String> answer = group.propose("a", "second");
        group.run(1_000);
        assertThat(answer).isNotDone();

        group.lost = packet -> packet.to().equals("d");
        group.until(answer::isDone);
        assertThat(answer).isCompletedWithValue("2");
    }

    @Test
    void aLeaderHandsOverOnlyToAVoterThatRuns() {
        VirtualGroup group = VirtualGroup.running("abcde", "");
        group.kill("b");
        group.changeVoters("bcd");

        assertThat(group.leader()).isIn("c", "d");
    }
}
