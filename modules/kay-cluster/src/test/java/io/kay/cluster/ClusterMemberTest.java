package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.cluster.ClusterMember.Luggage;
import io.kay.fixtures.Slow;

/** Members in one process, without network. */
@Slow
class ClusterMemberTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Luggage EMPTY =
            new Luggage(new AgreedNumbers(Map.of("Car", AgreedNumbers.ANY), Map.of()), ClusterEntry.NO_DOMAIN, 0);

    private final LocalConsensus.Group group = new LocalConsensus.Group(false);
    private final Map<String, LocalConsensus> networks = new HashMap<>();
    private final List<ClusterMember> members = new ArrayList<>();

    private static final class Events implements Cluster.Listener {

        private final List<Long> versions = new CopyOnWriteArrayList<>();
        private final List<String> removals = new CopyOnWriteArrayList<>();

        @Override
        public void changed(ClusterTable table) {
            versions.add(table.version());
        }

        @Override
        public void removed(String reason) {
            removals.add(reason);
        }
    }

    private static class Network implements Consensus {

        private final LocalConsensus network;

        Network(LocalConsensus network) {
            this.network = network;
        }

        @Override
        public void start(Replica replica) {
            network.start(replica);
        }

        @Override
        public CompletableFuture<String> propose(byte[] entry) {
            return network.propose(entry);
        }

        @Override
        public CompletableFuture<?> decide(byte[] entry) {
            return network.decide(entry);
        }

        @Override
        public Set<Peer> reachable() {
            return network.reachable();
        }

        @Override
        public Optional<Leader> leader() {
            return network.leader();
        }

        @Override
        public void close() {
            network.close();
        }
    }

    /** Removes the former process of a machine after its new one was refused, before that hears of the refusal. */
    private static final class QuickRemoval extends Network {

        private final ClusterEntry.Remove former;

        QuickRemoval(LocalConsensus network, ClusterEntry.Remove former) {
            super(network);
            this.former = former;
        }

        @Override
        public CompletableFuture<String> propose(byte[] entry) {
            return super.propose(entry).thenApply(answer -> {
                if (!answer.isEmpty()) {
                    super.propose(ClusterCodec.write(former)).join();
                }
                return answer;
            });
        }
    }

    /** A machine that was cut off while it led, and has not heard yet that another one leads. */
    private static final class FormerLeader extends Network {

        private final Peer self;
        private final List<CompletableFuture<?>> decisions = new CopyOnWriteArrayList<>();
        private boolean cutOff;

        FormerLeader(LocalConsensus network, Peer self) {
            super(network);
            this.self = self;
        }

        @Override
        public CompletableFuture<?> decide(byte[] entry) {
            if (!cutOff) { // the first entry of its term was still committed
                cutOff = true;
                return super.propose(entry);
            }
            CompletableFuture<?> decision = super.decide(entry);
            decisions.add(decision);
            return decision;
        }

        @Override
        public Set<Peer> reachable() {
            return Set.of(self);
        }

        @Override
        public Optional<Leader> leader() {
            return Optional.of(new Leader(self.name(), 1));
        }
    }

    private ClusterMember member(String name, long incarnation, boolean failover) {
        LocalConsensus network = new LocalConsensus(group, name, incarnation);
        networks.put(name, network);
        return member(name, incarnation, failover, network);
    }

    private ClusterMember member(String name, long incarnation, boolean failover, Consensus network) {
        ClusterSettings settings = ClusterSettings
                .of(name, List.of("a"), "127.0.0.1", 7400, Discovery.seeds(List.of("a:7401")), Path.of("unused"))
                .times(Duration.ofMinutes(2), Duration.ofSeconds(2), Duration.ofMillis(300))
                .failover(failover);
        ClusterMember member = new ClusterMember(settings, incarnation, network);
        members.add(member);
        return member;
    }

    private ClusterMember start(String name, long incarnation, boolean failover) {
        ClusterMember member = member(name, incarnation, failover);
        member.join(EMPTY);
        member.up();
        return member;
    }

    @AfterEach
    void stop() {
        members.forEach(ClusterMember::close);
    }

    @Test
    void listenersAreToldEachTableInOrderBeginningWithTheNewest() {
        ClusterMember a = start("a", 1, false);
        Events events = new Events();
        a.addListener(events);
        start("b", 2, false);

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(events.versions).endsWith(a.table().version()));
        assertThat(events.versions).containsExactlyElementsOf(
                LongStream.rangeClosed(events.versions.getFirst(), a.table().version()).boxed().toList());
        assertThat(a.leader()).contains("a");
        assertThat(a.machines()).extracting(ClusterMachine::name).containsExactly("a", "b");
        assertThat(a.self().state()).isEqualTo(ClusterMachine.State.UP);
    }

    @Test
    void anUnreachableMachineIsRemovedAndLearnsOfItWhenItIsBack() {
        ClusterMember a = start("a", 1, false);
        ClusterMember b = start("b", 2, false);
        Events events = new Events();
        b.addListener(events);

        networks.get("b").connect(false);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(a.machines()).extracting(ClusterMachine::name).containsExactly("a"));
        assertThat(b.leader()).isEqualTo(Optional.empty());
        assertThat(events.removals).isEmpty();

        networks.get("b").connect(true);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(events.removals)
                        .containsExactly("b was removed from the cluster. Start it again"));
        assertThatThrownBy(b::self).isInstanceOf(ClusterException.class)
                .hasMessage("b does not belong to the cluster");
        assertThatThrownBy(b::up).hasMessageContaining("start it again");
    }

    @Test
    void aFormerLeaderRemovesNobody() {
        ClusterMember a = start("a", 1, false);
        FormerLeader network = new FormerLeader(new LocalConsensus(group, "b", 2), new Consensus.Peer("b", 2));
        member("b", 2, false, network).join(EMPTY);

        await().atMost(PATIENCE).until(() -> !network.decisions.isEmpty());

        assertThat(network.decisions).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(a.machines()).extracting(ClusterMachine::name).containsExactly("a", "b");
    }

    @Test
    void aMachineJoinsEvenIfItsFormerProcessIsRemovedWhileItIsRefused() {
        start("a", 1, false);
        start("b", 2, false);
        networks.get("b").connect(false);
        ClusterMember again = member("b", 3, false,
                new QuickRemoval(new LocalConsensus(group, "b", 3), new ClusterEntry.Remove("b", 2, false)));

        again.join(EMPTY);

        assertThat(again.self().incarnation()).isEqualTo(3);
    }

    @Test
    void aMachineThatIsStartedAgainWaitsUntilItsFormerProcessIsRemoved() {
        ClusterMember a = start("a", 1, false);
        start("b", 2, false);
        networks.get("b").connect(false);

        ClusterDomain home = member("b", 3, false).join(new Luggage(AgreedNumbers.NONE, 1, 1));

        assertThat(home).isEqualTo(new ClusterDomain(1, "b", "b", "", 2, 2, ClusterDomain.State.RUNNING, 2));
        assertThat(a.table().domains().get(1)).isEqualTo(home);
    }

    @Test
    void aRefusedMachineSaysWhy() {
        start("a", 1, false);

        assertThatThrownBy(() -> member("b", 2, false).join(new Luggage(AgreedNumbers.NONE, 0, 1)))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("which belongs to a");
    }

    @Test
    void withFailoverTheLeaderHasADomainRestoredElsewhereAndBroughtHome() {
        ClusterMember a = start("a", 1, true);
        ClusterMember b = start("b", 2, true);
        a.addListener(hosting("a", a));

        networks.get("b").connect(false);
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(a.table().domains().get(1).owner()).isEqualTo("a"));
        assertThat(a.table().domains().get(1).incarnation()).isEqualTo(2);
        assertThat(b.table().domains().get(1).owner()).isEqualTo("b");

        ClusterMember again = member("b", 3, true);
        again.addListener(hosting("b", again));
        assertThat(again.join(new Luggage(AgreedNumbers.NONE, 1, 1)).owner()).isEqualTo("a");
        again.up();
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(a.table().domains().get(1).owner()).isEqualTo("b"));
        assertThat(a.table().domains().get(1).incarnation()).isEqualTo(2);
    }

    /** Takes over whatever it is given. */
    private static Cluster.Listener hosting(String name, ClusterMember member) {
        return table -> table.domains()
                .values()
                .stream()
                .filter(domain -> domain.target().equals(name))
                .forEach(member::taken);
    }

    @Test
    void aMovedDomainStaysWhereAUserMovedIt() {
        ClusterMember a = start("a", 1, true);
        ClusterMember b = start("b", 2, true);
        b.addListener(hosting("b", b));

        a.move(0, "b");

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(a.table().domains().get(0).owner()).isEqualTo("b"));
        assertThat(a.table().domains().get(0).home()).isEqualTo("b");
        assertThatThrownBy(() -> a.move(7, "b")).hasMessage("Domain 7 does not exist");
    }

    @Test
    void aDrainReturnsWhenTheDomainsHaveSettledElsewhere() {
        ClusterMember a = start("a", 1, false);
        ClusterMember b = start("b", 2, false);
        a.addListener(hosting("a", a));

        b.drain("b");

        assertThat(b.domains()).extracting(ClusterDomain::owner).containsExactly("a", "a");
        assertThat(b.domains()).extracting(ClusterDomain::home).containsExactly("a", "a");
    }

    @Test
    void aDrainThatNoMachineCanServeIsRefused() {
        ClusterMember a = start("a", 1, false);
        ClusterMember b = start("b", 2, false);
        a.addListener(table -> table.living().stream().filter(it -> it.target().equals("a")).forEach(a::declined));

        assertThatThrownBy(() -> b.drain("b")).hasMessageContaining("b is not drained: it still has domain 1");
    }

    @Test
    void onlyADomainThatDoesNotRunCanBeGivenUp() {
        ClusterMember a = start("a", 1, false);
        ClusterMember b = start("b", 2, false);
        assertThatThrownBy(() -> a.giveUp(1)).hasMessageContaining("Domain 1 cannot be given up");

        b.close();
        a.giveUp(1);

        assertThat(a.domains()).extracting(ClusterDomain::number).containsExactly(0);
    }

    @Test
    void aListenerThatComesAfterTheRemovalHearsOfIt() {
        ClusterMember a = start("a", 1, false);
        ClusterMember b = start("b", 2, false);
        a.remove("b");
        Events events = new Events();

        b.addListener(events);

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(events.removals)
                        .containsExactly("b was removed from the cluster. Start it again"));
    }

    @Test
    void aMachineLeavesInAnOrderlyWay() {
        ClusterMember a = start("a", 1, false);
        ClusterMember b = start("b", 2, false);
        Events events = new Events();
        b.addListener(events);

        b.leave();
        assertThat(a.table().machines().get("b").state()).isEqualTo(ClusterMachine.State.LEAVING);
        b.close(true);

        assertThat(a.table().domains().get(1).state()).isEqualTo(ClusterDomain.State.SAVED);
        assertThat(events.removals).isEmpty();
    }
}
