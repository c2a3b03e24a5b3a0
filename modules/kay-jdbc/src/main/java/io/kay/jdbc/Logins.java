package io.kay.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

import io.kay.SnapshotException;
import io.kay.internal.lifecycle.Pauses;

/**
 * Makes the connections of one session, each on a virtual thread of its own. That bounds the wait whatever the data
 * source does, and no data source finds a transaction of the caller there. A login that was given up may still serve
 * the next caller. After as long again it is interrupted, which closes the socket of a virtual thread.
 *
 * <p>One thread at a time asks; any closes.
 */
final class Logins<T> implements AutoCloseable {

    /** While no connection is of use, logins become rarer, down to two a second. */
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofMillis(100), Duration.ofMillis(400));
    private static final String NO_CONNECTION = "08001";

    private final Callable<T> login;
    private final Consumer<T> discard;
    private final Duration limit;
    /** Volatile, both: whoever asks writes the first and reads the second, {@link #close} does the reverse. */
    private volatile CompletableFuture<T> wanted = new CompletableFuture<>();
    private volatile boolean closed;
    private long pauseNanos;

    Logins(Callable<T> login, Consumer<T> discard, Duration limit) {
        this.login = login;
        this.discard = discard;
        this.limit = limit;
    }

    T next() throws SQLException {
        CompletableFuture<T> opened = new CompletableFuture<>();
        wanted = opened;
        if (closed) {
            throw storeClosed();
        }
        Duration pause = Duration.ofNanos(pauseNanos);
        pauseNanos = PAUSES.next(pauseNanos);
        Thread thread = Thread.ofVirtual()
                .name("kay-store-connect")
                .inheritInheritableThreadLocals(false)
                .start(() -> logIn(pause, opened));
        try {
            return opened.orTimeout(limit.plus(pause).toMillis(), TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case SQLException failure -> throw failure;
                case SnapshotException refusal -> throw refusal;
                case TimeoutException _ -> throw new SQLException(
                        "The login got no answer within " + limit.toSeconds() + " s", NO_CONNECTION);
                case null, default -> throw new SQLException("No connection was made: " + e.getCause(), e);
            }
        } finally {
            if (thread.isAlive()) {
                CompletableFuture.delayedExecutor(closed ? 0 : limit.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(thread::interrupt);
            }
        }
    }

    /** The last connection was of use, so the next is made without a pause. */
    void served() {
        pauseNanos = 0;
    }

    private void logIn(Duration pause, CompletableFuture<T> opened) {
        try {
            Thread.sleep(pause);
            T fresh = login.call();
            if (!wanted.complete(fresh)) {
                discard.accept(fresh);
            }
        } catch (Exception | Error e) {
            opened.completeExceptionally(e);
        }
    }

    static SQLException storeClosed() {
        return new SQLException("The store is closed");
    }

    /** Whoever waits for a login fails at once. */
    @Override
    public void close() {
        closed = true;
        wanted.completeExceptionally(storeClosed());
    }
}
