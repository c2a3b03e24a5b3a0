package io.kay.value;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets {@code Actors.create} and {@code World.create} choose the {@code @Key} of a plain class. A {@code long} or
 * {@code int} gets a number below 2<sup>53</sup>, and a {@code UUID} or {@code String} a random UUID. Instances can
 * still be created and imported with keys of their own. The type has the failure policy undo, whatever the default is.
 *
 * <p>Each process and each domain reserves numbers in blocks of a thousand or more. A restart loses the rest of its
 * blocks, and a refused or repeated transaction its numbers. The reservations are stored as all state is. So the
 * restore of a backup may free numbers together with their instances, and so may a crash without commits or with
 * commits at intervals.
 *
 * <p>Reservations and request ids are instances of the built-in type {@code KayGeneratedKey}. During the rolling update
 * that brings the first such annotation, {@code create} may fail until all pods have that type. After you remove the
 * last one, start with {@code kay.snapshot.discard-types=KayGeneratedKey}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface GeneratedKey {

    /**
     * {@return the lowest number} Set it above all keys that come from elsewhere: kay skips those of living instances,
     * but knows neither deleted ones nor those still to come. You may raise it in any release.
     */
    long from() default 1;
}
