package io.kay.jdbc;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;
import io.kay.file.FileProblems;
import io.kay.guard.Interrupts;

/** One connection for one purpose, opened on demand and replaced after any failure. Threads take turns. */
final class Session implements AutoCloseable {

    static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    private static final String LOCK_TIMEOUT = "55P03";
    /** Connection, conflict, restart, too many clients, lock, read-only, idle; tables created by another pod. */
    private static final Pattern TRANSIENT =
            Pattern.compile("(08|40|57)...|53300|55P03|25006|25P03|23505|42P0[67]|42710");

    private final DataSource source;
    private final JdbcStoreSettings settings;
    private final String purpose;
    private final ReentrantLock lock = new ReentrantLock(true);
    /** Volatile, both: whoever connects writes the first and reads the second, {@link #close} does the reverse. */
    private volatile @Nullable Sql sql;
    private volatile boolean closed;

    /** Must be safe to repeat, and to take effect late: after a failure its outcome is unknown. */
    @FunctionalInterface
    interface Work<T> {
        T run(Sql sql) throws SQLException, IOException;
    }

    /** The purpose becomes part of the connection's {@code application_name}. */
    Session(DataSource source, JdbcStoreSettings settings, String purpose) {
        this.source = source;
        this.settings = settings;
        this.purpose = purpose;
    }

    /** Makes one attempt. */
    <T> T attempt(Work<T> work) throws SQLException, IOException {
        lock.lock();
        try {
            Sql connected = connected();
            try {
                return work.run(connected);
            } catch (SQLException e) {
                if (LOCK_TIMEOUT.equals(e.getSQLState())) {
                    connected.endBlockers();
                }
                throw e;
            }
        } catch (SQLException | RuntimeException | Error e) {
            disconnect();
            throw e;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Repeats work for as long as the timeout, if its failure may pass.
     *
     * @param failure how the message of a failure begins
     * @throws SnapshotException if it does not succeed
     */
    <T> T call(String failure, Work<T> work) {
        return Interrupts.setAside(() -> {
            long begin = System.nanoTime();
            for (int attempts = 1;; attempts++) {
                try {
                    return attempt(work);
                } catch (SQLException e) {
                    boolean late = attempts > 1 && System.nanoTime() - begin > settings.timeout().toNanos();
                    if (late || closed || !isTransient(e)) {
                        throw explain(failure, e);
                    }
                    LOG.debug("{}; it is tried again", failure, e);
                    LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
                } catch (IOException e) {
                    throw new SnapshotException(failure + ": " + FileProblems.of(e)
                            + ". Make room, or make the directory writable (kay.store.cache)", e);
                }
            }
        });
    }

    private static boolean isTransient(SQLException e) {
        return e.getSQLState() == null || TRANSIENT.matcher(e.getSQLState()).matches();
    }

    /** Only the first line, as the server's details may show the contents of a row. */
    static SnapshotException explain(String failure, Throwable cause) {
        String reason = cause instanceof SQLException || cause instanceof SnapshotException
                ? String.valueOf(cause.getMessage())
                : cause.toString();
        return new SnapshotException(failure + ": " + reason.split("\\.?(\\R|$)", 2)[0]
                + ". Check the database and the way to it", cause);
    }

    private Sql connected() throws SQLException {
        Sql current = sql;
        if (current == null && !closed) {
            current = connect();
            sql = current;
        }
        if (current == null || closed) {
            throw new SQLException("The store is closed");
        }
        return current;
    }

    /** On another thread: that bounds the wait, and no data source finds a transaction of the caller there. */
    private Sql connect() throws SQLException {
        CompletableFuture<Sql> opened = new CompletableFuture<>();
        Thread.ofVirtual().name("kay-store-connect").inheritInheritableThreadLocals(false).start(() -> {
            try {
                Sql fresh = Sql.open(source.getConnection(), settings, purpose);
                if (!opened.complete(fresh)) {
                    fresh.close();
                }
            } catch (SQLException | RuntimeException | Error e) {
                opened.completeExceptionally(e);
            }
        });
        try {
            return opened.orTimeout(Sql.silence(settings).toMillis(), TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case SQLException failure -> throw failure;
                case SnapshotException refusal -> throw refusal;
                case null, default -> throw new SQLException("No connection was made: " + e.getCause(), e);
            }
        }
    }

    private void disconnect() {
        Sql current = sql;
        sql = null;
        if (current != null) {
            current.close();
        }
    }

    /** Work under way gets a moment to end, and then fails. */
    @Override
    public void close() {
        closed = true;
        try {
            if (lock.tryLock() || lock.tryLock(1, TimeUnit.SECONDS)) {
                try {
                    disconnect();
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Sql busy = sql;
        if (busy != null) {
            busy.abort();
        }
    }
}
