package io.kay.spring.boot.actuate.repair;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Refuses a request to an endpoint, in the form of the endpoint {@code kay}. */
public final class Problem extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final int QUOTED_CHARS = 100;

    public record Body(int status, String title, String detail) implements OperationResponseBody {}

    private final int status;
    private final String title;

    private Problem(int status, String title, String detail) {
        super(detail, null, false, false);
        this.status = status;
        this.title = title;
    }

    public static Problem badRequest(String detail) {
        return new Problem(400, "Bad Request", detail);
    }

    public static Problem forbidden(String detail) {
        return new Problem(403, "Forbidden", detail);
    }

    public static Problem notFound(String detail) {
        return new Problem(404, "Not Found", detail);
    }

    public static Problem conflict(String detail) {
        return new Problem(409, "Conflict", detail);
    }

    public static Problem unavailable(String detail) {
        return new Problem(503, "Service Unavailable", detail);
    }

    /** A caller's text for an answer or the log: short, in one line, and without a quote that would seem to end it. */
    public static String quote(String text) {
        String shown = text.length() > QUOTED_CHARS ? text.substring(0, QUOTED_CHARS) + "…" : text;
        return '"' + shown.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}\"]", "?") + '"';
    }

    public WebEndpointResponse<OperationResponseBody> response() {
        return new WebEndpointResponse<>(new Body(status, title, String.valueOf(getMessage())), status);
    }
}
