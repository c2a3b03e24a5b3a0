package io.kay.internal.runs.state;

import static io.kay.internal.runs.state.Models.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.SnapshotSettings;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.engine.DomainParts;
import io.kay.internal.runs.state.Models.Cell;
import io.kay.internal.runs.state.Models.Town;
import io.kay.internal.runs.state.Models.Walker;

/** Three machines in this process, with real sockets. They join one by one, so messages by key are passed on. */
@Slow
@Promise(page = "docs/simulations.md#stop-and-go-on",
        value = "The instances of a checkpoint go from one process to several machines and back")
class SeveralDomainsTest {

    private static final List<ClusteredSystem> MACHINES = new ArrayList<>();

    private final Engine system = MACHINES.get(1).system();
    private final Instances instances = Models.instances(system);

    @BeforeAll
    static void join(@TempDir Path root) {
        int voter = FreePorts.two();
        for (String name : List.of("a", "b", "c")) {
            ClusterSettings settings = ClusterSettings
                    .of(name, List.of("a"), "127.0.0.1", name.equals("a") ? voter : FreePorts.two(),
                            Discovery.seeds(List.of("127.0.0.1:" + (voter + 1))), root.resolve("raft"))
                    .times(LIMIT, Duration.ofMinutes(1), ClusterSettings.PATIENCE);
            MACHINES.add(ClusteredSystem.join(settings, Models.builder().actorTypes(), List.of(),
                    Optional.of(root.resolve(name)), Duration.ofSeconds(1),
                    (identity, folder) -> Models.builder()
                            .domain(identity)
                            .snapshots(SnapshotSettings.in(folder.orElseThrow()))
                            .build()));
            MACHINES.getLast().start();
        }
        await().atMost(LIMIT)
                .until(() -> MACHINES.stream()
                        .map(ClusteredSystem::system)
                        .map(DomainParts::of)
                        .allMatch(
                                parts -> parts.domains().size() == 3
                                        && parts.host().ingress().routing().registry().homes().all().size() == 3));
    }

    /** The voter stops last, so that nobody waits for a majority. */
    @AfterAll
    static void stop() {
        MACHINES.forEach(machine -> machine.system().stop(Duration.ZERO));
        MACHINES.reversed().forEach(ClusteredSystem::close);
        MACHINES.clear();
    }

    @BeforeEach
    void empty() {
        instances.remove();
    }

    private static void populate(Engine system) {
        Models.instances(system).populate(Models.walkers(system, 3000), 42, 0);
        Models.instances(system).populate(Models.towns(system, 90), 42, 1);
    }

    private Collection<Long> walkersByDomain() {
        Actors<Walker> walkers = system.actors(Walker.class);
        return system.collect(walkers.all(), walkers.question(Walker::domain),
                Collectors.groupingBy(domain -> domain, Collectors.counting())).join().values();
    }

    @Test
    void aPopulationSpreadsEvenlyAndEqualsThatOfOneProcess() {
        populate(system);

        assertThat(walkersByDomain()).containsExactly(1000L, 1000L, 1000L);
        assertThat(instances.count()).isEqualTo(3090);
        try (Engine alone = Models.builder().build()) {
            alone.start();
            populate(alone);
            assertThat(Models.shown(system)).isEqualTo(Models.shown(alone));
        }
    }

    @Test
    void aFileGoesFromOneProcessToThreeMachinesAndBack(@TempDir Path folder) {
        try (Engine alone = Models.builder().build()) {
            alone.start();
            populate(alone);
            List<String> expected = Models.shown(alone);
            Models.instances(alone).save(folder.resolve("one"));

            instances.restore(folder.resolve("one"));

            assertThat(walkersByDomain()).containsExactly(1000L, 1000L, 1000L);
            assertThat(Models.shown(system)).isEqualTo(expected);
            for (ClusteredSystem machine : MACHINES) {
                Actors<Town> towns = machine.system().actors(Town.class);
                assertThat(towns.countHere()).isPositive();
                IntStream.range(0, 90).forEach(town -> assertThat(towns.find("town " + town).join()).isPresent());
            }

            instances.save(folder.resolve("three"));
            Models.instances(alone).remove();
            Models.instances(alone).restore(folder.resolve("three"));

            assertThat(Models.shown(alone)).isEqualTo(expected);
        }
    }

    @Test
    void settlingWaitsForMessagesOnTheLinks() {
        for (int round = 1; round <= 10; round++) {
            system.actors(Cell.class).send(0, cell -> cell.pass(200));

            instances.settle();

            assertThat(Models.batons(system)).isEqualTo(round * 200);
        }
    }

    @Test
    void settlingFailsAtItsLimitWhileADomainStandsStill() {
        Actors<Cell> cells = system.actors(Cell.class);
        Instances impatient = new Instances(system, List.of(Cell.class), Duration.ofMillis(700), () -> {});

        var _ = MACHINES.getLast().system().streams().whileStill(() -> {
            IntStream.range(0, 100).forEach(key -> cells.send(key, cell -> cell.pass(1)));
            return assertThatThrownBy(impatient::settle).isInstanceOfAny(AskTimeoutException.class,
                    DomainLostException.class);
        });
        instances.settle();

        assertThat(Models.batons(system)).isEqualTo(100);
    }

    @Test
    void noEarlierMessageCreatesAnInstanceAfterARemoval() {
        system.actors(Cell.class).send(0, cell -> cell.pass(1000));

        instances.remove();

        instances.settle();
        assertThat(instances.count()).isZero();
    }
}
