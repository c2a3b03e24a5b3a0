package io.kay.runs.actuate;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;

import io.kay.runs.Run;
import io.kay.runs.RunFailedException;
import io.kay.runs.RunStatus;
import io.kay.spring.boot.actuate.repair.Audit;
import io.kay.spring.boot.actuate.repair.Problem;

/** Pauses, steps and resumes a run for an operator, and leaves a line of the log and an audit event for each attempt. */
final class RunActions {

    private static final Log logger = LogFactory.getLog(Run.class);

    private final Audit audit;
    private final Duration timeout;

    RunActions(ApplicationEventPublisher audit, Duration timeout) {
        this.audit = new Audit(audit, "KAY_RUN");
        this.timeout = timeout;
    }

    /** Returns the status after the action, or throws a {@link Problem}. */
    RunStatus apply(String action, Run run, String user) {
        Runnable call = switch (action) {
            case "pause" -> run::pause;
            case "step" -> run::step;
            case "resume" -> run::resume;
            default -> throw Problem
                    .badRequest("There is no action " + Problem.quote(action) + "; use pause, step or resume");
        };
        try {
            // A tick may take minutes, or wait for a lost machine, so the request does not wait for it without an end.
            CompletableFuture.runAsync(call, Thread::startVirtualThread)
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            record(action, run, user, "done");
            return run.status();
        } catch (CompletionException e) {
            boolean late = e.getCause() instanceof TimeoutException;
            record(action, run, user, late ? "unknown" : "failed");
            throw late ? Problem.unavailable("The " + action + " has not ended yet, and may still take effect.")
                    : refusal(run, e);
        }
    }

    /** The reason of a failed run may quote values, so only the route that masks them tells it. */
    private static Problem refusal(Run run, CompletionException failure) {
        Throwable cause = failure.getCause();
        return Problem.conflict(cause == null || cause instanceof RunFailedException
                || run.status().state() == RunStatus.State.FAILED ? "The run has failed, and its status says why."
                        : String.valueOf(cause.getMessage()));
    }

    private void record(String action, Run run, String user, String outcome) {
        String name = run.status().name();
        logger.info(
                action + " by " + Audit.shown(user) + " for the run " + Problem.quote(name) + "; outcome " + outcome);
        audit.publish(user, Map.<String, @Nullable Object>of("action", action, "run", name, "outcome", outcome));
    }
}
