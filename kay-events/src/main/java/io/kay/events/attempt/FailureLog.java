package io.kay.events.attempt;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.kay.redact.HiddenValues;

/** Logs one warning and one error for each name in ten seconds at most, with the number of those left out. Any thread. */
public final class FailureLog {

    private static final long PERIOD_NANOS = Duration.ofSeconds(10).toNanos();

    private final Log log;
    private final Map<Source, Last> last = new HashMap<>();

    private record Source(String name, boolean error) {}

    private record Last(long nanos, long leftOut) {}

    public FailureLog(Class<?> logger) {
        log = LogFactory.getLog(logger);
    }

    /** For work that goes on. */
    public void warn(String name, String line, @Nullable Throwable thrown) {
        String rest = admit(new Source(name, false));
        if (rest != null) {
            write(log::warn, line + rest, thrown);
        }
    }

    /** For work that is given up. */
    public void error(String name, String line, @Nullable Throwable thrown) {
        String rest = admit(new Source(name, true));
        if (rest != null) {
            write(log::error, line + rest, thrown);
        }
    }

    private static void write(BiConsumer<String, @Nullable Throwable> level, String line, @Nullable Throwable thrown) {
        try {
            level.accept(line, thrown == null ? null : HiddenValues.loggable(thrown));
        } catch (RuntimeException | StackOverflowError _) { // printing an exception runs the application's code
            level.accept(line, null);
        }
    }

    /** The end of the line; null if the line is left out. */
    private synchronized @Nullable String admit(Source source) {
        long now = System.nanoTime();
        Last before = last.get(source);
        if (before != null && now - before.nanos() < PERIOD_NANOS) {
            last.put(source, new Last(before.nanos(), before.leftOut() + 1));
            return null;
        }
        last.put(source, new Last(now, 0));
        return before == null || before.leftOut() == 0 ? ""
                : " (and " + before.leftOut() + " more since the last line)";
    }
}
