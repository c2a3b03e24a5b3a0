package io.kay.runs;

import static io.kay.runs.Gate.inBackground;
import static io.kay.runs.Gate.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.ActorSystemStoppedException;
import io.kay.SnapshotSettings;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.tick.Tickers;
import io.kay.query.Query;
import io.kay.runs.Flu.Person;
import io.kay.runs.RunStatus.State;

/** Runs on three voters in this process, with real sockets and a disk each. */
@Slow
@Timeout(900)
class ThreeMachinesTest {

    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int TICKS = 10;

    private final Map<String, Integer> ports = new ConcurrentHashMap<>();
    private final Map<String, Machine> machines = new ConcurrentHashMap<>();
    private final Gate gate = new Gate();
    private boolean stores;

    @TempDir private Path folder;

    @AfterEach
    void stop() {
        gate.open();
        machines.values()
                .stream()
                .map(machine -> inBackground(machine.cluster()::close))
                .toList()
                .forEach(Gate::result);
    }

    private Machine start(String name) {
        List<String> seeds = NAMES.stream().map(voter -> "127.0.0.1:" + (port(voter) + 1)).toList();
        ClusterSettings settings = ClusterSettings
                .of(name, NAMES, "127.0.0.1", port(name), Discovery.seeds(seeds), folder.resolve("votes"))
                .times(Flu.LONG, Duration.ofMinutes(1), ClusterSettings.PATIENCE);
        Flu flu = new Flu();
        ClusteredSystem cluster = ClusteredSystem.join(settings, List.of(Person.class),
                Optional.of(folder.resolve(name + "/state")).filter(_ -> stores), Duration.ofSeconds(1),
                (identity, directory) -> {
                    ActorSystemBuilder builder = flu.builder().domain(identity);
                    directory.map(SnapshotSettings::in).ifPresent(builder::snapshots);
                    return builder.build();
                }, "");
        machines.put(name, new Machine(flu, cluster));
        cluster.start();
        return machines.get(name);
    }

    private int port(String name) {
        return ports.computeIfAbsent(name, _ -> FreePorts.two());
    }

    private void startAll() {
        NAMES.stream().map(name -> inBackground(() -> start(name))).toList().forEach(Gate::result);
        await().atMost(Flu.LONG)
                .until(() -> machines.values()
                        .stream()
                        .allMatch(machine -> machine.cluster().cluster().domains().size() == NAMES.size()));
    }

    private List<CompletableFuture<Void>> onAll(Consumer<Machine> program) {
        return NAMES.stream().map(name -> machines.get(name).runs(program)).toList();
    }

    private RunBuilder saving(Machine machine, long seed) {
        Path disk = folder.resolve(machine.cluster().machine());
        return machine.builder().seed(seed).csv(disk.resolve(seed + ".csv")).checkpoints(disk.resolve("run" + seed), 4);
    }

    private void assertUndisturbed(long seed) throws IOException {
        assertThat(folder.resolve("a/" + seed + ".csv")).hasContent(Flu.undisturbed(seed, TICKS, folder));
    }

    @Test
    void threeMachinesWriteTheFileOfOneAndEachSeesAllOfTheRun() throws IOException {
        startAll();
        onAll(machine -> {
            CompletableFuture<List<Long>> ticks;
            try (Run run = saving(machine, 42).start()) {
                ticks = run.readings().map(Reading::tick).distinctUntilChanged().collectList().toFuture();
                assertThat(machine.system().actors(Person.class).countHere()).isBetween(1L, Flu.PEOPLE - 1L);
                run.until(3);
                assertThat(run.status().tick()).isEqualTo(3);
                run.until(TICKS);
                assertThat(Query.from(machine.system().actors(Person.class)).count().join()).isEqualTo(Flu.PEOPLE);
                assertThat(run.status().driver()).isEqualTo("a");
            }
            assertThat(machine.system().actors(Person.class).countHere()).isZero();
            assertThat(result(ticks)).isEqualTo(LongStream.rangeClosed(0, TICKS).boxed().toList());
        }).forEach(Gate::result);

        assertUndisturbed(42);
        assertThat(folder.resolve("b/42.csv")).doesNotExist();

        List<CompletableFuture<Void>> steered = onAll(machine -> {
            try (Run run = gate.in(2, machine.builder()).start()) {
                run.until(TICKS);
            }
        });
        gate.awaitReached();
        Run follower = machines.get("c").run();
        CompletableFuture<Void> pause = inBackground(follower::pause);
        await().until(() -> machines.get("a").run().status().state() == State.PAUSED);
        gate.open();
        result(pause);
        follower.step();
        assertThat(machines.get("b").run().status()).isEqualTo(new RunStatus("flu", 3, State.PAUSED, "", "a", false));
        follower.resume();
        steered.forEach(Gate::result);

        onAll(machine -> {
            try (Run run = machine.builder()
                    .phase(machine.system().actors(Person.class), person -> person.faint(7))
                    .when(tick -> tick == 3)
                    .start()) {
                assertThatThrownBy(() -> run.until(TICKS)).isInstanceOf(RunFailedException.class)
                        .hasMessageContaining("in tick 3")
                        .hasMessageContaining("IllegalStateException");
            }
        }).forEach(Gate::result);

        onAll(machine -> assertThatThrownBy(machine.builder().seed(machine.system().domain())::start)
                .hasMessageContaining("the same program and settings")).forEach(Gate::result);
    }

    @Test
    @Promise(page = "docs/simulations.md#stop-and-go-on",
            value = "A run goes on from its checkpoint with the same CSV file when a machine is lost")
    void aSweepOutlivesTheLossOfItsDriver() throws IOException {
        aSweepOutlivesTheLossOfAMachine("a", false);
    }

    /** The machine leaves in the middle of a tick of the second run of a sweep, and its program begins anew. */
    @ParameterizedTest
    @CsvSource({"c, false", "a, true", "b, true"})
    void aSweepOutlivesTheLossOfAMachine(String lost, boolean withStorage) throws IOException {
        stores = withStorage;
        startAll();
        List<String> results = new CopyOnWriteArrayList<>();
        Consumer<Machine> sweep = machine -> {
            for (long seed = 1; seed <= 2; seed++) {
                try (Run run = gate.in(seed == 2 ? 7 : -1, saving(machine, seed)).start()) {
                    run.until(TICKS);
                    results.add(seed + " " + run.latest());
                }
            }
        };
        List<CompletableFuture<Void>> programs = onAll(sweep);
        gate.awaitReached();

        Tickers.of(machines.get(lost).system()).abandon();
        machines.get(lost).cluster().close();
        assertThatThrownBy(() -> result(programs.get(NAMES.indexOf(lost))))
                .hasCauseInstanceOf(ActorSystemStoppedException.class);
        Run survivor = machines.get(lost.equals("c") ? "b" : "c").run();
        await().atMost(Flu.LONG).until(() -> survivor.status().state() == State.WAITING);
        gate.open();
        result(start(lost).runs(sweep));
        NAMES.stream().filter(name -> !name.equals(lost)).forEach(name -> result(programs.get(NAMES.indexOf(name))));

        assertUndisturbed(1);
        assertUndisturbed(2);
        assertThat(results).hasSize(7);
        assertThat(results.stream().distinct()).hasSize(2);
    }

    /** The domain of a machine with storage stays in the cluster, so what is sent to it waits for its return. */
    @Test
    void theDriverNoticesALossWhileItWaitsForADomain() throws IOException {
        stores = true;
        startAll();
        Consumer<Machine> program = machine -> {
            try (Run run = saving(machine, 42)
                    .populate(machine.system().actors(Person.class), () -> {
                        gate.pass();
                        return Stream.<Integer>empty();
                    }, row -> row, (person, _, random) -> person.born(random))
                    .start()) {
                run.until(TICKS);
            }
        };
        List<CompletableFuture<Void>> programs = onAll(program);
        gate.awaitReached();
        Tickers.of(machines.get("c").system()).abandon();
        machines.get("c").cluster().close();
        gate.open();

        Run driver = machines.get("a").run();
        await().atMost(Flu.LONG).until(() -> !driver.status().reason().equals("It is starting"));
        List.of(start("c").runs(program), programs.get(0), programs.get(1)).forEach(Gate::result);
        assertUndisturbed(42);
    }

    @Test
    void theStopOfAFollowerLetsTheTickEndAndAnAddedMachineTakesPart() throws IOException {
        startAll();
        Gate later = new Gate();
        List<Long> taken = new CopyOnWriteArrayList<>();
        Consumer<Machine> program = machine -> {
            try (Run run = later.in(9, gate.in(6, saving(machine, 42))).when(taken::add).start()) {
                run.until(TICKS);
                assertThat(machine.flu().grid.count(0, 0, Flu.SIDE / 2)).isEqualTo(Flu.PEOPLE);
            }
        };
        List<CompletableFuture<Void>> programs = onAll(program);
        gate.awaitReached();
        Run stopping = machines.get("b").run();
        CompletableFuture<Void> stop = inBackground(machines.get("b").cluster()::close);
        await().untilAsserted(() -> assertThatThrownBy(stopping::resume).hasMessageContaining("closed"));
        gate.open();
        result(stop);
        assertThat(folder.resolve("a/run42/checkpoint-2/run")).content().contains("tick=6");

        CompletableFuture<Void> restarted = start("b").runs(program);
        later.awaitReached();
        CompletableFuture<Void> added = start("d").runs(program);
        await().atMost(Flu.LONG).until(() -> taken.size() > 1);
        later.open();

        List.of(programs.getFirst(), restarted, programs.getLast(), added).forEach(Gate::result);
        assertUndisturbed(42);
    }
}
