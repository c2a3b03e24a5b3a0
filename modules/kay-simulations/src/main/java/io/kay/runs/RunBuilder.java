package io.kay.runs;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.Message;
import io.kay.internal.guard.Durations;
import io.kay.internal.runs.Model;
import io.kay.internal.runs.SystemRuns;
import io.kay.internal.runs.state.Population;
import io.kay.internal.space.SharedSpace;
import io.kay.space.Fillable;
import io.kay.space.Layer;

/**
 * Describes a {@link Run}. For one thread at a time.
 *
 * <p>A run with a population, or one that begins {@link #from} a checkpoint, <em>owns</em> all instances of its types: those
 * of its populations, of its phases and of {@link #owns}. It saves them in its checkpoints, and removes them when it is
 * closed. It refuses to start if others have made instances of these types. Any other run only ticks instances that exist.
 */
public final class RunBuilder {

    private final ActorSystem system;
    private final List<Model.Births> populations = new ArrayList<>();
    private final List<Model.Phase> phases = new ArrayList<>();
    private final SequencedMap<String, Supplier<? extends CompletionStage<?>>> records = new LinkedHashMap<>();
    private final Set<Class<?>> types = new TreeSet<>(Comparator.comparing(Class::getName));
    private final List<SharedSpace> spaces = new ArrayList<>();
    private String name = "simulation";
    private @Nullable Long seed;
    private String parameters = "";
    private @Nullable Path csv;
    private @Nullable Path directory;
    private long interval;
    private @Nullable Path origin;
    private Duration limit = Duration.ofMinutes(10);
    private boolean local;
    private boolean ownsMore;
    private boolean fillsLayer;
    private boolean populatedLast;

    RunBuilder(ActorSystem system) {
        this.system = Objects.requireNonNull(system, "system");
    }

    /**
     * Names the run in the log and in the inspector.
     *
     * @param name differs from those of the system's other open runs; by default {@code simulation}
     * @return this builder
     */
    public RunBuilder name(String name) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("The name of a run is blank; give it one such as flu");
        }
        this.name = name;
        return this;
    }

    /**
     * Sets the seed from which each member of a population gets its generator.
     *
     * @param seed any number; by default 0
     * @return this builder
     */
    public RunBuilder seed(long seed) {
        this.seed = seed;
        return this;
    }

    /**
     * Names what else decides the result, as kay cannot see that. The run then refuses a checkpoint, or a machine, with
     * other parameters.
     *
     * @param parameters numbers, texts or records of them; their {@code toString()} is compared
     * @return this builder
     */
    public RunBuilder parameters(Object... parameters) {
        this.parameters = List.of(parameters).toString();
        return this;
    }

    /**
     * Creates instances before the first tick, evenly on all machines. A key that is an {@code int} or a {@code long} is
     * the index.
     *
     * @param <A> the actor type
     * @param actors its instances
     * @param count how many
     * @param birth calls a {@code @Spawn} method for each index
     * @return this builder
     */
    public <A> RunBuilder populate(Actors<A> actors, int count, Birth<A> birth) {
        return populate(Population.of(actors, count, birth), Integer.toString(count));
    }

    /**
     * As {@link #populate(Actors, int, Birth)}, with other keys.
     *
     * @param <A> the actor type
     * @param actors its instances
     * @param count how many
     * @param key gives the key for an index
     * @param birth calls a {@code @Spawn} method for each index
     * @return this builder
     */
    public <A> RunBuilder populate(Actors<A> actors, int count, IntFunction<?> key, Birth<A> birth) {
        return populate(Population.of(actors, count, key, birth), Integer.toString(count));
    }

    /**
     * Creates an instance for each row of a stream, such as the lines of a file, evenly on all machines.
     *
     * @param <A> the actor type
     * @param <R> the type of a row
     * @param actors its instances
     * @param rows opens the stream on the machine that drives, each time the run begins from its seed. The run closes it
     * @param birth calls a {@code @Spawn} method for each row
     * @return this builder
     */
    public <A, R> RunBuilder populate(Actors<A> actors, Callable<Stream<R>> rows, RowBirth<A, R> birth) {
        return populate(Population.of(actors, rows, birth), "rows of");
    }

    /**
     * As {@link #populate(Actors, Callable, RowBirth)}, with keys from the rows.
     *
     * @param <A> the actor type
     * @param <R> the type of a row
     * @param actors its instances
     * @param rows opens the stream
     * @param key gives the key for a row
     * @param birth calls a {@code @Spawn} method for each row
     * @return this builder
     */
    public <A, R> RunBuilder populate(Actors<A> actors, Callable<Stream<R>> rows, Function<R, ?> key,
            RowBirth<A, R> birth) {
        return populate(Population.of(actors, rows, key, birth), "rows of");
    }

    private RunBuilder populate(Population<?> population, String size) {
        types.add(population.type());
        populations.add(new Model.Births(size + " " + population.type().getSimpleName(), population, List.of()));
        populatedLast = true;
        return this;
    }

    /**
     * Adds a type that has neither a population nor a phase, but whose instances handlers create.
     *
     * @param actors its instances
     * @return this builder
     */
    public RunBuilder owns(Actors<?> actors) {
        types.add(actors.type());
        ownsMore = true;
        return this;
    }

    /**
     * Adds a {@linkplain Actors#step step} to each tick. Each phase begins when the one before it has ended.
     *
     * @param <A> the actor type
     * @param actors its instances
     * @param call makes one call on its parameter. It is evaluated anew for each tick
     * @return this builder
     */
    public <A> RunBuilder phase(Actors<A> actors, Consumer<? super A> call) {
        Objects.requireNonNull(call, "call");
        return step(actors, () -> actors.message(call));
    }

    /**
     * Adds a step to each tick, for an actor type whose messages are records.
     *
     * @param <A> the actor type
     * @param actors its instances
     * @param message what each of them gets
     * @return this builder
     */
    public <A> RunBuilder broadcast(Actors<A> actors, Message<? super A> message) {
        Objects.requireNonNull(message, "message");
        return step(actors, () -> message);
    }

    private <A> RunBuilder step(Actors<A> actors, Supplier<Message<? super A>> message) {
        types.add(actors.type());
        return phase(actors.type().getSimpleName(), stepLimit -> {
            Id<A> all = actors.all();
            return system.step(all, message.get(), stepLimit);
        });
    }

    /**
     * Adds code to each tick, which runs on the thread of the run, and in a cluster only on the machine that drives. A
     * checkpoint has nothing of what it keeps outside instances.
     *
     * @param code may wait for actors, and must do so for all that it sends
     * @return this builder
     */
    public RunBuilder phase(Runnable code) {
        Objects.requireNonNull(code, "code");
        return phase(() -> {
            code.run();
            return CompletableFuture.completedFuture(null);
        });
    }

    /**
     * As {@link #phase(Runnable)}, for code that ends later.
     *
     * @param code returns a stage that completes when the phase has ended
     * @return this builder
     */
    public RunBuilder phase(Supplier<? extends CompletionStage<?>> code) {
        Objects.requireNonNull(code, "code");
        return phase("code", _ -> code.get());
    }

    private RunBuilder phase(String description, Model.Work work) {
        phases.add(new Model.Phase(description, work, _ -> true, List.of()));
        populatedLast = false;
        return this;
    }

    /**
     * Lets the last phase or population put into spaces and layers. When it has ended, its puts replace all that a space
     * had, and are combined with what a layer had.
     *
     * @param filled the spaces and layers
     * @return this builder
     */
    public RunBuilder fills(Fillable... filled) {
        fillsLayer |= Stream.of(filled).anyMatch(Layer.class::isInstance);
        if (populatedLast) {
            Model.Births last = populations.removeLast();
            populations.add(new Model.Births(last.description(), last.population(), with(last.fills(), filled)));
        } else {
            Model.Phase last = removeLastPhase("fills");
            phases.add(new Model.Phase(last.description(), last.work(), last.ticks(), with(last.fills(), filled)));
        }
        return this;
    }

    /** Spaces are known by their positions in the model, which are the same on all machines. */
    private List<Integer> with(List<Integer> positions, Fillable[] more) {
        List<SharedSpace> added = Stream.of(more).map(Fillable::shared).distinct().toList();
        added.stream().filter(space -> !spaces.contains(space)).forEach(spaces::add);
        return Stream.concat(positions.stream(), added.stream().map(spaces::indexOf)).distinct().toList();
    }

    /**
     * Limits the last phase to some ticks, as for an intervention.
     *
     * @param ticks gets the number of the tick that is under way; the first is 1
     * @return this builder
     */
    public RunBuilder when(LongPredicate ticks) {
        Model.Phase last = removeLastPhase("when");
        phases.add(new Model.Phase(last.description(), last.work(), last.ticks().and(ticks), last.fills()));
        return this;
    }

    private Model.Phase removeLastPhase(String method) {
        if (phases.isEmpty() || populatedLast) {
            throw new IllegalStateException(
                    method + " belongs to the phase before it, and there is none; call it after phase");
        }
        return phases.removeLast();
    }

    /**
     * Takes {@linkplain Reading readings} at the start and after each tick. The result is a number, or a map or record of
     * numbers, also nested. Null gives no reading. The entries of a map are sorted by their keys.
     *
     * @param series the name of the number, or the beginning of the names of the parts. It begins with a letter, so that no
     * spreadsheet takes it for a formula
     * @param result begins a query, or anything else that changes no instance
     * @return this builder
     */
    public RunBuilder record(String series, Supplier<? extends CompletionStage<?>> result) {
        if (series.isEmpty() || !Character.isLetter(series.codePointAt(0))) {
            throw new IllegalArgumentException(
                    "The name of a record is '" + series + "'; begin it with a letter, or a spreadsheet computes it");
        } else if (records.putIfAbsent(series, Objects.requireNonNull(result, "result")) != null) {
            throw new IllegalArgumentException("The run records " + series + " twice; give each record its own name");
        }
        return this;
    }

    /**
     * Writes the readings to a file, with the columns {@code tick,series,value}. A run that begins anew replaces the file.
     * One that goes on from its checkpoint cuts it back to that tick.
     *
     * @param file on the machine that drives
     * @return this builder
     */
    public RunBuilder csv(Path file) {
        csv = file.toAbsolutePath().normalize();
        return this;
    }

    /**
     * Saves the run between ticks, and when it is closed or its system stops. A run goes on from the checkpoint that it
     * finds there, and refuses one of another seed or model. Only the newest is kept.
     *
     * @param directory of this run alone, on the machine that drives
     * @param ticks how many lie between two checkpoints
     * @return this builder
     */
    public RunBuilder checkpoints(Path directory, long ticks) {
        if (ticks < 1) {
            throw new IllegalArgumentException("Checkpoints are to be " + ticks + " ticks apart; use 1 or more");
        }
        this.directory = directory.toAbsolutePath().normalize();
        this.interval = ticks;
        return this;
    }

    /**
     * Begins with the tick, instances and spaces of another run's checkpoint, in place of the populations. Phases, records
     * and parameters may differ. A checkpoint of its own comes first.
     *
     * @param directory that of the other run's checkpoints; it is only read
     * @return this builder
     */
    public RunBuilder from(Path directory) {
        origin = directory.toAbsolutePath().normalize();
        return this;
    }

    /**
     * Sets how long one step may take before the run fails, as with an endless chain of messages.
     *
     * @param limit by default ten minutes
     * @return this builder
     */
    public RunBuilder stepLimit(Duration limit) {
        this.limit = Durations.requirePositive("stepLimit", limit);
        return this;
    }

    /**
     * Makes it a run of this process alone, also in a cluster. It neither waits for other machines nor notices their loss.
     * So all its phases must be code, which addresses the instances {@linkplain ActorSystem#here here}.
     *
     * @return this builder
     */
    public RunBuilder local() {
        local = true;
        return this;
    }

    /**
     * Starts the run, and waits until it rests at tick 0 or at its checkpoint. If the system has not started, as while Spring
     * creates beans, this returns at once, and the run follows the start of the system.
     *
     * @return the run, which takes no tick until it is asked to
     * @throws IllegalStateException if the description is incomplete, or collides with an open run
     * @throws RunFailedException if a file or the present instances are refused, or a birth or a record fails
     */
    public Run start() {
        Model model = new Model(name, seed, parameters, List.copyOf(populations), List.copyOf(phases),
                new LinkedHashMap<>(records), List.copyOf(types), List.copyOf(spaces),
                new Model.Files(csv, directory, interval, origin), limit, local);
        requireComplete(model);
        return SystemRuns.of(system).start(system, model);
    }

    private void requireComplete(Model model) {
        refuseIf(phases.isEmpty(), "has no phase; add one, such as phase(people, Person::move)");
        refuseIf(csv != null && records.isEmpty(), "has a CSV file but no record; add one");
        refuseIf(!model.owns() && (directory != null || ownsMore),
                "has no population, so it owns no instances and cannot"
                        + " save them; create them by populate, or leave out checkpoints and owns");
        refuseIf(!model.owns() && fillsLayer, "fills a layer but has no population, so a restart would lose the"
                + " layer and keep the instances; create them by populate, or keep the numbers in instances");
        refuseIf(origin != null && origin.equals(directory),
                "begins from its own directory " + origin + "; leave out from, or write the checkpoints elsewhere");
        refuseIf(local && (model.owns() || !types.isEmpty() || !spaces.isEmpty()),
                "is local, but its populations, steps"
                        + " and spaces would span all machines; leave out local, or give it only phases that are code");
    }

    private void refuseIf(boolean wrong, String problem) {
        if (wrong) {
            throw new IllegalStateException("The run " + name + " " + problem);
        }
    }
}
