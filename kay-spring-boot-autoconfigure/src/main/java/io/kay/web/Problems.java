package io.kay.web;

import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.TypeMismatchException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.validation.BindingResult;
import org.springframework.validation.ObjectError;
import org.springframework.web.server.ServerWebInputException;

import io.kay.ActorSystemStoppedException;
import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.InboxFullException;
import io.kay.IncompleteException;
import io.kay.InspectionException;
import io.kay.InvalidIdException;
import io.kay.JournalException;
import io.kay.KayException;
import io.kay.KeyTakenException;
import io.kay.LimitExceededException;
import io.kay.MessageTooLargeException;
import io.kay.NoSuchInstanceException;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.SendInterruptedException;
import io.kay.SnapshotException;
import io.kay.UnknownMessageException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.reply.FailureSummary;
import io.kay.internal.reply.Throttled;
import io.kay.internal.row.redact.HiddenValues;
import io.kay.internal.storage.mode.ReadOnly;
import io.kay.query.InvalidQueryException;
import io.kay.scroll.InvalidPositionException;
import io.kay.subscription.SubscriptionLostException;

/**
 * Maps kay's exceptions to problem details for clients. Exception messages are not sent: they may name classes, code
 * locations and instructions for operators. Only the messages of a {@link RefusedException} and of what refuses
 * input are meant for the client.
 */
final class Problems {

    private static final String RETRY_AFTER_SECONDS = "1";
    /** Causes may form a cycle. */
    private static final int MAX_CAUSES = 16;

    private Problems() {}

    /** The problem for an exception of kay, also if a future has wrapped it; null for all other exceptions. */
    static @Nullable ProblemDetail of(Throwable thrown) {
        return switch (unwrapped(thrown)) {
            case IllegalStateException failed when FailureSummary.hasTooManyCalls(failed) -> tooManyCalls();
            case HandlerFailedException failed when !failed.mayTakeEffect() && FailureSummary.hasTooManyCalls(failed) ->
                tooManyCalls();
            case KayException ours -> withEffect(of(ours), ours.mayTakeEffect());
            case InvalidIdException refusal -> invalid(refusal);
            case InvalidQueryException refusal when refusal.position() > 0 -> invalid(refusal);
            case InvalidQueryException refusal -> // its text lists fields that the application may not want to show
                problem(HttpStatus.BAD_REQUEST, refusal.field() == null ? "The query is not valid."
                        : "The query is not valid for the field '" + refusal.field() + "'."
                                + (refusal.nearest() == null ? "" : " Did you mean '" + refusal.nearest() + "'?"));
            case InvalidPositionException refusal -> invalid(refusal);
            case LimitExceededException refusal -> invalid(refusal);
            case SubscriptionLostException lost -> of(lost);
            case IdempotencyKeyException refusal -> refusal.getBody();
            case BindingResult binding -> refusedAddress(binding);
            default -> null;
        };
    }

    /** Unless the subscription was refused, its first call may have run. */
    private static ProblemDetail of(SubscriptionLostException lost) {
        boolean refused = lost.reason() == SubscriptionLostException.Reason.TOO_MANY;
        return withEffect(problem(HttpStatus.SERVICE_UNAVAILABLE,
                refused ? "There are too many subscriptions at present. Try again later."
                        : "The subscription has ended. Subscribe again."),
                !refused);
    }

    private static ProblemDetail tooManyCalls() {
        return withEffect(problem(HttpStatus.UNPROCESSABLE_CONTENT, "The request needs more calls than one transaction"
                + " may make, and nothing was changed. Split it into smaller requests."), false);
    }

    /** The problem for the first id or key in a model attribute that was refused; null if none was. */
    private static @Nullable ProblemDetail refusedAddress(BindingResult binding) {
        for (ObjectError error : binding.getAllErrors()) {
            if (error.contains(TypeMismatchException.class)
                    && error.unwrap(TypeMismatchException.class).getRootCause() instanceof InvalidIdException refusal) {
                return invalid(refusal);
            }
        }
        return null;
    }

    /**
     * Logs a problem. A request that has broken off half-way gets a warning: if its message found no instance, no handler
     * has thrown, so nothing else in the log explains the status.
     */
    static void log(Logger log, ProblemDetail problem, Throwable thrown) {
        if (unwrapped(thrown) instanceof HandlerFailedException failed && failed.mayTakeEffect()) {
            log.warn("Answered with status {}. {}", problem.getStatus(), failed.getMessage());
        }
        log.debug("Answered with status {}", problem.getStatus(), loggable(thrown));
    }

    /** The exception, or null if its text quotes the request. */
    private static @Nullable Throwable loggable(Throwable thrown) {
        return thrown instanceof BindingResult ? null : HiddenValues.loggable(thrown);
    }

    private static ProblemDetail withEffect(ProblemDetail problem, boolean mayTakeEffect) {
        problem.setProperty("mayTakeEffect", mayTakeEffect);
        return problem;
    }

    private static Throwable unwrapped(Throwable thrown) {
        Throwable now = thrown;
        while ((now instanceof CompletionException || now instanceof ExecutionException) && now.getCause() != null) {
            now = now.getCause();
        }
        return now;
    }

    private static boolean isOfDatabase(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(SQLException.class::isInstance);
    }

    private static ProblemDetail of(KayException thrown) {
        return switch (thrown) {
            case NoSuchInstanceException missing -> problem(HttpStatus.NOT_FOUND,
                    "There is no such " + Objects.requireNonNullElse(missing.actorType(), "instance") + ".");
            case KeyTakenException _ -> problem(HttpStatus.CONFLICT, "There already is an instance with this key.");
            case RequestConflictException _ -> problem(HttpStatus.UNPROCESSABLE_CONTENT,
                    "The Idempotency-Key or request id was already used for another request, which keeps its outcome."
                            + " To retry that request, send it unchanged.");
            case RefusedException refusal when refusal.getCause() instanceof LimitExceededException exceeded ->
                invalid(exceeded);
            case RefusedException refusal when refusal.getCause() instanceof ReadOnly.OnCopy ->
                problem(HttpStatus.SERVICE_UNAVAILABLE, "This process shows a read-only copy, and takes no calls.");
            case RefusedException refusal -> RefusalProblems.of(refusal);
            case AskTimeoutException _ -> problem(HttpStatus.GATEWAY_TIMEOUT, "The answer did not arrive in time.");
            case InboxFullException full when full.mayTakeEffect() -> // clients repeat what got 429
                problem(HttpStatus.SERVICE_UNAVAILABLE, "Too many messages are pending. Only a part was accepted.");
            case InboxFullException late when late.getCause() instanceof Throttled.Unavailable ->
                problem(HttpStatus.SERVICE_UNAVAILABLE,
                        "Something that the request needs is unavailable at the moment. Try again later.");
            case InboxFullException _ ->
                problem(HttpStatus.TOO_MANY_REQUESTS, "Too many messages are pending. Try again later.");
            case MessageTooLargeException _ ->
                problem(HttpStatus.CONTENT_TOO_LARGE, "The request leads to a message that is too large.");
            case HandlerFailedException failed -> problem(HttpStatus.INTERNAL_SERVER_ERROR, failed.mayTakeEffect()
                    ? "The request has failed on the server. It may have taken effect, in whole or in part."
                    : "The request has failed on the server, and nothing was changed.");
            case PanickedException _ -> problem(HttpStatus.SERVICE_UNAVAILABLE,
                    "This part of the application is paused after an error until an operator resolves it.");
            case IncompleteException _ ->
                problem(HttpStatus.SERVICE_UNAVAILABLE, "A part of the answer is unavailable at the moment.");
            case ActorSystemStoppedException _ ->
                problem(HttpStatus.SERVICE_UNAVAILABLE, "The application is shutting down.");
            case SnapshotException _,JournalException _ ->
                problem(HttpStatus.SERVICE_UNAVAILABLE, "The application cannot save its state at the moment."
                        + (isOfDatabase(thrown) ? " Its database is unavailable." : ""));
            case SendInterruptedException _ -> problem(HttpStatus.SERVICE_UNAVAILABLE, "The request was interrupted.");
            case InspectionException _ ->
                problem(HttpStatus.SERVICE_UNAVAILABLE, "Inspection is unavailable at the moment.");
            case DomainLostException _ -> problem(HttpStatus.SERVICE_UNAVAILABLE,
                    "The machine that was asked has failed. The request may have been handled.");
            case UnknownMessageException _ -> problem(HttpStatus.SERVICE_UNAVAILABLE,
                    "Another machine runs another version of the application.");
        };
    }

    /** The problem for refused input; the exception says why in words for the client. */
    static ProblemDetail invalid(IllegalArgumentException refusal) {
        return problem(HttpStatus.BAD_REQUEST, refusal.getMessage());
    }

    private static ProblemDetail problem(HttpStatus status, @Nullable String detail) {
        return ProblemDetail.forStatusAndDetail(status, detail);
    }

    /** The response headers of a problem. */
    static HttpHeaders headers(ProblemDetail problem) {
        HttpHeaders headers = new HttpHeaders();
        if (problem.getStatus() == HttpStatus.TOO_MANY_REQUESTS.value()) {
            headers.set(HttpHeaders.RETRY_AFTER, RETRY_AFTER_SECONDS);
        }
        return headers;
    }

    /** Whether an exception means that a request could not be read. */
    static boolean isUnreadableInput(Throwable thrown) {
        return thrown instanceof TypeMismatchException || thrown instanceof HttpMessageNotReadableException
                || thrown instanceof ServerWebInputException;
    }
}
