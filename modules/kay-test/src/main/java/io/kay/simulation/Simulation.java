package io.kay.simulation;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.Instance;
import io.kay.KeyAddress;
import io.kay.api.Internal;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.storage.file.Disk;

/**
 * Engines driven step by step on the caller's thread, with a clock that only the caller moves. Several workers of each
 * are simulated. At each step one of them begins or continues a turn, or a timer fires, or offloaded work runs, or the
 * {@link #network} carries a frame. A seed decides every order that real systems do not guarantee, so the same seed and
 * the same calls give the same steps. For one thread at a time.
 */
public final class Simulation {

    private final Schedule schedule;
    private final List<SteppedExecution> executions = new ArrayList<>();
    private final SimulatedNetwork network;

    private Simulation(DecisionSource decisions) {
        this.schedule = new Schedule(decisions);
        this.network = new SimulatedNetwork(schedule, this::freeze);
    }

    /**
     * {@return a simulation whose order is decided by a seed}
     *
     * @param seed any number; the same one leads to the same steps
     */
    public static Simulation seeded(long seed) {
        return new Simulation(DecisionSource.seeded(seed));
    }

    /** {@return a simulation that runs in order, each turn to its end before the next begins} */
    public static Simulation inOrder() {
        return new Simulation(DecisionSource.inOrder());
    }

    VirtualTime clock() {
        return schedule.time();
    }

    /** Has a system be run by this simulation, without threads of its own and with simulated time. */
    public ActorSystemBuilder drive(ActorSystemBuilder builder) {
        return builder.launcher(it -> it.execution(newExecution(Disk.REAL)));
    }

    SteppedExecution newExecution(Disk disk) {
        SteppedExecution execution = new SteppedExecution(schedule, disk);
        executions.addFirst(execution); // it replaces those of its domain that have stopped
        return execution;
    }

    void remove(SteppedExecution execution) {
        executions.remove(execution);
        schedule.remove(execution);
    }

    Schedule schedule() {
        return schedule;
    }

    /** {@return what connects the systems of several simulated machines; without machines at first} */
    public SimulatedNetwork network() {
        return network;
    }

    private void freeze(int domain, boolean frozen) {
        systems().filter(system -> system.domain() == domain).forEach(system -> system.freeze(frozen));
    }

    private Stream<SteppedExecution> systems() {
        return executions.stream().filter(SteppedExecution::isBuilt);
    }

    /**
     * Runs one step.
     *
     * @return whether there was anything to do without time passing
     * @throws IllegalStateException if called within a step
     */
    public boolean step() {
        return schedule.stepAndRecover();
    }

    /** {@return the number of steps so far} */
    public long steps() {
        return schedule.steps();
    }

    /** {@return the time on the clock, comparable with what {@code World.nanoTime()} returns} */
    public long time() {
        return schedule.time().nanos();
    }

    /**
     * Moves the clock to the next timer.
     *
     * @param latest as {@link #time()}; if no timer is due by then, the clock moves to this time
     * @return whether a timer is due
     */
    public boolean moveToTimer(long latest) {
        long next = executions.stream().mapToLong(SteppedExecution::nextDue).min().orElse(Long.MAX_VALUE);
        schedule.time().moveTo(Math.min(next, latest));
        return next <= latest;
    }

    /** {@return the messages sent and handled} */
    public Trace trace() {
        return schedule.probe().trace();
    }

    /** {@return the events of the calls that were kept, in their order} */
    @Internal
    public List<Object> published() {
        return schedule.probe().publications().events();
    }

    /** {@return the faults to inject} */
    public SimulationFaults faults() {
        return schedule.probe().faults();
    }

    /**
     * {@return the current image of an instance, empty if it is not alive} Runs no step.
     *
     * @param <A> the actor type
     * @param id an id
     */
    public <A> Optional<Instance<A>> instance(Id<A> id) {
        schedule.recover();
        return systems().map(system -> system.partitions().of(id.bits()))
                .filter(Objects::nonNull)
                .findFirst()
                .flatMap(partition -> partition.image(id));
    }

    /**
     * {@return an id for display, with the name of its type}
     *
     * @param id an id
     */
    public String show(Id<?> id) {
        if (id.isNone()) {
            return "outside";
        }
        return id.isAll() ? "all " + typeName(id) : typeName(id) + " " + id;
    }

    /**
     * {@return a key as it is in {@link Trace.Event#key}}
     *
     * @param address the key of an instance
     * @throws IllegalArgumentException if instances of the type have no such key
     */
    public String showKey(KeyAddress<?> address) {
        Registry registry = systems().findFirst().orElseThrow().partitions().registry();
        KeyedRecipient recipient = registry.recipient(address);
        KeyFormat keys =
                Objects.requireNonNull(Objects.requireNonNull(registry.typeAnywhere(recipient.to())).keyFormat());
        return keys.show(KeySuffix.key(MemorySegment.ofArray(recipient.suffix()), recipient.suffix().length));
    }

    /**
     * {@return the name of an id's actor type; for a trait, the names of all types that have it}
     *
     * @param id an id
     */
    public String typeName(Id<?> id) {
        return systems().map(system -> system.partitions().registry().types(id.bits()))
                .filter(types -> types.length > 0)
                .findFirst()
                .map(types -> Arrays.stream(types).map(RegisteredType::name).collect(Collectors.joining(", ")))
                .orElse("nobody");
    }
}
