package io.kay.imports;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.InboxFullException;
import io.kay.commits.CommitException;
import io.kay.internal.lifecycle.Pauses;
import io.kay.spring.boot.actuate.endpoint.KayEndpointException;

/** Decides whether a step of a correction is tried again. With the default timeouts, it outlasts a failover. */
final class Retries {

    private static final int ATTEMPTS = 6;
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofMillis(500), Duration.ofSeconds(8));

    private Retries() {}

    /** Runs a step that changes nothing, until it succeeds or no attempt is left. */
    static <T> T get(Supplier<T> step) {
        for (int attempt = 1;; attempt++) {
            try {
                return step.get();
            } catch (RuntimeException e) {
                if (!isTransient(e) || !pauseAfter(attempt)) {
                    throw e;
                }
            }
        }
    }

    static boolean isTransient(@Nullable Throwable failure) {
        return switch (failure) {
            case CompletionException wrapper -> isTransient(wrapper.getCause());
            case AskTimeoutException _,DomainLostException _,InboxFullException _,CommitException _ -> true;
            case KayEndpointException failed -> failed.reason() == KayEndpointException.Reason.UNAVAILABLE;
            case null, default -> false;
        };
    }

    /** Waits for the next attempt, or returns false if there is none. */
    static boolean pauseAfter(int attempts) {
        if (attempts >= ATTEMPTS) {
            return false;
        }
        try {
            Thread.sleep(PAUSES.after(attempts));
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
