package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks what users call an instance by, such as a serial number. No two living instances of a type have the same key.
 * With accessors, it goes on the getter and on a component of the birth.
 *
 * <pre>{@code
 * @Key private String customer;
 * }</pre>
 *
 * <p>In an actor type it marks the getter of the key, which has no setter: an instance gets its key at birth and keeps
 * it. In each {@link io.kay.KeyedSpawning} of that type it marks the component that contains the key. A key is a
 * {@code String}, {@code long}, {@code int}, {@code UUID}, an enum constant, or a record of these.
 *
 * <p>The index of keys takes 13 bytes for each instance beside the key itself. Snapshots contain it, so a restart need
 * not build it. A key is free again when its instance dies.
 *
 * <h2>Order of calls</h2>
 *
 * <p>{@code find} comes after all sends of the process that have returned, as a call does. So it
 * finds nothing once you have sent the message that ends the instance. These are the exceptions to the
 * order of calls:
 *
 * <ul>
 * <li>{@code find} overtakes messages that wait for a paused instance or type. If the paused type is on another
 *     machine, {@code find} times out instead.
 * <li>A message marked {@code @Essential} overtakes other messages and births.
 * <li>If a domain that joined the cluster later has taken over a key, a message by id can overtake an earlier one by
 *     that key.
 * <li>After the step to pods, a call can overtake a birth that the single process had left unread.
 * </ul>
 *
 * <p>{@code sendAll} takes no keys; call {@code send} within {@code together} instead. {@code askEach} by a key that
 * nobody has gives no answers.
 *
 * <p>In a class without a {@code @Spawn} method, a first call that only reads leaves no instance. The instance stays if
 * the method changes or sends anything, is {@code void}, has a request id, returns the id of the instance, or begins a
 * subscription. It also stays under the failure policy {@code panic}.
 *
 * @see io.kay.KeyAddress
 */
@Documented
@Target({ElementType.METHOD, ElementType.RECORD_COMPONENT, ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Key {}
