package io.kay.internal.door;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.route.Routing;
import io.kay.internal.route.SendProbe;

/** How external threads send. */
public interface IngressExecution extends TimeSource {

    /** What sees the messages of external senders. */
    SendProbe probe(Routing routing);

    /** A number that distinguishes the caller from other external senders. Any thread. */
    long sender();

    /** Waits briefly, to let other threads continue. Not within a turn. */
    void pause(Object blocker, long nanos);

    /** Whether anything can happen while the caller waits. Within a step of a simulation nothing can. */
    default boolean mayWait() {
        return true;
    }
}
