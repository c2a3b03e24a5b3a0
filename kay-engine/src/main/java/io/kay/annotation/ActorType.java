package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class as an actor type. Its private fields that are not final are the state of an instance, and its public methods are the handlers. Call them through {@link io.kay.Actors#of}.
 *
 * <pre>{@code
 * @ActorType
 * public class Tally {
 *     @Key private String name;
 *     private long total;
 *
 *     public long add(long amount) { return total += amount; }
 * }
 * }</pre>
 *
 * <p>An abstract class may instead declare its state by accessors. Its handlers take records, and are annotated with {@link Spawn} and {@link Receive}.
 * {@link io.kay.Actor} has an example.
 *
 * <p>Instances are rows in off-heap memory. Constructor arguments
 * are shared by all instances; in a Spring application they are beans.
 *
 * <p>Instances are not beans, so annotations that need a proxy or the container have no effect here, such as
 * {@code @Transactional}, {@code @Scheduled} or {@code @PreAuthorize}. They fail the build, also if they are inherited
 * or part of another annotation. {@code @SuppressWarnings("kay")} on the field or method waives that, but not for a
 * security annotation.
 *
 * <p>Of several constructors, kay calls the one with {@code @Autowired}, or else the one without parameters. A
 * superclass may have {@code protected} state. {@code this} is valid only during one call, so keep the key or the id
 * instead. A collection that is assigned to a field is copied when the call ends. Many value classes that all refer to
 * each other are refused.
 *
 * <p>If all broadcasts to a type must be seen in one order, give it one partition.
 *
 * <h2>Collections that cost more</h2>
 *
 * <p>Access to a large collection takes logarithmic time on average: as in {@code java.util}, it is copied now and then
 * while it grows or shrinks. These cost more:
 *
 * <ul>
 * <li>An array, a collection inside a value, and a field declared as {@code ArrayList}, {@code HashSet} or
 * {@code HashMap} are stored whole at each change.</li>
 * <li>A loop first reads all keys of a map with accessors, or with keys such as enums, durations, zoned times and
 * URIs.</li>
 * <li>A list of bytes or booleans stays one array.</li>
 * <li>After an upgrade, a set may be searched linearly until its next change. Unless its elements are texts, numbers,
 * ids, enums, times or records of these, that happens after each start. A class with {@code equals} but without
 * {@code hashCode} is always searched linearly.</li>
 * </ul>
 *
 * <h2>Annotations without effect</h2>
 *
 * <p>These annotations fail the build. Each error says what to write instead.
 *
 * <table class="striped">
 * <caption>Annotations without effect</caption>
 * <tr><th>annotation</th> <th>{@code @SuppressWarnings("kay")} on the field or method</th></tr>
 * <tr><td>one of kay's, where nothing reads it</td> <td>does not waive it</td></tr>
 * <tr><td>a security annotation on an actor type, on what it inherits, or on its messages</td> <td>does not waive
 * it</td></tr>
 * <tr><td>{@code @ConvertedBy} with a converter that kay never calls</td> <td>waives it for a field of a subclass of
 * the converted type</td></tr>
 * <tr><td>one that needs a bean, such as {@code @Scheduled}, {@code @PostConstruct}, {@code @Transactional} or
 * {@code @CacheEvict}</td> <td>waives it, for a superclass that beans share</td></tr>
 * <tr><td>an interface of Spring's callbacks, such as {@code InitializingBean}</td> <td>waives it on the method that
 * the error names</td></tr>
 * <tr><td>a rule of JPA without kay's counterpart</td> <td>waives it, for a class that is an entity too</td></tr>
 * <tr><td>one of kay's on a method, such as {@code @Spawn}, that an override does not repeat</td> <td>waives it on the
 * override</td></tr>
 * </table>
 *
 * <p>The parameters of a handler inherit kay's annotations from the methods that it overrides. Declare a superclass of
 * actor types {@code abstract} if it is compiled apart from them. {@code @Async}, {@code @Cacheable}, {@code @Timed}
 * and {@code @Component} change no result, and only get a warning.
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
         *
         * <p>A broadcast reads only the fields that it uses, each rounded up to eight bytes. A single message reads one
         * cache line for the id and one for each field that it uses, where a row needs one or two in all. A birth or
         * death writes one cache line for each eight bytes of state. A partition of rows takes only 1 KiB at least.
         *
         * <p>HotSpot vectorises a broadcast over columns if the handler has no branch and computes with properties of
         * type {@code long}. That helps most within the caches. JDK 25 does not vectorise {@code double} or
         * {@code float} outside the heap (JDK-8329077).
         */
        COLUMNS
    }
}
