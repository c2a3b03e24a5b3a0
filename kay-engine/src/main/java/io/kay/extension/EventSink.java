package io.kay.extension;

import java.util.Set;

/** Turns published events into ordinary messages, which the policy undo and commits then treat like any other. */
public interface EventSink {

    /** The actor classes that declare events. The system starts only if they undo failed calls, and it has commits. */
    Set<Class<?>> publishers();

    /** Called within the handler, on its thread. What this throws is a failure of the handler. */
    void accept(Object event, Publisher from);
}
