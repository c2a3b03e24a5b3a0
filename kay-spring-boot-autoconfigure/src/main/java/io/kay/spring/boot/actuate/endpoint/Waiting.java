package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.kay.ActorSystemStoppedException;
import io.kay.InspectionException;
import io.kay.JournalException;
import io.kay.NoSuchInstanceException;
import io.kay.internal.guard.Durations;

/** Waits on the caller's thread for a limited time, and reports failures as {@link KayEndpointException}s. */
record Waiting(Duration timeout) {

    /** Keeps the interrupt for the thread's owner. */
    static KayEndpointException interrupted() {
        Thread.currentThread().interrupt();
        return KayEndpointException.unavailable("The request was interrupted");
    }

    <T> T await(CompletableFuture<T> future) {
        return await(future, timeout);
    }

    /**
     * Waits for a result.
     *
     * @throws IllegalArgumentException if the future failed with one
     */
    <T> T await(CompletableFuture<T> future, Duration patience) {
        try {
            return future.get(Durations.nanos(patience), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            future.cancel(false);
            throw KayEndpointException.unavailable("The worker did not answer within " + Durations.millis(patience)
                    + " ms, the limit of management.endpoint.kay.timeout or of the parameter seconds. "
                    + Objects.requireNonNullElse(e.getMessage(), "A handler may be stuck"));
        } catch (IllegalStateException e) { // before the start
            throw KayEndpointException.unavailable(String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            future.cancel(false);
            throw interrupted();
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case IllegalArgumentException wrong -> new IllegalArgumentException(wrong.getMessage(), wrong);
                case NoSuchInstanceException _ -> KayEndpointException.dead();
                case InspectionException busy -> KayEndpointException.unavailable(String.valueOf(busy.getMessage()));
                case JournalException away -> KayEndpointException.unavailable(String.valueOf(away.getMessage()));
                case ActorSystemStoppedException _ -> KayEndpointException.unavailable("The actor system is stopped");
                case null, default -> new IllegalStateException(e.getCause());
            };
        }
    }
}
