package io.kay.benchmarks.simulations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
import io.kay.benchmarks.harness.ResidentJvm;
import io.kay.benchmarks.kay.Kay;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusteredSystem;
import io.kay.cluster.Discovery;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.FreePorts;
import io.kay.internal.dispatch.ActorTypeDefinition;

/** The processes in which one side runs one model. They wait while the other sides take their turns. */
final class Competitor implements AutoCloseable {

    enum Model {
        FLOCK, HERDS
    }

    /** Three processes are three voters with one worker each. They share the cores of this machine. */
    enum Kind {
        ONE_WORKER("kay, one worker"), TWO_WORKERS("kay, two workers"), THREE_PROCESSES("kay, three processes"),
        OBJECTS("plain objects"), ARTEMIS("Artemis"), MASON("MASON");

        final String title;

        Kind(String title) {
            this.title = title;
        }

        /** The peers keep their agents on the heap. */
        List<String> flags() {
            return switch (this) {
                case ONE_WORKER, TWO_WORKERS, THREE_PROCESSES -> List.of("-XX:+AlwaysPreTouch");
                case OBJECTS, ARTEMIS, MASON -> List.of("-XX:+AlwaysPreTouch", "-Xms3g", "-Xmx3g");
            };
        }
    }

    private enum Command {
        START, ADVANCE
    }

    private static final long SEED = 1;
    private static final List<String> NAMES = List.of("a", "b", "c");

    final Kind kind;
    private final List<ResidentJvm> machines = new ArrayList<>();
    private final Path folder = Files.createTempDirectory("kay-simulation");

    Competitor(Kind kind) throws IOException {
        this.kind = kind;
    }

    void start(Model model, int agents) throws IOException, InterruptedException, ExecutionException {
        for (int i = 0; i < (kind == Kind.THREE_PROCESSES ? NAMES.size() : 1); i++) {
            machines.add(new ResidentJvm(Competitor.class, System.getProperty("java.class.path"), kind.flags()));
        }
        askAll(Command.START, kind, model, agents, folder, FreePorts.two(), FreePorts.two(), FreePorts.two());
    }

    /** Returns the nanoseconds that the steps have taken. */
    long advance(int steps) throws InterruptedException, ExecutionException {
        long begin = System.nanoTime();
        askAll(Command.ADVANCE, steps);
        return System.nanoTime() - begin;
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

    @Override
    public void close() throws IOException {
        machines.forEach(ResidentJvm::kill);
        Folders.remove(folder);
    }

    /** One machine. A line has the command, the number of the machine, and the arguments. */
    public static void main(String[] arguments) {
        AtomicReference<Run> run = new AtomicReference<>();
        ResidentJvm.serve(words -> {
            if (Command.valueOf(words[0]) == Command.START) {
                List<Integer> ports = Stream.of(words).skip(6).map(Integer::valueOf).toList();
                run.set(run(Kind.valueOf(words[2]), Model.valueOf(words[3]), Integer.parseInt(words[4]),
                        builder -> join(builder, Integer.parseInt(words[1]), ports, Path.of(words[5]))));
            } else {
                Objects.requireNonNull(run.get()).advance(Integer.parseInt(words[2]));
            }
            return 0;
        });
    }

    private static Run run(Kind kind, Model model, int agents, Function<ActorSystemBuilder, ActorSystem> cluster) {
        boolean flock = model == Model.FLOCK;
        return switch (kind) {
            case ONE_WORKER -> inKay(model, agents, workers(1));
            case TWO_WORKERS -> inKay(model, agents, workers(2));
            case THREE_PROCESSES -> inKay(model, agents, cluster);
            case OBJECTS -> flock ? new ObjectFlock(Sky.scatter(agents, SEED)) : new ObjectHerds(agents, SEED);
            case ARTEMIS -> flock ? new ArtemisFlock(Sky.scatter(agents, SEED)) : new ArtemisHerds(agents, SEED);
            case MASON -> flock ? new MasonFlock(Sky.scatter(agents, SEED)) : new MasonHerds(agents, SEED);
        };
    }

    private static Run inKay(Model model, int agents, Function<ActorSystemBuilder, ActorSystem> start) {
        return switch (model) {
            case FLOCK -> new KayFlock(Sky.scatter(agents, SEED), start);
            case HERDS -> new KayHerds(agents, SEED, start);
        };
    }

    static Function<ActorSystemBuilder, ActorSystem> workers(int workers) {
        return builder -> builder.workers(workers).start();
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
