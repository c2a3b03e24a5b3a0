package io.kay.inspect;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;
import io.kay.internal.turn.HandlerCall;
import io.kay.internal.turn.Watch;

/**
 * The messages that one instance handles while it is watched. Any thread may use it; each message is taken only once.
 */
public final class InstanceWatch implements AutoCloseable {

    private final Watch watch;

    InstanceWatch(Watch watch) {
        this.watch = watch;
    }

    /**
     * The oldest message that was neither taken nor dropped, null if there is none now.
     *
     * @return the next message, null if there is none yet
     */
    public @Nullable WatchedMessage next() {
        HandlerCall next = watch.next();
        return next == null ? null : WatchedMessage.of(next, watch.registry());
    }

    /**
     * Why the watch ended; null while it is active. Earlier messages can still be taken.
     *
     * @return the reason, null while it is active
     */
    @Internal
    public Watch.@Nullable End end() {
        return watch.end();
    }

    /** Ends the watch. */
    @Override
    public void close() {
        watch.close();
    }
}
