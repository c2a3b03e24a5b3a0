package io.kay.events.history;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The bean that reads what {@link KeepHistory} has recorded. A change appears a moment after its commit. Its methods wait for the
 * database. They name an instance by its key or its id, and all instances that have had one key share one history.
 */
public interface History {

    /** The most changes of one call. */
    int MAX_LIMIT = 1000;

    /**
     * A change with what has caused it.
     *
     * @param change what the call has done
     * @param version the {@code spring.application.version} that ran the call; null if unknown
     * @param arguments by name, with values as in {@link Change.Difference}; null unless they were
     *        {@linkplain KeepArguments recorded}. One that was too large is an empty map
     */
    record Call(Change change, @Nullable String version, @Nullable Map<String, @Nullable Object> arguments) {}

    /**
     * {@return the newest changes of an instance, the newest first}
     *
     * @param type an actor class with a history
     * @param instance a key or an id
     * @param limit 1 to {@link #MAX_LIMIT}
     */
    default List<Change> of(Class<?> type, Object instance, int limit) {
        return before(Long.MAX_VALUE, type, instance, limit);
    }

    /**
     * {@return the changes of an instance that precede one, the newest first}
     *
     * @param number that of the last change of the page before
     * @param type an actor class with a history
     * @param instance a key or an id
     * @param limit 1 to {@link #MAX_LIMIT}
     */
    List<Change> before(long number, Class<?> type, Object instance, int limit);

    /**
     * {@return the changes that {@link #before} gives, each with its version and arguments}
     *
     * @param number that of the last change of the page before, or {@code Long.MAX_VALUE} for the newest
     * @param type an actor class with a history
     * @param instance a key or an id
     * @param limit 1 to {@link #MAX_LIMIT}
     */
    default List<Call> calls(long number, Class<?> type, Object instance, int limit) {
        return before(number, type, instance, limit).stream().map(change -> new Call(change, null, null)).toList();
    }

    /**
     * Deletes the history of an instance. Earlier changes that have not reached the table yet never will. Later calls
     * are recorded again, and the clocks of the pods tell which are later. So prefer {@link ErasesHistory} for an
     * instance that lives.
     *
     * <p>It joins a database transaction, whose isolation must be read committed. No history is written until that
     * transaction ends.
     *
     * @param type an actor class with a history
     * @param instance a key or an id
     * @return how many rows were deleted
     * @throws IllegalStateException with {@code kay.read-only}, or in a transaction with a stricter isolation
     */
    int erase(Class<?> type, Object instance);
}
