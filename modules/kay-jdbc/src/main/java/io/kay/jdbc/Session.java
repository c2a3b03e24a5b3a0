package io.kay.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.storage.file.FileProblems;
import io.kay.jdbc.driver.WatchedConnection;

/**
 * One connection for one purpose, opened on demand and replaced after any failure. Threads take turns.
 *
 * <p>Gateways forget connections without a word, idle ones first. So an idle connection is checked regularly, which also
 * keeps it in use, and again before each {@link #call}. A check is an empty statement with a tenth of the usual time. If
 * it gets no answer while a new login does, the store's other sessions also wait only that long for their next answer.
 */
final class Session implements AutoCloseable {

    static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    private static final Duration KEEPALIVE_INTERVAL = Duration.ofSeconds(2);
    private static final int MOST_TIMEOUTS_PER_STATEMENT = 64;
    private static final String LOCK_TIMEOUT = "55P03";
    /** Connection, conflict, restart, too many clients, lock, read-only, idle; tables created by another pod. */
    private static final Pattern TRANSIENT =
            Pattern.compile("(08|40|57)...|53300|55P03|25006|25P03|23505|42P0[67]|42710");

    private final JdbcStoreSettings settings;
    private final Duration checkTime;
    private final Logins<Open> logins;
    private final AtomicLong forgottenConnections;
    private final ReentrantLock lock = new ReentrantLock(true);
    /** Volatile, both: whoever connects writes the first and reads the second, {@link #close} does the reverse. */
    private volatile @Nullable Open open;
    private volatile boolean closed;
    /** Guarded by the lock. */
    private boolean suspectsStandby;

    // Volatile: written under the lock, read without it.
    private volatile long turns;
    private volatile @Nullable SQLException loginFailure;
    /**
     * How many network timeouts a whole statement may take. The watcher doubles it whenever that was too few, as nobody
     * knows the size of an answer beforehand. Volatile; a lost update only changes the next wait.
     */
    private volatile int timeoutsPerStatement = 2;

    // Only for the watcher
    private long seenTurns;
    private Duration idle = Duration.ZERO;

    private record Open(Sql sql, WatchedConnection watched) {}

    /** Must be safe to repeat, and to take effect late: after a failure its outcome is unknown. */
    @FunctionalInterface
    interface Work<T> {
        T run(Sql sql) throws SQLException, IOException;
    }

    /** @param forgottenConnections counted by all sessions of the store */
    Session(Callable<Connection> source, JdbcStoreSettings settings, String purpose, SchemaChoice schema,
            AtomicLong forgottenConnections) {
        this.settings = settings;
        this.checkTime = Duration.ofSeconds(Math.max(1, settings.timeout().toSeconds() / 10));
        this.forgottenConnections = forgottenConnections;
        this.logins = new Logins<>(() -> {
            WatchedConnection watched = new WatchedConnection(source.call(), forgottenConnections::get);
            return new Open(Sql.open(watched.connection(), settings, purpose, schema), watched);
        }, this::release, Sql.silence(settings));
    }

    /** Makes one attempt, and spends no round trip on a check. */
    <T> T attempt(Work<T> work) throws SQLException, IOException {
        return attempt(work, false);
    }

    private <T> T attempt(Work<T> work, boolean check) throws SQLException, IOException {
        SQLException known = loginFailure;
        lock.lock();
        try {
            Sql connected = check ? checked(known) : connected(known);
            try {
                if (suspectsStandby) {
                    DatabaseProblems.requireStandby(connected);
                    suspectsStandby = false;
                }
                T result = work.run(connected);
                timeoutsPerStatement = 2;
                logins.served();
                return result;
            } catch (SQLException e) {
                suspectsStandby = DatabaseProblems.suggestsMissingStandby(e);
                if (LOCK_TIMEOUT.equals(e.getSQLState())) {
                    DatabaseProblems.requireStandby(connected); // such a blocker is no sign of a dead pod
                    connected.endBlockers();
                }
                throw e;
            }
        } catch (SQLException | RuntimeException | Error e) {
            disconnect();
            throw e;
        } finally {
            endTurn();
        }
    }

    private void endTurn() {
        long before = turns;
        turns = before + 1;
        lock.unlock();
    }

    /**
     * Repeats work for as long as the timeout, if its failure may pass. That time begins with the first failure, which
     * may itself have been a timeout.
     *
     * @param failure how the message of a failure begins
     * @throws SnapshotException if it does not succeed
     */
    <T> T call(String failure, Work<T> work) {
        return Interrupts.setAside(() -> {
            long begin = 0;
            int lockTimeouts = 0;
            for (int attempts = 1;; attempts++) {
                try {
                    return attempt(work, true);
                } catch (SQLException e) {
                    begin = attempts == 1 ? System.nanoTime() : begin;
                    boolean late = attempts > 1 && System.nanoTime() - begin > settings.timeout().toNanos();
                    // Its blockers have just been ended. One of them may be the connection that this call gave up.
                    boolean unblocked = LOCK_TIMEOUT.equals(e.getSQLState()) && ++lockTimeouts == 1;
                    if ((late && !unblocked) || closed || !isTransient(e)) {
                        throw DatabaseProblems.explain(failure, e);
                    }
                    LOG.debug("{}; it is tried again", failure, e);
                    LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
                } catch (IOException e) {
                    throw explain(failure, e);
                }
            }
        });
    }

    static SnapshotException explain(String failure, IOException cause) {
        return new SnapshotException(failure + ": " + FileProblems.of(cause)
                + ". Make room, or make the directory writable (kay.store.cache)", cause);
    }

    private static boolean isTransient(SQLException e) {
        return e.getSQLState() == null || TRANSIENT.matcher(e.getSQLState()).matches();
    }

    /** @param known the last failure of a login when the caller began to wait for its turn */
    private Sql connected(@Nullable SQLException known) throws SQLException {
        Open current = open;
        if (current == null) {
            current = logIn(known);
            open = current;
        }
        if (closed) {
            throw Logins.storeClosed();
        }
        return current.sql;
    }

    /** Those who have waited behind a failed login share its failure, or each would add a timeout for the next. */
    @SuppressWarnings("ReferenceEquality") // the very same failure
    private Open logIn(@Nullable SQLException known) throws SQLException {
        SQLException last = loginFailure;
        if (last != null && last != known) {
            throw last;
        }
        try {
            Open fresh = logins.next();
            loginFailure = null;
            return fresh;
        } catch (SQLException e) {
            loginFailure = e;
            throw e;
        }
    }

    private Sql checked(@Nullable SQLException known) throws SQLException {
        Open current = open;
        long begin = System.nanoTime();
        if (current == null) {
            return connected(known);
        }
        if (current.watched.connection().isValid((int) checkTime.toSeconds())) {
            logins.served();
            return connected(known);
        }
        boolean silent = System.nanoTime() - begin > checkTime.toNanos() / 2;
        current.sql.abort();
        disconnect();
        Sql fresh = connected(known);
        if (silent && !current.watched.isSuspect()) { // else the others know it already
            LOG.info("An idle connection to PostgreSQL gave no answer, and was replaced");
            forgottenConnections.incrementAndGet(); // a full fence; it pairs with the reads of all watchers
        }
        return fresh;
    }

    /** Ends a wait that lasts too long, and has an idle connection checked. One thread calls it after each tick. */
    void watch(Duration tick) {
        Open current = open;
        if (current != null) {
            endLongWait(current.watched, current.watched.waitedAfter(tick));
        }
        long present = turns;
        boolean unused = present > 0 && present == seenTurns && !lock.isLocked();
        seenTurns = present;
        idle = unused ? idle.plus(tick) : Duration.ZERO;
        if (idle.compareTo(KEEPALIVE_INTERVAL) >= 0) {
            idle = Duration.ZERO;
            Thread.ofVirtual().name("kay-store-keepalive").start(this::keepAlive);
        }
    }

    private void endLongWait(WatchedConnection watched, Duration waited) {
        int timeouts = timeoutsPerStatement;
        Duration forItsSize = watched.networkTimeout().minus(Sql.silence(settings));
        if (waited.compareTo(watched.networkTimeout().multipliedBy(timeouts)) > 0) {
            if (watched.end("A statement has not ended within " + waited.toSeconds() + " s")) {
                timeoutsPerStatement = Math.min(2 * timeouts, MOST_TIMEOUTS_PER_STATEMENT);
            }
        } else if (watched.isSuspect() && waited.compareTo(checkTime) >= 0
                && waited.minus(checkTime).compareTo(forItsSize) >= 0) {
            var _ = watched.end("The network has forgotten the connection");
        }
    }

    private void keepAlive() {
        if (lock.tryLock()) {
            try {
                var _ = checked(loginFailure);
            } catch (SQLException | RuntimeException e) {
                LOG.debug("An idle connection cannot be replaced yet", e);
                disconnect();
            } finally {
                endTurn();
            }
        }
    }

    private void disconnect() {
        Open current = open;
        open = null;
        if (current != null) {
            release(current);
        }
    }

    /** What is left to say on a connection that may be dead is not worth a whole timeout. */
    private void release(Open used) {
        try {
            used.watched.connection().setNetworkTimeout(Runnable::run, (int) checkTime.toMillis());
        } catch (SQLException e) {
            LOG.trace("The connection is closed already", e);
        }
        used.sql.close();
    }

    boolean isClosed() {
        return closed;
    }

    /** Work under way gets a moment to end, and then fails. */
    @Override
    public void close() {
        closed = true;
        logins.close();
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
        Open busy = open;
        if (busy != null) {
            busy.sql.abort();
        }
    }
}
