package io.kay.plain;

import java.util.function.Consumer;
import java.util.function.Function;

import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.internal.dispatch.plain.PlainType;

/**
 * Turns a call of a plain actor's method into a value, wherever kay takes a message, a question or a birth:
 *
 * <pre>{@code
 * return Calls.message(Wallet.class, wallet -> wallet.charged(cents));
 * }</pre>
 *
 * <p>The lambda runs at once, on an object that only notes the call. Calls with equal arguments are equal. Any thread.
 *
 * <p>While a Spring application runs, arguments that break a constraint of Bean Validation cause a
 * {@link io.kay.LimitExceededException}. If several with that actor type share the JVM, the newest one validates.
 *
 * <p>A handler that makes an invalid call is refused. Stored messages are not validated again.
 */
public final class Calls {

    private Calls() {}

    /**
     * {@return a call as a message, for timers, tasks, replies and senders}
     *
     * @param <A> the actor type
     * @param type a plain actor class
     * @param call makes one call on its parameter
     */
    public static <A> Message<A> message(Class<A> type, Consumer<? super A> call) {
        PlainType<A> plain = PlainType.of(type);
        return CallChecks.checkedByNewest(plain.message(plain.record(null, call)));
    }

    /**
     * {@return a call as a question, for {@code collect} and {@code Mono}}
     *
     * @param <A> the actor type
     * @param <R> the answer
     * @param type a plain actor class
     * @param call makes one call on its parameter, and returns its result
     */
    public static <A, R> Question<A, R> question(Class<A> type, Function<? super A, R> call) {
        return CallChecks.checkedByNewest(PlainType.of(type).question(call));
    }

    /**
     * {@return the birth of an instance whose type has no {@code @Spawn} method}
     *
     * @param <A> the actor type
     * @param type a plain actor class
     * @param key that of the instance
     */
    @SuppressWarnings("unchecked") // the birth is one of this type
    public static <A> KeyedSpawning<A> birth(Class<A> type, Object key) {
        PlainType<A> plain = PlainType.of(type);
        return plain.birth(plain.firstUse(key), KeyedSpawning.class);
    }

    /**
     * {@return the call of a {@code @Spawn} method as a birth}
     *
     * @param <A> the actor type
     * @param type a plain actor class
     * @param key that of the instance
     * @param call makes one call on its parameter
     */
    @SuppressWarnings("unchecked") // as above
    public static <A> KeyedSpawning<A> birth(Class<A> type, Object key, Consumer<? super A> call) {
        PlainType<A> plain = PlainType.of(type);
        return CallChecks.checkedByNewest(plain.birth(plain.record(key, call), KeyedSpawning.class));
    }
}
