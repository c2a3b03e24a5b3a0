package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.UnknownMessageException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.internal.route.GuestType;
import io.kay.link.DomainIdentity;

/** Three machines, here in one process, share their actors. */
@Slow
class ClusteredSystemTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** In pages. */
    private static final List<GuestType> ALARMS = List.of(GuestType.of(Alarm.class));
    private static final List<String> NAMES = List.of("city-0", "city-1", "city-2");

    private final List<ClusteredSystem> machines = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    /** Machines whose application cannot read the state of some domain, by number. */
    private final Map<Integer, String> strangers = new ConcurrentHashMap<>();
    /** By number: what the last system of each domain was built with. */
    private final Map<Integer, DomainIdentity> identities = new ConcurrentHashMap<>();

    /** By machine, the version of further actor types. */
    private final Map<String, Version> versions = new ConcurrentHashMap<>();

    @TempDir Path directory;

    @BeforeEach
    void choosePorts() {
        for (String _ : NAMES) {
            ports.add(FreePorts.two());
        }
    }

    private void startAll(Optional<Path> storage) {
        List<CompletableFuture<ClusteredSystem>> joining = new ArrayList<>();
        for (int i = 0; i < NAMES.size(); i++) {
            int number = i;
            joining.add(CompletableFuture.supplyAsync(() -> join(number, storage), task -> new Thread(task).start()));
        }
        joining.forEach(machine -> machines.add(machine.join()));
        machines.forEach(ClusteredSystem::start);
    }

    private ClusteredSystem join(int number, Optional<Path> storage) {
        List<InetSocketAddress> seeds =
                ports.stream().map(port -> new InetSocketAddress("127.0.0.1", port + 1)).toList();
        ClusterSettings settings = ClusterSettings.of(NAMES.get(number), NAMES, "127.0.0.1", ports.get(number),
                new Discovery.Seeds(seeds), directory.resolve(NAMES.get(number))).failover(storage.isPresent());
        return ClusteredSystem.join(settings, builder(NAMES.get(number)).actorTypes(), ALARMS, storage,
                Duration.ofSeconds(5),
                (identity, state) -> build(NAMES.get(number), identity, state));
    }

    private ActorSystemBuilder builder(String machine) {
        ActorSystemBuilder builder =
                new ActorSystemBuilder().workers(1).askTimeout(PATIENCE).guests(ALARMS).actorType(Meter.class);
        return versions.containsKey(machine) ? versions.get(machine).addTo(builder) : builder;
    }

    private Engine build(String machine, DomainIdentity identity, Optional<Path> directory) {
        ActorSystemBuilder builder = builder(machine).name("domain-" + identity.number()).domain(identity);
        directory.ifPresent(path -> builder.snapshots(SnapshotSettings.in(path)));
        Engine engine = builder.build();
        identities.put(identity.number(), identity);
        if (machine.equals(strangers.get(identity.number()))) {
            engine.stop(Duration.ZERO);
            throw new SnapshotException("The snapshot does not match the actor types");
        }
        return engine;
    }

    @AfterEach
    void stop() {
        machines.reversed().forEach(ClusteredSystem::close);
    }

    private static long sum(Engine system) {
        return system.collect(system.all(Meter.class), new Meter.Read(), Collectors.summingLong(total -> total)).join();
    }

    @Test
    void actorsOfAllMachinesExchangeMessages() {
        startAll(Optional.empty());
        List<Id<Meter>> meters = machines.stream().map(machine -> machine.system().spawn(new Meter.Install())).toList();
        for (int i = 0; i < meters.size(); i++) { // a broadcast of another machine is not ordered with a birth
            assertThat(machines.get(i).system().ask(meters.get(i), new Meter.Read()).join()).isZero();
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(machines).allSatisfy(machine -> assertThat(machine.links())
                        .hasSize(2)
                        .allMatch(link -> link.connected())));

        for (int i = 0; i < 3000; i++) {
            machines.get(i % 3).system().send(meters.get(i % 3), new Meter.Move(meters.get((i + 1) % 3), 1));
        }
        machines.get(0).system().send(machines.get(0).system().all(Meter.class), new Meter.Add(100));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(machines).allSatisfy(machine -> assertThat(sum(machine.system()))
                        .isEqualTo(300)));
        assertThat(machines.get(2).system().ask(meters.get(0), new Meter.Read()).join()).isEqualTo(100);
    }

    @Test
    void aBroadcastReachesThePagesOfAllMachines() {
        startAll(Optional.empty());
        List<AlarmPage> pages = machines.stream().map(machine -> new AlarmPage(machine.system())).toList();
        Engine sender = machines.get(1).system();
        await().atMost(PATIENCE).until(() -> sender.endpoint().others().size() == 2);

        sender.send(sender.all(Alarm.class), new Alarm.Rung(7));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(pages)
                        .allSatisfy(page -> assertThat(page.heard).containsExactly(new Alarm.Rung(7))));
    }

    /** It could not find out by itself, as it has no majority. */
    @Test
    void theLastMachineLearnsThatTheLeaderHasLeft() {
        startAll(Optional.empty());
        Cluster any = machines.getFirst().cluster();
        String leader = await().atMost(PATIENCE).until(any::leader, Optional::isPresent).orElseThrow();
        List<ClusteredSystem> followers =
                machines.stream().filter(machine -> !machine.machine().equals(leader)).toList();

        followers.getFirst().close();
        machines.stream().filter(machine -> machine.machine().equals(leader)).forEach(ClusteredSystem::close);

        ClusteredSystem last = followers.getLast();
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(last.cluster().machines()).extracting(ClusterMachine::name)
                        .containsExactly(last.machine()));
        assertThat(sum(last.system())).isZero();
    }

    @Test
    void aDomainResumesOnAnotherMachineAndReturnsHome() {
        Optional<Path> storage = Optional.of(directory.resolve("shared"));
        startAll(storage);
        Engine stays = machines.get(0).system();
        Id<Meter> meter = machines.get(2).system().spawn(new Meter.Install());
        stays.send(meter, new Meter.Add(7));
        assertThat(stays.ask(meter, new Meter.Read()).join()).isEqualTo(7);

        machines.get(2).close();
        stays.send(meter, new Meter.Add(1)); // waits for the machine that resumes the domain

        assertThat(stays.ask(meter, new Meter.Read()).join()).isEqualTo(8);
        assertThat(machines.get(0).systems().size() + machines.get(1).systems().size()).isEqualTo(3);
        assertThat(machines.subList(0, 2)).allSatisfy(machine -> assertThat(machine.system().machineMemoryBytes())
                .as("one budget for all domains and the links")
                .isGreaterThan(
                        machine.systems().stream().mapToLong(one -> one.inspector().system().allocatedBytes()).sum()));

        machines.set(2, join(2, storage));
        machines.get(2).start();

        assertThat(machines.get(2).system().domain()).isEqualTo(Id.domain(meter.bits()));
        assertThat(stays.ask(meter, new Meter.Read()).join()).isEqualTo(8);
        assertThat(sum(stays)).isEqualTo(8);
    }

    /** A domain may stop before the next machine has looked, so it moves until that has once been early enough. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no key there, so nothing is read ahead")
    void theNextMachineReadsTheStateWhileTheOtherOneStillSavesIt() {
        startAll(Optional.of(directory.resolve("shared")));
        Engine stays = machines.get(0).system();
        Id<Meter> meter = machines.get(2).system().spawn(new Meter.Install());
        int domain = Id.domain(meter.bits());
        assertThat(stays.ask(meter, new Meter.Read()).join()).isZero();

        await().atMost(PATIENCE).until(() -> {
            ClusteredSystem next = machines.get(machines.get(1).systems().size() == 2 ? 2 : 1);
            next.cluster().move(domain, next.machine());
            await().atMost(PATIENCE).until(() -> next.systems().stream().anyMatch(each -> each.domain() == domain));
            return !identities.get(domain).read().isEmpty();
        });

        assertThat(stays.ask(meter, new Meter.Read()).join()).isZero();
    }

    /** As while machines are upgraded one after the other. */
    @Test
    void aDomainComesBackIfTheNextMachineCannotReadItsState() {
        startAll(Optional.of(directory.resolve("shared")));
        Engine stays = machines.get(0).system();
        Id<Meter> meter = machines.get(2).system().spawn(new Meter.Install());
        int domain = Id.domain(meter.bits());
        assertThat(stays.ask(meter, new Meter.Read()).join()).isZero();
        strangers.put(domain, "city-1");

        machines.get(0).cluster().move(domain, "city-1");
        await().atMost(PATIENCE).until(() -> machines.get(1).cluster().self().unfit().contains(domain));
        stays.send(meter, new Meter.Add(1));

        assertThat(stays.ask(meter, new Meter.Read()).join()).isOne();
        assertThat(machines.get(2).systems()).extracting(Engine::domain).containsExactly(domain);
    }

    @Test
    void anOldMachineTakesNeitherValuesNorMessagesOfANewVersion() throws IOException {
        try (Version first = Version.first(directory); Version second = Version.second(directory)) {
            versions.putAll(Map.of("city-0", first, "city-1", first, "city-2", second));
            startAll(Optional.of(directory.resolve("shared")));
            await().atMost(PATIENCE)
                    .until(() -> machines.stream()
                            .allMatch(one -> one.table().keyShares().stream().mapToInt(List::size).sum() == 3));
            Engine updated = machines.get(2).system();
            Map<Boolean, List<Id<Object>>> own = IntStream.range(0, 32)
                    .mapToObj(key -> updated.findOrSpawn(second.birth("Purse.Open", key)).join())
                    .collect(Collectors.partitioningBy(purse -> Id.domain(purse.bits()) == updated.domain()));
            Id<Object> purse = own.get(true).getFirst();
            updated.send(purse, second.message("Purse.Earn", 14L));

            assertThatThrownBy(() -> updated.send(own.get(false).getFirst(), second.message("Purse.Earn", 1L)))
                    .isInstanceOf(UnknownMessageException.class);
            machines.removeLast().close();

            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(machines.getFirst().table().whyNotRunning(updated.domain()).orElse(""))
                                    .contains("kay.snapshot.discard-fields=Purse.points"));
            machines.add(join(2, Optional.of(directory.resolve("shared"))));
            machines.getLast().start();
            assertThat(machines.getLast().system().ask(purse, second.question("Purse.Points")).join()).isEqualTo(14);
        }
    }

    @Test
    void aSnapshotUnderLoadOutlivesNewerOnesOfTheDomainsAndAllReturnToIt() {
        Optional<Path> storage = Optional.of(directory.resolve("shared"));
        startAll(storage);
        List<Id<Meter>> meters = machines.stream().map(machine -> machine.system().spawn(new Meter.Install())).toList();
        machines.getFirst().cluster().snapshot().join(); // now all know each other

        CompletableFuture<ClusterSnapshot> taken = machines.get(1).cluster().snapshot();
        for (int i = 0; !taken.isDone(); i = (i + 1) % 3) {
            machines.get(i).system().send(meters.get(i), new Meter.Move(meters.get((i + 1) % 3), 1 + 1000L * i));
            Thread.yield();
        }
        assertThat(taken.join().parts()).hasSize(3);
        Engine first = machines.getFirst().system();
        for (int i = 0; i < 3; i++) {
            first.send(meters.getFirst(), new Meter.Add(1));
            first.snapshot().join();
        }
        machines.getFirst().cluster().rollBack();
        stop();
        machines.clear();
        startAll(storage);

        await().atMost(PATIENCE).untilAsserted(() -> {
            Engine system = machines.getFirst().system();
            assertThat(meters.stream().mapToLong(meter -> system.ask(meter, new Meter.Read()).join()).sum()).isZero();
        });
    }

    @Test
    void aDomainThatCannotWriteFailsTheSnapshotAndMessagesFlowAgain() throws IOException {
        startAll(Optional.of(directory.resolve("shared")));
        Engine last = machines.getLast().system();
        Id<Meter> meter = last.spawn(new Meter.Install());
        Path state = directory.resolve("shared/domain-" + last.domain());
        Files.move(state, directory.resolve("away"));

        assertThatThrownBy(machines.getFirst().cluster().snapshot()::join).cause()
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("Domain " + last.domain() + " gave up");

        assertThat(machines.getFirst().system().ask(meter, new Meter.Read()).join()).isZero();
        assertThat(machines.getFirst().cluster().snapshots().newest()).isEmpty();
        assertThat(state).as("a volume that has vanished is not replaced by an empty folder").doesNotExist();
    }

    @Test
    void aSnapshotNeedsNoThreadOfTheCommonPool() {
        startAll(Optional.of(directory.resolve("shared")));
        int threads = ForkJoinPool.commonPool().getPoolSize() + ForkJoinPool.getCommonPoolParallelism();
        Semaphore occupied = new Semaphore(0);
        try {
            for (int i = 0; i < threads; i++) {
                ForkJoinPool.commonPool().execute(occupied::acquireUninterruptibly);
            }
            await().atMost(PATIENCE).until(occupied::hasQueuedThreads);

            CompletableFuture<ClusterSnapshot> taken = machines.getFirst().cluster().snapshot();

            await().atMost(PATIENCE).until(taken::isDone); // a thread that joins would help the pool
            assertThat(taken).isCompleted();
        } finally {
            occupied.release(threads);
        }
    }
}
