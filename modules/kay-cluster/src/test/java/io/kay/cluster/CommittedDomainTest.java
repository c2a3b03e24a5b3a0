package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.JournalException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.Fence;
import io.kay.internal.storage.file.Rollback;
import io.kay.internal.storage.file.SnapshotDirectory;

/** A real machine whose domain makes commits. It is the only voter. */
@Slow
@DisabledOnOs(OS.WINDOWS)
class CommittedDomainTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final int port = FreePorts.two();
    @TempDir Path directory;

    private ClusteredSystem start(Recovery recovery) {
        ClusterSettings settings = ClusterSettings
                .of("a", List.of("a"), "127.0.0.1", port, Discovery.seeds(List.of("127.0.0.1:" + (port + 1))),
                        directory.resolve("raft"))
                .failover(true)
                .snapshots(Duration.ofHours(1), recovery);
        ClusteredSystem machine = ClusteredSystem.join(settings, List.of(Meter.class),
                Optional.of(directory.resolve("state")), TIMEOUT,
                (identity, folder) -> builder(folder.orElseThrow()).domain(identity).build(), "");
        machine.start();
        return machine;
    }

    private static ActorSystemBuilder builder(Path folder) {
        return new ActorSystemBuilder().workers(1)
                .askTimeout(TIMEOUT)
                .inboxWait(TIMEOUT)
                .actorType(Meter.class)
                .snapshots(SnapshotSettings.in(folder))
                .commits(true);
    }

    private Path folder() {
        return directory.resolve("state/domain-0");
    }

    private static Id<Meter> meterAt(long amount, Engine system) {
        Id<Meter> meter = system.spawn(new Meter.Install());
        system.send(meter, new Meter.Add(amount));
        assertThat(system.ask(meter, new Meter.Read()).join()).isEqualTo(amount);
        return meter;
    }

    @Test
    void aRecoveryOfTheWholeClusterIsRefused() {
        assertThatThrownBy(() -> start(Recovery.CLUSTER).close()).isInstanceOf(ClusterException.class)
                .hasMessageContaining("makes commits, but kay.cluster.recovery is cluster");
    }

    @Test
    void aDeposedOwnerAnswersAndAcknowledgesNothing() {
        Id<Meter> meter;
        try (ClusteredSystem machine = start(Recovery.DOMAIN)) {
            Engine system = machine.system();
            meter = meterAt(5, system);

            Fence.depose(Disk.REAL, folder(), 2);

            assertThatThrownBy(() -> system.ask(meter, new Meter.Read()).join()).hasMessageContaining("taken over");
            assertThatThrownBy(() -> system.send(meter, new Meter.Add(1))).isInstanceOf(JournalException.class);
        }
        try (ClusteredSystem machine = start(Recovery.DOMAIN)) {
            assertThat(machine.system().ask(meter, new Meter.Read()).join()).isEqualTo(5);
        }
    }

    @Test
    void aDomainResumesWhileItsFormerOwnerHoldsTheLock() {
        Id<Meter> meter;
        try (ClusteredSystem machine = start(Recovery.DOMAIN)) {
            meter = meterAt(5, machine.system());
        }
        try (SnapshotDirectory frozen = SnapshotDirectory.open(folder())) {
            var _ = frozen.fence(1);

            try (ClusteredSystem machine = start(Recovery.DOMAIN)) {
                assertThat(machine.system().ask(meter, new Meter.Read()).join()).isEqualTo(5);
            }
        }
    }

    @Test
    void aRollbackGivesUpTheCommitsAfterItsSnapshot() {
        Path folder = directory.resolve("alone");
        Id<Meter> meter;
        long snapshot;
        try (Engine system = builder(folder).start()) {
            meter = meterAt(5, system);
            snapshot = SnapshotDirectory.number(Path.of(system.snapshot().join().name()));
            system.send(meter, new Meter.Add(1));
        }

        try (SnapshotDirectory locked = SnapshotDirectory.open(folder)) {
            Rollback.to(locked, snapshot);
        }

        try (Engine system = builder(folder).start()) {
            assertThat(system.ask(meter, new Meter.Read()).join()).isEqualTo(5);
        }
    }
}
