package io.kay.jdbc;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.jdbc.Backlog.Step;

/**
 * Appends for all domains of a store, in rounds of one statement, so that they share a flush. A pod makes its rounds
 * {@linkplain #together itself}. The thread of this class makes all others, and repeats a round until it knows the
 * outcome. So a row of the log has only one possible body, and an abandoned statement that takes effect late does no harm.
 *
 * <p>It appends only if the database still has the previous row and the last snapshot of every domain of the pod.
 */
final class LogWriter implements AutoCloseable {

    /** How often idle domains check their claim, and so the database. */
    private static final long CHECK_NANOS = 1_000_000_000;
    /** A statement takes no further commit once it has as many bytes. */
    private static final long BATCH_BYTES = 16 << 20;
    private static final byte[] NO_BYTES = {};
    /** A round begins anew when a claim has ended, or the server has changed. */
    private static final int ATTEMPTS = 8;
    private static final int SMALLEST_GROUP = 3;
    private static final long LONGEST_LINGER_NANOS = 10_000_000;

    /** Unlike an {@code unnest} in {@code from}, one in {@code select} does not copy its array into a table first. */
    private static final String PASSED =
            """
                    select n.* from (select unnest(?::int[]) as domain, unnest(?::bigint[]) as owner, unnest(?::bigint[]) as head,
                                            unnest(?::bigint[]) as snapshot, unnest(?::bytea[]) as body) n
                    join kay_domain d on d.domain = n.domain"""
                    + " where " + ServerHistory.INTACT + " and " + ServerHistory.SERVER + " = ?";
    /**
     * Appends only if all steps pass, as a commit may be an effect of one that another domain has lost. Without the
     * lock, a claim could read the log between this check and this commit.
     */
    private static final String INSERT = "with passed as (" + PASSED + """
            ) insert into kay_log select d.domain, c.head + 1, d.epoch, c.body
            from passed c join kay_domain d on d.domain = c.domain and d.owner = c.owner
            where octet_length(c.body) > 0 and (select count(*) from passed) = ? for share of d""";
    private static final String APPEND = INSERT + " returning domain";
    /** As {@link #APPEND} for a lone domain, with the same checks and lock. It spares the server arrays and a join. */
    private static final String APPEND_ONE = """
            insert into kay_log select d.domain, n.head + 1, d.epoch, n.body
            from (select ?::int, ?::bigint, ?::bigint, ?::bigint, ?::bytea) n(domain, owner, head, snapshot, body)
            join kay_domain d on d.domain = n.domain"""
            + " where " + ServerHistory.INTACT + " and " + ServerHistory.SERVER
            + " = ? for share of d returning domain";
    /** A repetition updates its row instead of just finding it: only a write waits for the standby. */
    private static final String REPEAT =
            INSERT + " on conflict (domain, seq) do update set epoch = excluded.epoch returning domain";
    private static final String SAVE =
            "with owned as (select domain, epoch from kay_domain where domain = ? and owner = ?"
                    + " and " + ServerHistory.SERVER
                    + """
                             = ? for share),
                            saved as (insert into kay_file as f select domain, ?, epoch, ?, ? from owned on conflict (domain, name)
                                      do update set epoch = excluded.epoch, revision = excluded.revision, body = excluded.body
                                      where (f.epoch, f.revision) <= (excluded.epoch, excluded.revision))
                            select domain from owned""";

    private final Session session;
    private final Duration timeout;
    private final ServerHistory history = new ServerHistory();
    private final ClaimCheck claims = new ClaimCheck();
    private final Outage outage = new Outage();
    private final Thread thread = Thread.ofPlatform().name("kay-store").daemon().unstarted(this::run);
    /** Volatile: written before the thread is woken. */
    private volatile boolean closed;

    /** Held from the choice of a round's steps until their outcome is noted. Guards the rest. */
    private final ReentrantLock turn = new ReentrantLock(true);
    private @Nullable RollCall rollCall;
    private int rounds;

    LogWriter(Session session, Duration timeout) {
        this.session = session;
        this.timeout = timeout;
        thread.start();
    }

    void add(Backlog backlog) {
        history.add(backlog);
        if (closed) {
            backlog.close();
        }
    }

    void wake() {
        if (!turn.isHeldByCurrentThread()) { // else the caller is about to write
            LockSupport.unpark(thread);
        }
    }

    /** As {@link JdbcStore#together}. While the database fails, only the writer's thread tries it. */
    void together(Runnable appending) {
        if (failure().isPresent()) {
            appending.run();
            return;
        }
        turn.lock();
        try {
            appending.run();
            if (!closed && failure().isEmpty()) {
                var _ = attempt(false);
            }
        } finally {
            turn.unlock();
            if (failure().isPresent() || history.hasWork()) {
                wake();
            }
        }
    }

    /** Makes a round if one is needed, and returns its steps; none if it has failed. */
    private List<Step> attempt(boolean all) {
        long begin = System.nanoTime();
        turn.lock();
        try {
            return all || history.hasWork() ? session.attempt(sql -> round(sql, all)) : List.of();
        } catch (SQLException | IOException | RuntimeException | Error e) {
            failed(begin, e);
            return List.of();
        } finally {
            turn.unlock();
        }
    }

    ServerHistory history() {
        return history;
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
            try {
                boolean all = failure().isPresent() || now - checked >= CHECK_NANOS;
                if (all || history.hasWork()) {
                    checked = all ? now : checked;
                    linger(attempt(all), now);
                } else {
                    LockSupport.parkNanos(this, checked + CHECK_NANOS - now);
                }
                if (failure().isPresent()) {
                    LockSupport.parkNanos(this, Session.RETRY_INTERVAL.toNanos());
                }
            } catch (OutOfMemoryError _) { // without this thread nothing recovers
                LockSupport.parkNanos(this, Session.RETRY_INTERVAL.toNanos());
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
            history.doubt();
            history.backlogs().forEach(Backlog::distrustFiles);
            if (!closed) {
                outage.failed(begin, System.nanoTime(), cause);
            }
        } catch (OutOfMemoryError _) {
            // the next round reports it
        }
    }

    /** Returns the steps that it has made. */
    private List<Step> round(Sql sql, boolean all) throws SQLException {
        String server = history.trusted(sql);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            history.markLoss(sql);
            List<Backlog> backlogs = history.backlogs();
            if (!backlogs.stream().map(Backlog::server).allMatch(server::equals)) {
                callRoll(sql, backlogs);
            } else {
                List<Step> steps = steps(backlogs, all);
                if (save(sql, server, steps) && append(sql, server, steps, all)) {
                    return steps;
                }
            }
            server = history.verify(sql);
        }
        throw ServerHistory.changing();
    }

    /** Backlogs have last written to different servers only if these change in quick succession; they take turns. */
    private void callRoll(Sql sql, List<Backlog> backlogs) throws SQLException {
        String server = history.verify(sql);
        Map<String, List<Backlog>> byServer = backlogs.stream()
                .filter(backlog -> !backlog.isClosed() && !backlog.server().equals(server))
                .collect(Collectors.groupingBy(Backlog::server, TreeMap::new, Collectors.toList()));
        if (!byServer.isEmpty()) {
            List<Backlog> waiting = byServer.values().iterator().next();
            if (rollCall == null || !rollCall.isFor(waiting, server)) {
                rollCall = new RollCall(waiting, server);
            }
            rollCall.step(sql);
        }
    }

    /** A round that writes checks all domains. They take turns to be first, as the last may find the statement full. */
    private List<Step> steps(List<Backlog> backlogs, boolean all) {
        List<Step> steps = new ArrayList<>(backlogs.stream().map(Backlog::next).toList());
        if (!all && steps.stream().allMatch(step -> step.commit() == null && step.files().isEmpty())) {
            steps.removeIf(step -> !step.backlog().hasWork());
        }
        Collections.rotate(steps, rounds++);
        long bytes = 0;
        for (int i = 0; i < steps.size(); i++) {
            if (bytes >= BATCH_BYTES) {
                steps.set(i, steps.get(i).withoutCommit());
            }
            bytes += body(steps.get(i)).length;
        }
        return steps;
    }

    /** Never null in an array: with {@code array_nulls} off, the server would store the text NULL as a commit. */
    private static byte[] body(Step step) {
        return Objects.requireNonNullElse(step.commit(), NO_BYTES);
    }

    /** Returns false if a domain or the server is no longer the same. */
    private static boolean save(Sql sql, String server, List<Step> steps) throws SQLException {
        for (Step step : steps) {
            for (var file : step.files().entrySet()) {
                if (!sql.exists(SAVE, step.ownership().domain(), step.ownership().owner(), server, file.getKey(),
                        step.revision(), file.getValue())) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Likewise, and if a log lacks a row. A domain that is taken over during the statement shows in the next. */
    private boolean append(Sql sql, String server, List<Step> steps, boolean all) throws SQLException {
        List<Integer> appended = List.of();
        if (steps.stream().allMatch(step -> step.commit() == null)) {
            if (!claims.pass(sql, server, steps, all)) {
                return false;
            }
        } else {
            boolean repeats = false;
            for (Step step : steps) {
                repeats |= step.commit() != null && step.backlog().noteAttempt();
            }
            appended = steps.size() == 1 && !repeats ? appendOne(sql, server, steps.getFirst())
                    : sql.query(repeats ? REPEAT : APPEND, row -> row.getInt(1),
                            ServerHistory.parameters(steps, steps.stream().map(LogWriter::body).toArray(byte[][]::new),
                                    server,
                                    steps.size()));
            if (appended.isEmpty()) {
                return false;
            }
        }
        outage.end(System.nanoTime()); // before a caller learns of its commit, and asks
        for (Step step : steps) {
            if (step.commit() == null || appended.contains(step.ownership().domain())) {
                history.note(server, () -> done(step));
                step.backlog().reportChecks();
            }
        }
        return true;
    }

    private void done(Step step) {
        // First, so that the next read of a caller that is released finds it.
        step.backlog().lease.grant(step.begun());
        step.backlog().done(step);
    }

    private static List<Integer> appendOne(Sql sql, String server, Step step) throws SQLException {
        return sql.query(APPEND_ONE, row -> row.getInt(1), step.ownership().domain(), step.ownership().owner(),
                step.head(), step.snapshot(), body(step), server);
    }

    @Override
    public void close() {
        closed = true;
        history.backlogs().forEach(Backlog::close);
        wake();
        session.close();
    }
}
