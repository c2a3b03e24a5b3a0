package io.kay.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.cluster.AgreedNumbers;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.Consensus;
import io.kay.cluster.Discovery;
import io.kay.cluster.PodEntry;
import io.kay.fixtures.Slow;
import io.kay.remote.ClaimedDomain;

@Slow
class JdbcConsensusTest extends StoreFixture {

    private static final String ACCEPT = "delete from kay_entry where token = 2";
    /** An entry begins with its version. */
    private static final String OF_EARLIER_RELEASE = "\3enters";

    private final class Machine implements Consensus.Replica {

        final JdbcStore store = store();
        final List<String> entries = new CopyOnWriteArrayList<>();
        final CompletableFuture<String> failure = new CompletableFuture<>();
        final JdbcConsensus consensus;

        Machine(String name) {
            this(ClusterSettings.of(name, List.of(name), "127.0.0.1", 7800, new Discovery.Jdbc(database), temp));
        }

        Machine(ClusterSettings settings) {
            consensus = closing(new JdbcConsensus(store, settings, 1));
            consensus.start(this);
        }

        CompletableFuture<String> propose(String entry) {
            return consensus.propose(entry.getBytes(UTF_8));
        }

        String awaitFailure() {
            await().until(failure::isDone);
            return failure.join();
        }

        @Override
        public void clear() {
            entries.clear();
        }

        @Override
        public String apply(byte[] entry) {
            entries.add(new String(entry, UTF_8));
            return entries.getLast();
        }

        @Override
        public byte[] snapshot() {
            return String.join(",", entries).getBytes(UTF_8);
        }

        @Override
        public void restore(byte[] snapshot) {
            entries.clear();
            entries.addAll(List.of(new String(snapshot, UTF_8).split(",")));
        }

        @Override
        public void failed(String reason) {
            failure.complete(reason);
        }
    }

    private Machine agreed(String... entries) {
        Machine machine = new Machine("a");
        List.of(entries).forEach(entry -> machine.propose(entry).join());
        return machine;
    }

    private void assertStartRefused(String... texts) {
        var before = contents();
        assertThatThrownBy(() -> new Machine("late")).isInstanceOf(ClusterException.class)
                .hasMessageContainingAll(texts);
        assertThat(contents()).isEqualTo(before);
    }

    private static String[] numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new);
    }

    private static void commit(ClaimedDomain domain) {
        domain.append(ByteBuffer.allocate(1));
        domain.flush();
    }

    @Test
    void machinesApplyConcurrentProposalsOnceAndInOneOrder() {
        Machine a = new Machine("a");
        Machine b = new Machine("b");

        var answers = IntStream.range(0, 100).mapToObj(i -> (i % 2 == 0 ? a : b).propose("" + i)).toList();

        assertThat(answers).map(CompletableFuture::join).containsExactly(numbers(100));
        await().until(() -> a.entries.size() == b.entries.size());
        assertThat(a.entries).containsExactlyInAnyOrder(numbers(100)).isEqualTo(b.entries);
    }

    @Test
    void aLateMachineGetsEntriesWhoseRowsAreDeleted() {
        agreed(numbers(520));

        assertThat(count("kay_entry where seq = 1")).isZero();
        assertThat(new Machine("b").entries).containsExactly(numbers(520));
    }

    @Test
    void lostCommitsStopAllMachinesUntilAPersonAcceptsTheLoss() {
        Machine a = agreed("owns");
        Machine b = new Machine("b");
        ClaimedDomain domain = a.store.claim(0, 0);
        commit(domain);
        var _ = domain.lost().thenRun(() -> a.propose("releases"));

        sql("delete from kay_log where seq = (select max(seq) from kay_log)");

        assertThat(a.awaitFailure()).contains("has lost acknowledged commits", ACCEPT).isEqualTo(b.awaitFailure());
        assertStartRefused(ACCEPT);
        sql(ACCEPT);
        assertThat(agreed("again").entries).containsExactly("owns", "again");
    }

    @Test
    void lostDecisionsDoTheSame() {
        Machine a = agreed("kept", "lost");

        sql("delete from kay_entry where seq = 2");

        assertThat(a.awaitFailure()).contains(ACCEPT);
        assertStartRefused(ACCEPT);
        sql(ACCEPT);
        assertThat(agreed("again").entries).containsExactly("kept", "again");
    }

    @Test
    void theOnlyMachineJoinsUnderItsOldNameAfterACrash() {
        ClusterSettings settings =
                ClusterSettings.of("a", List.of("a"), "127.0.0.1", 7800, new Discovery.Jdbc(database), temp);
        for (long start : new long[] {1, 2}) {
            try (JdbcConsensus consensus = new JdbcConsensus(store(), settings, start)) {
                ClusterMember member = closing(new ClusterMember(settings, start, consensus));

                member.enter(() -> new PodEntry.Enter("a", start, "127.0.0.1", 7800, AgreedNumbers.NONE,
                        new TreeMap<>(Map.of(0, 1)), 1, false));

                assertThat(member.table().machine("a", start)).isPresent();
            }
        }
    }

    @Test
    void onlyAMachineThatHasMissedAHeartbeatExpires() {
        // A heartbeat is due each hour.
        ClusterSettings settings =
                ClusterSettings.of("a", List.of("a"), "127.0.0.1", 7800, new Discovery.Jdbc(database),
                        temp).times(Duration.ofMinutes(1), Duration.ofHours(8), Duration.ofSeconds(1));
        Machine a = new Machine(settings);
        a.propose("enters").join();
        sql("insert into kay_machine (name, incarnation, seen) values"
                + " ('punctual', 1, now() - interval '50 min'), ('late', 1, now() - interval '70 min')");

        assertThat(a.consensus.expire(new Consensus.Peer("punctual", 1))).isFalse();
        assertThat(a.consensus.expire(new Consensus.Peer("late", 1))).isTrue();

        a.propose("removes").join();
        assertThat(a.consensus.reachable()).map(Consensus.Peer::name).containsExactlyInAnyOrder("a", "punctual");
    }

    private ClusterSettings detectingIn(Duration time, String name) {
        return ClusterSettings.of(name, List.of(name), "127.0.0.1", 7800, new Discovery.Jdbc(database), temp)
                .times(Duration.ofMinutes(1), time, Duration.ofSeconds(1));
    }

    @Test
    void aPodStartsOnlyWhenThoseOfAnEarlierReleaseHaveStopped() {
        Machine earlier = agreed(OF_EARLIER_RELEASE);

        assertThatThrownBy(() -> new Machine(detectingIn(Duration.ofMinutes(1), "b")))
                .isInstanceOf(ClusterException.class)
                .hasMessageContainingAll("a runs an earlier release of kay", "Stop all pods once");
        assertThat(count("kay_entry")).isOne();
        assertThat(count("kay_machine where name = 'b'")).isZero();

        earlier.consensus.close();
        assertThat(agreed("enters").entries).containsExactly(OF_EARLIER_RELEASE, "enters");
        assertThat(new Machine("c").entries).hasSize(2);
    }

    @Test
    void theHeartbeatOfAKilledPodOfAnEarlierReleaseIsNoObstacle() {
        agreed(OF_EARLIER_RELEASE).consensus.close();
        sql("insert into kay_machine (name, incarnation, seen) values ('killed', 1, 'infinity')");

        assertThat(new Machine(detectingIn(Duration.ofSeconds(2), "b")).propose("enters").join()).isEqualTo("enters");
    }

    @Test
    void aFencedOwnerStaysAMember() {
        Machine a = agreed("owns");
        ClaimedDomain domain = a.store.claim(0, 0);

        store().claim(0, 1);

        assertThatThrownBy(() -> commit(domain)).hasMessageContaining("has taken over");
        assertThat(CompletableFuture.anyOf(a.propose("releases"), a.failure).join()).isEqualTo("releases");
    }

    @Test
    void aDamagedOrMissingEntryRefusesTheStart() {
        agreed("one", "two", "three").consensus.close();

        sql("update kay_entry set body = set_byte(body, 6, 0) where seq = 2");
        assertStartRefused("Row 2 of kay_entry is damaged", "backup");
        sql("delete from kay_entry where seq = 2");
        assertStartRefused("Row 2 of kay_entry is missing", "backup");
        sql("delete from kay_entry where seq = 1");
        assertStartRefused("Row 2 of kay_entry is missing", "backup");
    }
}
