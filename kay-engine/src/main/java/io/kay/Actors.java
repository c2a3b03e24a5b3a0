package io.kay;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.kay.annotation.CheckReturnValue;

/**
 * The instances of one actor type in one system, seen from outside. A Spring application has one bean for each actor
 * type, injected by its generic type: {@code Actors<Car>}. Any thread may use it.
 *
 * <pre>{@code
 * @Service
 * public class Balances {
 *     private final ActorSystem system;
 *     private final Actors<Wallet> wallets;
 *
 *     Balances(ActorSystem system, Actors<Wallet> wallets) {
 *         this.system = system;
 *         this.wallets = wallets;
 *     }
 *
 *     public CompletableFuture<Long> of(String customer) {
 *         return system.ask(wallets.key(customer), new Wallet.Read());
 *     }
 * }
 * }</pre>
 *
 * @param <A> the actor type
 */
public interface Actors<A> {

    /** {@return the abstract class that describes the actor type} */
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
     * {@link ActorSystem#spawn}.
     *
     * @param spawning the first message of the new instance
     * @return the id of the new instance
     */
    Id<A> spawn(Spawning<A> spawning);

    /**
     * {@link ActorSystem#trySpawn}.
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
     * {@link ActorSystem#find}.
     *
     * @param key the key of an instance
     * @return its id; empty if no instance has the key
     * @throws IllegalArgumentException if instances of the type have no such key
     */
    CompletableFuture<Optional<Id<A>>> find(Object key);

    /**
     * {@link ActorSystem#findOrSpawn}.
     *
     * @param spawning the first message of the new instance
     * @return the id of the one instance with the key
     */
    CompletableFuture<Id<A>> findOrSpawn(KeyedSpawning<A> spawning);

    /**
     * {@link ActorSystem#trySpawn(KeyedSpawning)}.
     *
     * @param spawning the first message of the new instance
     * @return the id of the new instance; fails with {@link KeyTakenException} if another one has the key
     */
    @CheckReturnValue("use findOrSpawn if you need not know whether the key was free")
    CompletableFuture<Id<A>> trySpawn(KeyedSpawning<A> spawning);

    /** {@return the number of living instances in the domain of this system: exact while the system is idle, else at most one turn old} */
    long count();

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
}
