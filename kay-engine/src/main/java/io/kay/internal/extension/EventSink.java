package io.kay.internal.extension;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/** Turns published events into ordinary messages, which the policy undo and commits then treat like any other. */
public interface EventSink {

    /** The actor classes that declare events. The system starts only if they undo failed calls, and it has commits. */
    Set<Class<?>> publishers();

    /** Called within the handler, on its thread. What this throws is a failure of the handler. */
    void accept(Object event, Publisher from);

    /** Who hears of all calls of an actor class. Without anybody, they cost nothing. */
    default Optional<CallRecorder> recorderOf(Class<?> type) {
        return Optional.empty();
    }

    /** The sink for an event of an actor type, which must not be null. */
    static EventSink required(@Nullable EventSink sink, Class<?> type, Object event) {
        Objects.requireNonNull(event, "event");
        if (sink == null) {
            throw new IllegalStateException(type.getSimpleName() + " publishes " + event.getClass().getSimpleName()
                    + ", but the system has no events. Add the dependency io.kay:kay-events");
        }
        return sink;
    }
}
