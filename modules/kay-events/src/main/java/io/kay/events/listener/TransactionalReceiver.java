package io.kay.events.listener;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;

import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.kay.events.KayListener;
import io.kay.events.intake.WakeAfterCommit;
import io.kay.events.lane.Batch;
import io.kay.events.lane.Lane;
import io.kay.events.lane.Lanes;
import io.kay.events.lane.Position;
import io.kay.events.runtime.Reasons;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.row.redact.HiddenValues;

/**
 * A {@code @Transactional} listener. Each step is one transaction, which locks the lane's row, calls the listener with the
 * events behind the row's position, and advances the row. So it does not matter who delivers a batch, or how often, or
 * whether the answer to a commit arrives.
 *
 * <p>The row names the last event by its number and by its random id, as numbers are used again after a restore. Any
 * other position stops the lane.
 */
final class TransactionalReceiver implements Receiver {

    /** Another transaction has added the lane's row first. */
    private static final class Overtaken extends Exception {

        private static final long serialVersionUID = 1L;

        Overtaken(DuplicateKeyException cause) {
            super(cause);
        }
    }

    private static final Duration AFTER_DEADLOCK = Duration.ofMinutes(5);

    private final Listener listener;
    private final ListenerTransaction transaction;
    private final PositionTable table;
    private final Semaphore connections;
    /** Until this {@link System#nanoTime}, the lanes take turns. */
    private volatile long turnsEnd = System.nanoTime();

    private TransactionalReceiver(Listener listener, ListenerTransaction transaction, PositionTable table,
            int connections) {
        this.listener = listener;
        this.transaction = transaction;
        this.table = table;
        this.connections = new Semaphore(connections, true);
    }

    /** One for each listener, by name. None touches its database before its first event. */
    static Map<String, Receiver> of(List<Listener> listeners, ConfigurableListableBeanFactory beans, String system,
            Duration idleTimeout) {
        Map<Listener, ListenerTransaction> transactions = new LinkedHashMap<>();
        listeners.forEach(listener -> transactions.put(listener, ListenerTransaction.of(listener, beans)));
        Map<DataSource, List<Map.Entry<Listener, ListenerTransaction>>> byPool =
                transactions.entrySet().stream().collect(Collectors.groupingBy(entry -> entry.getValue().dataSource()));
        Map<String, Receiver> receivers = new HashMap<>();
        byPool.forEach((pool, sharing) -> {
            int share = ConnectionShare.of(pool, sharing.size());
            for (Map.Entry<Listener, ListenerTransaction> entry : sharing) {
                String name = entry.getKey().name();
                var table = new PositionTable(entry.getValue(), system, name, idleTimeout);
                receivers.put(name, new TransactionalReceiver(entry.getKey(), entry.getValue(), table, share));
            }
        });
        return receivers;
    }

    @Override
    public boolean records() {
        return true;
    }

    @Override
    public int stepSize() {
        return Lane.BATCH;
    }

    @Override
    public int step(Batch batch, int from, int to, BooleanSupplier enough) throws Exception {
        if (!connections.tryAcquire(5, TimeUnit.SECONDS)) {
            return from;
        }
        try {
            table.prepare();
            try {
                return transact(batch, from, to, enough);
            } catch (Overtaken _) {
                return transact(batch, from, to, enough);
            }
        } catch (PositionTable.StillHeld _) {
            table.endStalledSessions();
            return from;
        } catch (RuntimeException e) { // a database quotes the row that it refuses
            listener.blankHiddenIn(e, batch.events().subList(from, to));
            throw e;
        } finally {
            connections.release();
        }
    }

    @Override
    public boolean setAside(Batch batch) {
        try {
            return new TransactionTemplate(transaction.manager(), transaction.definition()).execute(status -> {
                try {
                    if (lock(batch, 0) == 0) {
                        table.advance(batch.lane(), batch.setAside());
                        return true;
                    }
                } catch (Diverged | Overtaken _) {
                    status.setRollbackOnly();
                }
                return false;
            });
        } catch (RuntimeException _) { // the database is at fault, and not the event; the next attempt reads the row
            return false;
        }
    }

    private int transact(Batch batch, int from, int to, BooleanSupplier enough) throws Exception {
        TransactionStatus status = transaction.manager().getTransaction(transaction.definition());
        long begun = System.nanoTime();
        int done;
        try {
            done = lock(batch, from);
            if (done < to) {
                done = to <= batch.skipped() ? to : call(batch, done, to, enough);
                // It comes last, as it fails if the listener has caught an error that has ended the transaction.
                // PostgreSQL would answer the commit with a silent rollback.
                table.advance(batch.lane(), batch.position(done));
            }
        } catch (Throwable thrown) {
            rollBack(status, thrown);
            noteDeadlock(thrown);
            explainIdleTimeout(thrown, Duration.ofNanos(System.nanoTime() - begun));
            throw thrown;
        }
        commit(status, batch.events().subList(from, done));
        return done;
    }

    /** Throws if the listener has marked the transaction for rollback, but not if a callback fails after the commit. */
    private void commit(TransactionStatus status, List<StoredEvent> events) {
        AtomicBoolean committed = new AtomicBoolean();
        if (callbacks() > 0) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int outcome) {
                    committed.set(outcome == STATUS_COMMITTED);
                }
            });
        }
        try {
            transaction.manager().commit(status);
        } catch (RuntimeException e) {
            if (!committed.get()) {
                throw e;
            }
            listener.blankHiddenIn(e, events);
            LogFactory.getLog(KayListener.class)
                    .error(listener.description() + " has committed the event " + events.getLast()
                            + ", but a callback has failed after the commit. It is not repeated",
                            HiddenValues.loggable(e));
        }
    }

    /** How many callbacks the running transaction has, other than that of {@code TransactionalSender}. */
    private static long callbacks() {
        return !TransactionSynchronizationManager.isSynchronizationActive() ? 0
                : TransactionSynchronizationManager.getSynchronizations()
                        .stream()
                        .filter(one -> !(one instanceof WakeAfterCommit))
                        .count();
    }

    /** Locks the lane's row, and returns how many of the batch's events the database has. */
    private int lock(Batch batch, int from) throws Diverged, Overtaken {
        Optional<Position> row = table.lock(batch.lane(), batch.lane() < Lanes.COUNT && takesTurns());
        Position found = row.orElse(Position.START);
        long ahead = found.number() - batch.after().number();
        boolean fits = ahead >= from && ahead <= batch.events().size() && found.equals(batch.position((int) ahead));
        if (!fits && !(from == 0 && mayReplace(found, batch))) {
            throw new Diverged(batch.position(from), found);
        }
        if (row.isEmpty()) {
            try {
                table.insert(batch.lane(), batch.after());
            } catch (DuplicateKeyException e) {
                throw new Overtaken(e);
            }
        }
        return fits ? (int) ahead : 0;
    }

    /** A row falls behind while its listener is not transactional, or is missing and has its events skipped. */
    private static boolean mayReplace(Position found, Batch batch) {
        return (!batch.recorded() && found.number() < batch.after().number())
                || batch.accepted().equals(Optional.of(found));
    }

    /** A call that leaves work for the commit is the last of its transaction, so that this work concerns no other event. */
    private int call(Batch batch, int from, int to, BooleanSupplier enough) throws Exception {
        long before = callbacks();
        int done = from;
        do {
            int end = listener.takesList() ? to : done + 1;
            listener.call(batch.events().subList(done, end));

            done = end;
        } while (done < to && transaction.shared() && callbacks() == before && !enough.getAsBoolean());
        return done;
    }

    private void rollBack(TransactionStatus status, Throwable cause) {
        try {
            transaction.manager().rollback(status);
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    private boolean takesTurns() {
        return System.nanoTime() - turnsEnd < 0;
    }

    /**
     * Transactions of many events deadlock where those of one would not, as when each event adds to one of a few sums. The
     * database needs a second to notice, so lanes that went on side by side would hardly move. With a stricter isolation,
     * a transaction that has waited for its turn would fail.
     */
    private void noteDeadlock(Throwable thrown) {
        if (hasState(thrown, "40") && !takesTurns()
                && transaction.definition().getIsolationLevel() < TransactionDefinition.ISOLATION_REPEATABLE_READ) {
            turnsEnd = System.nanoTime() + AFTER_DEADLOCK.toNanos();
            LogFactory.getLog(KayListener.class)
                    .info(listener.description() + " was in a deadlock, so its lanes take turns for "
                            + AFTER_DEADLOCK.toMinutes() + " minutes");
        }
    }

    /** Whether the SQLSTATE of an exception or of one of its causes begins so. */
    private static boolean hasState(Throwable thrown, String prefix) {
        return Reasons.causes(thrown)
                .anyMatch(cause -> cause instanceof SQLException sql
                        && String.valueOf(sql.getSQLState()).startsWith(prefix));
    }

    /** The driver reports PostgreSQL's own code, or only that the connection is gone. */
    private void explainIdleTimeout(Throwable thrown, Duration open) {
        Optional<Duration> exceeded = table.idleTimeout().filter(timeout -> open.compareTo(timeout) >= 0);
        boolean ended = hasState(thrown, "25P03") || hasState(thrown, "08");
        if (exceeded.isPresent() && ended) {
            throw new IllegalStateException("The connection has ended, as it does if a listener makes no statement for "
                    + exceeded.get().toMillis() + " ms. If this one needs so long, raise "
                    + "kay.events.idle-transaction-timeout, or do the slow work without a transaction", thrown);
        }
    }
}
