package io.kay.events.history;

import java.util.List;

/**
 * The bean that reads what {@link KeepHistory} has recorded. A change appears a moment after its commit. Its methods wait for the
 * database. They name an instance by its key or its id, and all instances that have had one key share one history.
 */
public interface History {

    /** The most changes of one call. */
    int MAX_LIMIT = 1000;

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
     * Deletes the history of an instance. Changes that have not reached the table yet still will, so prefer {@link ErasesHistory} for
     * an instance that lives.
     *
     * @param type an actor class with a history
     * @param instance a key or an id
     * @return how many changes were deleted
     */
    int erase(Class<?> type, Object instance);
}
