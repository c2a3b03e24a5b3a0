package io.kay;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The name of a timer, which may or may not be set. A system or cluster has at most one timer with a name. Setting it
 * again with equal arguments changes nothing; other arguments replace the timer. Messages are compared by value, and in
 * a browser's page by their bytes. The name is free again when the timer has ended.
 *
 * <p>A named timer follows the wall clock, so downtime counts: if it is overdue at a start, it fires once. One that a
 * {@link World} returned can be set only in that handler; otherwise any thread may use it. What a handler
 * does to it takes effect when its call has succeeded.
 *
 * <p>A timer that is overdue at a start fires after the unread messages. If it repeats, it then keeps its former
 * rhythm, and does not catch up on the downtime.
 *
 * <p>In a cluster, a name has one home among the domains that founded the cluster. Any machine can set or cancel the
 * timer, with the delay of a message. {@link #pending} and {@link ActorSystem#timers} show only what their own domain
 * has.
 *
 * <p>A generated name, such as {@code #0-1-3-48}, can be cancelled but not set. It outlasts a normal restart. After a
 * crash it may mean another timer, so list the timers again.
 *
 * <p>Cancelling a name that is not set does nothing. A negative delay, or a period of zero or less, throws an
 * {@code IllegalArgumentException}, and an invalid address makes the message a dead letter at once. In both cases an
 * earlier timer with that name stays. After the stop, setting and cancelling throw an
 * {@link ActorSystemStoppedException}.
 */
public interface NamedTimer extends Timer {

    /**
     * What a timer is set to do.
     *
     * @param due when it fires next, if the system keeps running
     * @param period the time between its firings; zero if it fires once
     * @param recipient an id as text, or which instances are meant; never a key
     * @param message the class of its message
     */
    record Pending(Instant due, Duration period, String recipient, Class<?> message) {}

    /** {@return the name; it begins with {@code #} if it was generated for a timer without one} */
    String name();

    /** {@return what the timer is set to do; empty if it is not set, or if another domain is its home} */
    Optional<Pending> pending();

    /**
     * Sets the timer to send a message once, after a delay.
     *
     * @param <A> an actor type or a trait
     * @param delay zero or more; more than 146 years means forever
     * @param to an instance, or all instances of a type or trait
     * @param message what to send
     * @return this object
     * @throws IllegalArgumentException if the name is a generated one
     */
    <A> NamedTimer sendAfter(Duration delay, Id<A> to, Message<? super A> message);

    /**
     * Sets the timer to send a message once, after a delay.
     *
     * @param <A> an actor type or a trait
     * @param delay zero or more; more than 146 years means forever
     * @param to whichever instance has the key when the timer fires
     * @param message what to send
     * @return this object
     * @throws IllegalArgumentException if the name is a generated one
     */
    <A> NamedTimer sendAfter(Duration delay, KeyAddress<A> to, Message<? super A> message);

    /**
     * Sets the timer to send a message repeatedly, and skip missed times.
     *
     * @param <A> an actor type or a trait
     * @param period more than zero; more than 146 years means forever
     * @param to an instance, or all instances of a type or trait
     * @param message what to send
     * @return this object
     * @throws IllegalArgumentException if the name is a generated one
     */
    <A> NamedTimer sendEvery(Duration period, Id<A> to, Message<? super A> message);

    /**
     * Sets the timer to send a message repeatedly, and skip missed times.
     *
     * @param <A> an actor type or a trait
     * @param period more than zero; more than 146 years means forever
     * @param to whichever instance has the key when the timer fires
     * @param message what to send
     * @return this object
     * @throws IllegalArgumentException if the name is a generated one
     */
    <A> NamedTimer sendEvery(Duration period, KeyAddress<A> to, Message<? super A> message);

    /**
     * Sets the timer to send a message repeatedly, and catch up times that the running system has missed.
     *
     * @param <A> an actor type or a trait
     * @param period more than zero; more than 146 years means forever
     * @param to an instance, or all instances of a type or trait
     * @param message what to send
     * @return this object
     * @throws IllegalArgumentException if the name is a generated one
     */
    <A> NamedTimer sendAtFixedRate(Duration period, Id<A> to, Message<? super A> message);

    /**
     * Sets the timer to send a message repeatedly, and catch up times that the running system has missed.
     *
     * @param <A> an actor type or a trait
     * @param period more than zero; more than 146 years means forever
     * @param to whichever instance has the key when the timer fires
     * @param message what to send
     * @return this object
     * @throws IllegalArgumentException if the name is a generated one
     */
    <A> NamedTimer sendAtFixedRate(Duration period, KeyAddress<A> to, Message<? super A> message);
}
