package io.kay.test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.route.GuestType;
import io.kay.link.DomainIdentity;
import io.kay.simulation.CrashingSystem;
import io.kay.simulation.SavedState;
import io.kay.simulation.Simulation;

/** The actor types of a test, and how it runs. Not thread-safe. */
public final class ActorTestKitBuilder {

    /** System property with the only seed to run, instead of those given to {@link #seeds}. */
    public static final String SEED_PROPERTY = "kay.test.seed";

    private static final int MAX_MACHINES = 64;
    private static final int WORKERS = 3;
    private static final int BLOCK_BYTES = 1024;

    private final List<Class<?>> types;
    private final List<Consumer<ActorSystemBuilder>> dependencies = new ArrayList<>();
    private Consumer<? super ActorSystemBuilder> settings = _ -> {
    };
    private @Nullable FailurePolicy policy;
    private int machines = 1;
    private boolean commits;
    private @Nullable SavedState saved;
    private UnaryOperator<SnapshotSettings> opening = UnaryOperator.identity();

    ActorTestKitBuilder(List<Class<?>> types) {
        this.types = List.copyOf(types);
    }

    /** A test body that runs with many seeds. */
    @FunctionalInterface
    public interface Scenario {

        /**
         * Runs with one seed, on the thread that called {@link #seeds}.
         *
         * @param kay a new system
         * @throws Exception whatever the scenario throws fails the test
         */
        void run(ActorTestKit kay) throws Exception;
    }

    /**
     * Sets the object for all constructor parameters of actor classes that have exactly this type, as
     * {@link ActorSystemBuilder#dependency} does.
     *
     * @param <T> type of the parameter
     * @param type type of the parameter
     * @param object the argument for it
     * @return this
     */
    public <T> ActorTestKitBuilder dependency(Class<T> type, T object) {
        dependencies.add(builder -> builder.dependency(type, object));
        return this;
    }

    /**
     * Changes settings of the system, such as the number of simulated workers, which is 3 by default.
     *
     * <p>A second call replaces the first.
     *
     * @param value changes the builder of each system
     * @return this
     */
    public ActorTestKitBuilder settings(Consumer<? super ActorSystemBuilder> value) {
        settings = value;
        return this;
    }

    /**
     * Sets what happens when a handler throws, as {@code kay.failures.policy} does. A handler that throws still fails the
     * test, unless that calls {@link ActorTestKit#allowFailures}.
     *
     * @param value for the actor types without {@link io.kay.failure.OnFailure}; {@link FailurePolicy#UNDO} by default
     * @return this
     */
    public ActorTestKitBuilder failurePolicy(FailurePolicy value) {
        policy = value;
        return this;
    }

    /**
     * Runs the test with several machines, as in a cluster. {@link ActorTestKit#machine} sends from one of them, and
     * {@link ActorTestKit#network} disturbs the connections between them.
     *
     * <p>Systems and streams are those of production. Only the network is simulated, and it delays each message for
     * some steps. No fault loses a message or delivers it twice. A cut only delays messages, so questions may time out
     * once the test advances the clock.
     *
     * @param count 1 to {@value #MAX_MACHINES}; 1 by default
     * @return this
     */
    public ActorTestKitBuilder machines(int count) {
        if (count < 1 || count > MAX_MACHINES) {
            throw new IllegalArgumentException("machines is " + count + "; use 1 to " + MAX_MACHINES);
        }
        machines = count;
        return this;
    }

    /**
     * Runs the test with commits on a simulated disk, so that it can {@linkplain ActorTestKit#crash crash}. Calls such as
     * {@code send} and {@code spawn} then run steps until their commit is durable. Only for one machine.
     *
     * <p>In continuations and offloaded work, those calls return at once and acknowledge nothing. The disk is a
     * temporary directory, and the seed decides what a crash leaves of unflushed writes. A call that a crash interrupts
     * fails with an {@code ActorSystemStoppedException} whose {@code mayTakeEffect()} is true.
     *
     * <p>Dependencies stay over a crash, so they show a handler that ran twice. The trace and the dead letters keep
     * what a crash has undone. More than 1,000 crashes with one seed fail the test. To crash listeners and tasks
     * too, give a {@code @KayTest} the property {@code kay.test.commits=true}.
     *
     * @return this
     */
    public ActorTestKitBuilder commits() {
        commits = true;
        return this;
    }

    /**
     * Begins each run with a state that {@link ActorTestKit#saveState} has saved, maybe with earlier classes. As in
     * production, the start converts and migrates it, or throws a {@link io.kay.SnapshotException}. The clock begins at
     * the time of the saving. It implies {@link #commits()}.
     *
     * @param file is read now, and never changed
     * @return this
     * @throws IllegalArgumentException if the file is missing, or is no saved state
     */
    public ActorTestKitBuilder savedState(Path file) {
        return savedState(file, UnaryOperator.identity());
    }

    /**
     * As {@link #savedState(Path)}, for a release that discards actor types or messages.
     *
     * @param file is read now, and never changed
     * @param discarding such as {@code settings -> settings.discardTypes(Set.of("Coupon"))}
     * @return this
     */
    public ActorTestKitBuilder savedState(Path file, UnaryOperator<SnapshotSettings> discarding) {
        saved = SavedState.read(file.toAbsolutePath().toString(), () -> Files.newInputStream(file));
        opening = discarding;
        return commits();
    }

    /**
     * Runs everything in sequence, each turn to its end: the simplest possible order.
     *
     * @return the running system; the caller closes it
     */
    public ActorTestKit inOrder() {
        return start(Simulation.inOrder(), "in order", "inOrder()");
    }

    /**
     * A system that runs in an order decided by a seed.
     *
     * @param seed any number; the same one leads to the same steps
     * @return the running system; the caller closes it
     */
    public ActorTestKit seed(long seed) {
        return start(Simulation.seeded(seed), "seed " + seed, "seed(" + seed + ")");
    }

    /**
     * Runs a scenario with seeds 0 to {@code count - 1}, each time on a new system. If the system property
     * {@value #SEED_PROPERTY} is set, only that seed is run.
     *
     * @param count number of seeds, 1 or more
     * @param scenario the body of the test
     * @throws AssertionError with the first seed that fails, and how to replay it
     */
    public void seeds(int count, Scenario scenario) {
        if (count < 1) {
            throw new IllegalArgumentException("seeds is " + count + "; use 1 or more");
        }
        Long only = Long.getLong(SEED_PROPERTY);
        if (only != null) {
            run(only, scenario);
            return;
        }
        for (long seed = 0; seed < count; seed++) {
            run(seed, scenario);
        }
    }

    private void run(long seed, Scenario scenario) {
        try (ActorTestKit kay = seed(seed)) {
            try {
                scenario.run(kay);
            } catch (ActorTestFailure failure) {
                throw failure;
            } catch (Throwable thrown) { // assertions are errors
                throw kay.failure(String.valueOf(thrown.getMessage()), thrown);
            }
        }
    }

    private ActorTestKit start(Simulation simulation, String name, String replay) {
        if (commits) {
            return startWithCommits(simulation, name, replay);
        }
        List<Engine> engines = new ArrayList<>();
        boolean started = false;
        try {
            for (int machine = 0; machine < machines; machine++) {
                Engine engine = simulation.drive(builder(machine)).start();
                engines.add(engine);
                if (machines > 1) {
                    simulation.network().join(engine.endpoint(), engine.streams());
                }
            }
            started = true;
        } finally {
            if (!started) {
                engines.forEach(Engine::close);
            }
        }
        return new ActorTestKit(engines.getFirst(), new TestRun(engines, null, simulation, name, replay));
    }

    private ActorTestKit startWithCommits(Simulation simulation, String name, String replay) {
        if (machines > 1) {
            throw new IllegalArgumentException(
                    "machines is " + machines + ", but " + (saved == null ? "commits()" : "savedState(…)")
                            + " simulates one machine; leave one of them out");
        }
        CrashingSystem system = new CrashingSystem(simulation,
                directory -> builder(0)
                        .snapshots(opening.apply(SnapshotSettings.in(directory).keep(1).onShutdown(false))));
        try {
            if (saved != null) {
                system.beginWith(saved);
            }
            Engine first = system.engine();
            return new ActorTestKit(first, system, simulation, name, replay);
        } catch (RuntimeException | Error e) {
            system.close();
            throw e;
        }
    }

    private ActorSystemBuilder builder(int machine) {
        ActorSystemBuilder builder = new ActorSystemBuilder().workers(WORKERS).blockBytes(BLOCK_BYTES);
        if (policy != null) {
            builder.failurePolicy(policy);
        }
        builder.launcher().events(new DeclaredEvents(builder::actorTypes));
        dependencies.forEach(dependency -> dependency.accept(builder));
        settings.accept(builder);
        if (machines > 1) {
            builder.domain(new DomainIdentity(machine, 1, machine, Map.of()));
        }
        types.stream().filter(type -> !ActorTypeDefinitions.livesInPages(type)).forEach(builder::actorType);
        List<GuestType> inPages = types.stream().filter(ActorTypeDefinitions::livesInPages).map(GuestType::of).toList();
        if (!inPages.isEmpty()) {
            builder.guests(inPages);
        }
        return builder;
    }
}
