package io.kay.jdbc;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;
import io.kay.api.Internal;
import io.kay.cluster.ClusterCodec;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.Consensus;
import io.kay.internal.guard.Interrupts;

/**
 * Lets the machines of a cluster agree in PostgreSQL, on one more connection. To propose is to insert the next row of
 * {@code kay_entry}, and all machines poll. Of those with a recent heartbeat, the oldest leads. Its decisions are
 * inserted only directly behind the entry that it has seen, so two leaders do no harm. Any thread.
 */
@Internal
public final class JdbcConsensus implements Consensus {

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);

    /** Entries come in bursts, and a move's pause contains several, so polls are frequent for a while after each. */
    private static final long BUSY_MILLIS = 10;
    private static final long IDLE_MILLIS = 100;
    private static final long BURST_NANOS = 2_000_000_000;
    private static final int BEATS_PER_DETECTION = 8;
    /** A heartbeat waits for the next poll, so it is missed only this long after it was due. */
    private static final long BEAT_SLACK_MILLIS = 250;

    /** The token of a row that has the whole table instead of an entry. */
    private static final long SNAPSHOT = 0;
    private static final int SNAPSHOT_EVERY = 256;
    private static final long ANYWHERE = -1;

    private final JdbcStore store;
    private final Session session;
    private final Peer self;
    private final Duration detection;
    private final Queue<Proposal> proposals = new ConcurrentLinkedQueue<>();
    private final Semaphore news = new Semaphore(0);

    // Volatile: written by the thread that polls, read by any.
    private volatile Row applied = Row.NONE;
    private volatile @Nullable View view;
    private volatile String obstacle = "";

    // Volatile: written by the threads that start and close.
    private volatile @Nullable Thread thread;
    private volatile boolean closed;

    // Only for the thread that polls
    private long lastSnapshot;
    private long lastEntryAt = System.nanoTime();
    private long judgesFrom = System.nanoTime();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Row(long seq, long token, byte[] body) {

        static final Row NONE = new Row(0, SNAPSHOT, new byte[0]);

        byte[] content() {
            try {
                return Body.content(body, "Row " + seq + " of kay_entry");
            } catch (SnapshotException e) {
                throw refusal(e);
            }
        }
    }

    /** @param behind the entry that it must follow, or {@link #ANYWHERE} */
    @SuppressWarnings("ArrayRecordComponent") // likewise
    private record Proposal(long token, byte[] body, long behind, long term, CompletableFuture<String> answer) {}

    /** @param at when the heartbeat before it began */
    private record View(Set<Peer> reachable, Leader leader, long at) {}

    private record Heartbeat(Peer peer, boolean recent) {}

    /**
     * Prepares the part of one machine.
     *
     * @param store close it after this
     * @param settings for the name of the machine and the time of detection
     * @param incarnation of this start of the machine
     */
    public JdbcConsensus(JdbcStore store, ClusterSettings settings, long incarnation) {
        this.store = store;
        this.session = store.session("membership");
        this.self = new Peer(settings.machine(), incarnation);
        this.detection = settings.detection();
    }

    /**
     * Returns when the replica has all entries so far. It writes nothing before the first proposal.
     *
     * @throws ClusterException if pods of an earlier release of kay still run
     */
    @Override
    public void start(Replica replica) {
        replica.clear();
        applied = Row.NONE;
        try {
            session.call("The cluster's table cannot be read", sql -> apply(unread(sql), replica));
            if (applied.seq > 0 && ClusterCodec.isOfEarlierRelease(applied.content())) {
                EarlierPods.requireStopped(session, detection);
            }
        } catch (SnapshotException e) {
            throw new ClusterException(ClusterException.Reason.MAJORITY, String.valueOf(e.getMessage()), e);
        }
        thread = Thread.ofPlatform().daemon().name("kay-cluster-database").start(() -> run(replica));
    }

    private void run(Replica replica) {
        while (!closed) {
            try {
                news.drainPermits();
                if (!session.attempt(sql -> poll(sql, replica))) {
                    boolean busy = System.nanoTime() - lastEntryAt < BURST_NANOS;
                    var _ = news.tryAcquire(busy ? BUSY_MILLIS : IDLE_MILLIS, TimeUnit.MILLISECONDS);
                }
                obstacle = "";
            } catch (ClusterException e) {
                replica.failed(String.valueOf(e.getMessage()));
                return;
            } catch (SQLException | IOException | InterruptedException | RuntimeException | OutOfMemoryError e) {
                obstacle = String.valueOf(DatabaseProblems.explain(self.name() + " gets no decision", e).getMessage());
                LOG.debug("{}", obstacle, e);
                LockSupport.parkNanos(Session.RETRY_INTERVAL.toNanos());
            }
        }
    }

    /** Returns whether it has tried to insert a row, whose fate only the next read tells. */
    private boolean poll(Sql sql, Replica replica) throws SQLException {
        List<Row> rows = unread(sql);
        View last = view;
        if (last == null ? !proposals.isEmpty()
                : !rows.isEmpty() || System.nanoTime() - last.at > detection.toNanos() / BEATS_PER_DETECTION) {
            Row newest = rows.isEmpty() ? applied : rows.getLast();
            follow(store.history(), sql, newest.seq, newest.token);
            beat(sql); // before the entries, so that no machine is in the table without being seen
        }
        var _ = apply(rows, replica);
        proposals.removeIf(one -> one.answer.isDone());
        Proposal next = proposals.peek();
        if (next != null || store.history().missesCommits()) { // that proposal may hand a damaged domain on
            follow(store.history(), sql, applied.seq, applied.token);
        }
        if (next != null && next.behind != ANYWHERE && (next.behind != applied.seq || next.term != term())) {
            proposals.stream()
                    .filter(one -> one.behind != ANYWHERE)
                    .forEach(one -> one.answer.completeExceptionally(new ClusterException("The decision is outdated")));
        } else if (next != null && view != null) {
            if (applied.seq - lastSnapshot >= SNAPSHOT_EVERY) {
                sql.update("delete from kay_entry where seq < ?", lastSnapshot);
                insert(sql, SNAPSHOT, replica.snapshot());
            } else {
                insert(sql, next.token, next.body);
            }
        }
        return next != null;
    }

    /**
     * Lets the history {@linkplain ServerHistory#follow follow} an entry. If it knows of a loss, this machine stops
     * instead.
     */
    static void follow(ServerHistory history, Sql sql, long seq, long token) throws SQLException {
        if (!history.follow(sql, seq, token)) {
            throw markLoss(sql);
        }
    }

    /** Returns why this machine stops. */
    private static ClusterException markLoss(Sql sql) throws SQLException {
        LossMark.set(sql);
        return new ClusterException(LossMark.REFUSAL);
    }

    private void insert(Sql sql, long token, byte[] body) throws SQLException {
        sql.update("""
                insert into kay_entry select ?, ?, ?
                where coalesce((select seq = ? and token = ? from kay_entry order by seq desc limit 1), ?)
                on conflict do nothing""", applied.seq + 1, token, Body.of(body), applied.seq, applied.token,
                applied.seq == 0);
    }

    /** What follows the last applied row; if that is gone, the newest snapshot and what follows it. */
    private List<Row> unread(Sql sql) throws SQLException {
        List<Row> rows = sql.query("select seq, token, body from kay_entry where seq >= ? order by seq",
                row -> new Row(row.getLong(1), row.getLong(2), row.getBytes(3)), applied.seq);
        if (rows.stream().anyMatch(row -> row.token == LossMark.TOKEN)) {
            throw new ClusterException(LossMark.REFUSAL);
        }
        if (!rows.isEmpty() && rows.getFirst().seq == applied.seq && rows.getFirst().token == applied.token) {
            return rows.subList(1, rows.size());
        }
        for (int i = rows.size() - 1; i >= 0 && rows.getFirst().seq > applied.seq; i--) {
            if (rows.get(i).token == SNAPSHOT || rows.get(i).seq == 1) {
                return rows.subList(i, rows.size());
            }
        }
        if (applied.seq > 0) {
            throw markLoss(sql);
        }
        if (!rows.isEmpty()) {
            throw missing(rows.getFirst().seq - 1);
        }
        return rows;
    }

    private static ClusterException missing(long seq) {
        return refusal(Body.damaged("Row " + seq + " of kay_entry is missing"));
    }

    /** Unlike its cause, this ends the polls. */
    private static ClusterException refusal(SnapshotException damage) {
        return new ClusterException(String.valueOf(damage.getMessage()), damage);
    }

    private boolean apply(List<Row> rows, Replica replica) {
        for (Row row : rows) {
            if (row.token == SNAPSHOT) {
                replica.restore(row.content());
                lastSnapshot = row.seq;
                applied = row;
            } else if (row.seq != applied.seq + 1) {
                throw missing(row.seq - 1);
            } else {
                String answer = replica.apply(row.content());
                applied = row;
                proposals.stream().filter(one -> one.token == row.token).forEach(one -> one.answer.complete(answer));
            }
            lastEntryAt = System.nanoTime();
        }
        return !rows.isEmpty();
    }

    /** After a gap in its own heartbeats a machine judges nobody for a while: the database may have been away. */
    private void beat(Sql sql) throws SQLException {
        long begun = System.nanoTime();
        sql.update("insert into kay_machine (name, incarnation, seen) values (?, ?, clock_timestamp())"
                + " on conflict (name, incarnation) do update set seen = excluded.seen", self.name(),
                self.incarnation());
        List<Heartbeat> machines = sql.query(
                "select name, incarnation, seen > now() - ? * interval '1 ms' from kay_machine order by joined",
                row -> new Heartbeat(new Peer(row.getString(1), row.getLong(2)), row.getBoolean(3)),
                detection.toMillis());
        View last = view;
        boolean gap = last != null && !isFresh(last);
        if (gap) {
            judgesFrom = System.nanoTime() + detection.toNanos();
        }
        boolean judges = begun - judgesFrom >= 0;
        List<Peer> alive = machines.stream().filter(Heartbeat::recent).map(Heartbeat::peer).toList();
        String leader = alive.isEmpty() ? self.name() : alive.getFirst().name();
        long term = last == null ? 1 : last.leader.term() + (gap || !last.leader.name().equals(leader) ? 1 : 0);
        view = new View(Set.copyOf(judges ? alive : machines.stream().map(Heartbeat::peer).toList()),
                new Leader(leader, term), begun);
        if (judges && alive.size() < machines.size() && leader.equals(self.name())) {
            sql.update("delete from kay_machine where seen < now() - ? * interval '1 ms'", 2 * detection.toMillis());
        }
    }

    private long term() {
        return leader().map(Leader::term).orElse(0L);
    }

    private boolean isFresh(View seen) {
        return System.nanoTime() - seen.at < detection.toNanos() / 2;
    }

    @Override
    public CompletableFuture<String> propose(byte[] entry) {
        return enqueue(entry, ANYWHERE);
    }

    /** The decisions of one step follow one another. */
    @Override
    public CompletableFuture<?> decide(byte[] entry) {
        long afterOwn =
                proposals.stream().filter(one -> !one.answer.isDone()).mapToLong(one -> one.behind + 1).max().orElse(0);
        return enqueue(entry, Math.max(applied.seq, afterOwn));
    }

    private CompletableFuture<String> enqueue(byte[] entry, long behind) {
        Proposal proposal = new Proposal(ThreadLocalRandom.current().nextLong() | 1, entry.clone(),
                behind, term(), new CompletableFuture<>());
        proposals.add(proposal);
        news.release();
        if (closed) {
            failProposals();
        }
        return proposal.answer;
    }

    private void failProposals() {
        proposals.forEach(one -> one.answer.completeExceptionally(new ClusterException(self.name() + " has left")));
    }

    @Override
    public Set<Peer> reachable() {
        View last = view;
        return last == null ? Set.of(self) : last.reachable;
    }

    /** Deletes its heartbeat, so that the next machine leads at once. If it lives, it writes another. */
    @Override
    public boolean expire(Peer peer) {
        long missedMillis = detection.toMillis() / BEATS_PER_DETECTION + BEAT_SLACK_MILLIS;
        try {
            return leader().isPresent() && session.attempt(sql -> {
                sql.update("delete from kay_machine where name = ? and incarnation = ?"
                        + " and seen < now() - ? * interval '1 ms'", peer.name(), peer.incarnation(), missedMillis);
                return !sql.exists("select from kay_machine where name = ? and incarnation = ?", peer.name(),
                        peer.incarnation());
            });
        } catch (SQLException | IOException | SnapshotException e) {
            LOG.debug("The heartbeat of {} cannot be read", peer.name(), e);
            return false;
        }
    }

    @Override
    public Optional<Leader> leader() {
        return Optional.ofNullable(view).filter(this::isFresh).map(View::leader);
    }

    @Override
    public String obstacle() {
        return obstacle;
    }

    /** Takes its heartbeat back, so that the next machine leads at once. */
    @Override
    public void close() {
        closed = true;
        news.release();
        failProposals();
        Thread polling = thread;
        try (session) {
            if (polling != null && leader().isPresent()) {
                Interrupts.join(polling);
                var _ = session.attempt(sql -> sql.exists("delete from kay_machine where name = ? and incarnation = ?",
                        self.name(), self.incarnation()));
            }
        } catch (SQLException | IOException | SnapshotException e) {
            LOG.debug("The others will miss the heartbeats of {}", self.name(), e);
        }
    }
}
