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
 * blocks, and a refused or repeated transaction its numbers.
 *
 * <p>kay generates no number that an instance has had, whoever chose it. After a birth with a key of your own, the
 * numbers go on above that key. Only a key in the upper half of the range, from 2<sup>30</sup> for an {@code int} and
 * from 2<sup>52</sup> for a {@code long}, is merely skipped while its instance lives. The file {@code ids} says how far
 * keys may have been used, so this holds after a crash and after a return to an older snapshot. It ends where that file
 * goes back too, as when you restore a whole backup: then raise {@link #from}.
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
     * {@return the lowest number} Set it above all keys that are still to come from elsewhere, and above those that
     * were deleted before an import. You may raise it in any release.
     */
    long from() default 1;
}
