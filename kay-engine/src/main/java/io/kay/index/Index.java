package io.kay.index;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field, or its getter, by which queries look instances up. A query for one value of the field, or for one
 * of several, then reads only the instances that have it. Its result is the same as without the index.
 *
 * <pre>{@code
 * @Index private String email = "";
 * }</pre>
 *
 * <p>An index is not stored, but built from the instances after each start. So it can be added or removed in any
 * release. It does not make values unique.
 *
 * <h2>Which queries use it</h2>
 *
 * <p>An index serves {@code =}, {@code in}, {@code is null}, and {@code contains} of a list or set.
 * An {@link OrderedIndex} also serves ranges and orders. An {@code and}
 * needs one such part, and takes the one with the fewest instances. An {@code or} needs one in each part. Comparisons
 * that ignore case and {@code not} use no index.
 *
 * <p>In these cases, a query scans a partition after all, and {@link Explanation#usedIndex} is false:
 * <ul>
 * <li>The value or the range is common: more than 512 instances of the partition have it, and these are more than 1 in 64 or more
 *     than 8,192. A scan is about as fast then.
 * <li>An order has passed so many instances that do not match, or that tie and have a second sort key.
 *   <li>The condition has more than 8,192 values.
 * <li>The index is more than 16,384 instances behind, as after a start, a move, a bulk load or a broadcast that writes
 *     the field. Catching up takes up to a second of one core for each million instances.
 * <li>Memory is short. Indexes grow only while less than 72 % of {@code kay.memory-limit} is taken. One that cannot
 *     grow is dropped with a warning, until later queries find room for it. One that need not grow keeps its memory.
 * <li>A machine still runs a version of the application without the index, as during a rolling update.
 * </ul>
 *
 * <h2>Which fields can have it</h2>
 *
 * <p>Numbers, texts, enums, booleans, UUIDs, ids, {@code KeyAddress}es, times and converted values can, also if
 * they are nullable, and in a
 * trait or superclass. Each component of a record gets an index of its own. The key needs no index, unless it is a
 * record: then an index lets queries find instances by its components. A key may also have an {@link OrderedIndex}. A list or set of such values can have an
 * index without an order, unless it has {@code @MaxLength}. The compiler refuses an index on lists of records, maps,
 * {@code byte[]}, alarms, and in types that live in a browser's page.
 *
 * <h2>What it costs</h2>
 *
 * <p>An index takes 16 to 25 bytes for each instance, and at least 2 KiB for each partition, outside the heap and within
 * {@code kay.memory-limit}. That of a list takes 32 to 40 bytes for each element, and reads the list again after a
 * change, or only the changed part of a large one.
 * When instances die, an ordered one may take 32 bytes for each, and
 * up to 8 MiB for each partition are kept for reuse. The field's setter only marks the instance, and the index catches up between messages. Writes to
 * other fields cost nothing.
 *
 * @see Explanation
 */
@Documented
@Target({ElementType.METHOD, ElementType.FIELD})
@Retention(RetentionPolicy.CLASS)
public @interface Index {}
