package io.kay.test;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collector;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.Instance;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Panic;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.api.Internal;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.plain.CallingActors;
import io.kay.internal.engine.SystemTransactions;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.EngineModule;
import io.kay.parking.ParkedMessage;
import io.kay.simulation.CrashingSystem;
import io.kay.simulation.SimulatedNetwork;
import io.kay.simulation.Simulation;
import io.kay.simulation.SimulationFaults;
import io.kay.simulation.Trace.Event;
import io.kay.simulation.Trace.Kind;
import io.kay.subscription.Subscriptions;
import io.kay.transaction.Transactions;

/**
 * An actor system driven by a test, step by step on the test's thread. Nothing happens unless one of these methods
 * makes it happen, and time stands still unless {@link #advance} moves it. A handler that throws fails the test at
 * once, unless that was {@linkplain #allowPanics() allowed} or {@linkplain #faults() planned}. For one thread.
 *
 * <pre>{@code
 * @Test
 * void aDepositRaisesTheBalance() {
 *     ActorTestKit.of(Wallet.class).seeds(100, kay -> {
 *         Wallet wallet = kay.actors(Wallet.class).of("ann");
 *         wallet.deposit(500);
 *
 *         assertThat(wallet.balance()).isEqualTo(500);
 *     });
 * }
 * }</pre>
 *
 * <p>A test may have {@linkplain ActorTestKitBuilder#machines several machines}, each with a system. They reach each other
 * by a simulated {@link #network}.
 *
 * <p>In one step, a worker takes a partition with pending work and handles some of its messages. Or it publishes what a
 * turn sent to one other partition, completes futures, or releases the partition. Other workers may run any number of
 * steps between two of its own. All that kay promises about order holds. Offloaded work is a step too, and may
 * {@code join()} a future of the system.
 *
 * <p>{@code World.now()} starts at 2026-01-01T00:00:00Z. A call that waits for a result, or until nothing is left to
 * do, fails after a million steps.
 */
public final class ActorTestKit implements AutoCloseable {

    static {
        EngineModule.shareWith(ActorTestKit.class);
    }

    private static final int MOST_PARKED = 10_000;

    private final int machine;
    private final TestRun run;
    /** The switch of the first engine, which beans know, and which outlasts a crash. */
    private final AtomicBoolean repeats;

    /**
     * Drives a system that was built with a simulation.
     *
     * @param engine the system
     * @param simulation the simulation it was built with
     * @param name the name of the run in messages, such as its seed
     * @param replay how to repeat the run
     */
    public ActorTestKit(Engine engine, Simulation simulation, String name, String replay) {
        this(engine, new TestRun(List.of(engine), null, simulation, name, replay));
    }

    /** Drives a system that may crash. The engine stands for it through all its restarts. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public ActorTestKit(Engine engine, CrashingSystem crashing, Simulation simulation, String name, String replay) {
        this(engine, new TestRun(List.of(engine), crashing, simulation, name, replay));
    }

    ActorTestKit(Engine engine, TestRun run) {
        this.machine = run.machineOf(engine); // a crash replaces the engine
        this.run = run;
        this.repeats = engine.repeatsEach();
    }

    /**
     * A test of these actor types.
     *
     * @param types the actor types, and the traits of actors in pages that they send to
     * @return a builder of the test
     */
    public static ActorTestKitBuilder of(Class<?>... types) {
        return new ActorTestKitBuilder(List.of(types));
    }

    // Sending from outside

    /**
     * Spawns an instance; its birth is handled in one of the next steps.
     *
     * @param <A> an actor type or a trait
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     */
    public <A> Id<A> spawn(Spawning<A> spawning) {
        return system().spawn(spawning);
    }

    /**
     * Spawns an instance and runs until it is born.
     *
     * @param <A> an actor type or a trait
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     * @throws io.kay.RefusedException if its {@code @Spawn} handler refuses the birth
     * @throws RuntimeException any other failure
     * @throws AssertionError if nothing is left to do before the birth
     */
    public <A> Id<A> trySpawn(Spawning<A> spawning) {
        return await(spawning, system().trySpawn(spawning));
    }

    /**
     * Finds the instance that has the key of a spawning, or spawns it, and runs until it is born.
     *
     * @param <A> an actor type
     * @param spawning the first message of the new instance
     * @return the id of the one instance with the key
     * @throws RuntimeException as {@link #trySpawn(Spawning)}
     * @throws AssertionError if nothing is left to do before the birth
     */
    public <A> Id<A> findOrSpawn(KeyedSpawning<A> spawning) {
        return await(spawning, system().findOrSpawn(spawning));
    }

    /**
     * Spawns an instance with a key and runs until it is born.
     *
     * @param <A> an actor type
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     * @throws io.kay.KeyTakenException if another instance has the key
     * @throws RuntimeException as {@link #trySpawn(Spawning)}
     * @throws AssertionError if nothing is left to do before the birth
     */
    public <A> Id<A> trySpawn(KeyedSpawning<A> spawning) {
        return await(spawning, system().trySpawn(spawning));
    }

    /**
     * Runs until it is known which instance has a key.
     *
     * @param <A> an actor type
     * @param key the key of an instance
     * @return its id; empty if no instance has the key
     */
    public <A> Optional<Id<A>> find(KeyAddress<A> key) {
        return await(key, system().find(key));
    }

    /**
     * Sends a message, which is handled in one of the next steps.
     *
     * @param <A> an actor type or a trait
     * @param to an instance, or all instances of a type or trait
     * @param message what to send
     */
    public <A> void send(Id<A> to, Message<? super A> message) {
        system().send(to, message);
    }

    /**
     * Sends a message to whichever instance has a key when it is handled, in one of the next steps.
     *
     * @param <A> an actor type
     * @param to the key of an instance
     * @param message what to send
     */
    public <A> void send(KeyAddress<A> to, Message<? super A> message) {
        system().send(to, message);
    }

    /**
     * Asks one instance and runs until it has answered.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param to the instance
     * @param question what to ask
     * @return the answer
     * @throws RuntimeException the failure of the ask
     * @throws AssertionError if nothing is left to do before the answer
     */
    public <A, R> R ask(Id<A> to, Question<? super A, R> question) {
        return await(question, system().ask(to, question));
    }

    /**
     * Asks whichever instance has a key, and runs until it has answered.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param to the key of an instance
     * @param question what to ask
     * @return the answer
     * @throws RuntimeException the failure of the ask
     * @throws AssertionError if nothing is left to do before the answer
     */
    public <A, R> R ask(KeyAddress<A> to, Question<? super A, R> question) {
        return await(question, system().ask(to, question));
    }

    /**
     * Asks every instance that the id addresses, folds the answers, and runs until all have answered.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param <X> type of the result
     * @param to an instance, or all instances of a type or trait
     * @param question what to ask
     * @param collector folds the answers
     * @return the result of the collector
     */
    public <A, R, X> X collect(Id<A> to, Question<? super A, R> question, Collector<? super R, ?, X> collector) {
        return await(question, system().collect(to, question, collector));
    }

    /**
     * Folds the answer of whichever instance has a key, or no answer if none has it, and runs until then.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param <X> type of the result
     * @param to the key of an instance
     * @param question what to ask
     * @param collector folds the answer
     * @return the result of the collector
     */
    public <A, R, X> X collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        return await(question, system().collect(to, question, collector));
    }

    /**
     * Asks the instance that has the key of a spawning, and runs until it has answered. If none has the key, one is
     * spawned first. Throws the failure of the ask.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param birth the first message of the instance, if it has to be spawned
     * @param question what to ask
     * @return the answer
     */
    public <A, R> R ask(KeyedSpawning<A> birth, Question<? super A, R> question) {
        return await(question, system().ask(birth, question));
    }

    /**
     * Sends a message to the instance that has the key of a spawning. If none has it, one is spawned first.
     *
     * @param <A> an actor type
     * @param birth the first message of the instance, if it has to be spawned
     * @param message what to send
     */
    public <A> void send(KeyedSpawning<A> birth, Message<? super A> message) {
        system().send(birth, message);
    }

    private <X> X await(Object question, CompletableFuture<X> future) {
        if (!run.until(future::isDone)) {
            throw run.failure("no instance answers " + question, null);
        }
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failed) {
                throw failed;
            }
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            throw new IllegalStateException("Cannot happen: the future is done", e);
        }
    }

    // Subscribing

    /**
     * Subscribes to what an instance emits from now on, and runs until nothing is left to do.
     *
     * @param <A> an actor type
     * @param <V> the values
     * @param to the instance
     * @param values a record or an interface; values of other classes are left out
     * @return what arrives, and how the subscription ends
     */
    public <A, V> SubscriptionProbe<V> subscribe(Id<A> to, Class<V> values) {
        return subscribe(Subscriptions.of(system()).subscribe(to, values));
    }

    /**
     * Subscribes to the list of a first call and what is emitted after it, and runs until nothing is left to do.
     *
     * @param <A> an actor type
     * @param <V> the values
     * @param to the instance
     * @param values a record or an interface; values of other classes are left out
     * @param first makes one call on its parameter, and returns its result
     * @return what arrives, and how the subscription ends
     */
    public <A, V> SubscriptionProbe<V> subscribe(Id<A> to, Class<V> values,
            Function<? super A, ? extends List<? extends V>> first) {
        return subscribe(Subscriptions.of(system()).subscribe(to, values, first));
    }

    /**
     * Subscribes to what an instance emits from now on, and runs until nothing is left to do.
     *
     * @param <A> an actor type
     * @param <V> the values
     * @param to the key of the instance, of which this may be the first use
     * @param values a record or an interface; values of other classes are left out
     * @return what arrives, and how the subscription ends
     */
    public <A, V> SubscriptionProbe<V> subscribe(KeyAddress<A> to, Class<V> values) {
        return subscribe(Subscriptions.of(system()).subscribe(to, values));
    }

    /**
     * Subscribes to the list of a first call and what is emitted after it, and runs until nothing is left to do.
     *
     * @param <A> an actor type
     * @param <V> the values
     * @param to the key of the instance, of which this may be the first use
     * @param values a record or an interface; values of other classes are left out
     * @param first makes one call on its parameter, and returns its result
     * @return what arrives, and how the subscription ends
     */
    public <A, V> SubscriptionProbe<V> subscribe(KeyAddress<A> to, Class<V> values,
            Function<? super A, ? extends List<? extends V>> first) {
        return subscribe(Subscriptions.of(system()).subscribe(to, values, first));
    }

    /**
     * Subscribes to any publisher of {@link Subscriptions}, such as one that begins with a {@link Question}, and runs until
     * nothing is left to do.
     *
     * @param <V> the values
     * @param publisher one of this test's system
     * @return what arrives, and how the subscription ends
     */
    public <V> SubscriptionProbe<V> subscribe(Flow.Publisher<V> publisher) {
        return new SubscriptionProbe<>(run, publisher);
    }

    // Several machines

    /**
     * {@return one of the machines of the test} It sends from there; all else is as with this kit.
     *
     * <p>Steps, time, expectations and the trace are common to all machines. The first number of an id is that of the
     * machine on which the instance was born.
     *
     * @param number 0 for the first, which this kit sends from
     * @throws IllegalArgumentException if there are not that many; see {@link ActorTestKitBuilder#machines}
     */
    public ActorTestKit machine(int number) {
        run.requireMachine(number);
        return new ActorTestKit(run.engine(number), run);
    }

    /** {@return the network between the machines, to cut connections and to let machines stand still} */
    public SimulatedNetwork network() {
        return run.simulation().network();
    }

    // Running

    /**
     * Runs one step.
     *
     * @return whether there was anything to do
     */
    public boolean step() {
        return run.step();
    }

    /**
     * Runs a number of steps, or fewer if nothing is left to do.
     *
     * @param steps the most to run
     */
    public void run(int steps) {
        long end = steps() + steps;
        run.until(() -> steps() >= end);
    }

    /**
     * Runs until nothing is left to do without time passing.
     *
     * @throws AssertionError if that never happens
     */
    public void run() {
        run.toRest();
    }

    /**
     * Advances the clock. Timers fire in the order of their times, and after each the system runs until nothing is left
     * to do.
     *
     * @param time zero or more; the clock stops 146 years after the start
     * @throws IllegalArgumentException if it is less than zero
     */
    public void advance(Duration time) {
        run.advance(Durations.nanos(Durations.requireNotNegative("time", time)));
    }

    /**
     * Crashes the system now, and restarts it from its commits. Open futures fail, and their calls
     * {@linkplain io.kay.KayException#mayTakeEffect may take effect}. No time passes.
     *
     * @throws IllegalStateException if the test was built without {@link ActorTestKitBuilder#commits}
     */
    public void crash() {
        run.crash();
    }

    /**
     * Runs until nothing is left to do, and saves all that a restart would keep: instances, timers, request ids and
     * parked messages. Keep the file with your tests, and {@linkplain ActorTestKitBuilder#savedState(Path) open it} with
     * later classes to test a migration. The test can go on afterwards.
     *
     * @param file becomes a zip file; it is replaced if it exists
     * @throws IllegalStateException if the test has no {@linkplain ActorTestKitBuilder#commits() commits}
     */
    public void saveState(Path file) {
        run.saveState(file);
    }

    // Inspecting

    /**
     * Runs until the instance with a key is found, as {@link #find} does. Fails the test if there is none.
     *
     * @param key the key of an instance
     * @return its state by accessor name
     */
    public Map<String, Object> state(KeyAddress<?> key) {
        return state(find(key).orElseThrow(
                () -> run.failure("No " + key.type().getSimpleName() + " has the key; spawn one first", null)));
    }

    /**
     * {@return the state of an instance by accessor name, as in {@link Instance#state()}} Runs no step.
     *
     * @param id the instance
     */
    public Map<String, Object> state(Id<?> id) {
        return run.simulation()
                .instance(id)
                .<Map<String, Object>>map(Instance::state)
                .orElseThrow(() -> run.failure(
                        run.probes().show(id) + " is not alive: it died, or its spawn was not handled yet; run()"
                                + " handles it",
                        null));
    }

    /**
     * {@return the number of living instances of an actor type} Runs no step.
     *
     * @param actorType an actor type
     */
    public long count(Class<?> actorType) {
        return system().actors(actorType).count();
    }

    /**
     * {@return the handle of an actor type} A call on one of its references runs the system until the answer is there. References and calls go on working after a {@link #crash}.
     *
     * @param <A> the actor type
     * @param type its class
     */
    public <A> Actors<A> actors(Class<A> type) {
        ActorSystem current = (ActorSystem) Proxy.newProxyInstance(ActorSystem.class.getClassLoader(),
                new Class<?>[] {ActorSystem.class, Transactions.Provider.class}, (_, method, arguments) -> {
                    try {
                        return method.invoke(system(), arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
        CallingActors<A> actors = (CallingActors<A>) system().actors(type);
        return actors.callingThrough(current, actors::checked);
    }

    /** {@return what makes a transaction of the calls in a lambda} It stays valid after a crash. */
    public Transactions transactions() {
        return new SystemTransactions(() -> {
            Engine current = run.engine(machine);
            current.repeatsEach().set(repeats.get());
            return current;
        });
    }

    /**
     * From now on, undoes the first run of each transaction on this machine and repeats it, as a conflict would. So a
     * test shows what a lambda or a method with {@code @Transactional("kay")} does under load: a lambda runs twice, and
     * so does a method, unless it has an effect outside kay. Then it throws a {@code ConcurrencyFailureException}.
     */
    public void repeatTransactions() {
        repeats.set(true);
    }

    /** {@return the messages that found no instance so far} */
    public List<DeadLetter> deadLetters() {
        return run.probes()
                .all(Kind.DEAD)
                .stream()
                .map(event -> new DeadLetter(run.simulation().typeName(event.to()), event.to(), event.message(),
                        event.key()))
                .toList();
    }

    /**
     * {@return the events and tasks that handlers of all machines have published, in the order of their calls} First runs
     * until nothing is left to do. What a failure, a refusal or a crash has undone is left out.
     *
     * <p>As in an application, a type that publishes needs the policy undo, and an event that its {@code @Publishes}
     * does not name fails the handler. A test needs no commits for it. Without Spring, events are neither written as
     * JSON nor delivered, and no task is carried out, so send its result yourself.
     */
    public List<Object> published() {
        run.toRest();
        return run.simulation().published();
    }

    /**
     * {@return those of {@link #published()} that have a class}
     *
     * @param <E> the class
     * @param type a record, or an interface of records
     */
    public <E> List<E> published(Class<E> type) {
        return published().stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** {@return the open panics; under the policy undo, a handler that throws usually causes none} */
    public List<Panic> panics() {
        return system().panics();
    }

    /**
     * Resolves all panics by {@link ActorSystem#rollBackAndDrop(long)}, and runs steps until that is done.
     *
     * @return the number of panics
     */
    public long rollBackAndDrop() {
        return system().rollBackAndDrop(_ -> true).join();
    }

    /**
     * From now on, a panic pauses its scope instead of failing the test. This includes {@link #allowFailures}.
     *
     * @return this
     */
    public ActorTestKit allowPanics() {
        run.allowPanics();
        return this;
    }

    /**
     * From now on, a call that is undone, a message that is parked, and a listener, task or schedule that throws do not
     * fail the test. A panic still does.
     *
     * @return this
     */
    public ActorTestKit allowFailures() {
        run.allowFailures();
        return this;
    }

    /** {@return the oldest 10,000 parked messages of all machines} First runs until nothing is left to do. */
    public List<ParkedMessage> parked() {
        run.toRest();
        return await("parked()", run.engine(machine).parked().list(MOST_PARKED));
    }

    /**
     * Runs until nothing is left to do, and then sends parked messages again. They are handled in the next steps.
     *
     * @param which selects them
     * @return their number
     */
    public long retryParked(Predicate<? super ParkedMessage> which) {
        run.toRest();
        return await("retryParked", run.engine(machine).parked().retry(which));
    }

    /**
     * Runs until nothing is left to do, and then gives parked messages up.
     *
     * @param which selects them
     * @return their number
     */
    public long dropParked(Predicate<? super ParkedMessage> which) {
        run.toRest();
        return await("dropParked", run.engine(machine).parked().drop(which));
    }

    /** {@return the faults to inject in this run; none at first} */
    public SimulationFaults faults() {
        return run.simulation().faults();
    }

    /**
     * {@return the system, for code that needs one; only steps complete its futures} A crash replaces it.
     *
     * <p>{@code join()} and {@code get()} on its futures run steps until the future is complete, and fail if nothing is
     * left to do. Any other way of waiting, such as {@code CompletableFuture.allOf} or Reactor's {@code block()}, fails
     * after a second with an explanation. A system that a crash has replaced refuses all calls.
     */
    public ActorSystem system() {
        return run.engine(machine);
    }

    /** {@return the number of steps so far} */
    public long steps() {
        return run.simulation().steps();
    }

    /**
     * {@return everything so far: a line for each message that was sent, handled or dead, with the number of its step}
     */
    public List<String> trace() {
        return run.probes().lines();
    }

    // Expecting

    /**
     * Runs until a message equal to this one was sent and handled.
     *
     * <p>Each message meets one expectation. The messages of an actor's replies and timers count as sent by that actor.
     *
     * @param message what is expected
     * @return the expectation, to narrow with {@code from} and {@code to}
     * @throws AssertionError if nothing is left to do before that
     */
    public Expectation expect(Object message) {
        return new Expectation(run, message.toString(), message::equals);
    }

    /**
     * As {@link #expect(Object)}, for a message of a class that meets a condition.
     *
     * @param <M> the class of the message
     * @param type the class of the message
     * @param condition what the message must meet
     * @return the expectation, to narrow with {@code from} and {@code to}
     */
    public <M> Expectation expect(Class<M> type, Predicate<? super M> condition) {
        return new Expectation(run, "a matching " + type.getSimpleName(),
                message -> type.isInstance(message) && condition.test(type.cast(message)));
    }

    /**
     * Runs until nothing is left to do, and fails if actors sent messages that met no expectation. Messages from
     * outside do not count, and neither do published events.
     *
     * <p>A spawning that a handler sends counts, and so does the result of a task.
     */
    public void expectNoMoreMessages() {
        run.toRest();
        List<Event> more = run.probes().unexpected();
        if (!more.isEmpty()) {
            throw run.failure("unexpected: " + more.stream().map(run.probes()::show).collect(Collectors.joining(", ")),
                    null);
        }
    }

    /** A failure at this step. */
    ActorTestFailure failure(String text, @Nullable Throwable cause) {
        return run.failure(text, cause);
    }

    /** Stops the systems of all machines; queued messages are dropped. */
    @Override
    public void close() {
        run.close();
    }
}
