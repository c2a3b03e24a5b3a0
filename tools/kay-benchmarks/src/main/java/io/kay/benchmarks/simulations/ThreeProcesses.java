package io.kay.benchmarks.simulations;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

import io.kay.ActorSystem;
import io.kay.benchmarks.harness.Folders;
import io.kay.benchmarks.harness.Meter;
import io.kay.benchmarks.harness.Metric;
import io.kay.benchmarks.harness.Outcome;
import io.kay.benchmarks.harness.ResidentJvm;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Spread;
import io.kay.benchmarks.kay.Kay;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.internal.dispatch.ActorTypeDefinition;

/** Runs a model unchanged on three voters, each a process with one worker. They share the cores of this machine. */
final class ThreeProcesses {

    enum Model {
        FLOCK, HERDS
    }

    private enum Command {
        START, ADVANCE
    }

    private static final List<String> NAMES = List.of("a", "b", "c");

    private final List<ResidentJvm> machines = new ArrayList<>();

    private ThreeProcesses() {}

    static Outcome measure(Model model, Scale scale) throws Exception {
        ThreeProcesses cluster = new ThreeProcesses();
        Path folder = Files.createTempDirectory("kay-simulation");
        try {
            for (int i = 0; i < NAMES.size(); i++) {
                cluster.machines.add(new ResidentJvm(ThreeProcesses.class, System.getProperty("java.class.path"),
                        List.of("-Xmx3g")));
            }
            cluster.askAll(Command.START, model, scale.count(), folder, FreePorts.two(), FreePorts.two(),
                    FreePorts.two());
            return cluster.measure(scale);
        } finally {
            cluster.machines.forEach(ResidentJvm::kill);
            Folders.remove(folder);
        }
    }

    private Outcome measure(Scale scale) throws Exception {
        long units = (long) scale.count() * scale.rounds();
        List<Double> cpu = new ArrayList<>();
        Map<String, Double> figures = new LinkedHashMap<>(Meter.perUnit(scale, units, () -> {
            long before = cpuNanos();
            askAll(Command.ADVANCE, scale.rounds());
            cpu.add((cpuNanos() - before) / (double) units);
        }));
        figures.put(Metric.CPU.name(), Spread.of(cpu.subList(scale.warmups(), cpu.size())).median());
        return new Outcome(figures, units);
    }

    private long cpuNanos() {
        return machines.stream().mapToLong(ResidentJvm::cpuNanos).sum();
    }

    /** Each machine waits for the others, so all are asked at once, and the first failure ends the wait. */
    private void askAll(Command command, Object... arguments) throws InterruptedException, ExecutionException {
        CompletionService<Long> answers = new ExecutorCompletionService<>(Thread.ofPlatform().daemon()::start);
        for (int number = 0; number < machines.size(); number++) {
            ResidentJvm machine = machines.get(number);
            Object[] words = Stream.concat(Stream.of(number), Stream.of(arguments)).toArray();
            var _ = answers.submit(() -> machine.ask(command, words));
        }
        for (int i = 0; i < machines.size(); i++) {
            var _ = answers.take().get();
        }
    }

    /** One machine. A line has the command, the number of the machine, and the arguments. */
    public static void main(String[] arguments) {
        AtomicReference<Run> run = new AtomicReference<>();
        ResidentJvm.serve(words -> {
            if (Command.valueOf(words[0]) == Command.START) {
                List<Integer> ports = Stream.of(words).skip(5).map(Integer::valueOf).toList();
                run.set(start(Model.valueOf(words[2]), Integer.parseInt(words[3]),
                        builder -> join(builder, Integer.parseInt(words[1]), ports, Path.of(words[4]))));
            } else {
                Objects.requireNonNull(run.get()).advance(Integer.parseInt(words[2]));
            }
            return 0;
        });
    }

    private static Run start(Model model, int agents, Function<ActorSystemBuilder, ActorSystem> start) {
        return switch (model) {
            case FLOCK -> new KayFlock(Sky.scatter(agents, SimulationTable.SEED), start);
            case HERDS -> new KayHerds(agents, SimulationTable.SEED, start);
        };
    }

    /** A machine has two ports, and is discovered at the second. */
    private static ActorSystem join(ActorSystemBuilder builder, int number, List<Integer> ports, Path folder) {
        List<String> seeds = ports.stream().map(port -> "127.0.0.1:" + (port + 1)).toList();
        ClusterSettings settings = ClusterSettings
                .of(NAMES.get(number), NAMES, "127.0.0.1", ports.get(number), Discovery.seeds(seeds), folder)
                .times(Kay.PATIENCE, Duration.ofMinutes(1), ClusterSettings.PATIENCE);
        ClusteredSystem cluster = ClusteredSystem.join(settings,
                builder.actorTypes().stream().<Class<?>>map(ActorTypeDefinition::type).toList(), Optional.empty(),
                Duration.ofSeconds(1), (identity, _) -> builder.domain(identity).workers(1).build(), "");
        cluster.start();
        return cluster.system();
    }
}
