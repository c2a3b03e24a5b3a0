package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.KeyAddress;
import io.kay.SnapshotSettings;
import io.kay.cluster.StoredCluster.Guest;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** Real systems with a disk each and no failover: the voter {@code a}, and {@code b}. */
@Slow
class OwnDisksTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir private Path root;
    private final int voterPort = FreePorts.two();

    private ClusteredSystem start(String machine, String acceptLoss) {
        ClusterSettings settings = ClusterSettings.of(machine, List.of("a"), "127.0.0.1",
                machine.equals("a") ? voterPort : FreePorts.two(),
                Discovery.seeds(List.of("127.0.0.1:" + (voterPort + 1))), root.resolve("raft"));
        ClusteredSystem joined = ClusteredSystem.join(settings, List.of(ActorTypeDefinitions.of(Guest.class)),
                List.of(), Optional.of(root.resolve(machine)), Duration.ofSeconds(1),
                (identity, state) -> new ActorSystemBuilder().domain(identity)
                        .workers(1)
                        .askTimeout(PATIENCE)
                        .inboxWait(PATIENCE)
                        .actorType(Guest.class)
                        .snapshots(SnapshotSettings.in(state.orElseThrow()))
                        .build(),
                acceptLoss);
        joined.start();
        return joined;
    }

    /** Spawns guests with a bill of 1 until one lives in domain 1. */
    private static KeyAddress<Guest> guestOf(ClusteredSystem b) {
        for (int i = 0;; i++) {
            b.system().findOrSpawn(new Guest.Arrive("guest " + i, 1)).join();
            if (b.system().collect(b.system().here(Guest.class), new Guest.Bill(), Collectors.counting()).join() > 0) {
                return StoredCluster.guest(i);
            }
        }
    }

    private static long charge(ClusteredSystem machine, KeyAddress<Guest> guest, long amount) {
        machine.system().send(guest, new Guest.Charge(amount));
        return machine.system().ask(guest, new Guest.Bill()).join();
    }

    private static void awaitAlone(ClusteredSystem a) {
        await().atMost(PATIENCE).until(() -> a.cluster().machines().size() == 1);
    }

    @Test
    void aBackupResumesOnlyWithItsToken() throws IOException {
        try (ClusteredSystem a = start("a", "")) {
            KeyAddress<Guest> guest;
            try (ClusteredSystem b = start("b", "")) {
                guest = guestOf(b);
            }
            TableOnDisks.copy(root.resolve("b"), root.resolve("backup"));
            try (ClusteredSystem b = start("b", "")) {
                assertThat(charge(b, guest, 10)).isEqualTo(11);
            }
            awaitAlone(a);
            TableOnDisks.copy(root.resolve("backup"), root.resolve("b"));
            Map<Path, String> files = TableOnDisks.contents(root.resolve("b"));

            String refusal = assertThatThrownBy(() -> start("b", "").close()).isInstanceOf(ClusterException.class)
                    .hasMessageContaining("domain-1 is older")
                    .actual()
                    .getMessage();
            assertThat(TableOnDisks.contents(root.resolve("b"))).isEqualTo(files);

            try (ClusteredSystem b = start("b", TableOnDisks.tokens(refusal))) {
                // The other domain repeats the lost charge if it has not heard that this was stored.
                long bill = charge(b, guest, 100);
                assertThat(bill).isIn(101L, 111L);
                assertThat(charge(a, guest, 1000)).isEqualTo(bill + 1000);
            }
        }
    }

    @Test
    void aCopiedFolderMovesADomainForGoodEvenIfTheTableIsLost() throws IOException {
        KeyAddress<Guest> guest;
        try (ClusteredSystem a = start("a", "")) {
            try (ClusteredSystem b = start("b", "")) {
                guest = guestOf(b);
                assertThatThrownBy(() -> a.cluster().drain("b")).isInstanceOf(ClusterException.class)
                        .hasMessageContaining("stop b, copy its folder domain-1");
                assertThat(root.resolve("a/domain-1")).doesNotExist();
                assertThat(charge(b, guest, 10)).isEqualTo(11);
            }
            awaitAlone(a);
            TableOnDisks.copy(root.resolve("b/domain-1"), root.resolve("a/domain-1"));
            a.cluster().move(1, "a");
            await().atMost(PATIENCE).until(() -> a.systems().size() == 2);
            assertThat(charge(a, guest, 100)).isEqualTo(111);
        }
        TableOnDisks.delete(root.resolve("raft"));

        try (ClusteredSystem a = start("a", ""); ClusteredSystem b = start("b", "")) {
            await().atMost(PATIENCE).until(() -> a.systems().size() == 2);
            assertThat(a.system().domain()).isZero();
            assertThat(b.system().domain()).isEqualTo(2);
            assertThat(charge(b, guest, 1000)).isEqualTo(1111);
        }
    }
}
