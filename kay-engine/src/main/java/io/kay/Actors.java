package io.kay;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

import io.kay.annotation.CheckReturnValue;

/**
 * The instances of one actor type in one system, seen from outside. A Spring application has one bean for each actor
 * type, injected by its generic type: {@code Actors<Car>}. Any thread may use it. Most code needs only these methods:
 *
 * <ul>
 * <li><b>Create</b> an instance by a call through {@link #of of}, or by {@link #create(Class, Consumer) create} if kay
 *     generates its key.
 * <li><b>Call</b> it through {@link #of of}, which waits for the answer.
 * <li><b>Send</b> to it by {@link #send send}, if you need no answer.
 * <li><b>Find</b> it by its key with {@link #existing existing}, and by other fields with a repository or a
 *     {@code Query}.
 * </ul>
 *
 * <pre>{@code
 * @Service
 * public record Balances(Actors<Wallet> wallets) {
 *     public long of(String customer) {
 *         return wallets.existing(customer).balance();
 *     }
 * }
 * }</pre>
 *
 * <p>A lambda that names a call runs at once, on a stand-in without state. It may compute the arguments and choose among
 * calls. If it uses the result or makes a second call, the build fails, or else the method that takes it throws an
 * {@link IllegalArgumentException}.
 *
 * @param <A> the actor type
 */
public interface Actors<A> {

    /** {@return the class that describes the actor type} */
    Class<A> type();

    /** {@return the name in metrics, logs and inspection} */
    String name();

    /** {@return the address of all instances, on all machines} */
    Id<A> all();

    /** {@return the address of all instances in the domain of this system; without a cluster, the same as {@link #all}} */
    Id<A> here();

    /**
     * Parses the id of an instance of this type from external text, such as part of a URL. Does not check whether the
     * instance is alive.
     *
     * @param text the output of {@link Id#toString()}
     * @return the id
     * @throws InvalidIdException if the text is not an id, or is the id of nobody, of all instances, of another actor
     *     type or of a domain that cannot be reached
     */
    Id<A> parse(String text);

    /**
     * Creates an instance without waiting for its birth, as {@link ActorSystem#spawn} does.
     *
     * <p>For a plain class, prefer {@link #create(Consumer)} where the thread may wait.
     *
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     */
    Id<A> spawn(Spawning<A> spawning);

    /**
     * Creates an instance that may refuse its birth, as {@link ActorSystem#trySpawn(Spawning)} does.
     *
     * <p>For a plain class, prefer {@link #create(Consumer)} where the thread may wait.
     *
     * @param spawning the first message of the new instance
     * @return the id of the new instance; fails with {@link RefusedException} if its handler refuses the birth
     */
    @CheckReturnValue("use spawn if you need not know whether the birth is refused")
    CompletableFuture<Id<A>> trySpawn(Spawning<A> spawning);

    /**
     * {@return the address of whichever instance has a key, for {@code send} and {@code ask}}
     *
     * @param key the key of an instance
     */
    default KeyAddress<A> key(Object key) {
        return new KeyAddress<>(type(), key);
    }

    /**
     * Looks up the id for a key, as {@link ActorSystem#find} does.
     *
     * <p>A call needs no id, so prefer {@link #existing} to read or change the instance.
     *
     * @param key the key of an instance
     * @return its id; empty if no instance has the key, also if it is too long for any
     * @throws IllegalArgumentException if the type has no key, or one of another class
     */
    CompletableFuture<Optional<Id<A>>> find(Object key);

    /**
     * Creates an instance unless its key is taken, as {@link ActorSystem#findOrSpawn} does.
     *
     * <p>For a plain class, prefer a call through {@link #of} where the thread may wait.
     *
     * @param spawning the first message of the new instance
     * @return the id of the one instance with the key
     */
    CompletableFuture<Id<A>> findOrSpawn(KeyedSpawning<A> spawning);

    /**
     * Creates an instance with a key, as {@link ActorSystem#trySpawn(KeyedSpawning)} does.
     *
     * <p>For a plain class, prefer a call through {@link #of} where the thread may wait.
     *
     * @param spawning the first message of the new instance
     * @return the id of the new instance; fails with {@link KeyTakenException} if another one has the key
     */
    @CheckReturnValue("use findOrSpawn if you need not know whether the key was free")
    CompletableFuture<Id<A>> trySpawn(KeyedSpawning<A> spawning);

    /**
     * {@return the number of living instances} It is exact while the system is idle, and otherwise at most one turn old.
     * In a cluster it asks all domains, and waits for them as {@code Query.from(actors).count().join()} does.
     *
     * @throws IllegalStateException if a handler calls it in a cluster, as a handler must not wait
     */
    long count();

    /** {@return the same for the domains that this process runs at the moment} It never waits. */
    long countHere();

    /**
     * One instance with its state between two turns; empty if the id is dead.
     *
     * @param id an instance
     * @return the instance, empty if it is not alive
     */
    CompletableFuture<Optional<Instance<A>>> inspect(Id<A> id);

    /**
     * Finds the instance with a key, and then inspects it.
     *
     * @param key the key of an instance
     * @return the instance, empty if none has the key
     */
    default CompletableFuture<Optional<Instance<A>>> inspect(KeyAddress<A> key) {
        return find(key.key()).thenCompose(
                found -> found.isPresent() ? inspect(found.get())
                        : CompletableFuture.completedFuture(Optional.empty()));
    }

    /**
     * {@return a reference to an instance of a plain actor class} A call of its method waits for the answer, and throws the refusal or failure itself.
     * If the class has a key and no {@code @Spawn} method, the first call to a key creates the instance. Any thread may keep and use a reference, but no handler or event loop may wait.
     * Two references are equal if both were made from the same key, or both from the same id.
     *
     * @param to a key, a {@link KeyAddress} or an {@link Id}
     */
    A of(Object to);

    /**
     * {@return a reference as from {@link #of}, whose calls throw a {@link NoSuchInstanceException} if nobody has the key}
     *
     * @param key that of the instance
     */
    A existing(Object key);

    /**
     * {@return the id of a new instance of a plain class that has neither a key nor a {@code @Spawn} method}
     *
     */
    Id<A> create();

    /**
     * {@return the id of a new instance of a plain class without a key}
     *
     * @param call calls a {@code @Spawn} method of its parameter
     */
    Id<A> create(Consumer<? super A> call);

    /**
     * {@return the {@linkplain io.kay.value.GeneratedKey generated key} of a new instance of a plain class} This is a
     * transaction, or a part of the one whose lambda is running. It waits, which no handler or event loop may.
     *
     * @param <K> the key
     * @param keyClass the class of the key's field, such as {@code Long.class}
     * @param call calls a {@code @Spawn} method of its parameter, or any handler if the class has none
     */
    <K> K create(Class<K> keyClass, Consumer<? super A> call);

    /**
     * {@return the key as from {@link #create(Class, Consumer)}, but the same for each repetition of a request} The
     * request is remembered for 24 hours, also if its instance dies. One that was refused is not remembered.
     *
     * @param <K> the key
     * @param keyClass the class of the key's field, such as {@code Long.class}
     * @param request a {@code String}, {@code UUID} or {@code long}; all callers of this type share one set of ids
     * @param call calls a {@code @Spawn} method of its parameter, or any handler if the class has none
     * @throws RequestConflictException if the request id was used for another call
     */
    <K> K create(Class<K> keyClass, Object request, Consumer<? super A> call);

    /**
     * {@return the answer to a call as by {@link #of}, without waiting for it}
     *
     * <p>Prefer {@link #of} where the thread may wait, as only its calls join a transactional method.
     *
     * @param <R> the answer
     * @param to a key, a {@link KeyAddress} or an {@link Id}
     * @param call makes one call on its parameter, and returns its result
     */
    @CheckReturnValue("use send if you need no answer")
    <R> CompletableFuture<R> ask(Object to, Function<? super A, R> call);

    /**
     * {@return the end of a call as by {@link #of}, for a method that returns nothing}
     *
     * <p>Prefer {@link #of} where the thread may wait, as only its calls join a transactional method.
     *
     * @param to a key, a {@link KeyAddress} or an {@link Id}
     * @param call makes one call on its parameter
     */
    @CheckReturnValue("use send if you need no answer")
    CompletableFuture<Void> run(Object to, Consumer<? super A> call);

    /**
     * Sends a call one-way, as {@link ActorSystem#send(Id, Message)} does.
     *
     * @param to a key, a {@link KeyAddress} or an {@link Id}, such as {@link #all}
     * @param call makes one call on its parameter
     */
    void send(Object to, Consumer<? super A> call);

    /**
     * Makes a call on all instances as a {@linkplain ActorSystem#step(Id, Message) step}.
     *
     * @param call makes one call on its parameter
     * @return completes when these calls and all that they have caused are handled
     */
    @CheckReturnValue("use send if you need not wait for the end")
    CompletableFuture<Void> step(Consumer<? super A> call);

    /**
     * {@return a call as a message, for timers, tasks and senders}
     *
     * @param call makes one call on its parameter
     */
    Message<A> message(Consumer<? super A> call);

    /**
     * {@return a call as a question, for {@code collect} and {@code Mono}}
     *
     * @param <R> the answer
     * @param call makes one call on its parameter, and returns its result
     */
    <R> Question<A, R> question(Function<? super A, R> call);

    /**
    * {@return a call as the birth of an instance without a key, for {@link #spawn}, which does not wait}
    *
    * @param call makes one call of a {@code @Spawn} method
    */
    Spawning<A> birth(Consumer<? super A> call);
}
