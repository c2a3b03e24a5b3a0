package io.kay.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.VoteRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.cluster.Consensus;
import io.kay.cluster.consensus.ConsensusMessage.Forward;
import io.kay.cluster.transport.Network.Node;
import io.kay.fixtures.Slow;

/** Replication and elections. All times are virtual. */
class RaftConsensusTest {

    private final VirtualGroup group = VirtualGroup.running("abc", "wxyz");
    private final List<VirtualGroup.Packet> held = new ArrayList<>();

    @Test
    void votersAndObserversGetTheirAnswersWithoutWaitingForATimer() {
        int place = 1;
        for (String name : VirtualGroup.names("abcwxyz")) {
            CompletableFuture<String> answer = group.propose(name, name);
            group.run(4); // to the leader, to the followers, back, and to all

            assertThat(answer).isCompletedWithValue(String.valueOf(++place));
            assertThat(group.all()).allSatisfy(machine -> {
                assertThat(machine.entries).endsWith(name);
                assertThat(machine.raft.leader()).contains(new Consensus.Leader("a", 1));
                assertThat(machine.raft.obstacle()).isEmpty();
            });
        }
    }

    @Test
    void anObserverGetsTheEntriesThatItMissedOneByOne() {
        group.lost = packet -> packet.to().equals("x");
        group.commit("a", "missed");
        group.lost = _ -> false;
        group.commitMany("a");

        assertThat(group.awaitEqual()).contains("missed");
        assertThat(group.get("x").restores).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"c", "x"})
    void aMachineThatCaughtUpByASnapshotGetsItsAnswerAndStartsAgain(String name) {
        group.lost = packet -> packet.to().equals(name);
        CompletableFuture<String> answer = group.propose(name, "second");
        group.until(() -> group.get("a").entries.contains("second"));
        group.commitMany("a");
        group.lost = _ -> false;
        group.until(answer::isDone);
        assertThat(answer).isCompletedWithValue("2");
        assertThat(group.get(name).restores).isOne();

        group.kill("a");
        group.start(name);

        assertThat(group.commit(name, "last")).isEqualTo("99");
        assertThat(group.awaitEqual()).doesNotHaveDuplicates();
    }

    @Test
    void aLateRepetitionIsNotAppliedEvenAfterSnapshotsAndRestarts() {
        group.lost = packet -> packet.has(Forward.class) && !held.add(packet);
        group.commit("x", "once");
        VirtualGroup.Packet first = held.getFirst();
        group.commitMany("x");
        group.start("abc");
        Node leader = group.get(group.leader()).node;

        group.deliver(new VirtualGroup.Packet(first.from(), leader.name(),
                new Envelope(first.envelope().group(), leader.incarnation(), first.envelope().message())), 0);
        group.commit("x", "last");

        assertThat(group.awaitEqual()).containsOnlyOnce("once");
    }

    @Test
    void aProposalThatWasGivenUpDoesNotFollowALaterOne() {
        group.lost = packet -> packet.has(Forward.class) && held.add(packet);
        CompletableFuture<String> answer = group.propose("x", "given up");
        group.until(() -> !held.isEmpty());
        answer.cancel(false);
        group.lost = _ -> false;
        group.commit("x", "later");

        group.deliver(held.getFirst(), 0);
        group.run(2_000);

        assertThat(group.awaitEqual()).containsExactly("first", "later");
    }

    @Test
    void aLeaderThatIsCutOffLosesItsDecisionButNotItsProposal() {
        group.apart = "a";
        CompletableFuture<?> decision = group.get("a").raft.decide(TextReplica.bytes("decided"));
        CompletableFuture<String> proposal = group.propose("a", "proposed");
        group.commit("b", "second");
        assertThat(group.get("a").raft.leader()).isEmpty();
        assertThat(group.get("a").raft.obstacle()).contains("Connected: nobody", "Missing voters: b, c", "port 7401");

        group.apart = "";
        group.until(proposal::isDone);

        assertThat(decision).isCompletedExceptionally();
        assertThat(group.awaitEqual()).containsExactly("first", "second", "proposed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aVoterWithAFullDiskFollowsButVotesOnlyWhenItHasRoomAgain(String name) {
        group.file(name).writesUntilFull = 0;
        assertThat(group.commit(name, "meanwhile")).isEqualTo("2");
        assertThat(group.get(name).raft.obstacle()).contains("memory.raft", "No space left");

        group.kill("c");
        CompletableFuture<String> afterwards = group.propose(name, "afterwards");
        group.run(10_000);
        assertThat(afterwards).isNotDone();
        assertThat(group.get("x").raft.obstacle()).contains("cannot write to kay.cluster.directory: " + name);

        group.file(name).writesUntilFull = Integer.MAX_VALUE;
        group.until(afterwards::isDone);
        assertThat(group.get(name).raft.obstacle()).isEmpty();

        group.kill("ab");
        group.start(name + "c");
        group.commit("c", "last");
        assertThat(group.awaitEqual()).containsExactly("first", "meanwhile", "afterwards", "last");
    }

    @ParameterizedTest
    @ValueSource(strings = {"b", "x"})
    void aReplicaThatThrowsGetsNoFurtherEntry(String name) {
        group.get(name).broken = true;
        group.commit("a", "second");
        group.run(100);
        group.get(name).broken = false;
        group.commitMany("a");

        assertThat(group.get(name).failures).singleElement().asString().contains("broken replica");
        assertThat(group.get(name).entries).containsExactly("first");
        assertThatThrownBy(() -> group.commit(name, "refused")).hasMessageContaining("Start this machine again");
        assertThat(group.get("a").raft.reachable()).map(Consensus.Peer::name).hasSize(6).doesNotContain(name);
    }

    @Test
    void aFollowerThatHasVotedConfirmsNoEntryOfTheOlderTermEvenAfterARestart() {
        group.flushMillis = 200;
        group.lost = packet -> packet.has(AppendEntriesRequest.class) && held.add(packet);
        CompletableFuture<?> _ = group.get("a").raft.decide(TextReplica.bytes("old"));
        group.run(1);
        group.apart = "a";
        group.until(() -> group.get("b").leads() || group.get("c").leads());
        String voter = group.get("b").leads() ? "c" : "b";
        VirtualGroup.Packet late = held.stream().filter(packet -> packet.to().equals(voter)).findFirst().orElseThrow();
        assertThat(((AppendEntriesRequest) late.raft()).getLogEntries()).hasSize(1);

        held.clear();
        group.lost = packet -> packet.has(ConsensusMessage.Raft.class) && held.add(packet);
        group.apart = "";
        group.start(voter);
        group.deliver(new VirtualGroup.Packet(late.from(), voter, new Envelope(late.envelope().group(),
                group.get(voter).node.incarnation(), late.envelope().message())), 1);
        group.run(1_000);

        assertThat(held).anyMatch(packet -> packet.has(AppendEntriesFailureResponse.class))
                .noneMatch(packet -> packet.has(AppendEntriesSuccessResponse.class));
    }

    @Test
    @Slow
    void thirtyElectionsWithSlowFlushesEachFindALeader() {
        group.kill("wxyz");
        group.flushMillis = 200;
        for (int election = 0; election < 30; election++) {
            String dead = group.leader();
            group.kill(dead);
            if (election % 2 == 0) {
                group.start("abc".replace(dead, "")); // at the same moment, so they split the votes
            }
            group.run(15_000);

            assertThat(group.all()).as("election %d", election).anyMatch(VirtualGroup.Machine::leads);
            group.start(dead);
            group.commit(dead, "election " + election);
        }
        assertThat(group.awaitEqual()).hasSize(31);
    }

    @Test
    void theVoterWithTheNewerLogIsElectedByOneWithAHigherTerm() {
        group.kill("c");
        group.commit("a", "second");
        group.kill("ab");
        FileStore.load(group.file("c"), "c", new TextReplica())
                .persistAndFlushTerm(Decoder.MODELS.createRaftTermPersistentStateBuilder().setTerm(9).build());
        group.start("bc");

        assertThat(group.commit("c", "third")).isEqualTo("3");
    }

    @Test
    void anElectionBeginsWithoutATimeoutWhenTheLeaderIsKnownToBeGone() {
        group.lost = packet -> !held.add(packet);
        group.kill("a");
        group.run(1_200);

        assertThat(held).anyMatch(packet -> packet.has(VoteRequest.class));
    }

    @Test
    void aLeaderThatFallsSilentIsReplaced() {
        group.lost = packet -> packet.from().name().equals("a");

        assertThat(group.commit("x", "second")).isEqualTo("2");
    }

    @Test
    void aLeaderThatStopsHasASuccessorAlready() {
        RaftConsensus stopped = group.get("a").raft;
        group.stop("a");
        CompletableFuture<String> answer = group.propose("x", "second");
        group.run(20);

        assertThat(answer).isCompletedWithValue("2");
        assertThat(stopped.propose(TextReplica.bytes("late"))).isCompletedExceptionally();
    }

    @Test
    void theLastLeaderTellsWhatWasCommittedBeforeItStops() {
        group.stop("c");
        group.lost = _ -> group.get("a").entries.contains("last");
        group.commit("a", "last");
        group.lost = _ -> false;
        group.stop("a");

        assertThat(group.all()).allSatisfy(machine -> assertThat(machine.entries).endsWith("last"));
    }

    @Test
    void aMessageOfAnotherVersionIsIgnored() {
        group.get("a").receiver.accept(group.get("b").node, new byte[] {99});

        assertThat(group.commit("b", "second")).isEqualTo("2");
    }
}
