package io.kay.turn;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.Panic;
import io.kay.guard.Text;
import io.kay.lifecycle.TimeSource;
import io.kay.message.MessageType;
import io.kay.route.RegisteredType;

/**
 * Reports handlers of one partition that threw at a message of a guest. That is no panic, or any guest could stop the
 * system: the state is set back, and the message is skipped. Owner only.
 */
final class GuestFailures {

    private static final Logger LOG = LoggerFactory.getLogger(Panic.class);

    private final RegisteredType<?> type;
    private final ReportLimit limit;

    GuestFailures(RegisteredType<?> type, TimeSource time) {
        this.type = type;
        this.limit = new ReportLimit(time);
    }

    /** Whether a message can cause this, as opposed to a lack of memory or a broken JVM. */
    static boolean isGuestsFault(Throwable thrown) {
        return !(thrown instanceof VirtualMachineError) || thrown instanceof StackOverflowError;
    }

    /** A handler threw. At most one report a second is logged. */
    void failed(Throwable thrown, long instance, MessageType message) {
        limit.report(others -> LOG.error(
                "{} {} threw on {} of a page of a browser; the message is skipped, and {} others since the last report",
                type.name(), new Id<>(instance), message.codec().type().getName(), others, Text.loggable(thrown)));
    }
}
