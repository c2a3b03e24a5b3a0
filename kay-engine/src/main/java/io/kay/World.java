package io.kay;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collector;

import io.kay.annotation.CheckReturnValue;

/**
 * What a handler may do besides changing its own state. Declare it as a field, or as a handler's last parameter. Use
 * it only on the handler's thread and until the handler returns. No method blocks; messages leave when the turn ends.
 * Most handlers need only these methods:
 *
 * <ul>
 * <li><b>Create</b> an instance by a call through {@link #of of}, or by {@link #create(Class, Class, Consumer) create} if
 *     kay generates its key.
 * <li><b>Call</b> it through {@link #of of}. That makes the handler a transaction, and it runs again after each call.
 * <li><b>Send</b> to it by {@link #send(Class, Object, Consumer) send}, if you need no answer.
 * <li><b>Find</b> it by its key with {@link #existing existing}.
 * </ul>
 *
 * <pre>{@code
 * private World world; // kay sets it
 *
 * public void give(String friend) {
 *     world.of(Wallet.class, name).withdraw(500);                      // a call, which may refuse
 *     world.send(Wallet.class, friend, wallet -> wallet.deposit(500)); // a message, which is handled later
 * }
 * }</pre>
 *
 * <p>A message is handled before the later messages and calls of its sender to that recipient, broadcasts included. With commits, each takes effect
 * once, also across a crash; without storage, at most once. Nothing that a handler
 * does here happens if its call fails.
 */
public interface World {

    /**
     * Sends a message to one instance, to all of a type or to all of a trait. A broadcast reaches exactly the instances
     * that are alive when their partition starts its pass. A message to a dead id becomes a dead letter.
     *
     * <p>For a plain class, prefer {@link #send(Class, Object, Consumer)}.
     *
     * @param <A> an actor type or a trait
     * @param to an instance, or all instances of a type or trait
     * @param message what to send
     */
    <A> void send(Id<A> to, Message<? super A> message);

    /**
     * Spawns an instance. Its id can be used at once: messages sent to it from now on arrive after its birth.
     *
     * <p>For a plain class, prefer {@link #create(Class, Consumer)}.
     *
     * @param <A> an actor type or a trait
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     */
    <A> Id<A> spawn(Spawning<A> spawning);

    /**
     * Spawns an instance that may refuse its birth. The reply brings the id once its {@code @Spawn} handler has returned,
     * or fails with the {@link RefusedException} that the handler threw. Otherwise it fails as
     * {@link #ask(Id, Question)} does, and the instance may still be born later.
     *
     * <p>For a plain class, prefer {@link #create(Class, Consumer)}, unless you must know whether the birth is refused.
     *
     * @param <A> an actor type or a trait
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     */
    @CheckReturnValue("use spawn if you need not know whether the birth is refused")
    <A> Reply<Id<A>> trySpawn(Spawning<A> spawning);

    /**
     * Sends a message to whichever instance has a key when the message is handled. If none has it, the message is
     * parked or becomes a {@link DeadLetter}.
     *
     * <p>For a plain class, prefer {@link #send(Class, Object, Consumer)}.
     *
     * @param <A> an actor type
     * @param to the key of an instance
     * @param message what to send
     * @throws IllegalArgumentException if instances of the type have no such key
     */
    <A> void send(KeyAddress<A> to, Message<? super A> message);

    /**
     * Sends a message to the instance that has the key of a spawning. If none has it, one is spawned first.
     *
     * <p>For a plain class, prefer {@link #send(Class, Object, Consumer)}.
     *
     * @param <A> an actor type
     * @param birth the first message of the instance, if it has to be spawned
     * @param message what to send
     */
    <A> void send(KeyedSpawning<A> birth, Message<? super A> message);

    /**
     * Finds the instance that has the key of a spawning. If none has it, one is spawned. All who ask for a key at the same
     * time get the same id. What the handler sends by the key afterwards arrives after the birth.
     *
     * <p>For a plain class, prefer a call through {@link #of}.
     *
     * @param <A> an actor type
     * @param spawning the first message of the new instance
     * @return the id of the one instance with the key; fails as that of {@link #trySpawn(Spawning)} does
     */
    <A> Reply<Id<A>> findOrSpawn(KeyedSpawning<A> spawning);

    /**
     * Spawns an instance with a key. The reply fails with a {@link KeyTakenException} if another instance has the key, and
     * otherwise as that of {@link #trySpawn(Spawning)} does.
     *
     * <p>For a plain class, prefer a call through {@link #of}.
     *
     * @param <A> an actor type
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     */
    @CheckReturnValue("use findOrSpawn if you need not know whether the key was free")
    <A> Reply<Id<A>> trySpawn(KeyedSpawning<A> spawning);

    /**
     * {@return the address of all instances of an actor type, or of all types that have a trait, on all machines}
     *
     * @param <A> an actor type or a trait
     * @param typeOrTrait an actor type or a trait
     * @throws IllegalArgumentException if the class is not an actor type or trait of this system
     */
    <A> Id<A> all(Class<A> typeOrTrait);

    /**
     * {@return the address of all instances of an actor type, or of all types that have a trait, in the domain of the handler}
     * Without a cluster it is the same as {@link #all}.
     *
     * @param <A> an actor type or a trait
     * @param typeOrTrait an actor type or a trait
     * @throws IllegalArgumentException if the class is not an actor type or trait of this system
     */
    <A> Id<A> here(Class<A> typeOrTrait);

    /**
     * {@link #ask(Id, Question, Duration)} with the system's default timeout.
     *
     * <p>For a plain class, prefer a call through {@link #of}.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param to the instance
     * @param question what to ask
     * @return the answer
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> Reply<R> ask(Id<A> to, Question<? super A, R> question);

    /**
     * Asks one instance. The reply fails at once if the id is dead. It fails with {@link AskTimeoutException} if no
     * answer came in time.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param to the instance
     * @param question what to ask
     * @param timeout zero or less has already expired; more than 146 years means forever
     * @return the answer
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> Reply<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout);

    /**
     * Asks whichever instance has a key when the question is handled. If none has it, the reply fails with
     * {@link NoSuchInstanceException}. Otherwise as {@link #ask(Id, Question)}.
     *
     * <p>For a plain class, prefer a call through {@link #existing}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param to the key of an instance
     * @param question what to ask
     * @return the answer
     * @throws IllegalArgumentException if instances of the type have no such key
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> Reply<R> ask(KeyAddress<A> to, Question<? super A, R> question);

    /**
     * As {@link #ask(KeyAddress, Question)}, with a timeout of its own.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param to the key of an instance
     * @param question what to ask
     * @param timeout zero or less has already expired; more than 146 years means forever
     * @return the answer
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> Reply<R> ask(KeyAddress<A> to, Question<? super A, R> question, Duration timeout);

    /**
     * {@link #ask(KeyedSpawning, Question, Duration)} with the default timeout.
     *
     * <p>For a plain class, prefer a call through {@link #of}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param birth the first message of the instance, if it has to be spawned
     * @param question what to ask
     * @return the answer
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> Reply<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question);

    /**
     * Asks the instance that has the key of a spawning. If none has it, one is spawned first. That is one step, so no
     * death comes between, and a refused birth fails the ask with its {@link RefusedException}. It is two steps if
     * only one of the records is essential. Otherwise as {@link #ask(Id, Question, Duration)}.
     *
     * @param <A> an actor type
     * @param <R> type of the answer
     * @param birth the first message of the instance, if it has to be spawned
     * @param question what to ask
     * @param timeout zero or less has already expired; more than 146 years means forever
     * @return the answer
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> Reply<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question, Duration timeout);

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
    <A, R, X> Reply<X> collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector);

    /**
     * Asks every instance that the id addresses, and folds the answers inside each partition first. The collector's
     * functions run on several threads, but only one at a time uses a given container. If a panic has paused some
     * instances, the reply fails with an {@link IncompleteException}, which holds the result without them.
     *
     * @param <A> an actor type or a trait
     * @param <R> type of the answer
     * @param <X> type of the result
     * @param to an instance, or all instances of a type or trait
     * @param question what to ask
     * @param collector folds the answers
     * @return the result of the collector
     * @throws IllegalArgumentException if a function of the collector has captured the actor, its state or this object
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R, X> Reply<X> collect(Id<A> to, Question<? super A, R> question, Collector<? super R, ?, X> collector);

    /**
     * Leaves the answer to the running call to a later handler, which gives the handle to {@link #answer} or {@link #refuse}.
     * Write {@code return world.answerLater(waiting::add)} in a public method of a plain class that is annotated
     * {@code io.kay.plain.AnswersLater}. What the method returns is then ignored.
     *
     * @param <R> the result type of the method
     * @param keeper is called at once, and puts the handle into state or into a message
     * @return null or zero, only for the {@code return} statement
     * @throws IllegalStateException if the running handler does not have that annotation
     */
    <R> R answerLater(Consumer<Answer<R>> keeper);

    /**
     * Answers a question whose handler took an {@link Answer}. The first answer or refusal to arrive counts; later ones,
     * and those whose asker is gone, are dropped. Like a message it leaves even if the handler throws afterwards;
     * but if that is the handler of a question with a request id, what it throws counts.
     *
     * @param <R> type of the answer
     * @param answer the handle of the question
     * @param value what the asker gets
     * @throws NullPointerException if the value is null
     */
    <R> void answer(Answer<R> answer, R value);

    /**
     * As {@link #answer}, but the ask fails with a {@link RefusedException}. Unlike throwing one, this undoes nothing.
     *
     * @param answer the handle of the question
     * @param reason why. A Spring application sends it to its client, so it must contain no secret
     */
    void refuse(Answer<?> answer, String reason);

    /**
     * As {@link #refuse(Answer, String)}, with a record that the asker gets from {@link RefusedException#reason()}.
     *
     * @param answer the handle of the question
     * @param reason a record that is annotated {@code io.kay.failure.Refusal}. Clients see it, so it must contain no secret
     * @throws IllegalArgumentException if it is no such record, or has a null in it
     */
    default void refuse(Answer<?> answer, Object reason) {
        refuse(answer, "" + reason);
    }

    /**
     * Sends a message once, after a delay.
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
     * never several at once.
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
     * Publishes an event to the application's listeners, or a task to the bean that carries it out. It exists exactly if
     * this call succeeds and its change is committed. This needs the module {@code kay-events} and the policy
     * {@link io.kay.failure.FailurePolicy#UNDO}.
     *
     * @param event a record whose class the actor type names in {@code @Publishes}; it is copied at once
     * @throws IllegalArgumentException if the actor type does not name its class
     * @throws LimitExceededException if it is too large
     */
    void publish(Object event);

    /**
     * Gives a value to the present subscribers of this instance, on any pod. They get it exactly if this call succeeds, and
     * once its change is committed. It is not stored. This needs the policy {@link io.kay.failure.FailurePolicy#UNDO}.
     *
     * @param value a record of texts, numbers, ids, records and collections of them; it is copied at once
     * @throws IllegalArgumentException if its class cannot be emitted, whether or not anybody subscribes
     */
    void emit(Object value);

    /**
     * {@return the number of the subscription whose first call is running} If this call succeeds, the instance gets one
     * {@code SubscriptionListener.Ended} with that number when the subscription is over. It does not expire before.
     *
     * @throws IllegalStateException in any other call, or if the actor type is no {@code SubscriptionListener}
     */
    long subscription();

    /**
     * Has this instance told by one {@code DomainGone} when a page of a browser is gone, if this call succeeds. Watching a
     * page again changes nothing. The instance does not expire while it watches a page.
     *
     * @param page the id of any instance in the page
     * @throws IllegalStateException if the actor type is no {@code PageWatcher}
     * @throws IllegalArgumentException if the id is not in a page
     */
    void watchPage(Id<?> page);

    /**
     * Runs blocking work on a virtual thread once the turn has ended. The work must not touch the state of the
     * instance: copy what it needs into local variables first. It may read final fields of the actor. The result is
     * passed on by reference, not copied.
     *
     * @param <R> type of the value
     * @param work what blocks; it runs on another thread
     * @return the result of the work
     * @throws IllegalArgumentException if the work has captured the actor's state or this object, or has captured the
     *     actor and is not written in its class
     */
    <R> Reply<R> offload(Callable<R> work);

    /**
     * As {@link #offload(Callable)}, for work without a result: the reply arrives when the work is done.
     *
     * @param work what blocks; it runs on another thread
     * @return arrives when the work is done
     */
    Reply<Void> offload(Runnable work);

    /**
     * {@return the system's clock in nanoseconds; only differences are meaningful}
     *
     * <p>In production this is {@code System.nanoTime()}, so a reading means nothing in another process. In the test
     * kit it is the virtual time that {@code advance} moves.
     */
    long nanoTime();

    /**
     * The wall clock. It stands still within a handler, and goes back only to correct an error of a minute or more. The
     * test kit moves it by {@code advance}.
     *
     * <p>In a type with alarms, idle expiry or request ids, one reading serves up to 64 messages, or 1,024 instances of
     * a broadcast.
     *
     * <p>A jump of the machine's clock by a minute or more is large. This clock follows a jump ahead at once. After a
     * small jump back, it stands still until the machine's clock has caught up. It goes back at once if a large jump
     * ahead is taken back. After any other large jump back, it runs on from the former time, and goes back if the
     * machine's clock has not returned after ten minutes. A start, also of a domain that has moved, begins with the
     * time of its machine.
     *
     * <p>After a large jump ahead, each alarm and named timer that is due fires once; a repeating one does so within a
     * second.
     *
     * <p>After this clock has gone back, an alarm that fires once keeps its time. A named {@code sendAfter} that is
     * more than twice its delay ahead is due after that delay. Repeating alarms and named timers that are more than two
     * periods ahead are pulled back to within one. An alarm is pulled back only if it is due within a period of the
     * times that were taken back, so a first time that was set far ahead stays. All of this applies across restarts,
     * crashes and replays.
     *
     * @return the current time
     */
    default Instant now() {
        return Instant.now();
    }

    /**
     * A new, random UUID of version 4. The test kit gives the same ones each time that a test runs. If a UUID that has
     * left the system must stay valid after any crash, use commits.
     *
     * @return the UUID
     */
    UUID newUuid();

    /**
     * Sends a call to an instance of a plain actor class, one-way. A key creates its instance as with {@code Actors.of}.
     *
     * @param <A> the actor type
     * @param type a plain actor class
     * @param to a key, a {@link KeyAddress} or an {@link Id}
     * @param call makes one call on its parameter
     */
    <A> void send(Class<A> type, Object to, Consumer<? super A> call);

    /**
     * {@return the reply to a call of an instance of a plain actor class}
     *
     * <p>Prefer a call through {@link #of}: a reply is no part of a transaction, and does not survive a crash.
     *
     * @param <A> the actor type
     * @param <R> the answer
     * @param type a plain actor class
     * @param to a key, a {@link KeyAddress} or an {@link Id}
     * @param call makes one call on its parameter, and returns its result
     */
    @CheckReturnValue("use send if you need no answer")
    <A, R> Reply<R> ask(Class<A> type, Object to, Function<? super A, R> call);

    /**
     * {@return the id of a new instance of a plain class without a key, as from {@link #spawn}}
     *
     * @param <A> the actor type
     * @param type a plain actor class
     * @param call calls a {@code @Spawn} method of its parameter
     */
    <A> Id<A> create(Class<A> type, Consumer<? super A> call);

    /**
     * {@return the {@linkplain io.kay.value.GeneratedKey generated key} of an instance that is created within the
     * {@linkplain #of transaction} of the running handler} It can be called at once.
     *
     * @param <A> the actor type
     * @param <K> the key
     * @param type a plain actor class
     * @param keyClass the class of the key's field, such as {@code Long.class}
     * @param call calls a {@code @Spawn} method of its parameter, or any handler if the class has none
     */
    <A, K> K create(Class<A> type, Class<K> keyClass, Consumer<? super A> call);

    /**
     * {@return a call as a message, for timers and replies}
     *
     * @param <A> the actor type
     * @param type a plain actor class
     * @param call makes one call on its parameter
     */
    <A> Message<A> message(Class<A> type, Consumer<? super A> call);

    /**
     * {@return a reference to an instance of a plain actor class} A call of it returns the answer or throws the refusal,
     * and makes the running handler a transaction: all changes and sends take effect together or not at all.
     *
     * <p>The handler runs again after each call, so it must reach the outside only through this world. All types
     * involved need the failure policy undo.
     *
     * @param <A> the actor type
     * @param type a plain actor class
     * @param to a key, a {@link KeyAddress} or an {@link Id}
     */
    <A> A of(Class<A> type, Object to);

    /**
     * {@return a reference like that of {@link #of}, whose calls never create the instance}
     *
     * @param <A> the actor type
     * @param type a plain actor class
     * @param to a key, a {@link KeyAddress} or an {@link Id}
     */
    <A> A existing(Class<A> type, Object to);

    /**
     * {@return the answer to a call within the {@linkplain #of transaction} of the running handler}
     *
     * <p>For a plain class, prefer a call through {@link #of}.
     *
     * @param <A> the actor type
     * @param <R> the answer
     * @param to an id
     * @param question what the instance is asked
     */
    <A, R> R call(Id<A> to, Question<? super A, R> question);

    /**
     * {@return the answer to a call within the {@linkplain #of transaction} of the running handler}
     *
     * <p>For a plain class, prefer a call through {@link #existing}.
     *
     * @param <A> the actor type
     * @param <R> the answer
     * @param to a key
     * @param question what the instance is asked
     */
    <A, R> R call(KeyAddress<A> to, Question<? super A, R> question);

    /**
     * {@return the answer to a call within the {@linkplain #of transaction} of the running handler}
     *
     * <p>For a plain class, prefer a call through {@link #of}.
     *
     * @param <A> the actor type
     * @param <R> the answer
     * @param to a birth, which takes place first if nobody has its key
     * @param question what the instance is asked
     */
    <A, R> R call(KeyedSpawning<A> to, Question<? super A, R> question);

    /**
     * {@return the id of an instance that is created within the {@linkplain #of transaction} of the running handler}
     *
     * <p>For a plain class, prefer a call through {@link #of}.
     *
     * @param <A> the actor type
     * @param birth what its {@code @Spawn} method gets
     * @throws KeyTakenException if an instance has the key
     */
    <A> Id<A> call(KeyedSpawning<A> birth);

    /**
     * {@return the id of an instance that is created within the {@linkplain #of transaction} of the running handler}
     *
     * @param <A> the actor type
     * @param birth what its {@code @Spawn} method gets
     */
    <A> Id<A> call(Spawning<A> birth);
}
