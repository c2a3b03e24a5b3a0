package io.kay.subscription;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Question;
import io.kay.annotation.CheckReturnValue;
import io.kay.api.Internal;

/**
 * Subscribes to what instances {@linkplain io.kay.World#emit emit}, without Reactor. With Reactor, use
 * {@code ReactiveActorSystem.subscribe}. Any thread may use it.
 *
 * <p>Nothing happens before a publisher is subscribed to, and each subscriber makes its own first call. Like an ask,
 * subscribing waits while the inbox of the instance is full. Subscribers run on threads for callbacks.
 */
@CheckReturnValue("subscribe to it: nothing happens before")
public final class Subscriptions {

    private final Provider provider;

    /** A system that has subscriptions. */
    @Internal
    public interface Provider {

        /**
         * {@return the values of an instance}
         *
         * @param <V> the values
         * @param to an id or a key's address
         * @param values their class
         * @param first a question, a function that makes one call, or null
         */
        <V> Flow.Publisher<V> subscribe(Object to, Class<V> values, @Nullable Object first);

        /**
         * Keeps an instance whose answers are watched from expiring when it is idle.
         *
         * @param to an id or a key's address
         * @return ends that; run it once
         */
        Runnable keepAlive(Object to);

        /** {@return the counts of this process} */
        SubscriptionStatistics subscriptionStatistics();

        /** Ends all subscriptions of this process and refuses new ones, ahead of the system's stop. */
        void endSubscriptions();
    }

    /** A subscriber that must know of the beginning even if no value comes. */
    @Internal
    public interface Beginning {

        /** The first call, if any, has succeeded, and its list has been passed on. It needs no demand. */
        void onBegin();
    }

    private Subscriptions(Provider provider) {
        this.provider = provider;
    }

    /**
     * {@return the subscriptions of a system}
     *
     * @param system one that kay has built
     * @throws IllegalArgumentException if it is another implementation
     */
    public static Subscriptions of(ActorSystem system) {
        if (system instanceof Provider provider) {
            return new Subscriptions(provider);
        }
        throw new IllegalArgumentException(
                system.getClass().getName() + " has no subscriptions; use the system that kay has built");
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
    public <A, V> Flow.Publisher<V> subscribe(Id<A> to, Class<V> values) {
        return provider.subscribe(to, values, null);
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
    public <A, V> Flow.Publisher<V> subscribe(Id<A> to, Class<V> values,
            Function<? super A, ? extends List<? extends V>> first) {
        return provider.subscribe(to, values, Objects.requireNonNull(first, "first"));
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
    public <A, V> Flow.Publisher<V> subscribe(Id<A> to, Class<V> values,
            Question<? super A, ? extends List<? extends V>> first) {
        return provider.subscribe(to, values, Objects.requireNonNull(first, "first"));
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
    public <A, V> Flow.Publisher<V> subscribe(KeyAddress<A> to, Class<V> values) {
        return provider.subscribe(to, values, null);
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
    public <A, V> Flow.Publisher<V> subscribe(KeyAddress<A> to, Class<V> values,
            Function<? super A, ? extends List<? extends V>> first) {
        return provider.subscribe(to, values, Objects.requireNonNull(first, "first"));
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
    public <A, V> Flow.Publisher<V> subscribe(KeyAddress<A> to, Class<V> values,
            Question<? super A, ? extends List<? extends V>> first) {
        return provider.subscribe(to, values, Objects.requireNonNull(first, "first"));
    }

    /** {@return the counts of this process} */
    public SubscriptionStatistics statistics() {
        return provider.subscriptionStatistics();
    }
}
