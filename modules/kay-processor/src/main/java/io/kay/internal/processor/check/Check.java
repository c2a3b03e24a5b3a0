package io.kay.internal.processor.check;

/**
 * Looks for one kind of mistake in the user's code, and reports it. The class {@code Checks} lists all checks with
 * their names.
 *
 * @param <T> what it looks at: a class, all classes of a stage, or the attributed source of a top-level class
 */
@FunctionalInterface
public interface Check<T> {

    void check(T subject);
}
