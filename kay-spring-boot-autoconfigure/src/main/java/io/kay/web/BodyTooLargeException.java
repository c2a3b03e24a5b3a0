package io.kay.web;

import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** The body of a request exceeds the {@link BodyLimit}. Spring knows its status even without kay's problem details. */
final class BodyTooLargeException extends ResponseStatusException {

    private static final long serialVersionUID = 1L;

    BodyTooLargeException(long limit) {
        super(HttpStatus.CONTENT_TOO_LARGE, "The body is too large: kay.max-body-size allows " + limit + " bytes.");
    }
}
