package io.kay.internal.extension;

import java.util.List;

/** Work that waits in the state of kay's own actors, such as the open tasks of one name. Any thread. */
public interface StoredQueue {

    /** The words before the name in each reason for a refusal. Other domains hear only that text. */
    String PUBLISHES_FOR = " publishes for the ";

    /** For errors, as in {@code task "charge"}. */
    String title();

    /** The actor types that keep the work. The messages in their inboxes are about to become state. */
    List<Class<?>> keepers();

    /**
     * The bytes that count against the queue in a domain, without those in the inboxes.
     *
     * @param ofKeepers what all instances of the keepers take there, for this queue and for others
     */
    long bytes(int domain, long ofKeepers);

    /** Whether it is known to be full, although {@link #bytes} does not tell all. */
    default boolean isOverLimit() {
        return false;
    }
}
