package io.kay.events.runtime;

import java.time.Duration;
import java.util.function.BiConsumer;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.row.redact.HiddenValues;

/** The log of listeners, tasks or schedules. It has one warning and one error for each topic in a period. Any thread. */
public final class JobLog {

    private final Log log;
    private final LogLimit limit;
    private final LogLimit.Rule warnings;
    private final LogLimit.Rule errors;

    JobLog(Class<?> logger, Duration period, LogLimit limit) {
        this.log = LogFactory.getLog(logger);
        this.limit = limit;
        this.warnings = new LogLimit.Rule(1, period, log::warn);
        this.errors = new LogLimit.Rule(1, period, log::error);
    }

    /** Logs a failure of work that goes on. */
    public void warn(String topic, String line, @Nullable Throwable thrown) {
        limit.write(warnings, "{} more warnings about " + topic + " were left out",
                () -> write(log::warn, line, thrown));
    }

    /** Logs that work is given up. */
    public void error(String topic, String line, @Nullable Throwable thrown) {
        limit.write(errors, "{} more errors about " + topic + " were left out", () -> write(log::error, line, thrown));
    }

    private static void write(BiConsumer<String, @Nullable Throwable> level, String line, @Nullable Throwable thrown) {
        try {
            level.accept(line, thrown == null ? null : HiddenValues.loggable(thrown));
        } catch (RuntimeException | StackOverflowError _) { // printing an exception runs the application's code
            level.accept(line, null);
        }
    }
}
