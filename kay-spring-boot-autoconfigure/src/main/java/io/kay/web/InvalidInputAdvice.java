package io.kay.web;

import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.server.ContentTooLargeException;

import io.kay.InvalidIdException;
import io.kay.api.Internal;
import io.kay.jackson.InvalidMessageException;

/**
 * Reports why an address in a request, its body, or a message in that was refused, in MVC and WebFlux. Without it, the
 * response gives no reason.
 */
@ControllerAdvice
@Internal
public final class InvalidInputAdvice implements Ordered {

    private final int order;

    /**
     * Creates an advice.
     *
     * @param order its order among the advices that may handle the exceptions of unreadable requests
     */
    public InvalidInputAdvice(int order) {
        this.order = order;
    }

    @Override
    public int getOrder() {
        return order;
    }

    /**
     * Handles a refused id.
     *
     * @param thrown the exception, which has the refusal among its causes
     * @throws Exception {@code thrown}, if it is neither unreadable input nor a problem of kay; others handle it
     */
    @ExceptionHandler(InvalidIdException.class)
    ResponseEntity<ProblemDetail> handle(Exception thrown, InvalidIdException refusal) throws Exception {
        if (!Problems.isUnreadableInput(thrown) && Problems.of(thrown) == null) {
            throw thrown;
        }
        return ResponseEntity.of(Problems.invalid(refusal)).build();
    }

    /** Handles a body beyond the limit in MVC, whatever the reader has wrapped the exception in. */
    @ExceptionHandler
    ResponseEntity<ProblemDetail> handle(BodyTooLargeException refusal) {
        return ResponseEntity.of(refusal.getBody()).build();
    }

    /** Handles an unusable {@code Idempotency-Key}. */
    @ExceptionHandler
    ResponseEntity<ProblemDetail> handle(IdempotencyKeyException refusal) {
        return ResponseEntity.of(refusal.getBody()).build();
    }

    /**
     * Handles a body beyond the limit of WebFlux.
     *
     * @param thrown the exception, which has the refusal among its causes
     * @throws Exception {@code thrown}, if it is not about the body of this request; others handle it
     */
    @ExceptionHandler(DataBufferLimitException.class)
    ResponseEntity<ProblemDetail> handle(Exception thrown, HttpMethod method) throws Exception {
        // Functional endpoints throw it bare. A WebClient wraps its own in a WebClientResponseException.
        boolean bare = thrown instanceof DataBufferLimitException && !method.equals(HttpMethod.GET);
        if (!bare && !(thrown instanceof ContentTooLargeException)) {
            throw thrown;
        }
        return ResponseEntity.of(ProblemDetail.forStatusAndDetail(HttpStatus.CONTENT_TOO_LARGE,
                "The body is too large: it exceeds spring.http.codecs.max-in-memory-size.")).build();
    }

    /**
     * Handles a refused message.
     *
     * @param thrown the exception, which has the refusal among its causes
     * @throws Exception {@code thrown}, if it is no unreadable input; others handle it
     */
    @ExceptionHandler(InvalidMessageException.class)
    ResponseEntity<ProblemDetail> handle(Exception thrown, InvalidMessageException refusal) throws Exception {
        if (!Problems.isUnreadableInput(thrown)) {
            throw thrown;
        }
        return ResponseEntity.of(Problems.invalid(refusal)).build();
    }
}
