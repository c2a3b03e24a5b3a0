package io.kay.observation;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collector;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;

import io.kay.ActorSystem;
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
import io.kay.Spawning;
import io.kay.Timer;
import io.kay.api.Internal;
import io.kay.internal.engine.SystemTransactions;
import io.kay.internal.guard.UserCode;
import io.kay.internal.route.Watchable;
import io.kay.internal.route.WatchedQuestion;
import io.kay.internal.row.redact.HiddenValues;
import io.kay.internal.tick.Tickers;
import io.kay.observation.KayObservationContext.Operation;
import io.kay.subscription.SubscriptionStatistics;
import io.kay.subscription.Subscriptions;
import io.kay.transaction.Transactions;

/**
 * An actor system that observes {@code ask} and {@code collect} and delegates everything else. An observation ends
 * with the answer, on the thread of the worker that completes it. Without handlers in the registry it costs nothing.
 * Any thread may use it.
 */
public final class ObservedActorSystem
        implements ActorSystem, Watchable, Transactions.Provider, Subscriptions.Provider, Tickers.Provider {

    private static final KayObservationConvention DEFAULT = new DefaultKayObservationConvention();

    private final ActorSystem system;
    private final ObservationRegistry registry;
    private final @Nullable KayObservationConvention convention;
    private final RecipientNames recipients;
    private final boolean scoped;

    /**
     * Creates a decorator that observes a system.
     *
     * @param system what sends and asks
     * @param registry where observations are recorded
     * @param convention null for the default
     */
    public ObservedActorSystem(ActorSystem system, ObservationRegistry registry,
            @Nullable KayObservationConvention convention) {
        this(system, registry, convention, false);
    }

    /**
     * Creates a decorator whose observations can be the parents of those of handlers.
     *
     * @param system what sends and asks
     * @param registry where observations are recorded
     * @param convention null for the default
     * @param scoped whether an observation is the current one while its question is sent
     */
    public ObservedActorSystem(ActorSystem system, ObservationRegistry registry,
            @Nullable KayObservationConvention convention, boolean scoped) {
        this.scoped = scoped;
        this.system = system;
        this.registry = registry;
        this.convention = convention;
        this.recipients = new RecipientNames(system);
    }

    @Override
    public <A, R> CompletableFuture<R> ask(Id<A> to, Question<? super A, R> question) {
        return registry.isNoop() ? system.ask(to, question)
                : observe(Operation.ASK, to, null, question, () -> system.ask(to, question));
    }

    @Override
    public <A, R> CompletableFuture<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout) {
        return registry.isNoop() ? system.ask(to, question, timeout)
                : observe(Operation.ASK, to, null, question, () -> system.ask(to, question, timeout));
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyAddress<A> to, Question<? super A, R> question) {
        return registry.isNoop() ? system.ask(to, question)
                : observe(Operation.ASK, system.all(to.type()), to, question, () -> system.ask(to, question));
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyAddress<A> to, Question<? super A, R> question, Duration timeout) {
        return registry.isNoop() ? system.ask(to, question, timeout)
                : observe(Operation.ASK, system.all(to.type()), to, question, () -> system.ask(to, question, timeout));
    }

    @Override
    public <A, R, X> CompletableFuture<X> collect(Id<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        return registry.isNoop() ? system.collect(to, question, collector)
                : observe(Operation.COLLECT, to, null, question, () -> system.collect(to, question, collector));
    }

    @Override
    public <A, R, X> CompletableFuture<X> collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        return registry.isNoop() ? system.collect(to, question, collector)
                : observe(Operation.COLLECT, system.all(to.type()), to, question,
                        () -> system.collect(to, question, collector));
    }

    @Internal
    @Override
    public <A, R> @Nullable WatchedQuestion<R> watched(Id<A> to, Question<? super A, R> question) {
        WatchedQuestion<R> watched = system instanceof Watchable own ? own.watched(to, question) : null;
        return watched == null ? null : new ObservedQuestion<>(watched, to, null, question);
    }

    @Internal
    @Override
    public <A, R> @Nullable WatchedQuestion<R> watched(KeyAddress<A> to, Question<? super A, R> question) {
        WatchedQuestion<R> watched = system instanceof Watchable own ? own.watched(to, question) : null;
        return watched == null ? null : new ObservedQuestion<>(watched, system.all(to.type()), to, question);
    }

    @Internal
    @Override
    public <V> Flow.Publisher<V> subscribe(Object to, Class<V> values, @Nullable Object first) {
        return subscriptions().subscribe(to, values, first);
    }

    @Internal
    @Override
    public Runnable keepAlive(Object to) {
        return system instanceof Subscriptions.Provider own ? own.keepAlive(to) : () -> {};
    }

    @Internal
    @Override
    public SubscriptionStatistics subscriptionStatistics() {
        return subscriptions().subscriptionStatistics();
    }

    @Internal
    @Override
    public void endSubscriptions() {
        if (system instanceof Subscriptions.Provider own) {
            own.endSubscriptions();
        }
    }

    private Subscriptions.Provider subscriptions() {
        if (system instanceof Subscriptions.Provider own) {
            return own;
        }
        throw new UnsupportedOperationException(
                system.getClass().getName() + " has no subscriptions; use the system that kay has built");
    }

    /** Each recheck is observed as one ask, however many watchers share it. */
    private final class ObservedQuestion<R> implements WatchedQuestion<R> {

        private final WatchedQuestion<R> watched;
        private final Id<?> to;
        private final @Nullable KeyAddress<?> key;
        private final Question<?, R> question;

        ObservedQuestion(WatchedQuestion<R> watched, Id<?> to, @Nullable KeyAddress<?> key, Question<?, R> question) {
            this.watched = watched;
            this.to = to;
            this.key = key;
            this.question = question;
        }

        @Override
        public CompletableFuture<R> recheck(byte[] known) {
            return registry.isNoop() ? watched.recheck(known)
                    : observe(Operation.ASK, to, key, question, () -> watched.recheck(known));
        }

        @Override
        public Object identity() {
            return watched.identity();
        }

        @Override
        public byte[] encode(@Nullable R answer) {
            return watched.encode(answer);
        }

        @Override
        public R decode(byte[] answer) {
            return watched.decode(answer);
        }

        @Override
        public Executor callbacks() {
            return watched.callbacks();
        }
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question) {
        return registry.isNoop() ? system.ask(birth, question)
                : observe(Operation.ASK, allOfType(birth), null, question,
                        () -> system.ask(birth, question));
    }

    @Override
    public <A, R> CompletableFuture<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question, Duration timeout) {
        return registry.isNoop() ? system.ask(birth, question, timeout)
                : observe(Operation.ASK, allOfType(birth), null, question,
                        () -> system.ask(birth, question, timeout));
    }

    private Id<?> allOfType(KeyedSpawning<?> birth) {
        Class<?> born = GenericTypeResolver.resolveTypeArgument(birth.getClass(), KeyedSpawning.class);
        return born == null ? Id.none() : system.all(born);
    }

    private <T> CompletableFuture<T> observe(Operation operation, Id<?> to, @Nullable KeyAddress<?> key,
            Question<?, ?> question,
            Supplier<CompletableFuture<T>> request) {
        // The future of a run that is repeated never ends, nor would its observation.
        if (SystemTransactions.isInUndoableHandler()) {
            return request.get();
        }
        UserCode.Outcome<Observation> begun = UserCode.call(() -> KayObservationDocumentation.REQUEST
                .observation(convention, DEFAULT,
                        () -> new KayObservationContext(operation, question, to, recipients.of(to), key), registry)
                .start());
        Observation observation = begun.value();
        if (begun.failure() != null || observation == null) {
            UserCode.report("Observation.start", registry, Objects.requireNonNull(begun.failure()));
            return request.get();
        }
        try {
            CompletableFuture<T> future = scoped ? within(observation, request) : request.get();
            UserCode.whenDone(future, (_, failure) -> stop(observation, failure));
            return future;
        } catch (RuntimeException | Error e) {
            stop(observation, e);
            throw e;
        }
    }

    private static <T> T within(Observation observation, Supplier<T> request) {
        UserCode.Outcome<Observation.Scope> opened = UserCode.call(observation::openScope);
        Observation.Scope scope = opened.value();
        if (scope == null) {
            UserCode.report("Observation.openScope", observation, Objects.requireNonNull(opened.failure()));
            return request.get();
        }
        try {
            return request.get();
        } finally {
            UserCode.run("Observation.Scope.close", observation, scope::close);
        }
    }

    private static void stop(Observation observation, @Nullable Throwable failure) {
        UserCode.run("Observation.stop", observation, () -> {
            if (failure != null && !(failure instanceof CancellationException)) {
                observation.error(HiddenValues.loggable(failure));
            }
            observation.stop();
        });
    }

    @Override
    public <A> void send(Id<A> to, Message<? super A> message) {
        system.send(to, message);
    }

    @Override
    public <T, A> void sendAll(Iterable<T> items, Function<? super T, Id<A>> to,
            Function<? super T, ? extends Message<? super A>> message) {
        system.sendAll(items, to, message);
    }

    @Override
    public void together(Runnable sending) {
        system.together(sending);
    }

    @Override
    public <A> Id<A> spawn(Spawning<A> spawning) {
        return system.spawn(spawning);
    }

    @Override
    public <A> CompletableFuture<Id<A>> trySpawn(Spawning<A> spawning) {
        return system.trySpawn(spawning);
    }

    @Override
    public <A> void send(KeyAddress<A> to, Message<? super A> message) {
        system.send(to, message);
    }

    @Override
    public <A> void send(KeyedSpawning<A> birth, Message<? super A> message) {
        system.send(birth, message);
    }

    @Override
    public <A> CompletableFuture<Optional<Id<A>>> find(KeyAddress<A> key) {
        return system.find(key);
    }

    @Override
    public <A> CompletableFuture<Id<A>> findOrSpawn(KeyedSpawning<A> spawning) {
        return system.findOrSpawn(spawning);
    }

    @Override
    public <A> CompletableFuture<Id<A>> trySpawn(KeyedSpawning<A> spawning) {
        return system.trySpawn(spawning);
    }

    @Override
    public <A> Id<A> all(Class<A> typeOrTrait) {
        return system.all(typeOrTrait);
    }

    @Override
    public <A> Id<A> here(Class<A> typeOrTrait) {
        return system.here(typeOrTrait);
    }

    @Override
    public int domain() {
        return system.domain();
    }

    @Override
    public <A> Id<A> parse(Class<A> typeOrTrait, String text) {
        return system.parse(typeOrTrait, text);
    }

    @Override
    public <A> CompletableFuture<Void> step(Id<A> all, Message<? super A> message, Duration limit) {
        return system.step(all, message, limit);
    }

    @Override
    public <A, R> CompletableFuture<AnswerPage<R>> askNext(Id<A> to, Question<? super A, R> question, long cursor,
            int limit) {
        return system.askNext(to, question, cursor, limit);
    }

    @Override
    public <A> Timer sendAfter(Duration delay, Id<A> to, Message<? super A> message) {
        return system.sendAfter(delay, to, message);
    }

    @Override
    public <A> Timer sendAfter(Duration delay, KeyAddress<A> to, Message<? super A> message) {
        return system.sendAfter(delay, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, Id<A> to, Message<? super A> message) {
        return system.sendEvery(period, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return system.sendEvery(period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, Id<A> to, Message<? super A> message) {
        return system.sendAtFixedRate(period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return system.sendAtFixedRate(period, to, message);
    }

    @Override
    public NamedTimer timer(String name) {
        return system.timer(name);
    }

    @Override
    public List<NamedTimer> timers() {
        return system.timers();
    }

    @Override
    public <A> Actors<A> actors(Class<A> type) {
        return system.actors(type);
    }

    @Override
    public Collection<Actors<?>> types() {
        return system.types();
    }

    @Override
    public List<Panic> panics() {
        return system.panics();
    }

    @Override
    public boolean isPanicked() {
        return system.isPanicked();
    }

    @Override
    public CompletableFuture<Long> resume() {
        return system.resume();
    }

    @Override
    public CompletableFuture<Long> resume(Predicate<? super Panic> which, ResumeAction action) {
        return system.resume(which, action);
    }

    @Override
    public CompletableFuture<Void> resume(long panic, ResumeAction action) {
        return system.resume(panic, action);
    }

    @Override
    public CompletableFuture<Void> rollBackAndDrop(long panic) {
        return system.rollBackAndDrop(panic);
    }

    @Override
    public CompletableFuture<Long> rollBackAndDrop(Predicate<? super Panic> which) {
        return system.rollBackAndDrop(which);
    }

    @Override
    public CompletableFuture<Snapshot> snapshot() {
        return system.snapshot();
    }

    @Override
    public Optional<Snapshot> restored() {
        return system.restored();
    }

    @Override
    public long stop(Duration drainTimeout) {
        return system.stop(drainTimeout);
    }

    @Override
    public void close() {
        system.close();
    }

    @Override
    public Transactions transactions() {
        return Transactions.of(system);
    }

    @Internal
    @Override
    public Tickers tickers() {
        return Tickers.of(system);
    }

    @Internal
    @Override
    public boolean isInHandler() {
        return system instanceof Tickers.Provider provider && provider.isInHandler();
    }
}
