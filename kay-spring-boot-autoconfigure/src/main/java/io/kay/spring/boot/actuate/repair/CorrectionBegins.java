package io.kay.spring.boot.actuate.repair;

/**
 * The application event before the first call of a correction. If a listener throws, nobody is called.
 *
 * @param user empty for an anonymous one
 */
public record CorrectionBegins(String requestId, String user, String reason) {

    /** What precedes the name of a correction in its request id. */
    public static final String PREFIX = "correction:";
}
