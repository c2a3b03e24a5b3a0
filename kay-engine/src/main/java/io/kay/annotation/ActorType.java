package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an abstract class as an actor type. Its abstract accessors are the state of an instance; its methods annotated
 * with {@link Spawn} and {@link Receive} are the handlers.
 *
 * <pre>{@code
 * @ActorType
 * public abstract class Wallet implements Actor<Wallet> {
 *     public record Open(@Key String customer) implements KeyedSpawning<Wallet> {}
 *     public record Deposit(long cents) implements Message<Wallet> {}
 *     public record Read() implements Question<Wallet, Long> {}
 *
 *     @Key abstract String customer();
 *     abstract long balance();
 *     abstract void balance(long value);
 *
 *     @Spawn void open(Open open) {}
 *     @Receive void deposit(Deposit deposit) { balance(balance() + deposit.cents()); }
 *     @Receive long read(Read read) { return balance(); }
 * }
 * }</pre>
 *
 * <p>Instances are rows in off-heap memory, so the class must not have mutable fields of its own. Constructor arguments
 * are shared by all instances; in a Spring application they are beans.
 *
 * @see io.kay.Actor
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ActorType {

    /**
     * {@return the name in metrics, logs, inspection and snapshots, unique in a system; the simple class name if empty}
     */
    String name() default "";

    /**
     * {@return the number of partitions for the instances, a power of two up to 64; 0 for the system's default} A type
     * with few instances is best kept in one.
     */
    int partitions() default 0;

    /** {@return how the state of the instances lies in memory} Snapshots are converted when it changes. */
    Layout layout() default Layout.ROWS;

    /** How state lies in memory. Handlers are the same for both. */
    enum Layout {

        /** The state of each instance is in one piece. Best for messages to single instances. */
        ROWS,
        /**
         * Each field is next to the same field of other instances. Best for broadcasts that use a few of many fields. Each
         * partition takes memory for at least 1,024 instances. Not for types that live in pages of browsers.
         */
        COLUMNS
    }
}
