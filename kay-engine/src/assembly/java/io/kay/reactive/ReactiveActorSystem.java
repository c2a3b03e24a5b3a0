package io.kay.reactive;

import static io.kay.reactive.MonoStarts.onDemand;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.stream.Collector;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.NonBlocking;
import reactor.core.scheduler.Schedulers;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.IncompleteException;
import io.kay.KeyAddress;
import io.kay.KeyTakenException;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.NoSuchInstanceException;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.annotation.CheckReturnValue;
import io.kay.internal.guard.Durations;
import io.kay.internal.route.Watchable;
import io.kay.internal.route.WatchedQuestion;
import io.kay.internal.worker.WorkerMarks;
import io.kay.query.Query;
import io.kay.subscription.SubscriptionLostException;

/**
 * An actor system for reactive code. Any thread may use it.
 *
 * <pre>{@code
 * Mono<Long> balance = reactive.send(wallets.key("ann"), wallets.message(wallet -> wallet.deposit(500)))
 *         .then(reactive.ask(wallets.key("ann"), wallets.question(Wallet::balance)));
 * }</pre>
 *
 * <p>Nothing happens before a subscription, and every subscription repeats the operation. Cancelling a subscription
 * abandons the question. Answers are emitted on the worker that completes them, or on the asking thread if they are
 * complete before it waits. Put blocking code after a {@code publishOn}. Workers that are
 * {@linkplain #nonBlockingThread non-blocking threads} refuse {@code block()}. With commits, dedicated threads emit
 * answers instead of the workers.
 *
 * <p>A full inbox blocks the sender, see {@link InboxFullException}. A thread that must not block, such as an event
 * loop, delegates the send to Reactor's {@linkplain Schedulers#boundedElastic() scheduler for blocking work}. Two
 * messages then keep their order only if the second is subscribed to after the first was sent, as {@code then} does.
 */
@CheckReturnValue("subscribe to it: nothing happens before")
public final class ReactiveActorSystem {

    private static final int WATCHED_QUERIES = 10_000;

    final AnswerWatchers watchers = new AnswerWatchers();
    final QueryViewers viewers;
    private final ActorSystem system;

    /**
     * A reactive view of a system.
     *
     * @param system what sends and asks; the caller stops it
     */
    public ReactiveActorSystem(ActorSystem system) {
        this(system, WATCHED_QUERIES);
    }

    /**
     * A reactive view with another limit than 10,000 for {@link #watchQuery}.
     *
     * @param system what sends and asks; the caller stops it
     * @param watchedQueries how many different queries may be watched at a time; 1 or more
     */
    public ReactiveActorSystem(ActorSystem system, int watchedQueries) {
        if (watchedQueries < 1) {
            throw new IllegalArgumentException("watchedQueries is " + watchedQueries + "; use 1 or more");
        }
        this.system = system;
        this.viewers = new QueryViewers(watchedQueries);
    }

    /**
     * A thread in which {@code Mono.block()} fails instead of stalling all other actors. A factory of worker threads,
     * for {@code ActorSystemBuilder.threads(ReactiveActorSystem::nonBlockingThread)}.
     *
     * @param work what the thread runs
     * @return a thread that is not started
     */
    public static Thread nonBlockingThread(Runnable work) {
        return new NonBlockingThread(work);
    }

    /**
     * {@link ActorSystem#send}: completes when the message has been sent, and is in a commit, if any.
     * It does not wait until the message is handled.
     *
     * @param <A> an actor type or a trait
     * @param to an instance, or all instances of a type or trait
     * @param message what to send
     * @return completes when the message has been sent
     */
    public <A> Mono<Void> send(Id<A> to, Message<? super A> message) {
        return mayWait(Mono.fromRunnable(() -> system.send(to, message)));
    }

    /**
     * {@link ActorSystem#spawn}.
     *
     * @param <A> an actor type or a trait
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     */
    public <A> Mono<Id<A>> spawn(Spawning<A> spawning) {
        return mayWait(Mono.fromCallable(() -> system.spawn(spawning)));
    }

    /**
     * {@link ActorSystem#trySpawn}.
     *
     * @param <A> an actor type or a trait
     * @param spawning the first message of the new instance
     * @return the id of the new instance; fails with {@link RefusedException} if its handler refuses the birth
     */
    public <A> Mono<Id<A>> trySpawn(Spawning<A> spawning) {
        return mayWait(Mono.fromFuture(() -> system.trySpawn(spawning)));
    }

    /**
     * {@link ActorSystem#send(KeyAddress, Message)}.
     *
     * @param <A> an actor type
     * @param to the key of an instance
     * @param message what to send
     * @return completes when the message has been sent
     */
    public <A> Mono<Void> send(KeyAddress<A> to, Message<? super A> message) {
        return mayWait(Mono.fromRunnable(() -> system.send(to, message)));
    }

    /**
     * {@link ActorSystem#send(KeyedSpawning, Message)}.
     *
     * @param <A> an actor type
     * @param birth the first message of the instance, if it has to be spawned
     * @param message what to send
     * @return completes when the message has been sent
     */
    public <A> Mono<Void> send(KeyedSpawning<A> birth, Message<? super A> message) {
        return mayWait(Mono.fromRunnable(() -> system.send(birth, message)));
    }

    /**
     * {@link ActorSystem#find}.
     *
     * @param <A> an actor type
     * @param key the key of an instance
     * @return its id; empty if no instance has the key
     */
    public <A> Mono<Id<A>> find(KeyAddress<A> key) {
        return Mono.fromFuture(() -> system.find(key)).flatMap(Mono::justOrEmpty);
    }

    /**
     * {@link ActorSystem#findOrSpawn}.
     *
     * @param <A> an actor type
     * @param spawning the first message of the new instance
     * @return the id of the one instance with the key
     */
    public <A> Mono<Id<A>> findOrSpawn(KeyedSpawning<A> spawning) {
        return mayWait(Mono.fromFuture(() -> system.findOrSpawn(spawning)));
    }

    /**
     * {@link ActorSystem#trySpawn(KeyedSpawning)}.
     *
     * @param <A> an actor type
     * @param spawning the first message of the new instance
     * @return the id of the new instance; fails with {@link KeyTakenException} if another one has the key
     */
    public <A> Mono<Id<A>> trySpawn(KeyedSpawning<A> spawning) {
        return mayWait(Mono.fromFuture(() -> system.trySpawn(spawning)));
    }

    /**
     * {@link ActorSystem#ask(KeyAddress, Question)}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param to the key of an instance
     * @param question what to ask
     * @return the answer
     */
    public <A, R> Mono<R> ask(KeyAddress<A> to, Question<? super A, R> question) {
        return mayWait(Mono.fromFuture(() -> system.ask(to, question)));
    }

    /**
     * {@link ActorSystem#ask(Id, Question)}.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param to the instance
     * @param question what to ask
     * @return the answer
     */
    public <A, R> Mono<R> ask(Id<A> to, Question<? super A, R> question) {
        return mayWait(Mono.fromFuture(() -> system.ask(to, question)));
    }

    /**
     * {@link ActorSystem#ask(Id, Question, Duration)}.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param to the instance
     * @param question what to ask
     * @param timeout zero or less has already expired; more than 146 years means forever
     * @return the answer
     */
    public <A, R> Mono<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout) {
        return mayWait(Mono.fromFuture(() -> system.ask(to, question, timeout)));
    }

    /**
     * {@link ActorSystem#ask(KeyAddress, Question, Duration)}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param to the key of an instance
     * @param question what to ask
     * @param timeout zero or less has already expired; more than 146 years means forever
     * @return the answer
     */
    public <A, R> Mono<R> ask(KeyAddress<A> to, Question<? super A, R> question, Duration timeout) {
        return mayWait(Mono.fromFuture(() -> system.ask(to, question, timeout)));
    }

    /**
     * {@link ActorSystem#ask(KeyedSpawning, Question)}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param birth the first message of the instance, if it has to be spawned
     * @param question what to ask
     * @return the answer
     */
    public <A, R> Mono<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question) {
        return mayWait(Mono.fromFuture(() -> system.ask(birth, question)));
    }

    /**
     * {@link ActorSystem#ask(KeyedSpawning, Question, Duration)}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param birth the first message of the instance, if it has to be spawned
     * @param question what to ask
     * @param timeout zero or less has already expired; more than 146 years means forever
     * @return the answer
     */
    public <A, R> Mono<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question, Duration timeout) {
        return mayWait(Mono.fromFuture(() -> system.ask(birth, question, timeout)));
    }

    /**
     * {@link ActorSystem#collect(KeyAddress, Question, Collector)}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param <X> type of the result
     * @param to the key of an instance
     * @param question what to ask
     * @param collector folds the answer
     * @return the result of the collector
     */
    public <A, R, X> Mono<X> collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        return mayWait(Mono.fromFuture(() -> system.collect(to, question, collector)));
    }

    /**
     * {@link ActorSystem#collect}.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param <X> type of the result
     * @param to an instance, or all instances of a type or trait
     * @param question what to ask
     * @param collector folds the answers
     * @return the result of the collector
     */
    public <A, R, X> Mono<X> collect(Id<A> to, Question<? super A, R> question, Collector<? super R, ?, X> collector) {
        return mayWait(Mono.fromFuture(() -> system.collect(to, question, collector)));
    }

    /**
     * {@link ActorSystem#step(Id, Message)}. Each subscription begins a step.
     *
     * @param <A> an actor type or a trait
     * @param all its instances
     * @param message what each of them gets
     * @return completes when the step has ended
     */
    public <A> Mono<Void> step(Id<A> all, Message<? super A> message) {
        return mayWait(Mono.fromFuture(() -> system.step(all, message)));
    }

    /**
     * {@link ActorSystem#step(Id, Message, Duration)}. Each subscription begins a step.
     *
     * @param <A> an actor type or a trait
     * @param all its instances
     * @param message what each of them gets
     * @param limit how long the step may take
     * @return completes when the step has ended
     */
    public <A> Mono<Void> step(Id<A> all, Message<? super A> message, Duration limit) {
        return mayWait(Mono.fromFuture(() -> system.step(all, message, limit)));
    }

    /**
     * Asks every instance that the id addresses, in the order of their slots. Each instance that is alive from
     * beginning to end answers once. Instances are asked only on demand: a slow subscriber slows the scan, and no
     * answers pile up in memory. If instances are paused by a panic, all others answer, and then the stream ends with
     * an {@link IncompleteException}.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param to an instance, or all instances of a type or trait
     * @param question what to ask
     * @return one answer of each instance
     */
    public <A, R> Flux<R> askEach(Id<A> to, Question<? super A, R> question) {
        return Flux.from(new InstanceAnswers<>(system, to, question));
    }

    /**
     * Asks whichever instance has a key, on demand.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param to the key of an instance
     * @param question what to ask
     * @return its answer; none if no instance has the key
     */
    public <A, R> Flux<R> askEach(KeyAddress<A> to, Question<? super A, R> question) {
        return onDemand(ask(to, question)).onErrorComplete(NoSuchInstanceException.class).flux();
    }

    /**
     * Asks an instance again and again, for example to push its state to a page. The next question follows one period
     * after the last answer, so there is never more than one. Without demand from the subscriber nothing is asked, and it
     * then gets a fresh answer.
     *
     * <p>The stream has no end of its own. It fails as soon as {@link #ask(Id, Question)} fails, such as with a
     * {@link NoSuchInstanceException} when the instance has died.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answers
     * @param to the instance
     * @param question what to ask
     * @param period more than zero; more than 146 years means forever
     * @return the answers
     */
    public <A, R> Flux<R> askEvery(Id<A> to, Question<? super A, R> question, Duration period) {
        return repeated(ask(to, question), period);
    }

    /**
     * As {@link #askEvery(Id, Question, Duration)}. Each question goes to whichever instance has a key then, and the
     * stream fails if none has it.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param to the key of an instance
     * @param question what to ask
     * @param period more than zero; more than 146 years means forever
     * @return the answers
     */
    public <A, R> Flux<R> askEvery(KeyAddress<A> to, Question<? super A, R> question, Duration period) {
        return repeated(ask(to, question), period);
    }

    /** A handler never waits for room, and another thread would be no part of its transaction. */
    private static <T> Mono<T> mayWait(Mono<T> mono) {
        return Mono.defer(() -> WorkerMarks.isInUndoableHandler() ? mono : MonoStarts.mayWait(mono));
    }

    private static <R> Flux<R> repeated(Mono<R> ask, Duration period) {
        Duration pause = Duration.ofNanos(Durations.nanos(Durations.requirePositive("period", period)));
        return StreamListener.told(onDemand(ask).repeatWhen(answered -> answered.delayElements(pause)));
    }

    /**
     * As {@link #askEvery}, but leaves out an answer with the same values as the one before it, whatever its
     * {@code equals} says. With commits, each answer that is emitted is committed. A stream cannot
     * carry null, so answer with an {@code Optional} if watchers must see that a value has gone.
     *
     * <p>A subscriber gets its first answer by an ask of its own. After that, all who watch the same question to the same
     * recipient through this object share one ask in each period, so a question that changes state takes effect once for
     * all of them. Each keeps its own period and demand, and gets its own copy of the answer, on a thread for callbacks.
     *
     * <p>The handler runs in each period, so its answer may depend on the time or on a bean. An answer that is unchanged
     * waits for no commit, and causes no statement in a database.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answers
     * @param to the instance
     * @param question what to ask
     * @param period the least time between two answers; more than zero; more than 146 years means forever
     * @return the answers that differ from the one before
     */
    public <A, R> Flux<R> watchAnswers(Id<A> to, Question<? super A, R> question, Duration period) {
        return watch(Mono.fromSupplier(() -> system instanceof Watchable own ? own.watched(to, question) : null),
                to, ask(to, question), period);
    }

    /**
     * As {@link #watchAnswers(Id, Question, Duration)}. Each question goes to whichever instance has a key then, and the
     * stream fails if none has it.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param to the key of an instance
     * @param question what to ask
     * @param period the least time between two answers; more than zero; more than 146 years means forever
     * @return the answers that differ from the one before
     */
    public <A, R> Flux<R> watchAnswers(KeyAddress<A> to, Question<? super A, R> question, Duration period) {
        return watch(Mono.fromSupplier(() -> system instanceof Watchable own ? own.watched(to, question) : null),
                to, ask(to, question), period);
    }

    /** The question is empty for a system that the application has written. There each subscriber asks for itself. */
    private <R> Flux<R> watch(Mono<WatchedQuestion<R>> question, Object to, Mono<R> ask, Duration period) {
        Flux<R> unshared = repeated(ask, period).distinctUntilChanged();
        return mayWait(question).map(watched -> keepingAlive(to, watchers.watch(watched, ask, Durations.nanos(period))))
                .defaultIfEmpty(unshared)
                .flatMapMany(answers -> answers)
                .transform(StreamListener::told);
    }

    private <R> Flux<R> keepingAlive(Object to, Flux<R> answers) {
        return system instanceof io.kay.subscription.Subscriptions.Provider own
                ? Flux.using(() -> own.keepAlive(to), _ -> answers, Runnable::run)
                : answers;
    }

    /**
     * The values that an instance emits from now on.
     *
     * @param <A> an actor type
     * @param <V> the values
     * @param to the instance
     * @param values a record or an interface; values of other classes are left out
     * @return the values; completes when the instance dies, and fails with a {@link SubscriptionLostException} before
     *     any value is missed
     */
    public <A, V> Flux<V> subscribe(Id<A> to, Class<V> values) {
        return flux(subscriptions().subscribe(to, values));
    }

    /**
     * The list that a first call returns, and then the values that the instance emits after that call.
     *
     * @param <A> an actor type
     * @param <V> the values
     * @param to the instance
     * @param values a record or an interface; values of other classes are left out
     * @param first makes one call on its parameter, and returns its result
     * @return the values; completes when the instance dies, and fails with a {@link SubscriptionLostException} before
     *     any value is missed
     */
    public <A, V> Flux<V> subscribe(Id<A> to, Class<V> values,
            Function<? super A, ? extends List<? extends V>> first) {
        return flux(subscriptions().subscribe(to, values, first));
    }

    /**
     * The list that answers a question, and then the values that the instance emits after its handler.
     *
     * @param <A> an actor type
     * @param <V> the values
     * @param to the instance
     * @param values a record or an interface; values of other classes are left out
     * @param first what to ask
     * @return the values; completes when the instance dies, and fails with a {@link SubscriptionLostException} before
     *     any value is missed
     */
    public <A, V> Flux<V> subscribe(Id<A> to, Class<V> values,
            Question<? super A, ? extends List<? extends V>> first) {
        return flux(subscriptions().subscribe(to, values, first));
    }

    /**
     * The values that an instance emits from now on.
     *
     * @param <A> an actor type
     * @param <V> the values
     * @param to the key of the instance, of which this may be the first use
     * @param values a record or an interface; values of other classes are left out
     * @return the values; completes when the instance dies, and fails with a {@link SubscriptionLostException} before
     *     any value is missed
     */
    public <A, V> Flux<V> subscribe(KeyAddress<A> to, Class<V> values) {
        return flux(subscriptions().subscribe(to, values));
    }

    /**
     * The list that a first call returns, and then the values that the instance emits after that call.
     *
     * @param <A> an actor type
     * @param <V> the values
     * @param to the key of the instance, of which this may be the first use
     * @param values a record or an interface; values of other classes are left out
     * @param first makes one call on its parameter, and returns its result
     * @return the values; completes when the instance dies, and fails with a {@link SubscriptionLostException} before
     *     any value is missed
     */
    public <A, V> Flux<V> subscribe(KeyAddress<A> to, Class<V> values,
            Function<? super A, ? extends List<? extends V>> first) {
        return flux(subscriptions().subscribe(to, values, first));
    }

    /**
     * The list that answers a question, and then the values that the instance emits after its handler.
     *
     * @param <A> an actor type
     * @param <V> the values
     * @param to the key of the instance, of which this may be the first use
     * @param values a record or an interface; values of other classes are left out
     * @param first what to ask
     * @return the values; completes when the instance dies, and fails with a {@link SubscriptionLostException} before
     *     any value is missed
     */
    public <A, V> Flux<V> subscribe(KeyAddress<A> to, Class<V> values,
            Question<? super A, ? extends List<? extends V>> first) {
        return flux(subscriptions().subscribe(to, values, first));
    }

    /**
     * Watches a query, for example to push a list to a page. All who watch equal queries through this object share one
     * run, and there is none while the actor type is unchanged.
     *
     * <pre>{@code
     * Flux<List<Offer>> cheapest = reactive.watchQuery(query.limit(20), Duration.ofSeconds(1)).list(Offer.class);
     * }</pre>
     *
     * @param <A> the actor type
     * @param query what to read
     * @param period the pause between two looks for changes; more than zero; more than 146 years means forever
     * @return the choice of the result, such as a list or a count
     */
    public <A> LiveQuery<A> watchQuery(Query<A> query, Duration period) {
        return new LiveQuery<>(viewers, query, Durations.nanos(Durations.requirePositive("period", period)));
    }

    private io.kay.subscription.Subscriptions subscriptions() {
        return io.kay.subscription.Subscriptions.of(system);
    }

    /** Subscribing may wait for room in an inbox, but requesting never waits. */
    private static <V> Flux<V> flux(Flow.Publisher<V> values) {
        Flux<V> flux = TellingSubscriber.flux(values);
        return Flux.defer(
                () -> Schedulers.isInNonBlockingThread() ? flux.subscribeOn(Schedulers.boundedElastic(), false) : flux);
    }

    private static final class NonBlockingThread extends Thread implements NonBlocking {

        NonBlockingThread(Runnable work) {
            super(work);
        }
    }
}
