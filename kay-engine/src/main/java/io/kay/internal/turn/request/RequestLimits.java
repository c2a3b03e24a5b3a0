package io.kay.internal.turn.request;

import java.time.Duration;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.LimitExceededException;
import io.kay.annotation.RequestId;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.message.MessageType;
import io.kay.internal.row.RequestTable;
import io.kay.internal.turn.FullRequestTableException;
import io.kay.internal.turn.TurnState;

/**
 * What becomes of a request that cannot be remembered, as its table is full. A full table refuses
 * one that was asked. One that was sent is never dropped: its sender cannot be told. Owner only.
 */
public final class RequestLimits {

    private static final Logger LOG = LoggerFactory.getLogger(RequestId.class);
    private static final LogLimit.Rule CROWDED = new LogLimit.Rule(1, Duration.ofMinutes(10), LOG::warn);

    private static final int WARNING_BYTES = RequestTable.MAX_BYTES / 4;
    private static final int MIB = 20;
    private static final String REMEDY = "lower keep in @RequestId, or spread the requests over more instances";

    private final TurnState turn;
    private final LogLimit logLimit;
    private int warnedBytes;

    RequestLimits(TurnState turn, LogLimit logLimit) {
        this.turn = turn;
        this.logLimit = logLimit;
    }

    static String idPath(MessageType type) {
        return type.codec().type().getSimpleName() + "." + type.codec().requestIdName();
    }

    /**
     * Lets a new request in.
     *
     * @param bytes what its instance remembers so far
     * @throws LimitExceededException to refuse a question that was asked
     * @throws IllegalStateException to keep a message that was sent: by a panic, or parked
     */
    void requireRoom(int row, MessageType type, int bytes, boolean asked) {
        if (bytes <= WARNING_BYTES) {
            return;
        }
        warn(row, bytes);
        if (asked && bytes > RequestTable.MAX_BYTES) {
            throw new LimitExceededException(full(type, RequestTable.MAX_BYTES) + "; try again later with the same id, "
                    + REMEDY);
        }
        if (bytes > RequestTable.MAX_BYTES_OF_SENT && turn.undoes()) {
            throw new FullRequestTableException(
                    full(type, RequestTable.MAX_BYTES_OF_SENT) + ". This message is not handled yet; retry it"
                            + " when older requests have expired. To prevent this, " + REMEDY);
        }
        if (bytes > RequestTable.MAX_BYTES_OF_SENT) {
            throw new IllegalStateException(full(type, RequestTable.MAX_BYTES_OF_SENT) + ". This message is not handled"
                    + " yet; resume with RETRY_MESSAGE when older requests have expired. To prevent this, " + REMEDY);
        }
    }

    private String full(MessageType type, int bytes) {
        return idPath(type) + ": this " + turn.type().name() + " remembers " + (bytes >> MIB)
                + " MiB of requests and takes no more";
    }

    /** The summary names the table's size, so one that has doubled is a new kind of line and is logged at once. */
    private void warn(int row, int bytes) {
        warnedBytes = bytes / 2 >= warnedBytes ? bytes : warnedBytes;
        logLimit.write(CROWDED,
                "{} more requests have reached a " + turn.type().name() + " with a large table, since one had "
                        + (warnedBytes >> MIB) + " MiB",
                () -> LOG.warn(
                        "{} {} remembers {} MiB of requests. At {} MiB it refuses new questions, and at {}"
                                + " MiB a new message is {}; {}",
                        turn.type().name(), new Id<>(turn.store().id(row)),
                        bytes >> MIB, RequestTable.MAX_BYTES >> MIB, RequestTable.MAX_BYTES_OF_SENT >> MIB,
                        turn.undoes() ? "a failure" : "a panic", REMEDY));
    }
}
