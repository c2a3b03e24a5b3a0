package io.kay.turn;

import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.LimitExceededException;
import io.kay.annotation.RequestId;
import io.kay.guard.UserCode;
import io.kay.lifecycle.TimeSource;
import io.kay.message.MessageType;
import io.kay.state.RequestTable;

/**
 * What becomes of a request that cannot be remembered, as its id is empty or its table is full. A full table refuses
 * one that was asked. One that was sent is never dropped: its sender cannot be told. Owner only.
 */
final class RequestLimits {

    private static final Logger LOG = LoggerFactory.getLogger(RequestId.class);

    private static final int WARNING_BYTES = RequestTable.MAX_BYTES / 4;
    private static final long WARNING_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int MIB = 20;
    private static final String REMEDY = "lower keep in @RequestId, or spread the requests over more instances";

    private final TurnState turn;
    private final TimeSource time;
    private boolean warnedOfEmptyId;
    private long nextWarning;
    /** The size of the table in the last warning. One that has doubled since does not wait for the pause to end. */
    private int warnedBytes;

    /** Under the policy undo, a message that meets a full table. A retry within a minute would find it full again. */
    static final class TableFull extends IllegalStateException {

        private static final long serialVersionUID = 1L;

        TableFull(String message) {
            super(message);
        }
    }

    RequestLimits(TurnState turn, TimeSource time) {
        this.turn = turn;
        this.time = time;
        this.nextWarning = time.nanoTime();
    }

    static String idPath(MessageType type) {
        return type.codec().type().getSimpleName() + "." + type.codec().requestIdName();
    }

    /** An empty text is no id. That may be meant, but more often a client has left it out. */
    void warnOfEmptyId(MessageType type) {
        if (!warnedOfEmptyId && type.codec().requestIdName() != null) {
            warnedOfEmptyId = true;
            UserCode.log(() -> LOG.warn("{} got a message whose request id {} is empty, so a retry takes effect again."
                    + " Give each request an id of its own. Not logged again for this partition", turn.type().name(),
                    idPath(type)));
        }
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
            throw new TableFull(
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

    private void warn(int row, int bytes) {
        long now = time.nanoTime();
        if (now - nextWarning >= 0 || bytes / 2 >= warnedBytes) {
            nextWarning = now + WARNING_PAUSE_NANOS;
            warnedBytes = bytes;
            UserCode.log(() -> LOG.warn(
                    "{} {} remembers {} MiB of requests. At {} MiB it refuses new questions, and at {}"
                            + " MiB a new message is {}; {}",
                    turn.type().name(), new Id<>(turn.store().id(row)),
                    bytes >> MIB, RequestTable.MAX_BYTES >> MIB, RequestTable.MAX_BYTES_OF_SENT >> MIB,
                    turn.undoes() ? "a failure" : "a panic", REMEDY));
        }
    }
}
