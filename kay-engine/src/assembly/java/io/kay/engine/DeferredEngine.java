package io.kay.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

import io.kay.Actors;
import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.NamedTimer;
import io.kay.Panic;
import io.kay.Question;
import io.kay.ResumeAction;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.Spawning;
import io.kay.Timer;
import io.kay.dispatch.Dependencies;
import io.kay.inspect.Inspector;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.dispatch.plain.OpenTransaction.Options;
import io.kay.internal.engine.DomainParts;
import io.kay.internal.engine.SystemTransactions;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.guest.GuestHost;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.WatchedQuestion;
import io.kay.internal.storage.parking.ParkingLot;
import io.kay.internal.storage.save.Snapshots;
import io.kay.internal.tick.Tickers;
import io.kay.internal.transaction.DomainTransactions;
import io.kay.internal.transaction.migration.MigrationProgress;
import io.kay.parking.ParkedMessages;
import io.kay.remote.ClaimedDomain;
import io.kay.subscription.SubscriptionStatistics;
import io.kay.transaction.Transactions;

/**
 * A system that claims its state only when it starts, or when a call needs that state. So a process whose start fails
 * before then leaves the owner alone. Any thread.
 *
 * <p>Until the claim, a <em>preview</em> says which types there are and how the system is configured. It is a system
 * that never runs, never gets a message and gives out no id of an instance. The claim builds the real system from all
 * that the owner has committed by then, so nothing is carried over from the preview.
 *
 * <p>In a test with simulated crashes, each restart replaces the real system. The application's beans keep this one,
 * which leads them to the newest.
 *
 * <p>This class overrides every public method: an inherited one would reach the preview.
 */
final class DeferredEngine extends Engine {

    private final Engine preview;
    private final Map<ActorTypeDefinition<?>, Dependencies> types;
    private final Supplier<Engine> claiming;
    private final List<Actors<?>> actors;

    /** Whether the preview has read the stored state. That of a front has not, and knows no number in an id. */
    private final boolean hasRead;
    private final boolean restarts;

    /** Guards the next three fields, and is held during the claim. */
    private final Object lock = new Object();
    private final List<Consumer<Engine>> waiting = new ArrayList<>();
    private @Nullable Throwable failure;
    private boolean gaveAddresses;

    /**
     * The real system, or the preview if that was stopped without a claim. Volatile: written under the lock, read by
     * any thread.
     */
    private volatile @Nullable Engine settled;

    /**
     * Takes over the preview, and stops it in the end.
     *
     * @param claiming claims the state and builds the real system; called at most once, unless the system restarts
     * @param restarts whether the real system may be replaced, so that each call must ask {@code claiming} for it
     */
    DeferredEngine(Engine preview, Map<ActorTypeDefinition<?>, Dependencies> types, Supplier<Engine> claiming,
            boolean restarts) {
        super(preview);
        this.preview = preview;
        this.types = types;
        this.claiming = claiming;
        this.restarts = restarts;
        this.hasRead = !(preview instanceof Front);
        this.actors = preview.parts().registry.types().stream().<Actors<?>>map(this::deferred).toList();
    }

    private <A> Actors<A> deferred(RegisteredType<A> type) {
        DeferredQueries queries = new DeferredQueries(type, this::claimed);
        return new TypedActors<>(this, this::shown, type, () -> queries, preview.parts().routing.checks());
    }

    // The claim

    /** The real system. The first call claims; if that fails, all calls throw its exception. */
    Engine claimed() {
        Engine known = settled;
        if (known != null) {
            return restarts && !known.equals(preview) ? claiming.get() : known;
        }
        OpenTransaction.requireAllowed(); // a migration runs within the claim, and must not begin another
        synchronized (lock) {
            if (failure instanceof Error error) {
                throw error;
            } else if (failure instanceof RuntimeException exception) {
                throw exception;
            } else if (settled == null) {
                Engine real = Interrupts.setAside(this::replacePreview);
                settled = real;
                waiting.forEach(action -> action.accept(restarts ? this : real));
                waiting.clear();
            }
            return Objects.requireNonNull(settled);
        }
    }

    private Engine replacePreview() {
        try {
            preview.close(); // first, as the memory may not suffice for both
            Engine real = claiming.get();
            if (gaveAddresses && !numbers(real).entrySet().containsAll(numbers(preview).entrySet())) {
                real.close();
                throw new SnapshotException("Another version has stored other actor types while " + name()
                        + " started, so the ids that all, here or parse have given are wrong. Start again");
            }
            return real;
        } catch (RuntimeException | Error e) {
            failure = e;
            throw e;
        }
    }

    private Map<String, Integer> numbers(Engine system) {
        Registry registry = system.parts().registry;
        Map<String, Integer> numbers = new HashMap<>(registry.traits());
        registry.types()
                .stream()
                .filter(type -> types.containsKey(type.definition()))
                .forEach(type -> numbers.put(type.name(), type.number()));
        return numbers;
    }

    /** The real system if there is one, else the preview. Never claims or waits. */
    private Engine current() {
        return settled == null ? preview : claimed();
    }

    @Override
    public void whenClaimed(Consumer<Engine> action) {
        synchronized (lock) {
            if (settled == null) {
                waiting.add(action);
            } else if (!preview.equals(settled)) {
                action.accept(restarts ? this : settled);
            }
        }
    }

    // Start and stop

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // a shutdown waits for the monitor of the real system
    public void start() {
        if (preview.phase() == LifeCycle.Phase.NEW) {
            tryConstructors();
        }
        claimed().start();
    }

    /** A missing bean or a constructor that throws ends the start before the claim. */
    private void tryConstructors() {
        Assembly parts = preview.parts();
        for (RegisteredType<?> type : parts.registry.types()) {
            if (types.containsKey(type.definition())) {
                var _ = parts.parking.dispatcher(parts.partitions.of(type).getFirst(), types);
            }
        }
    }

    @Override
    public long stop(Duration drainTimeout) {
        return forStop().stop(drainTimeout);
    }

    @Override
    public CompletableFuture<Long> stopInBackground(Duration drainTimeout) {
        return forStop().stopInBackground(drainTimeout);
    }

    /** Nothing is claimed after this. */
    private Engine forStop() {
        synchronized (lock) {
            if (settled == null) {
                preview.close(); // before any sender can reach it
                settled = preview;
            }
            return current();
        }
    }

    // What the preview answers

    @Override
    public <A> Id<A> all(Class<A> typeOrTrait) {
        return forAddresses().all(typeOrTrait);
    }

    @Override
    public <A> Id<A> here(Class<A> typeOrTrait) {
        return forAddresses().here(typeOrTrait);
    }

    @Override
    public <A> Id<A> parse(Class<A> typeOrTrait, String text) {
        return forAddresses().parse(typeOrTrait, text);
    }

    private Engine forAddresses() {
        if (settled != null || !hasRead) {
            return claimed();
        }
        synchronized (lock) {
            gaveAddresses = true;
            return current();
        }
    }

    @Override
    public int domain() {
        return (hasRead ? current() : claimed()).domain();
    }

    @Override
    public Optional<Snapshot> restored() {
        return forRestored().restored();
    }

    @Override
    public List<String> restoreReport() {
        return forRestored().restoreReport();
    }

    /** Stored state stays, but an empty store may be filled until the claim. */
    private Engine forRestored() {
        return hasRead && preview.restored().isPresent() ? current() : claimed();
    }

    @Override
    @SuppressWarnings("unchecked")
    public <A> Actors<A> actors(Class<A> type) {
        Engine known = settled;
        return known != null && !restarts ? known.actors(type)
                : (Actors<A>) actors.stream()
                        .filter(one -> one.type() == type)
                        .findFirst()
                        .orElseGet(() -> preview.actors(type)); // throws, and names the types
    }

    @Override
    public Collection<Actors<?>> types() {
        Engine known = settled;
        return known != null && !restarts ? known.types() : withoutBuiltIn(actors);
    }

    @Override
    public Inspector inspector() {
        return new Inspector(() -> current().parts().inspection, () -> parts().inspection);
    }

    @Override
    public DomainParts domainParts() {
        return claimed().domainParts();
    }

    @Override
    public ParkedMessages parked() {
        return new DeferredParkedMessages(() -> claimed().parked());
    }

    @Override
    public <R extends @Nullable Object> R transact(Supplier<R> calls, Options options, boolean forcesRepetition) {
        return claimed().transact(calls, options, forcesRepetition);
    }

    /** The preview keeps the choice, which thus outlasts a restart. */
    @Override
    public AtomicBoolean repeatsEach() {
        return preview.repeatsEach();
    }

    @Override
    public String crashCost() {
        return current().crashCost();
    }

    @Override
    public SetUp setUp() {
        return restarts ? current().setUp() : SetUp.onStore(preview.parts());
    }

    @Override
    public long machineMemoryLimit() {
        return current().machineMemoryLimit();
    }

    @Override
    public long machineMemoryBytes() {
        return current().machineMemoryBytes();
    }

    @Override
    public int maxMessageBytes() {
        return current().maxMessageBytes();
    }

    @Override
    public String name() {
        return current().name();
    }

    @Override
    public Optional<GuestHost> guests() {
        return current().guests();
    }

    @Override
    public LifeCycle.Phase phase() {
        return current().phase();
    }

    @Override
    public Optional<String> whyNotServing() {
        return current().whyNotServing();
    }

    @Override
    public Optional<String> whyEnded() {
        return current().whyEnded();
    }

    @Override
    public Instant started() {
        return current().started();
    }

    @Override
    public List<ParkingLot> parkingLots() {
        return current().parkingLots();
    }

    @Override
    public Transactions transactions() {
        return new SystemTransactions(() -> this);
    }

    @Override
    public CompletableFuture<List<MigrationProgress>> migrations() {
        return current().migrations();
    }

    @Override
    public List<DomainTransactions> domainTransactions() {
        return current().domainTransactions();
    }

    @Override
    public boolean isInHandler() {
        return current().isInHandler();
    }

    // What needs the claim

    @Override
    Assembly parts() {
        return claimed().parts();
    }

    @Override
    List<Assembly> shown() {
        return claimed().shown();
    }

    @Override
    public <A> void send(Id<A> to, Message<? super A> message) {
        claimed().send(to, message);
    }

    @Override
    public <T, A> void sendAll(Iterable<T> items, Function<? super T, Id<A>> to,
            Function<? super T, ? extends Message<? super A>> message) {
        claimed().sendAll(items, to, message);
    }

    @Override
    public void together(Runnable sending) {
        claimed().together(sending);
    }

    @Override
    public <A> Id<A> spawn(Spawning<A> spawning) {
        return claimed().spawn(spawning);
    }

    @Override
    public <A> CompletableFuture<Id<A>> trySpawn(Spawning<A> spawning) {
        return claimed().trySpawn(spawning);
    }

    @Override
    public <A> void send(KeyAddress<A> to, Message<? super A> message) {
        claimed().send(to, message);
    }

    @Override
    public <A> void send(KeyedSpawning<A> birth, Message<? super A> message) {
        claimed().send(birth, message);
    }

    @Override
    public <A> CompletableFuture<Optional<Id<A>>> find(KeyAddress<A> key) {
        return claimed().find(key);
    }

    @Override
    public <A> CompletableFuture<Id<A>> findOrSpawn(KeyedSpawning<A> spawning) {
        return claimed().findOrSpawn(spawning);
    }

    @Override
    public <A> CompletableFuture<Id<A>> trySpawn(KeyedSpawning<A> spawning) {
        return claimed().trySpawn(spawning);
    }

    @Override
    public <A, R> CompletableFuture<R> ask(Id<A> to, Question<? super A, R> question) {
        return claimed().ask(to, question);
    }

    @Override
    public <A, R> CompletableFuture<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout) {
        return claimed().ask(to, question, timeout);
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyAddress<A> to, Question<? super A, R> question) {
        return claimed().ask(to, question);
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyAddress<A> to, Question<? super A, R> question, Duration timeout) {
        return claimed().ask(to, question, timeout);
    }

    @Override
    public <A, R> WatchedQuestion<R> watched(Id<A> to, Question<? super A, R> question) {
        return claimed().watched(to, question);
    }

    @Override
    public <A, R> WatchedQuestion<R> watched(KeyAddress<A> to, Question<? super A, R> question) {
        return claimed().watched(to, question);
    }

    @Override
    public <V> Flow.Publisher<V> subscribe(Object to, Class<V> values, @Nullable Object first) {
        return claimed().subscribe(to, values, first);
    }

    @Override
    public Runnable keepAlive(Object to) {
        return claimed().keepAlive(to);
    }

    @Override
    public SubscriptionStatistics subscriptionStatistics() {
        return current().subscriptionStatistics();
    }

    @Override
    public void endSubscriptions() {
        current().endSubscriptions();
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question) {
        return claimed().ask(birth, question);
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question, Duration timeout) {
        return claimed().ask(birth, question, timeout);
    }

    @Override
    public <A, R, X> CompletableFuture<X> collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        return claimed().collect(to, question, collector);
    }

    @Override
    public <A, R, X> CompletableFuture<X> collect(Id<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        return claimed().collect(to, question, collector);
    }

    @Override
    public <A> CompletableFuture<Void> step(Id<A> all, Message<? super A> message, Duration limit) {
        return claimed().step(all, message, limit);
    }

    @Override
    public Tickers tickers() {
        return claimed().tickers();
    }

    @Override
    public <A, R> CompletableFuture<AnswerPage<R>> askNext(Id<A> to, Question<? super A, R> question, long cursor,
            int limit) {
        return claimed().askNext(to, question, cursor, limit);
    }

    @Override
    public <A> Timer sendAfter(Duration delay, Id<A> to, Message<? super A> message) {
        return claimed().sendAfter(delay, to, message);
    }

    @Override
    public <A> Timer sendAfter(Duration delay, KeyAddress<A> to, Message<? super A> message) {
        return claimed().sendAfter(delay, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, Id<A> to, Message<? super A> message) {
        return claimed().sendEvery(period, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return claimed().sendEvery(period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, Id<A> to, Message<? super A> message) {
        return claimed().sendAtFixedRate(period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return claimed().sendAtFixedRate(period, to, message);
    }

    @Override
    public NamedTimer timer(String name) {
        return claimed().timer(name);
    }

    @Override
    public List<NamedTimer> timers() {
        return claimed().timers();
    }

    @Override
    public LocalEndpoint endpoint() {
        return claimed().endpoint();
    }

    @Override
    public DomainStreams streams() {
        return claimed().streams();
    }

    @Override
    public Optional<ClaimedDomain> claim() {
        return claimed().claim();
    }

    @Override
    public List<Panic> panics() {
        return claimed().panics();
    }

    @Override
    public boolean isPanicked() {
        return claimed().isPanicked();
    }

    @Override
    public CompletableFuture<Long> resume(Predicate<? super Panic> which, ResumeAction action) {
        return claimed().resume(which, action);
    }

    @Override
    public CompletableFuture<Void> resume(long panic, ResumeAction action) {
        return claimed().resume(panic, action);
    }

    @Override
    public CompletableFuture<Void> rollBackAndDrop(long panic) {
        return claimed().rollBackAndDrop(panic);
    }

    @Override
    public CompletableFuture<Long> rollBackAndDrop(Predicate<? super Panic> which) {
        return claimed().rollBackAndDrop(which);
    }

    @Override
    public CompletableFuture<Snapshot> snapshot() {
        return claimed().snapshot();
    }

    @Override
    public Optional<Snapshots> snapshots() {
        return claimed().snapshots();
    }
}
