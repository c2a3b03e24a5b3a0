package io.kay.events.history;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Records each call that changes an instance of this actor type, exactly once, in the table {@code kay_history}. {@link History} reads it.
 *
 * <p>A change travels as an event to the transactional listener {@code kay.history}. So the type needs commits and the failure policy
 * undo, and its calls are refused while that listener's backlog is full. {@code @KayTest} and the test kit keep no history.
 *
 * <h2>How changes are written</h2>
 *
 * <p>For a map, the column {@code changes} has only the entries that differ. For a list or set, it has the elements
 * from the first changed one to the last, and the index of the first as {@code at}. So a call that changes both ends is
 * recorded as replacing all elements. Beyond 30,000 characters, the largest values are left out, and their fields are
 * {@code {}}. Arguments get up to 10,000 of these characters.
 *
 * <p>An absent value is {@code null}, and a birth or a death leaves out a field that stays null. Each part of a value
 * has its own entry, such as {@code address.city}. If all parts may be null, {@code address} itself changes between
 * {@code null} and {@code {}}.
 *
 * <h2>What stays after an erasure</h2>
 *
 * <p>{@code History.erase} leaves a digest of the key in {@code kay_erasure}, and a correction leaves a digest of each
 * recipient in {@code kay_correction}. They expire with the longest history. Until then, a reader can check a guessed
 * key against them.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface KeepHistory {

    /** {@return how long a change is kept, with its unit, such as {@code 90d}; or a placeholder for a property} */
    String value();
}
