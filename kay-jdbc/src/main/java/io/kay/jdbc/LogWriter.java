package io.kay.jdbc;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import io.kay.SnapshotException;
import io.kay.jdbc.Backlog.Step;

/**
 * The thread that appends for all domains of a store, in rounds of one statement, so that they share a flush. It
 * repeats a round until it knows the outcome. So a row of the log has only one possible body, and an abandoned
 * statement that takes effect late does no harm.
 */
final class LogWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    /** How often idle domains check their claim, and so the database. */
    private static final long CHECK_NANOS = 1_000_000_000;
    /** A statement takes no further commit once it has as many bytes. */
    private static final long BATCH_BYTES = 16 << 20;
    private static final int SMALLEST_GROUP = 3;
    private static final long LONGEST_LINGER_NANOS = 10_000_000;

    /**
     * The steps whose owner still has its domain, in a database that still has all that this owner has written. The
     * subqueries are scalar, so that no plan joins the whole log.
     */
    private static final String OWNED =
            """
                    from unnest(?::int[], ?::bigint[], ?::bigint[], ?::bigint[], ?::bytea[]) n(domain, owner, head, snapshot, body)
                    join kay_domain d on d.domain = n.domain and d.owner = n.owner
                    where d.epoch = (select l.epoch from kay_log l where l.domain = d.domain and l.seq = n.head)
                      and n.snapshot <= coalesce((select s.number from kay_snapshot s where s.domain = n.domain), 0)
                    """;
    private static final String CHECK = "select d.owner " + OWNED;
    /**
     * Without the lock, a claim could read the log between this check and this commit. A repetition updates its row
     * instead of just finding it: only a write waits for the standby. It returns the owners that have passed.
     */
    private static final String APPEND = "with owned as (select d.domain, d.epoch, d.owner, n.head, n.body " + OWNED
            + """
                    for share of d),
                    appended as (insert into kay_log select domain, head + 1, epoch, body from owned where octet_length(body) > 0
                                 on conflict (domain, seq) do update set epoch = excluded.epoch)
                    select owner from owned""";
    private static final String SAVE = """
            insert into kay_file as f select domain, ?, epoch, ?, ? from kay_domain
            where domain = ? and owner = ? for share on conflict (domain, name)
            do update set epoch = excluded.epoch, revision = excluded.revision, body = excluded.body
            where (f.epoch, f.revision) <= (excluded.epoch, excluded.revision)""";

    private final Session session;
    private final Duration timeout;
    private final List<Backlog> backlogs = new CopyOnWriteArrayList<>();
    private final Thread thread = Thread.ofPlatform().name("kay-store").daemon().unstarted(this::run);
    private final Outage outage = new Outage();
    /** Volatile: written by the thread before a domain learns of it, so whoever sees that domain stop sees this. */
    private volatile boolean missesCommits;
    /** Volatile: written before the thread is woken. */
    private volatile boolean closed;

    LogWriter(Session session, Duration timeout) {
        this.session = session;
        this.timeout = timeout;
        thread.start();
    }

    void add(Backlog backlog) {
        backlogs.add(backlog);
        if (closed) {
            backlog.close();
        }
    }

    void wake() {
        LockSupport.unpark(thread);
    }

    /** Whether the database has ever lacked what an owner here had written. */
    boolean missesCommits() {
        return missesCommits;
    }

    /** Why the last round failed. */
    Optional<SnapshotException> failure() {
        return outage.reason();
    }

    /** The same, once no round has succeeded for the timeout. */
    Optional<SnapshotException> outage() {
        return outage.reasonAfter(timeout, System.nanoTime());
    }

    private void run() {
        long checked = System.nanoTime();
        while (!closed) {
            var _ = Thread.interrupted(); // it would end each park at once
            long now = System.nanoTime();
            boolean all = failure().isPresent() || now - checked >= CHECK_NANOS;
            try {
                backlogs.removeIf(Backlog::isClosed);
                List<Step> steps = backlogs.stream().filter(one -> all || one.hasWork()).map(Backlog::next).toList();
                if (all || !steps.isEmpty()) {
                    checked = all ? now : checked;
                    session.attempt(sql -> round(sql, steps));
                    linger(steps, now);
                } else {
                    LockSupport.parkNanos(this, checked + CHECK_NANOS - now);
                }
            } catch (SQLException | IOException | RuntimeException | Error e) { // without this thread nothing recovers
                failed(now, e);
            }
        }
    }

    /**
     * Lets the domains just released join the next round. Otherwise they would form groups that take turns, and each
     * statement would cost the database a flush for few commits. A lone caller never waits here.
     */
    private void linger(List<Step> steps, long begin) {
        List<Backlog> released = steps.stream().filter(step -> step.commit() != null).map(Step::backlog).toList();
        if (released.size() >= SMALLEST_GROUP) {
            long end = System.nanoTime();
            long deadline = end + Math.min(2 * (end - begin), LONGEST_LINGER_NANOS);
            while (deadline - System.nanoTime() > 0 && !released.stream().allMatch(Backlog::hasWork)) {
                LockSupport.parkNanos(this, deadline - System.nanoTime());
            }
        }
    }

    private void failed(long begin, Throwable cause) {
        try {
            backlogs.forEach(Backlog::distrustFiles);
            if (!closed) {
                outage.failed(begin, System.nanoTime(), cause);
            }
        } catch (OutOfMemoryError _) {
            // the next round reports it
        }
        LockSupport.parkNanos(this, Session.RETRY_INTERVAL.toNanos());
    }

    private boolean round(Sql sql, List<Step> steps) throws SQLException {
        List<Step> batch = new ArrayList<>();
        long bytes = 0;
        for (Step step : steps) {
            for (var file : step.files().entrySet()) {
                sql.update(SAVE, file.getKey(), step.revision(), file.getValue(), step.ownership().domain(),
                        step.ownership().owner());
            }
            if (bytes >= BATCH_BYTES) {
                write(sql, APPEND, batch);
                batch.clear();
                bytes = 0;
            }
            batch.add(step);
            bytes += body(step).length;
        }
        write(sql, bytes > 0 ? APPEND : CHECK, batch);
        return true;
    }

    private static byte[] body(Step step) {
        return Objects.requireNonNullElse(step.commit(), new byte[0]);
    }

    private void write(Sql sql, String statement, List<Step> steps) throws SQLException {
        List<Long> passed = sql.query(statement, row -> row.getLong(1),
                steps.stream().mapToInt(step -> step.ownership().domain()).toArray(),
                steps.stream().mapToLong(step -> step.ownership().owner()).toArray(),
                steps.stream().mapToLong(Step::head).toArray(), steps.stream().mapToLong(Step::snapshot).toArray(),
                steps.stream().map(LogWriter::body).toArray(byte[][]::new));
        outage.end(System.nanoTime());
        for (Step step : steps) {
            if (passed.contains(step.ownership().owner())) {
                step.backlog().done(step);
            } else if (!step.backlog().isClosed()) {
                lose(sql, step);
            }
        }
    }

    private void lose(Sql sql, Step step) throws SQLException {
        Ownership own = step.ownership();
        long epoch = sql.number("select epoch from kay_domain where domain = ?", own.domain());
        SnapshotException reason = new SnapshotException(epoch > own.epoch()
                ? "Another system has taken over domain " + own.domain() + " in epoch " + epoch + ". This one"
                        + " acknowledges and answers nothing more for it. Without kay.cluster.enabled, stop this one"
                : "The database has lost acknowledged commits of domain " + own.domain() + ", as after a failover to"
                        + " an asynchronous standby or a restored backup. This system acknowledges and answers nothing"
                        + " more. Stop all pods; then bring the missing transactions back, or start with the loss");
        LOG.atLevel(epoch > own.epoch() ? Level.WARN : Level.ERROR).log(reason.getMessage());
        if (epoch <= own.epoch()) {
            missesCommits = true;
        }
        step.backlog().lost.complete(reason);
        step.backlog().close();
    }

    @Override
    public void close() {
        closed = true;
        backlogs.forEach(Backlog::close);
        wake();
        session.close();
    }
}
