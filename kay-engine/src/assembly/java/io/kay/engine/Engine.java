package io.kay.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collector;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.NamedTimer;
import io.kay.Panic;
import io.kay.PanickedException;
import io.kay.Question;
import io.kay.ResumeAction;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.Spawning;
import io.kay.Timer;
import io.kay.api.Internal;
import io.kay.inspect.Inspector;
import io.kay.internal.dispatch.plain.CallingActors;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.dispatch.plain.OpenTransaction.Options;
import io.kay.internal.dispatch.plain.OutsideCalls;
import io.kay.internal.door.BulkSend;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Lease;
import io.kay.internal.door.Policy;
import io.kay.internal.door.SendBatch;
import io.kay.internal.door.outside.Asks;
import io.kay.internal.engine.DomainParts;
import io.kay.internal.engine.SystemTransactions;
import io.kay.internal.lifecycle.Clock;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.guest.GuestHost;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.MessageFinder;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Watchable;
import io.kay.internal.route.WatchedQuestion;
import io.kay.internal.storage.parking.ParkingLot;
import io.kay.internal.storage.save.Snapshots;
import io.kay.internal.tick.Tickers;
import io.kay.internal.timer.JoiningTimers;
import io.kay.internal.timer.Repeat;
import io.kay.internal.timer.TimerSetter;
import io.kay.internal.transaction.DomainTransactions;
import io.kay.internal.transaction.lambda.LambdaAttempt;
import io.kay.internal.transaction.lambda.OpenWork;
import io.kay.internal.transaction.migration.MigrationProgress;
import io.kay.internal.turn.world.SingleCollect;
import io.kay.internal.turn.world.TurnWorld;
import io.kay.internal.worker.Worker;
import io.kay.internal.worker.WorkerMarks;
import io.kay.parking.ParkedMessages;
import io.kay.query.Query;
import io.kay.remote.ClaimedDomain;
import io.kay.subscription.SubscriptionStatistics;
import io.kay.subscription.Subscriptions;
import io.kay.transaction.Transactions;

/**
 * An actor system in this process, built by {@link ActorSystemBuilder}. It accepts messages immediately, and handles
 * them once {@link #start} has been called.
 */
public class Engine implements ActorSystem, Watchable, Transactions.Provider, Subscriptions.Provider, Tickers.Provider,
        SystemTransactions.Backend, DomainParts.Provider {

    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

    private final Assembly parts;
    private final MessageFinder finder;
    private final Ingress ingress;
    final MessageLimits limits;
    private final Shutdown shutdown;
    private final List<Actors<?>> actors;
    private final AtomicBoolean repeatsEach = new AtomicBoolean();

    Engine(Assembly parts) {
        this.parts = parts;
        this.finder = parts.registry.finder();
        this.ingress = parts.ingress;
        this.limits = new MessageLimits(parts.registry, ingress, parts.settings.sending().maxMessageBytes());
        parts.timers.outside().checkBy(limits::checked);
        this.shutdown = new Shutdown(parts, this::awaitStarted);
        this.actors = parts.registry.types().stream().<Actors<?>>map(this::actorsOf).toList();
        if (restored().isEmpty()) {
            var _ = parts.execution.prepare();
        }
        parts.stored.open();
        if (parts.endpoint != null) {
            var _ = parts.shared(limits); // other domains may call the extensions at any time
        }
    }

    /**
     * A second handle of the same system. A subclass must pass {@link #start} on to the original, whose monitor a
     * shutdown waits for.
     */
    Engine(Engine original) {
        this.parts = original.parts;
        this.finder = original.finder;
        this.ingress = original.ingress;
        this.limits = original.limits;
        this.shutdown = original.shutdown;
        this.actors = original.actors;
    }

    private <A> Actors<A> actorsOf(RegisteredType<A> type) {
        return new TypedActors<>(this, this::shown, type, () -> parts.queries.of(type), parts.routing.checks());
    }

    /**
     * Creates the actor objects, which needs their constructor arguments, and starts the workers. Does nothing if the
     * system was started before.
     */
    public synchronized void start() {
        if (parts.lifeCycle.phase() != LifeCycle.Phase.NEW) {
            return;
        }
        if (restored().isEmpty()) { // a restored system has work to do; its partitions wait when it matters
            parts.execution.prepare().join();
        }
        claim().map(ClaimedDomain::lease).ifPresent(Lease::beforeChange);
        parts.createActors();
        parts.stored.prepare();
        if (!parts.lifeCycle.start()) {
            return;
        }
        parts.stored.start(this::startWorkers);
        if (parts.lifeCycle.run(parts.execution.now())) {
            parts.execution.started(domain(), name());
            if (!parts.settings.readOnly()) {
                startOwnWork();
            }
            parts.lifeCycle.tickers().systemRuns();
        }
    }

    private void startOwnWork() {
        parts.stored.replayed();
        parts.timers.start();
        parts.parking.start(parts.panics, parts.resolver);
        if (parts.guests != null) {
            parts.guests.forgetEarlier();
        }
        parts.stored.running();
        var _ = parts.execution.prepare(); // concurrently with the first messages
    }

    private void startWorkers() {
        parts.workers.start();
        Clock watch = parts.slowCalls.isOn() ? parts.execution.watchClock(name()) : null;
        if (watch != null) {
            parts.slowCalls.start(watch);
        }
    }

    /** {@return what a crash would cost with the settings of this system, as a sentence for the log} */
    @Internal
    public String crashCost() {
        return parts.durability.crashCost();
    }

    /** {@return how it protects its state} The call claims nothing. */
    @Internal
    public SetUp setUp() {
        boolean commits = snapshots().flatMap(Snapshots::commits).isPresent();
        return new SetUp(snapshots().isPresent(), commits, claim().isPresent(),
                parts.settings.place().inCluster(), parts.settings.failures().policies().usual());
    }

    /** {@return the bytes outside the heap that it may take, with the other domains and the links of its machine} */
    @Internal
    public long machineMemoryLimit() {
        return parts.storage.machineLimit();
    }

    /** {@return the bytes that these have taken} */
    @Internal
    public long machineMemoryBytes() {
        return parts.storage.machineBytes();
    }

    /** Returns when a {@link #start} under way has started everything; immediately if there is none. */
    private synchronized void awaitStarted() {
        LOG.debug("{} has started everything", name());
    }

    // The handler or lambda of the calling thread

    /** The handler or lambda that the calling thread runs on this system, if it may be undone. */
    private @Nullable OpenWork own() {
        if (OpenTransaction.current() instanceof LambdaAttempt lambda) {
            return workOf(lambda);
        }
        return WorkerMarks.isInUndoableHandler() ? undoableHandler() : null;
    }

    private @Nullable OpenWork workOf(LambdaAttempt lambda) {
        return lambda.belongsTo(parts.transactions().lambdas) ? lambda.work() : null;
    }

    /** As {@link #own}, before something that may change an instance. In a cluster, a domain may be just leaving. */
    private @Nullable OpenWork openFor(@Nullable Object message) {
        if (OpenTransaction.current() == null && !WorkerMarks.isInUndoableHandler()) {
            String reason = OutsideCalls.whyOnlyReads(message);
            return reason == null ? null : new ReadingWork(this, reason);
        }
        OpenWork own = own();
        if (own == null) {
            String problem = "The open transaction or handler belongs to another system than " + name()
                    + ", where nothing is undone with it. Use that system afterwards, as in a task";
            if (parts.endpoint == null || OpenTransaction.current() != null) {
                throw new IllegalStateException(problem);
            }
            parts.transactions().lambdas.warnings().warn("another system", () -> problem);
        }
        return own;
    }

    private @Nullable OpenWork undoableHandler() {
        for (Assembly domain : shown()) {
            Worker worker = domain.workers.current();
            if (worker != null) {
                return new HandlerWork(domain, (TurnWorld) worker.world(), limits);
            }
        }
        return null;
    }

    private @Nullable OpenWork open() {
        return openFor(null);
    }

    /** See {@link OpenWork#requireNoRepetition}. */
    private void requireNoRepetition(String method) {
        OpenWork own = own();
        if (own != null) {
            own.requireNoRepetition(method);
        }
    }

    /** See {@link OpenWork#refusal}. */
    final void requireOutside(String method) {
        OpenWork open = open();
        if (open != null) {
            throw open.refusal(method);
        }
    }

    // Sending

    @Override
    public <A> void send(Id<A> to, Message<? super A> message) {
        OpenWork open = openFor(message);
        if (open == null) {
            sendNow(to, message);
        } else {
            open.send(to, message);
        }
    }

    <A> void sendNow(Id<A> to, Message<? super A> message) {
        MessageType type = finder.find(message.getClass()); // see Outbox.find
        limits.check(type, message);
        ingress.send(to.bits(), type, message);
    }

    @Override
    public <T, A> void sendAll(Iterable<T> items, Function<? super T, Id<A>> to,
            Function<? super T, ? extends Message<? super A>> message) {
        AllItems<T, A> all = new AllItems<>(items, to, message);
        if (open() != null) {
            together(all::oneByOne);
            return;
        }
        try {
            parts.durability.sendAll(all);
        } catch (KayException e) {
            throw all.begun ? KayException.inDoubt(e) : e;
        }
    }

    private final class AllItems<T, A> implements BulkSend {

        private final Iterable<T> items;
        private final Function<? super T, Id<A>> to;
        private final Function<? super T, ? extends Message<? super A>> message;
        /** Whether any message was sent. */
        private boolean begun;

        AllItems(Iterable<T> items, Function<? super T, Id<A>> to,
                Function<? super T, ? extends Message<? super A>> message) {
            this.items = items;
            this.to = to;
            this.message = message;
        }

        @Override
        public void oneByOne() {
            items.forEach(item -> {
                send(to.apply(item), message.apply(item));
                begun = true;
            });
        }

        @Override
        public void inBlocks() {
            var _ = parts.lifeCycle.whileRunning(() -> {
                try (SendBatch batch = new SendBatch(ingress)) {
                    for (T item : items) {
                        add(batch, to.apply(item), message.apply(item));
                        begun = true;
                    }
                    return batch;
                }
            });
        }

        @Override
        public void together(Runnable sending) {
            Engine.this.together(sending);
        }
    }

    private <A> void add(SendBatch batch, Id<A> to, Message<? super A> message) {
        MessageType type = finder.find(message.getClass());
        limits.check(type, message);
        if (!batch.add(to.bits(), type, message)) {
            send(to, message);
        }
    }

    @Override
    public void together(Runnable sending) {
        ingress.together(sending);
    }

    @Override
    public <A> Id<A> spawn(Spawning<A> spawning) {
        OpenWork open = openFor(spawning);
        return open == null ? spawnNow(spawning) : open.spawn(spawning);
    }

    <A> Id<A> spawnNow(Spawning<A> spawning) {
        return new Id<>(ingress.submit(Policy.USER, ingress.encode(Envelope.SPAWN, limits.checked(spawning))));
    }

    @Override
    public <A> CompletableFuture<Id<A>> trySpawn(Spawning<A> spawning) {
        return spawnAndTell(spawning, Envelope.TRY_SPAWN);
    }

    private <A> CompletableFuture<Id<A>> spawnAndTell(Object birth, byte kind) {
        OpenWork open = openFor(birth);
        return open == null ? spawnAndTellNow(birth, kind) : open.spawn(birth, kind);
    }

    <A> CompletableFuture<Id<A>> spawnAndTellNow(Object birth, byte kind) {
        return parts.asks.spawn(limits.checked(birth), kind, parts.settings.sending().askTimeout());
    }

    @Override
    public <A> void send(KeyAddress<A> to, Message<? super A> message) {
        OpenWork open = openFor(message);
        if (open == null) {
            sendNow(to, message);
        } else {
            open.send(to, message);
        }
    }

    <A> void sendNow(KeyAddress<A> to, Message<? super A> message) {
        ingress.sendByKey(parts.registry.recipient(to), finder.find(message.getClass()), limits.checked(message));
    }

    @Override
    public <A> void send(KeyedSpawning<A> birth, Message<? super A> message) {
        OpenWork open = openFor(message);
        if (open == null) {
            sendNow(birth, message);
        } else {
            open.send(birth, message);
        }
    }

    <A> void sendNow(KeyedSpawning<A> birth, Message<? super A> message) {
        ingress.sendByKey(finder.find(birth.getClass()), limits.checked(birth), finder.find(message.getClass()),
                limits.checked(message));
    }

    @Override
    public <A> CompletableFuture<Optional<Id<A>>> find(KeyAddress<A> key) {
        OpenWork open = own();
        if (open == null || !open.finds(key)) {
            return findNow(key);
        }
        return Query.from(actors(key.type()))
                .withKeys(List.of(key.key()))
                .ids()
                .thenApply(ids -> ids.stream().findFirst());
    }

    <A> CompletableFuture<Optional<Id<A>>> findNow(KeyAddress<A> key) {
        KeyedRecipient recipient = parts.registry.possibleRecipient(key);
        if (recipient == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return parts.asks.<A>find(recipient)
                .exceptionallyCompose(failure -> failure.getCause() instanceof PanickedException
                        ? findWhilePaused(key, recipient)
                        : CompletableFuture.failedFuture(failure));
    }

    private <A> CompletableFuture<Optional<Id<A>>> findWhilePaused(KeyAddress<A> key, KeyedRecipient recipient) {
        return parts.inspection.find(key)
                .thenCompose(parts.results::committed)
                .thenCompose(found -> found.isPresent() ? CompletableFuture.completedFuture(found)
                        : parts.asks.findElsewhere(recipient));
    }

    @Override
    public <A> CompletableFuture<Id<A>> findOrSpawn(KeyedSpawning<A> spawning) {
        return spawnAndTell(spawning, Envelope.FIND_OR_SPAWN);
    }

    @Override
    public <A> CompletableFuture<Id<A>> trySpawn(KeyedSpawning<A> spawning) {
        return spawnAndTell(spawning, Envelope.TRY_SPAWN);
    }

    @Override
    public <A> Id<A> all(Class<A> typeOrTrait) {
        return parts.registry.all(typeOrTrait);
    }

    @Override
    public <A> Id<A> here(Class<A> typeOrTrait) {
        return parts.registry.here(typeOrTrait);
    }

    @Override
    public <A> Id<A> parse(Class<A> typeOrTrait, String text) {
        return parts.registry.parse(typeOrTrait, text);
    }

    @Override
    public <A, R> CompletableFuture<R> ask(Id<A> to, Question<? super A, R> question) {
        return ask(to, question, parts.settings.sending().askTimeout());
    }

    @Override
    public <A, R> CompletableFuture<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout) {
        CompletableFuture<R> joined = askWithin(to, question, timeout);
        return joined != null ? joined
                : route(to, question, asks -> asks.ask(to, limits.checked(question), timeout));
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyAddress<A> to, Question<? super A, R> question) {
        return ask(to, question, parts.settings.sending().askTimeout());
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyAddress<A> to, Question<? super A, R> question, Duration timeout) {
        CompletableFuture<R> joined = askWithin(to, question, timeout);
        return joined != null ? joined
                : route(to, question, asks -> asks.ask(to, limits.checked(question), timeout));
    }

    @Internal
    @Override
    public <A, R> WatchedQuestion<R> watched(Id<A> to, Question<? super A, R> question) {
        requireNoRepetition("watchAnswers");
        return parts.rechecks.watched(to, limits.checked(question));
    }

    @Internal
    @Override
    public <A, R> WatchedQuestion<R> watched(KeyAddress<A> to, Question<? super A, R> question) {
        requireNoRepetition("watchAnswers");
        return parts.rechecks.watched(parts.registry.recipient(to), limits.checked(question));
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question) {
        return ask(birth, question, parts.settings.sending().askTimeout());
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question, Duration timeout) {
        CompletableFuture<R> joined = askWithin(birth, question, timeout);
        return joined != null ? joined
                : route(birth, question, asks -> asks.ask(limits.checked(birth), limits.checked(question), timeout));
    }

    private <R> @Nullable CompletableFuture<R> askWithin(Object to, Question<?, R> question, Duration timeout) {
        OpenWork open = openFor(question);
        return open == null ? null : open.ask(to, question, timeout);
    }

    /** Chooses the system that takes a question to an id, a key or a birth. */
    <T> T route(Object to, Object question, Function<Asks, T> asking) {
        return asking.apply(parts.asks);
    }

    @Override
    public <A, R, X> CompletableFuture<X> collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        return SingleCollect.one(ask(to, question), collector);
    }

    @Override
    public <A, R, X> CompletableFuture<X> collect(Id<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        requireOutside("collect");
        return parts.asks.collect(to, limits.checked(question), collector);
    }

    @Override
    public <A> CompletableFuture<Void> step(Id<A> all, Message<? super A> message, Duration limit) {
        if (isInHandler() || OpenTransaction.current() != null) {
            throw new IllegalStateException("A handler or a transaction cannot begin a step, as it could neither wait"
                    + " for it nor undo it. Send an ordinary broadcast, or begin the step outside");
        }
        requireOutside("A step");
        parts.lifeCycle.tickers().meetCaller();
        return parts.steps.begin(all, limits.checked(message), limit);
    }

    @Internal
    @Override
    public Tickers tickers() {
        return parts.lifeCycle.tickers();
    }

    @Override
    public <A, R> CompletableFuture<AnswerPage<R>> askNext(Id<A> to, Question<? super A, R> question, long cursor,
            int limit) {
        requireOutside("askNext or askEach");
        return parts.asks.askNext(to, limits.checked(question), cursor, limit);
    }

    @Override
    public <A> Timer sendAfter(Duration delay, Id<A> to, Message<? super A> message) {
        return joiningTimers().set(null, Repeat.ONCE, delay, to, message);
    }

    @Override
    public <A> Timer sendAfter(Duration delay, KeyAddress<A> to, Message<? super A> message) {
        return joiningTimers().set(null, Repeat.ONCE, delay, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, Id<A> to, Message<? super A> message) {
        return joiningTimers().set(null, Repeat.SKIPPING, period, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return joiningTimers().set(null, Repeat.SKIPPING, period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, Id<A> to, Message<? super A> message) {
        return joiningTimers().set(null, Repeat.CATCHING_UP, period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return joiningTimers().set(null, Repeat.CATCHING_UP, period, to, message);
    }

    @Override
    public NamedTimer timer(String name) {
        return joiningTimers().timer(name);
    }

    @Override
    public List<NamedTimer> timers() {
        return joiningTimers().viewOf(listTimers());
    }

    List<NamedTimer> listTimers() {
        return parts.timers.list();
    }

    private JoiningTimers joiningTimers() {
        return new JoiningTimers(timerSetter(), this::open);
    }

    TimerSetter timerSetter() {
        return parts.timers.outside();
    }

    // Subscriptions

    @Internal
    @Override
    @SuppressWarnings("unchecked") // the public signatures have checked the function
    public <V> Flow.Publisher<V> subscribe(Object to, Class<V> values, @Nullable Object first) {
        requireNoRepetition("subscribe");
        Question<?, ?> question = first instanceof Function<?, ?> call && !(first instanceof Question)
                ? actors(parts.subscribers.typeOf(to).type()).question((Function<Object, ?>) call)
                : (Question<?, ?>) first;
        return parts.subscribers.publisher(to, values, question == null ? null : limits.checked(question));
    }

    @Internal
    @Override
    public Runnable keepAlive(Object to) {
        return parts.subscribers.keepAlive(to);
    }

    @Internal
    @Override
    public SubscriptionStatistics subscriptionStatistics() {
        return parts.subscribers.statistics();
    }

    @Internal
    @Override
    public void endSubscriptions() {
        parts.subscribers.stop();
    }

    // Inspection

    /** The domains whose instances {@link Actors} counts and shows. */
    List<Assembly> shown() {
        return List.of(parts);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <A> Actors<A> actors(Class<A> type) {
        return (Actors<A>) actors.stream()
                .filter(known -> known.type() == type)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(type.getName() + " is not an actor type of this system;"
                        + " its actor types are " + types().stream().map(Actors::name).toList()
                        + ". Spring finds types outside the application's package by kay.packages"));
    }

    @Override
    public Collection<Actors<?>> types() {
        return withoutBuiltIn(actors);
    }

    /** Code that goes through all types would take parked messages for actors. */
    static List<Actors<?>> withoutBuiltIn(List<Actors<?>> all) {
        return all.stream().filter(type -> type.type() != ParkingLot.TYPE.type()).toList();
    }

    /** {@return what shows the state of this system} */
    public Inspector inspector() {
        return new Inspector(parts.inspection);
    }

    @Internal
    @Override
    public DomainParts domainParts() {
        return parts.shared(limits);
    }

    /** The parts of this system. */
    Assembly parts() {
        return parts;
    }

    /** {@return the most bytes that a message from outside may take} */
    public int maxMessageBytes() {
        return parts.settings.sending().maxMessageBytes();
    }

    /** {@return the name of this system} */
    public String name() {
        return parts.settings.name();
    }

    @Override
    public int domain() {
        return parts.settings.place().domain();
    }

    /**
     * {@return where messages to other domains leave and theirs arrive}
     *
     * @throws IllegalStateException if the system does not belong to a cluster
     */
    @Internal
    public LocalEndpoint endpoint() {
        if (parts.endpoint == null) {
            throw new IllegalStateException(
                    name() + " was built without a cluster, see ActorSystemBuilder.domain(DomainIdentity)");
        }
        return parts.endpoint;
    }

    /**
     * {@return the messages between this system and other domains, to be carried by links}
     *
     * @throws IllegalStateException if the system does not belong to a cluster
     */
    @Internal
    public DomainStreams streams() {
        endpoint();
        return Objects.requireNonNull(parts.streams);
    }

    /** {@return its right to the state in a store; empty if it has a directory, or no state} */
    public Optional<ClaimedDomain> claim() {
        return parts.stored.claim();
    }

    /**
     * Lets a component that keeps parts of the system take them anew, as a late claim replaces them. Claims nothing.
     *
     * @param action gets the system that has the state: at once, or when it has claimed
     */
    @Internal
    public void whenClaimed(Consumer<Engine> action) {
        action.accept(this);
    }

    /** {@return where pages of browsers join this system; empty if it was built without guests} */
    @Internal
    public Optional<GuestHost> guests() {
        return Optional.ofNullable(parts.guests);
    }

    /** {@return the current phase} */
    @Internal
    public LifeCycle.Phase phase() {
        return parts.lifeCycle.phase();
    }

    /** {@return why it cannot answer although another system might; empty if it can} */
    @Internal
    public Optional<String> whyNotServing() {
        return new Vitals(parts).whyNotServing();
    }

    /** {@return why it will never answer again; empty if it may} */
    @Internal
    public Optional<String> whyEnded() {
        return new Vitals(parts).whyEnded();
    }

    /** {@return the time at which it was started} */
    public Instant started() {
        return parts.lifeCycle.started();
    }

    // Panic

    @Override
    public List<Panic> panics() {
        return parts.panics.all();
    }

    @Override
    public boolean isPanicked() {
        return !panics().isEmpty();
    }

    @Override
    public CompletableFuture<Long> resume(Predicate<? super Panic> which, ResumeAction action) {
        requireOutside("resume");
        return parts.resolver.resume(which, action);
    }

    @Override
    public CompletableFuture<Void> resume(long panic, ResumeAction action) {
        requireOutside("resume");
        return parts.resolver.resume(panic, action);
    }

    /** {@return the one-way messages that could not be handled, in all domains} */
    public ParkedMessages parked() {
        return parts.parking.messages();
    }

    @Override
    public Transactions transactions() {
        return new SystemTransactions(() -> this);
    }

    @Internal
    @Override
    public AtomicBoolean repeatsEach() {
        return repeatsEach;
    }

    @Internal
    @Override
    public <R extends @Nullable Object> R transact(Supplier<R> calls, Options options, boolean forcesRepetition) {
        if (shown().stream().anyMatch(domain -> domain.workers.isCurrent())) {
            throw new IllegalStateException(
                    "A handler is a transaction already, and must not wait for another; call by world.of");
        }
        if (CallingActors.isOnEventLoop()) {
            throw new IllegalStateException(
                    "A transaction waits for its calls, which the thread " + Thread.currentThread().getName()
                            + " must not; run it on Schedulers.boundedElastic(), or make the calls in a handler");
        }
        return parts.transactions().lambdas.run(calls, options, forcesRepetition, limits::checked);
    }

    /** {@return how far the online migrations have come in all domains} */
    @Internal
    public CompletableFuture<List<MigrationProgress>> migrations() {
        return parts.transactionsIfMade()
                .map(made -> made.migrations.everywhere())
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()));
    }

    /** {@return the transactions of the domains that this system shows} */
    @Internal
    public List<DomainTransactions> domainTransactions() {
        return shown().stream()
                .flatMap(domain -> domain.transactionsIfMade().stream())
                .map(made -> made.domain)
                .toList();
    }

    /** {@return what parks messages in each domain that this system shows; none where nothing can be parked} */
    @Internal
    public List<ParkingLot> parkingLots() {
        return shown().stream().flatMap(domain -> domain.parking.lot().stream()).toList();
    }

    @Override
    public CompletableFuture<Void> rollBackAndDrop(long panic) {
        requireOutside("rollBackAndDrop");
        return parts.resolver.rollBackAndDrop(panic);
    }

    @Override
    public CompletableFuture<Long> rollBackAndDrop(Predicate<? super Panic> which) {
        requireOutside("rollBackAndDrop");
        return parts.resolver.rollBackAndDrop(which);
    }

    // Snapshots

    @Override
    public CompletableFuture<Snapshot> snapshot() {
        return parts.stored.snapshots()
                .map(Snapshots::take)
                .orElseGet(() -> CompletableFuture.failedFuture(new SnapshotException(name()
                        + " has no snapshot directory; set kay.snapshot.directory, or snapshots of the builder")));
    }

    @Override
    public Optional<Snapshot> restored() {
        return parts.stored.restored();
    }

    /** {@return what was done with the snapshot from which this system was restored, one line per item} */
    public List<String> restoreReport() {
        return parts.stored.report();
    }

    /** {@return the snapshots of this system, empty if it has no directory for them} */
    @Internal
    public Optional<Snapshots> snapshots() {
        return parts.stored.snapshots();
    }

    // Shutdown

    @Override
    public long stop(Duration drainTimeout) {
        if (OpenTransaction.current() instanceof LambdaAttempt lambda
                && lambda.belongsTo(parts.transactions().lambdas)) {
            lambda.warnings()
                    .warn("stop", () -> "stop is no part of the open transaction, which cannot commit after it."
                            + " Do it outside the transaction");
        }
        return shutdown.stop(drainTimeout);
    }

    /**
     * As {@link #stop}, but returns immediately, so a handler may call it. Until it is done, the JVM does not exit, not
     * even by {@link System#exit}.
     *
     * @param drainTimeout as for {@link #stop}
     * @return completes with the result of {@link #stop}, or fails with its exception
     */
    public CompletableFuture<Long> stopInBackground(Duration drainTimeout) {
        return shutdown.stopInBackground(drainTimeout);
    }

    /** {@return whether the caller is a handler of this system, which cannot stop it; see {@link #stopInBackground}} */
    @Override
    public boolean isInHandler() {
        Worker worker = parts.workers.current();
        return worker != null && !worker.mayStandAside();
    }
}
