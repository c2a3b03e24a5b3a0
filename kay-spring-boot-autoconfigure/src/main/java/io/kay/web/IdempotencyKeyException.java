package io.kay.web;

import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** The {@link IdempotencyHeader} or the id in a body is unusable. Spring knows the status even without kay's problem details. */
final class IdempotencyKeyException extends ResponseStatusException {

    private static final long serialVersionUID = 1L;

    IdempotencyKeyException(String fault) {
        this("The header " + IdempotencyHeader.NAME, fault);
    }

    IdempotencyKeyException(String subject, String fault) {
        super(HttpStatus.BAD_REQUEST, subject + " " + fault + ".");
    }
}
