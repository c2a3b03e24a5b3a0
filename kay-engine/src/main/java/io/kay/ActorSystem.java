package io.kay;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collector;

import io.kay.annotation.CheckReturnValue;

/**
 * Actor types, their instances and the workers that run them, seen from outside. Any thread may call any method, but
 * handlers use their {@link World} instead.
 *
 * <p>Most code needs only the {@link Actors} of a type, which is a bean in Spring and otherwise comes from {@link #actors}.
 * There, {@link Actors#of of} creates and calls an instance,
 * {@link Actors#create(Class, java.util.function.Consumer) create} creates one with a generated key,
 * {@link Actors#send send} sends to it, and {@link Actors#existing existing} finds it. Use this interface for timers,
 * bulk sends, snapshots and panics, and for messages that are declared as records.
 *
 * <pre>{@code
 * Actors<Wallet> wallets = system.actors(Wallet.class);
 * wallets.of("ann").deposit(500);
 * system.sendAfter(Duration.ofDays(1), wallets.key("ann"), wallets.message(wallet -> wallet.deposit(5)));
 * }</pre>
 *
 * <p>In a {@linkplain io.kay.transaction.Transactions transaction}, and in a handler, sends, spawns
 * and timers take effect with its commit, and not when their method returns. What cannot take part throws.
 *
 * <p>Messages from outside are limited. While the recipient's inbox is full, the calling thread waits as long as
 * configured and then gets an {@link InboxFullException}. If it is interrupted while waiting, it gets a
 * {@link SendInterruptedException} at once. Essential messages, including essential questions, never wait for room.
 *
 * <p>A future is completed by the worker that handled the question. Run a continuation that blocks on an executor of
 * your own ({@code thenApplyAsync} and so on). All other futures, such as that of a snapshot or of an ask that timed
 * out, are completed by dedicated threads.
 *
 * <p>With commits, {@code send} and {@code spawn} return once the message is durable, and it then takes effect once.
 * A question is acknowledged only by its answer, which no crash contradicts. Dedicated threads complete all futures.
 *
 * <p>If a call fails, {@link KayException#mayTakeEffect} tells whether it was not done or may still be done.
 */
public interface ActorSystem extends AutoCloseable {

    /**
     * Sends a message to one instance, to all of a type or to all of a trait. The message becomes a dead letter if the
     * id belongs to a domain that cannot be reached, to nobody, or to a type that does not understand it.
     *
     * <p>For a plain class, prefer {@link Actors#send}.
     *
     * @param <A> an actor type or a trait
     * @param to an instance, or all instances of a type or trait
     * @param message what to send
     * @throws InboxFullException if the inbox stayed full
     * @throws ActorSystemStoppedException if the system was stopped
     */
    <A> void send(Id<A> to, Message<? super A> message);

    /**
     * Sends a message for each of many items, as {@link #send(Id, Message)} does, but at less cost. Messages leave in blocks,
     * the last of them when this method returns. So the functions must not wait for the effect of an earlier message, and what
     * they send themselves may overtake it. With commits, this method waits once for all messages, as
     * {@link #together} does.
     *
     * <p>If a function throws or an inbox stays full, the messages of the items before that one are sent, and no others.
     * Unless it was the first item, {@link KayException#mayTakeEffect} is true then.
     *
     * @param <T> type of the items
     * @param <A> an actor type or a trait
     * @param items what the messages are made from, in the order of sending
     * @param to gives the recipient for an item
     * @param message makes the message for an item
     * @throws InboxFullException if an inbox stayed full
     * @throws ActorSystemStoppedException if the system was stopped; then messages of earlier items may not be sent either
     */
    <T, A> void sendAll(Iterable<T> items, Function<? super T, Id<A>> to,
            Function<? super T, ? extends Message<? super A>> message);

    /**
     * Runs code of this thread that sends many messages, such as those of a batch from Kafka. {@code send}, {@code spawn}
     * and {@code ask} return at once in it, and this method waits until a commit has all that they sent. So they cost
     * one wait for the disk, instead of one each. Without commits, it only runs the code. It is not atomic: a crash
     * before it returns can keep a part of the messages.
     *
     * <p>If the code throws, the same exception comes out of this method. What was sent before is durable then.
     * If it is not, a {@link JournalException} comes out instead, and has the other one as suppressed.
     *
     * @param sending sends the messages
     * @throws JournalException if a message is not known to be durable
     */
    void together(Runnable sending);

    /**
     * Spawns an instance. Its id can be used at once. If its {@code @Spawn} handler refuses the birth, that is parked, and
     * messages to the id are dead letters.
     *
     * <p>For a plain class, prefer {@link Actors#create(java.util.function.Consumer)}.
     *
     * @param <A> an actor type or a trait
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     * @throws InboxFullException if the inbox stayed full
     * @throws ActorSystemStoppedException if the system was stopped
     */
    <A> Id<A> spawn(Spawning<A> spawning);

    /**
     * Spawns an instance that may refuse its birth, for example because what a user typed is invalid. The future
     * completes with the id once the {@code @Spawn} handler has returned. It fails with the
     * {@link RefusedException} that the handler threw, and then the instance never lives.
     *
     * <p>Otherwise it fails as {@link #ask(Id, Question)} does: with {@link PanickedException} if the handler panics or
     * the actor type is paused, and with {@link AskTimeoutException} after the default timeout. In these cases the instance
     * may still be born later.
     *
     * <p>For a plain class, prefer {@link Actors#create(java.util.function.Consumer)}.
     *
     * @param <A> an actor type or a trait
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     * @throws InboxFullException if the inbox stayed full
     * @throws ActorSystemStoppedException if the system was stopped
     */
    @CheckReturnValue("use spawn if you need not know whether the birth is refused")
    <A> CompletableFuture<Id<A>> trySpawn(Spawning<A> spawning);

    /**
     * Sends a message to whichever instance has a key when the message is handled. If none has it, the message is
     * parked or becomes a {@link DeadLetter}. Otherwise as {@link #send(Id, Message)}.
     *
     * <p>For a plain class, prefer {@link Actors#send}.
     *
     * @param <A> an actor type
     * @param to the key of an instance
     * @param message what to send
     * @throws IllegalArgumentException if instances of the type have no such key
     * @throws InboxFullException if the inbox stayed full
     * @throws ActorSystemStoppedException if the system was stopped
     */
    <A> void send(KeyAddress<A> to, Message<? super A> message);

    /**
     * Sends a message to the instance that has the key of a spawning. If none has it, one is spawned first, in the
     * same step; see {@link #ask(KeyedSpawning, Question, Duration)}. If its
     * handler refuses the birth, both are parked; {@link #findOrSpawn} brings the
     * reason to the caller.
     *
     * <p>For a plain class, prefer {@link Actors#send}.
     *
     * @param <A> an actor type
     * @param birth the first message of the instance, if it has to be spawned
     * @param message what to send
     * @throws InboxFullException if the inbox stayed full
     * @throws ActorSystemStoppedException if the system was stopped
     */
    <A> void send(KeyedSpawning<A> birth, Message<? super A> message);

    /**
     * Finds the instance with a key, in order with the messages of this thread, and after those that other threads have
     * sent through this system. It does not wait for messages that a panic holds up, unless they wait for a paused actor
     * type on another machine.
     *
     * <p>For a plain class, prefer a call through {@link Actors#existing}.
     *
     * @param <A> an actor type
     * @param key the key of an instance
     * @return its id; empty if no instance has the key, also if it is too long for any
     * @throws IllegalArgumentException if the type has no key, or one of another class
     */
    <A> CompletableFuture<Optional<Id<A>>> find(KeyAddress<A> key);

    /**
     * Finds the instance that has the key of a spawning. If none has it, one is spawned. All who ask for a key at the same
     * time get the same id.
     *
     * <p>What this thread sends by the key afterwards arrives after the birth, unless it is essential. The future fails as that of
     * {@link #trySpawn(Spawning)} does.
     *
     * <p>For a plain class, prefer a call through {@link Actors#of}.
     *
     * @param <A> an actor type
     * @param spawning the first message of the new instance
     * @return the id of the one instance with the key
     * @throws InboxFullException if the inbox stayed full
     * @throws ActorSystemStoppedException if the system was stopped
     */
    <A> CompletableFuture<Id<A>> findOrSpawn(KeyedSpawning<A> spawning);

    /**
     * Spawns an instance with a key. The future fails with a {@link KeyTakenException} if another instance has the key,
     * and otherwise as that of {@link #trySpawn(Spawning)} does.
     *
     * <p>For a plain class, prefer a call through {@link Actors#of}.
     *
     * @param <A> an actor type
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     * @throws InboxFullException if the inbox stayed full
     * @throws ActorSystemStoppedException if the system was stopped
     */
    @CheckReturnValue("use findOrSpawn if you need not know whether the key was free")
    <A> CompletableFuture<Id<A>> trySpawn(KeyedSpawning<A> spawning);

    /**
     * {@return the address of all instances of an actor type, or of all types that have a trait, on all machines}
     *
     * @param <A> an actor type or a trait
     * @param typeOrTrait an actor type or a trait
     * @throws IllegalArgumentException if the class is not an actor type or trait of this system
     */
    <A> Id<A> all(Class<A> typeOrTrait);

    /**
     * {@return the address of all instances of an actor type, or of all types that have a trait, in the domain of this system}
     * Without a cluster it is the same as {@link #all}.
     *
     * @param <A> an actor type or a trait
     * @param typeOrTrait an actor type or a trait
     * @throws IllegalArgumentException if the class is not an actor type or trait of this system
     */
    <A> Id<A> here(Class<A> typeOrTrait);

    /** {@return the number of this system's domain, which is in the ids of its instances; see {@link Id#domain}} */
    int domain();

    /**
     * Parses the id of an instance from external text, such as part of a URL. Does not check whether the instance is
     * alive.
     *
     * @param <A> an actor type or a trait
     * @param typeOrTrait an actor type, a trait or another supertype of actor types; {@link Actor} means any actor type
     * @param text the output of {@link Id#toString()}
     * @return the id
     * @throws InvalidIdException if the text is not an id, or is the id of nobody, of all instances, of another actor
     *     type or of a domain that cannot be reached
     * @throws IllegalArgumentException if no actor type of this system has that class as a supertype
     */
    <A> Id<A> parse(Class<A> typeOrTrait, String text);

    /**
     * {@link #ask(Id, Question, Duration)} with the default timeout.
     *
     * <p>For a plain class, prefer a call through {@link Actors#of}.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param to the instance
     * @param question what to ask
     * @return the answer
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> CompletableFuture<R> ask(Id<A> to, Question<? super A, R> question);

    /**
     * Asks one instance. The future fails at once with {@link NoSuchInstanceException} if the id belongs to no instance,
     * belongs to a domain that cannot be reached, or its type does not understand the question. It fails with
     * {@link DomainLostException} if the machine of the instance fails before it answers, and with
     * {@link AskTimeoutException} if no answer came in time. It fails with {@link PanickedException} if a panic pauses
     * the recipient and the question is not essential, and with {@link RefusedException} if the handler refuses to answer.
     * Cancelling the future abandons the ask.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param to the instance
     * @param question what to ask
     * @param timeout zero or less has already expired; more than 146 years means forever
     * @return the answer
     * @throws IllegalArgumentException if the id addresses more than one instance
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> CompletableFuture<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout);

    /**
     * {@link #ask(KeyAddress, Question, Duration)} with the default timeout.
     *
     * <p>For a plain class, prefer a call through {@link Actors#existing}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param to the key of an instance
     * @param question what to ask
     * @return the answer
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> CompletableFuture<R> ask(KeyAddress<A> to, Question<? super A, R> question);

    /**
     * Asks whichever instance has a key when the question is handled. If none has it, the future fails with
     * {@link NoSuchInstanceException}. Otherwise as {@link #ask(Id, Question, Duration)}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param to the key of an instance
     * @param question what to ask
     * @param timeout zero or less has already expired; more than 146 years means forever
     * @return the answer
     * @throws IllegalArgumentException if instances of the type have no such key
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> CompletableFuture<R> ask(KeyAddress<A> to, Question<? super A, R> question, Duration timeout);

    /**
     * {@link #ask(KeyedSpawning, Question, Duration)} with the default timeout.
     *
     * <p>For a plain class, prefer a call through {@link Actors#of}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param birth the first message of the instance, if it has to be spawned
     * @param question what to ask
     * @return the answer
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> CompletableFuture<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question);

    /**
     * Asks the instance that has the key of a spawning. If none has it, one is spawned first. That is one step, so no
     * death comes between, and a refused birth fails the ask with its {@link RefusedException}. It is two steps if
     * only one of the records is essential. Otherwise as {@link #ask(Id, Question, Duration)}.
     *
     * <p>No other message, alarm or snapshot comes between the birth and the question. If the question is refused, the
     * new instance stays. If the birth panics, the ask fails with a {@link PanickedException}, and the question is
     * handled after a retry. If either record cannot be encoded, or the inbox stays full, the call throws and nobody is
     * spawned.
     *
     * <p>Birth and question also take two steps if together they exceed the largest message. If the birth is then
     * refused, or the instance dies between the steps, the ask fails with a {@link NoSuchInstanceException}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param birth the first message of the instance, if it has to be spawned
     * @param question what to ask
     * @param timeout zero or less has already expired; more than 146 years means forever
     * @return the answer
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> CompletableFuture<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question, Duration timeout);

    /**
     * Folds the answer of whichever instance has a key, or no answer if none has it.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param <X> type of the result
     * @param to the key of an instance
     * @param question what to ask
     * @param collector folds the answer
     * @return the result of the collector
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R, X> CompletableFuture<X> collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector);

    /**
     * Asks every instance that the id addresses, and folds the answers inside each partition first. If a panic has
     * paused some instances, the future fails with an {@link IncompleteException}, which holds the result without them.
     * It fails with {@link RefusedException} if one refuses to answer, and with {@link NoSuchInstanceException} if the
     * address belongs to a domain that cannot be reached, to nobody, or to a type that does not understand the question.
     * It fails with {@link PanickedException} if a panic pauses an addressed type before all have answered.
     * It has no timeout, but fails with {@link AskTimeoutException} if another domain sends no answer for one to two
     * minutes, or for one to two ask timeouts if those are longer. Cancelling the future ends the work early.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param <X> type of the result
     * @param to an instance, or all instances of a type or trait
     * @param question what to ask
     * @param collector folds the answers
     * @return the result of the collector
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R, X> CompletableFuture<X> collect(Id<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector);

    /**
     * Asks the next instances of a type, trait or single id, in slot order. An instance that is alive from the first to
     * the last page answers exactly once, unless it is paused by a panic: {@link AnswerPage#leftOut()} counts those.
     * For an invalid address the future fails as in {@link #collect}.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param to an instance, or all instances of a type or trait
     * @param question what to ask
     * @param cursor {@link AnswerPage#START}, or {@link AnswerPage#next()} of the previous page
     * @param limit maximum number of answers, 1 or more
     * @return a page of answers
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> CompletableFuture<AnswerPage<R>> askNext(Id<A> to, Question<? super A, R> question, long cursor, int limit);

    /**
     * As {@link #step(Id, Message, Duration)}, with a limit of one minute.
     *
     * @param <A> an actor type or a trait
     * @param all its instances, from {@link #all}
     * @param message what each of them gets
     * @return completes when the step has ended
     */
    @CheckReturnValue("use send if you need not wait for the end")
    default <A> CompletableFuture<Void> step(Id<A> all, Message<? super A> message) {
        return step(all, message, Duration.ofMinutes(1));
    }

    /**
     * Broadcasts a message, and tells when it is handled with all the messages, births, replies and calls that it has
     * caused, in all domains. With commits, their changes are durable then. An instance that is born in the step does
     * not get the broadcast. All that was sent before the step is handled first, whatever its type. The step does not wait
     * for timers, alarms, offloaded work, listeners or later traffic.
     *
     * <p>If handlers of the step throw or are given up, and no caller or {@code orElseSend} takes the exception, the
     * rest of the step goes on. Then the future fails with an {@link io.kay.failure.HandlerFailedException}, which has
     * their number and the first cause; or with a {@link PanickedException} if one of the instances is paused. kay does
     * not retry such a message by itself. A message to a key that nobody has is a failure too, unless a listener for dead
     * letters takes it. One to the id of an instance that has died is not.
     *
     * <p>The future fails with an {@link AskTimeoutException} after the limit, as for an endless chain of messages;
     * with a {@link PanickedException} if the step meets a paused type; with a {@link DomainLostException} if a domain
     * moves or is lost; and with an {@link ActorSystemStoppedException}. The broadcast may then have reached only some
     * instances. After an {@link UnknownMessageException}, as from a machine with another version, it has reached none.
     *
     * @param <A> an actor type or a trait
     * @param all its instances, from {@link #all}
     * @param message what each of them gets
     * @param limit how long the step may take
     * @return completes when the step has ended
     * @throws IllegalArgumentException if the id is not that of all instances, or they do not handle the message
     * @throws IllegalStateException in a handler or in a transaction
     */
    @CheckReturnValue("use send if you need not wait for the end")
    <A> CompletableFuture<Void> step(Id<A> all, Message<? super A> message, Duration limit);

    /**
     * Sends a message once, after a delay. If the address is invalid, it becomes a dead letter at once, as in
     * {@link #send}.
     *
     * @param <A> an actor type or a trait
     * @param delay zero or more; more than 146 years means forever
     * @param to an instance, or all instances of a type or trait
     * @param message what to send
     * @return a handle that cancels the timer
     */
    <A> Timer sendAfter(Duration delay, Id<A> to, Message<? super A> message);

    /**
     * Sends a message repeatedly, first after one period, until cancelled. If the address is a single instance, its
     * death also ends the timer. Firing times are multiples of the period after the call. A firing is skipped while the
     * process is suspended, the recipient is paused by a panic, or its inbox is full. At most one message is sent late,
     * never several at once. If the address is invalid, the message becomes a dead letter at once, as in {@link #send}.
     *
     * @param <A> an actor type or a trait
     * @param period more than zero; more than 146 years means forever
     * @param to an instance, or all instances of a type or trait
     * @param message what to send
     * @return a handle that cancels the timer
     */
    <A> Timer sendEvery(Duration period, Id<A> to, Message<? super A> message);

    /**
     * As {@link #sendEvery}, but skips only firings during a panic of the recipient. After a suspension the missed
     * messages are sent one after another, as fast as the inbox takes them. Use it where each message counts, such as
     * steps of a simulation.
     *
     * @param <A> an actor type or a trait
     * @param period more than zero; more than 146 years means forever
     * @param to an instance, or all instances of a type or trait
     * @param message what to send
     * @return a handle that cancels the timer
     */
    <A> Timer sendAtFixedRate(Duration period, Id<A> to, Message<? super A> message);

    /**
     * As {@link #sendAfter(Duration, Id, Message)}, by key. No death ends the timer: a message that finds
     * no instance is a dead letter.
     *
     * @param <A> an actor type or a trait
     * @param delay zero or more; more than 146 years means forever
     * @param to whichever instance has the key when the timer fires
     * @param message what to send
     * @return a handle that cancels the timer
     */
    <A> Timer sendAfter(Duration delay, KeyAddress<A> to, Message<? super A> message);

    /**
     * As {@link #sendEvery(Duration, Id, Message)}, by key. No death ends the timer: a message that finds
     * no instance is a dead letter.
     *
     * @param <A> an actor type or a trait
     * @param period more than zero; more than 146 years means forever
     * @param to whichever instance has the key when the timer fires
     * @param message what to send
     * @return a handle that cancels the timer
     */
    <A> Timer sendEvery(Duration period, KeyAddress<A> to, Message<? super A> message);

    /**
     * As {@link #sendAtFixedRate(Duration, Id, Message)}, by key. No death ends the timer: a message that finds
     * no instance is a dead letter.
     *
     * @param <A> an actor type or a trait
     * @param period more than zero; more than 146 years means forever
     * @param to whichever instance has the key when the timer fires
     * @param message what to send
     * @return a handle that cancels the timer
     */
    <A> Timer sendAtFixedRate(Duration period, KeyAddress<A> to, Message<? super A> message);

    /**
     * The timer with a name, to be set or cancelled.
     *
     * @param name 1 to 200 bytes in UTF-8. Names that begin with {@code #} are those generated for unnamed timers
     * @return the timer, which need not be set
     * @throws IllegalArgumentException if the name is empty or too long
     */
    NamedTimer timer(String name);

    /**
     * The timers that are set in this domain: first the named ones, then the others under generated names. The list
     * takes eight bytes of heap for each unnamed timer.
     *
     * @return an unmodifiable list that does not follow later changes
     */
    List<NamedTimer> timers();

    /**
     * {@return the {@link Actors} of an actor type}
     *
     * @param <A> the actor type
     * @param type the actor type
     * @throws IllegalArgumentException if the class is not an actor type of this system
     */
    <A> Actors<A> actors(Class<A> type);

    /** {@return all actor types, sorted by name} */
    Collection<Actors<?>> types();

    /** {@return the unresolved panics, oldest first} */
    List<Panic> panics();

    /** {@return whether any panic is unresolved} In its scope only essential messages are handled. */
    default boolean isPanicked() {
        return !panics().isEmpty();
    }

    /**
     * Resolves all panics with {@link ResumeAction#SKIP_MESSAGE}, as {@link #resume(Predicate, ResumeAction)} does.
     *
     * @return completes with the number of panics once all are resolved
     */
    default CompletableFuture<Long> resume() {
        return resume(_ -> true, ResumeAction.SKIP_MESSAGE);
    }

    /**
     * Resolves many panics in the same way, such as all of one type or one cause:
     * {@code resume(panic -> panic.cause() instanceof IOException, RETRY_MESSAGE)}. Skips panics that the action cannot
     * resolve. From this call on, questions are no longer refused because of these panics, but wait until the pause
     * ends.
     *
     * @param which whether to resolve a panic
     * @param action what becomes of the message and the instance
     * @return completes with the number of resolved panics once all of them are
     */
    CompletableFuture<Long> resume(Predicate<? super Panic> which, ResumeAction action);

    /**
     * Resolves a panic. If it was the last one in its scope, the messages that waited there are handled in order. From
     * this call on, questions are no longer refused because of it. The future completes once the worker that owns the
     * instance has carried out the action.
     *
     * @param panic {@link Panic#number()}
     * @param action what becomes of the message and the instance
     * @return completes once the panic is resolved
     * @throws IllegalArgumentException if no such panic is unresolved, or it has no instance or message for the action
     */
    CompletableFuture<Void> resume(long panic, ResumeAction action);

    /**
     * Resolves a panic as {@link #resume(long, ResumeAction)} does, but rolls the instance back to its state before the
     * handler and drops the message. An instance whose birth failed dies, and an alarm counts as fired. It differs from
     * {@link ResumeAction#SKIP_MESSAGE} only for a stored {@link Panic} whose call was not rolled back at once.
     *
     * @param panic {@link Panic#number()}
     * @return completes once the panic is resolved
     * @throws IllegalArgumentException if no such panic is unresolved
     */
    CompletableFuture<Void> rollBackAndDrop(long panic);

    /**
     * As {@link #rollBackAndDrop(long)}, for many panics.
     *
     * @param which whether to resolve a panic
     * @return completes with the number of resolved panics once all of them are
     */
    CompletableFuture<Long> rollBackAndDrop(Predicate<? super Panic> which);

    /**
     * Takes a snapshot: a consistent copy of all instances, unread messages and timers, written while the system runs.
     * If a snapshot is already being taken, the new one begins when that one is complete. All calls until then share
     * it.
     *
     * @return completes once everything is on disk, or fails with a {@link SnapshotException}; the system keeps running
     *     in either case
     */
    CompletableFuture<Snapshot> snapshot();

    /** {@return the snapshot this system was restored from, empty if it started without one} */
    Optional<Snapshot> restored();

    /**
     * Drains the inboxes for at most the given time. Then it takes a last snapshot, if the system was started, has a
     * snapshot directory and takes snapshots on shutdown. Then it stops the workers and frees all memory. Messages from outside are refused from the start of the call. Unanswered
     * asks fail with {@link ActorSystemStoppedException}. If a step fails, the remaining steps still run.
     *
     * <p>Before all that, a {@code StepTimer} that drives this system ends its running tick, while the system still takes
     * messages. That may take a minute, or the given time if it is longer.
     *
     * <p>Any thread may call it, including a continuation, a listener, offloaded work and a shutdown hook. An
     * interrupted thread may too, and stays interrupted. A handler may not, as stopping waits for it to return. A
     * worker that calls it, or {@link System#exit}, is replaced by another one. If a handler called
     * {@code System.exit}, its instance is saved as it was before that handler, and the message counts as handled.
     *
     * @param drainTimeout zero or less for no draining; more than 146 years means forever
     * @return number of messages dropped unread; 0 if the system was already stopped, or if another thread is stopping
     *     it, in which case this call waits for it
     * @throws IllegalStateException if a handler calls it and the system is not being stopped yet; nothing has changed
     *     then
     * @throws RuntimeException the first failure inside the system itself, thrown after the remaining steps
     */
    long stop(Duration drainTimeout);

    /** Stops without draining the inboxes. */
    @Override
    default void close() {
        stop(Duration.ZERO);
    }
}
