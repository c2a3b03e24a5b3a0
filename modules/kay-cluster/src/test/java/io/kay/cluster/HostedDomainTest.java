package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.cluster.ClusterDomain.State;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.image.AtCut;
import io.kay.link.DomainIdentity;

/** What real systems report when they stop or fail to start. Machine a is the only voter. */
@Slow
class HostedDomainTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Map<String, Integer> ports = Map.of("a", FreePorts.two(), "b", FreePorts.two());
    private final List<ClusteredSystem> machines = new ArrayList<>();
    private volatile boolean onShutdown = true;
    private volatile boolean snapshotsFail;

    @TempDir Path directory;

    private ClusteredSystem join(String name, DomainFactory factory) {
        ClusterSettings settings = ClusterSettings.of(name, List.of("a"), "127.0.0.1", ports.get(name),
                Discovery.seeds(List.of("127.0.0.1:" + (ports.get("a") + 1))), directory.resolve(name));
        machines.add(ClusteredSystem.join(settings, List.of(ActorTypeDefinitions.of(Meter.class)), List.of(),
                Optional.of(directory.resolve("state")), TIMEOUT, factory));
        return machines.getLast();
    }

    private ClusteredSystem start(String name) {
        ClusteredSystem machine = join(name, this::build);
        machine.start();
        return machine;
    }

    private Engine build(DomainIdentity identity, Optional<Path> state) {
        Engine engine = new ActorSystemBuilder().domain(identity)
                .workers(1)
                .askTimeout(TIMEOUT)
                .actorType(Meter.class)
                .snapshots(SnapshotSettings.in(state.orElseThrow()).onShutdown(onShutdown))
                .build();
        engine.snapshots().orElseThrow().atCut(new AtCut() {

            @Override
            public void prepare() {
                if (snapshotsFail) {
                    throw new SnapshotException("No space left");
                }
            }

            @Override
            public void cut(long snapshot) {}

            @Override
            public void complete(long snapshot) {}
        });
        return engine;
    }

    @AfterEach
    void stop() {
        machines.reversed().forEach(ClusteredSystem::close);
    }

    private static long add(ClusteredSystem through, Id<Meter> meter, long amount) {
        through.system().send(meter, new Meter.Add(amount));
        return through.system().ask(meter, new Meter.Read()).join();
    }

    private static State stateAfterClosing(ClusteredSystem machine) {
        machine.close();
        return machine.table().domains().get(machine.system().domain()).state();
    }

    @Test
    void newMessagesArriveAfterAStopWithoutALastSnapshot() {
        ClusteredSystem a = start("a");
        Id<Meter> meter = a.system().spawn(new Meter.Install());
        assertThat(add(a, meter, 1)).isOne();
        assertThat(stateAfterClosing(start("b"))).isEqualTo(State.SAVED);

        ClusteredSystem b = start("b");
        assertThat(add(b, meter, 10)).isEqualTo(11);
        snapshotsFail = true;
        assertThat(stateAfterClosing(b)).isEqualTo(State.CRASHED);
        snapshotsFail = false;

        onShutdown = false;
        b = start("b");
        assertThat(add(b, meter, 100)).isEqualTo(111);
        b.system().snapshot().join();
        assertThat(stateAfterClosing(b)).isEqualTo(State.CRASHED);
    }

    @Test
    void aMoveSavesAlthoughAStopWouldNotAndTheFormerMachineStartsAgain() {
        onShutdown = false;
        ClusteredSystem a = start("a");
        ClusteredSystem b = start("b");
        List<String> heard = new CopyOnWriteArrayList<>();
        b.addDomainListener(new DomainListener() {

            @Override
            public void started(Engine system) {
                heard.add("started " + system.domain());
            }

            @Override
            public void stopped(Engine system) {
                heard.add("stopped " + system.domain());
            }
        });
        Id<Meter> meter = b.system().spawn(new Meter.Install());

        snapshotsFail = true;
        a.cluster().move(1, "a");
        assertThat(await().atMost(TIMEOUT).until(() -> a.table().whyNotMoved(1), Optional::isPresent).orElseThrow())
                .contains("No space left");
        assertThat(add(b, meter, 7)).isEqualTo(7);

        snapshotsFail = false;
        a.cluster().move(1, "a");
        await().atMost(TIMEOUT).until(() -> a.systems().size() == 2);
        assertThat(a.table().domains().get(1).incarnation()).isOne();
        assertThat(b.systems()).isEmpty();
        assertThat(b.whyNotServing().orElseThrow()).contains("domain 1 was moved to a");
        b.close();
        assertThat(heard).containsExactly("started 1", "stopped 1");

        assertThat(add(start("b"), meter, 1)).isEqualTo(8);
    }

    @Test
    void aFailedJoinOrStartLeavesNoThreadLockOrPort() throws IOException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        RuntimeException failure = new IllegalStateException();
        assertThatThrownBy(() -> join("a", (_, _) -> {
            throw failure;
        })).isSameAs(failure);

        ClusteredSystem joined = join("a", this::build);
        Path obstacle = Files.createDirectory(directory.resolve("state/domain-0/domain.properties.next"));
        assertThatThrownBy(joined::start).hasMessageContaining("domain.properties");
        Files.deleteIfExists(obstacle);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .filteredOn(thread -> !before.contains(thread))
                        .extracting(Thread::getName)
                        .noneMatch(name -> name.startsWith("kay-cluster") || name.startsWith("kay-link")));
        assertThat(start("a").whyNotServing()).isEmpty();
    }

    @Test
    void allMachinesLearnWhichProcessHoldsTheLock() {
        ClusteredSystem a = start("a");
        start("b").close();
        CompletableFuture<ClusteredSystem> b;

        try (SnapshotDirectory locked = SnapshotDirectory.open(directory.resolve("state/domain-1"))) {
            b = CompletableFuture.supplyAsync(() -> start("b"), Thread.ofPlatform()::start);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(a.table().whyNotRunning(1).orElse(""))
                            .contains(locked.path().toString(), "process " + ProcessHandle.current().pid()));
        }

        assertThat(b.join().table().whyNotRunning(1)).isEmpty();
    }
}
