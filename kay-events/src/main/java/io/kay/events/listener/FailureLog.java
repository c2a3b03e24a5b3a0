package io.kay.events.listener;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.kay.events.KayListener;
import io.kay.events.lane.Batch;
import io.kay.redact.HiddenValues;

/** Logs at most one failure a minute for each lane, as a lane tries again without end. Any thread. */
final class FailureLog {

    private static final Log logger = LogFactory.getLog(KayListener.class);
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

    /** Names a lane. A batch that fails only as a whole must not hide an event that stops the lane. */
    private record Topic(String listener, int lane, boolean stops) {}

    private final Map<Topic, Long> logged = new ConcurrentHashMap<>();

    /** The lane stays at the event with an index. */
    void stopped(Batch batch, int index, String reason, @Nullable Throwable thrown) {
        if (isDue(new Topic(batch.listener(), batch.lane(), true))) {
            warn("The listener \"" + batch.listener() + "\" has failed at the event " + batch.events().get(index)
                    + ". Its lane " + batch.lane() + " tries again until the event is delivered or skipped: " + reason,
                    thrown);
        }
    }

    /** Events have failed together, and then succeeded one by one. */
    void recovered(Batch batch, Throwable thrown) {
        if (isDue(new Topic(batch.listener(), batch.lane(), false))) {
            warn("The listener \"" + batch.listener() + "\" has failed with a batch of its lane " + batch.lane()
                    + ", and gets those events one by one", thrown);
        }
    }

    private boolean isDue(Topic topic) {
        long now = System.nanoTime();
        Long last = logged.get(topic);
        if (last != null && now - last < QUIET_NANOS) {
            return false;
        }
        logged.put(topic, now);
        return true;
    }

    private static void warn(String text, @Nullable Throwable thrown) {
        try {
            logger.warn(text, thrown == null ? null : HiddenValues.loggable(thrown));
        } catch (RuntimeException _) { // printing an exception runs the application's code
            logger.warn(text);
        }
    }
}
