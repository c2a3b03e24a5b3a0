package io.kay.spring.boot.actuate.repair;

import java.util.List;

/**
 * The application event before the first call of a correction. If a listener throws, nobody is called.
 *
 * @param user empty for an anonymous one
 * @param type the name of the actor type
 * @param message the simple name of the class of the message that each recipient gets
 * @param recipients each is an {@code Id} or a {@code KeyAddress}
 */
public record CorrectionBegins(String requestId, String user, String reason, String type, String message,
        List<?> recipients) {

    /** What precedes the name of a correction in its request id. */
    public static final String PREFIX = "correction:";

    /** One whose recipients are not known yet. */
    public CorrectionBegins(String requestId, String user, String reason) {
        this(requestId, user, reason, "", "", List.of());
    }

    /** The same correction with its recipients. */
    public CorrectionBegins calling(String type, String message, List<?> recipients) {
        return new CorrectionBegins(requestId, user, reason, type, message, recipients);
    }

    /** Without the keys, which may be private and many. */
    @Override
    public String toString() {
        return requestId;
    }
}
