package io.kay.events.route;

import io.kay.events.stored.StoredEvent;
import io.kay.internal.extension.Publisher;

/** One who takes published records: a listener, or the bean of a task. */
public interface Destination {

    /** For errors, as in {@code The listener "mail" (Receipts.on)}. */
    String description();

    /** It gets all published records of this class or interface. */
    Class<?> takes();

    /** Called at the start for each actor class and each of its records that this takes. It may refuse the start. */
    default void check(Class<?> publisher, Class<?> record) {}

    /** Called within the publisher's handler. It must have no effect other than through the publisher's world. */
    void send(Object record, StoredEvent event, Publisher from);
}
