package io.kay.spring.boot.actuate.endpoint;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import io.kay.query.InvalidQueryException;

/**
 * The reason why a request to {@link KayEndpointWebExtension} was not answered.
 *
 * @param status the HTTP status: 400, 403, 404 or 503
 * @param title the status in words
 * @param detail what is wrong and how to fix it
 * @param position of the mistake in a query, counted from 1
 * @param field the one that a mistake in a query concerns
 */
record ProblemDescriptor(int status, String title, String detail, @Nullable Integer position,
        @Nullable String field) implements OperationResponseBody {

    private static final int STATUS_FORBIDDEN = 403;

    ProblemDescriptor(int status, String title, String detail) {
        this(status, title, detail, null, null);
    }

    /** What another machine has thrown. */
    RuntimeException toException() {
        return switch (status) {
            case WebEndpointResponse.STATUS_BAD_REQUEST -> new IllegalArgumentException(detail);
            case STATUS_FORBIDDEN -> KayEndpointException.forbidden(detail);
            case WebEndpointResponse.STATUS_NOT_FOUND -> KayEndpointException.notFound(detail);
            default -> KayEndpointException.unavailable(detail);
        };
    }

    static ProblemDescriptor of(IllegalArgumentException wrong) {
        if (wrong instanceof InvalidQueryException query) {
            return new ProblemDescriptor(WebEndpointResponse.STATUS_BAD_REQUEST, "Bad Request",
                    String.valueOf(query.getMessage()), query.position() == 0 ? null : query.position(), query.field());
        }
        return new ProblemDescriptor(WebEndpointResponse.STATUS_BAD_REQUEST, "Bad Request",
                String.valueOf(wrong.getMessage()));
    }

    static ProblemDescriptor of(KayEndpointException failure) {
        String detail = String.valueOf(failure.getMessage());
        return switch (failure.reason()) {
            case FORBIDDEN -> new ProblemDescriptor(STATUS_FORBIDDEN, "Forbidden", detail);
            case NOT_FOUND -> new ProblemDescriptor(WebEndpointResponse.STATUS_NOT_FOUND, "Not Found", detail);
            case UNAVAILABLE -> new ProblemDescriptor(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
                    "Service Unavailable", detail);
        };
    }
}
