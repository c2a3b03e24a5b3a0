package io.kay.transaction;

import java.lang.IllegalArgumentException;
import java.time.Duration;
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
 * <p>The lambda runs on the caller's thread, and again after a conflict, so it should do nothing but call and send. Its
 * sends, spawns and timers leave with its commit. If it throws, all is undone and the caller gets the exception. Other
 * threads take no part, not even the forks of a {@code StructuredTaskScope}. In a Spring application with spring-tx,
 * transactional event listeners, caches and JPA see a lambda as they see a method with {@code @Transactional("kay")}.
 *
 * <p>A nested lambda is a part of the outer transaction, which also decides whether it may change anything. If the nested
 * lambda throws, the outer one can only roll back.
 *
 * <h2>Request ids of methods and lambdas</h2>
 *
 * <p>Each transactional method has its own set of ids, and the operation of a lambda names one. A
 * repetition must have equal arguments; a {@code Principal} is compared by its name. The answer must have a type that
 * kay can store.
 *
 * <p>If you rename or move such a method or its class, give the old name in {@link io.kay.annotation.Formerly}, or the
 * start is refused. Each request is then stored under all names, so that the old version knows it too. Remove the
 * annotation when {@code keep} has passed since the old version last ran. The names of parameters do not count.
 *
 * <p>Requests are instances of the built-in type {@code KayRequest}. kay adds that type if it finds a request id in the
 * class of a bean. Otherwise set {@code kay.transactions.request-ids=true}, or call {@code transactionRequestIds()} on
 * the system's builder. During the rolling update that adds the type, requests may get status 503. After you remove the
 * last such request id, set {@code kay.snapshot.discard-types=KayRequest}.
 *
 * <p>A later version may append parameters and add components. A repetition is recognised if each new value equals its
 * {@code @Backfill}, or is absent and has none. A kept answer is converted as one between two running versions. If it
 * cannot be, its repetition is refused, and does not run.
 *
 * <p>A request id uses two of the 256 calls that a transaction may make, and two more for each former name. Its answer
 * stays until {@code keep} is over, even if the data is erased, and downtime does not count towards that time. If a
 * called handler has a request id of its own, a second call of it with the same id fails.
 *
 * <h2>Sends, spawns and futures</h2>
 *
 * <ul>
 * <li>A lambda's message arrives after all its calls. Across domains, what the thread sends next may overtake it.
 * <li>A lambda's spawn is a call, and a refused one gives {@code Id.none()}.
 * <li>A lambda's {@code ActorSystem.ask} is a call too, so its future is complete. It fails if the lambda has sent to
 *     that recipient before.
 * <li>A future that the outermost handler gets from a bean is cancelled if the handler throws. If the handler runs
 *     again, the future from its earlier run never completes.
 * </ul>
 *
 * <h2>Checks of the names of requests</h2>
 *
 * <p>The start refuses a {@code @Formerly} that names a method which still has a request id, and a {@code @RequestId}
 * on a bean's method that is no transaction of kay. A class with stored requests that is merely no bean, as in another
 * profile, refuses no start. A pod that cannot reach the stored names at its start checks them before its first
 * request. A dry run does not check them, and nothing checks the operation of a lambda.
 */
public interface Transactions {

    /** For kay: what each of its systems is too. */
    @Internal
    interface Provider {

        /** {@return the transactions of this system} */
        Transactions transactions();
    }

    /** A transaction that takes effect once, however often it is run with its request id. Immutable. */
    interface Request {

        /**
         * {@return this request with what a repetition must bring again} Other content causes a
         * {@link io.kay.RequestConflictException}. It is compared by value, and only its hash is stored.
         *
         * @param values of types that a handler could take
         */
        Request content(@Nullable Object... values);

        /**
         * {@return this request with another time than 24 hours, after which its id counts as new}
         *
         * @param time more than zero; downtime may prolong it
         */
        Request keep(Duration time);

        /**
         * As {@link Transactions#run}. A repetition does not run the lambda, but returns or throws the first refusal.
         *
         * @param calls what the transaction does
         */
        void run(Runnable calls);

        /**
         * {@return the result of the lambda, or for a repetition the first result}
         *
         * @param <R> the result
         * @param answer a class without type parameters that a handler could return; put a list into a record
         * @param calls what the transaction does
         */
        <R> R get(Class<R> answer, Supplier<R> calls);
    }

    /**
     * {@return a transaction with a request id} Its answer or {@link io.kay.RefusedException} is remembered. After any
     * other exception, a repetition runs it again. Without Spring, the system needs
     * {@code ActorSystemBuilder.transactionRequestIds()}.
     *
     * <pre>{@code
     * transactions.request("order", requestId).content(count).run(() -> stocks.of("pear").take(count));
     * }</pre>
     *
     * <p>Requests are instances of the built-in type {@code KayRequest}. During the rolling update that brings it, a
     * request may fail with status 503 and without effect. A kept answer outlasts an erasure until its time is over.
     *
     * @param operation names what is done; each operation has one set of ids for all its callers
     * @param id a {@code String}, {@code UUID} or {@code long}
     * @throws io.kay.InvalidIdException if the id is null or empty
     */
    Request request(String operation, Object id);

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
