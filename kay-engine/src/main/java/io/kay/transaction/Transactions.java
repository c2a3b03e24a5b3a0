package io.kay.transaction;

import java.lang.IllegalArgumentException;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.api.Internal;

/**
 * Makes one transaction of the calls in a lambda, outside any handler. In Spring it is a bean. Any thread that may wait.
 *
 * <pre>{@code
 * transactions.run(() -> {
 *     wallets.of("ann").pay(500);
 *     stocks.of("pear").take(10);
 * });
 * }</pre>
 *
 * <p>The lambda runs on the caller's thread, and again after a conflict, so it should do nothing but call. If it throws,
 * all its calls are undone and the caller gets the exception. Transactions cannot be nested.
 */
public interface Transactions {

    /** For kay: what each of its systems is too. */
    @Internal
    interface Provider {

        /** {@return the transactions of this system} */
        Transactions transactions();
    }

    /**
     * {@return the transactions of a system}
     *
     * @param system one that kay has built
     */
    static Transactions of(ActorSystem system) {
        if (system instanceof Provider provider) {
            return provider.transactions();
        }
        throw new IllegalArgumentException(
                system.getClass().getName() + " has no transactions; give a system that kay has built");
    }

    /**
     * Runs calls as one transaction, and returns when it is committed.
     *
     * @param calls uses references of {@code Actors}, or {@link #call(Id, Question)} and its variants
     */
    default void run(Runnable calls) {
        var _ = get(() -> {
            calls.run();
            return true;
        });
    }

    /**
     * {@return the result of calls that are {@linkplain #run run} as one transaction}
     *
     * @param <R> the result
     * @param calls uses references of {@code Actors}, or {@link #call(Id, Question)} and its variants
     */
    <R extends @Nullable Object> R get(Supplier<R> calls);

    /**
     * {@return the result of calls that see their instances at one moment} A call fails if it changes or sends anything.
     *
     * @param <R> the result
     * @param calls uses references of {@code Actors}, or {@link #call(Id, Question)} and its variants
     */
    <R extends @Nullable Object> R read(Supplier<R> calls);

    /**
     * {@return the answer to a call within the transaction whose lambda is running}
     *
     * @param <A> the actor type
     * @param <R> the answer
     * @param to an id
     * @param question what the instance is asked
     */
    <A, R> R call(Id<A> to, Question<? super A, R> question);

    /**
     * {@return the answer to a call within the transaction whose lambda is running}
     *
     * @param <A> the actor type
     * @param <R> the answer
     * @param to a key
     * @param question what the instance is asked
     */
    <A, R> R call(KeyAddress<A> to, Question<? super A, R> question);

    /**
     * {@return the answer to a call within the transaction whose lambda is running}
     *
     * @param <A> the actor type
     * @param <R> the answer
     * @param to a birth, which takes place first if nobody has its key
     * @param question what the instance is asked
     */
    <A, R> R call(KeyedSpawning<A> to, Question<? super A, R> question);

    /**
     * {@return the id of an instance that is created within the transaction whose lambda is running}
     *
     * @param <A> the actor type
     * @param birth what its {@code @Spawn} method gets
     * @throws io.kay.KeyTakenException if an instance has the key
     */
    <A> Id<A> call(KeyedSpawning<A> birth);

    /**
     * {@return the id of an instance that is created within the transaction whose lambda is running}
     *
     * @param <A> the actor type
     * @param birth what its {@code @Spawn} method gets
     */
    <A> Id<A> call(Spawning<A> birth);
}
