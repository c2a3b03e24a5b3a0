package io.kay.transaction;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field whose value no two living instances of its actor type may share, in the whole cluster. With accessors,
 * it goes on the getter. For several fields, use {@link UniqueTogether}.
 *
 * <pre>{@code
 * @Unique(ignoreCase = true) private String email;
 * }</pre>
 *
 * <p>A handler that sets a value which another instance has is undone, and refuses with {@link Taken}. The field may
 * have any type without a collection in it. Blanks around a text and the composition of its accents do not count.
 *
 * <p>As in a database, an instance is exempt from a rule only while one of the rule's fields is null. Zero, a blank text,
 * an enum's first constant and {@code Id.none()} are values like any other. So a field that a birth may leave
 * unassigned must be {@code @Nullable}, or the build fails.
 *
 * <p>The type has the failure policy undo, whatever the default is.
 *
 * <h2>Changed types</h2>
 *
 * <p>Widening a number keeps the registered values. Any other change of a rule's types or {@code @Nullable} marks
 * counts as a new rule, unless the rule is one {@code String}. So when you remove {@code @Nullable} from such a
 * {@code String}, give it a blank {@code @Backfill}. kay would not register any other value as taken.
 *
 * <p>Stored instances that share a value keep it. If more than 100 share a blank or a zero, it stays taken even after
 * all have given it up, until a {@code @Migration} at a start changes the field.
 *
 * <h2>How often a handler runs</h2>
 *
 * <p>A handler that only sets unique values runs once. It runs again after a crash, if another transaction changes its
 * instance first, or if it sets an {@code External}. A callee, and a birth with a generated key, run once for each
 * attempt.
 *
 * <h2>How values are compared</h2>
 *
 * <table class="striped">
 * <caption>Comparison of unique values</caption>
 * <tr><th>value</th> <th>what the comparison ignores</th></tr>
 * <tr><td>a text</td> <td>blanks around it, the composition of accents, and the invisible joiners and selectors of
 *     emoji and non-Latin scripts. Other invisible characters are refused with status 422</td></tr>
 * <tr><td>a text with {@code ignoreCase}</td> <td>also case, and forms such as full-width letters. Keys and addresses
 *     stay exact</td></tr>
 * <tr><td>a number</td> <td>its scale: 1.50 is 1.5</td></tr>
 * <tr><td>a time with an offset or zone</td> <td>the offset or zone</td></tr>
 * <tr><td>a record or class</td> <td>its own {@code equals}. Its parts are compared, and a null part equals a blank
 *     one</td></tr>
 * </table>
 *
 * <p>A <em>rule</em> is one {@code @Unique} or {@code @UniqueTogether}. A query uses the entries if it names all fields
 * of a rule. It compares the texts of a rule with several fields exactly.
 */
@Documented
@Target({ElementType.METHOD, ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Unique {

    /** {@return whether texts are equal that differ only in case, or in forms such as full-width letters} */
    boolean ignoreCase() default false;
}
