package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/**
 * A cluster that was killed while it wrote journals opens whole.
 *
 * <p>Two processes of the commit 54462f15 wrote the files, the voter {@code a} and the machine {@code b}, with the
 * settings of {@link #join} and a journal that was flushed before each acknowledgement:
 *
 * <ol>
 * <li>{@code a} hired the waiters 0 to 7, each with its number as wages, and took a snapshot. Then {@code b} joined,
 *     which never took one.
 * <li>{@code a} hired the waiters 8 to 15, and {@code b} those up to 23. The keys put five of them into the domain of
 *     {@code b}. The ids are in {@code given.txt}.
 * <li>Threads paid each waiter: {@code a} 100 by id and 1,000 by key, and {@code b} 10,000 by id, 100,000 by key and
 *     1,000,000 by a broadcast.
 * <li>A waiter of {@code a} passed the tip 1 to each waiter, and one of {@code b} the tip 2.
 * <li>{@code b} was killed. A waiter of {@code a} passed the tip 4 to each waiter, and {@code a} was killed. So only
 *     the replay can bring that tip to the waiters of {@code b}.
 * </ol>
 */
@Slow
class KilledClusterTest {

    private static final Path KILLED = Path.of("src", "test", "resources", "journals", "killed-cluster");
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final long PAID = 1_111_100;
    private static final long ALL_TIPS = 1 | 2 | 4;

    @TempDir private Path directory;

    private ClusterSettings settings(String machine, int port, int voterPort) {
        return ClusterSettings.of(machine, List.of("a"), "127.0.0.1", port,
                Discovery.seeds(List.of("127.0.0.1:" + (voterPort + 1))), directory.resolve("raft"));
    }

    private ClusteredSystem join(ClusterSettings settings, boolean commits, boolean lastSnapshot) {
        return ClusteredSystem.join(settings, List.of(ActorTypeDefinitions.of(Waiter.class)), List.of(),
                Optional.of(directory.resolve(settings.machine())), Duration.ofSeconds(1),
                (identity, state) -> new ActorSystemBuilder().domain(identity)
                        .workers(1)
                        .askTimeout(PATIENCE)
                        .inboxWait(PATIENCE)
                        .actorType(Waiter.class)
                        .snapshots(SnapshotSettings.in(state.orElseThrow()).keep(1).onShutdown(lastSnapshot))
                        .commits(commits)
                        .build());
    }

    @ParameterizedTest(name = "commits: {0}")
    @ValueSource(booleans = {true, false})
    void eachDomainReplaysItsJournalAndNothingAcknowledgedIsLost(boolean commits) throws IOException {
        FileTrees.copy(KILLED, directory);
        int port = FreePorts.two();
        // The journal of a is gone before b runs, so the snapshot after its replay must keep the tips for b.
        try (ClusteredSystem a = join(settings("a", port, port), commits, false)) {
            a.start();
        }

        for (long paid : List.of(PAID, PAID + 7)) {
            port = FreePorts.two();
            try (ClusteredSystem a = join(settings("a", port, port), commits, true)) {
                a.start();
                try (ClusteredSystem b = join(settings("b", FreePorts.two(), port), commits, true)) {
                    b.start();
                    assertWaiters(a.system(), paid);
                    assertWaiters(b.system(), paid);

                    given(b.system()).forEach(id -> b.system().send(id, new Waiter.Pay(7)));
                    assertWaiters(b.system(), paid + 7);
                }
            }
        }
    }

    @ParameterizedTest(name = "commits: {0}")
    @ValueSource(booleans = {true, false})
    void aMachineThatTakesADomainOverReplaysItsJournal(boolean commits) throws IOException {
        FileTrees.copy(KILLED, directory);
        Files.move(directory.resolve("b/domain-1"), directory.resolve("a/domain-1")); // as on shared storage
        int port = FreePorts.two();

        try (ClusteredSystem a = join(settings("a", port, port).failover(true), commits, true)) {
            a.start();
            a.cluster().drain("b");
            await().atMost(PATIENCE).until(() -> a.systems().size() == 2);

            assertWaiters(a.system(), PAID);
        }
    }

    private List<Id<Waiter>> given(ActorSystem system) throws IOException {
        try (Stream<String> lines = Files.lines(directory.resolve("given.txt"))) {
            return lines.map(id -> system.parse(Waiter.class, id)).toList();
        }
    }

    private void assertWaiters(ActorSystem system, long paid) throws IOException {
        List<Id<Waiter>> given = given(system);
        for (int i = 0; i < given.size(); i++) {
            Id<Waiter> id = given.get(i);
            Waiter.Earned earned = await().atMost(PATIENCE)
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .until(() -> Passbooks.answer(() -> system.ask(id, new Waiter.Count())),
                            now -> now.tips() == ALL_TIPS);
            assertThat(earned.wages()).as("wages of waiter %d", i).isEqualTo(i + paid);
            assertThat(system.find(new KeyAddress<>(Waiter.class, "waiter " + i)).join()).contains(id);
        }
        assertThat(system.collect(system.all(Waiter.class), new Waiter.Count(), Collectors.counting()).join())
                .isEqualTo(24);
    }
}
