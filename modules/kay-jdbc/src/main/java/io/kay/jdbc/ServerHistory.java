package io.kay.jdbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;
import io.kay.jdbc.Backlog.Step;
import io.kay.jdbc.DatabaseProblems.Finding;

/**
 * What this process knows the database to contain, and which server that is. Any thread.
 *
 * <p>A database loses commits only if another server takes over, the server starts on older files, or the tables are
 * restored. Each of these changes the {@linkplain #SERVER server's id}. Whichever connection meets a new id first, from
 * then on nothing that the former server confirms counts. If the new one lacks anything, all claims of the process end,
 * as each domain may hold an effect of what is lost. {@link RollCall} extends this to the other pods.
 *
 * <p>The monitor is taken before that of a backlog, and is not held during a statement.
 */
final class ServerHistory {

    /**
     * When the server started, and which transaction wrote the row of {@code kay_store}. Null on a standby, and in the
     * middle of a restore. Writes compare it themselves, as behind a pooler each transaction may reach another server.
     */
    static final String SERVER = """
            (select (extract(epoch from pg_postmaster_start_time()) * 1000000)::bigint || '/' || xmin
             from kay_store where not pg_is_in_recovery() order by version limit 1)""";
    /**
     * Whether the owner {@code n} still has the domain {@code d}, with all that it has written. The subqueries are
     * scalar, so that no plan joins the whole log.
     */
    static final String INTACT = """
            d.owner = n.owner and d.epoch = (select l.epoch from kay_log l where l.domain = d.domain and l.seq = n.head)
            and n.snapshot <= coalesce((select s.number from kay_snapshot s where s.domain = n.domain), 0)""";
    static final String STEPS =
            "unnest(?::int[], ?::bigint[], ?::bigint[], ?::bigint[]) n(domain, owner, head, snapshot)";

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    private static final String CLAIMS = "select coalesce(d.epoch, 0), coalesce(" + INTACT + ", false), n.owner from "
            + STEPS + " left join kay_domain d on d.domain = n.domain where " + SERVER + " = ?";
    /** Old entries are deleted, so one below the first counts as present. */
    private static final String ENTRY = "select exists (select from kay_entry where seq = ? and token = ?)"
            + " or coalesce((select min(seq) from kay_entry), 0) > ? where " + SERVER + " = ?";
    private static final int ATTEMPTS = 4;

    private final List<Backlog> backlogs = new CopyOnWriteArrayList<>();
    private final Set<String> formerServers = new HashSet<>();
    private String server = "";
    private Entry entry = new Entry(0, 0);
    /** Counts the reasons to verify, and how many of them a verification has answered. */
    private long doubts = 1;
    private long settledDoubts;
    /** Volatile: written before a domain learns of it, so whoever sees that domain stop sees this. */
    private volatile boolean missesCommits;
    /** Volatile: written by the writer of the log, read by the thread that closes the store. */
    private volatile boolean marked;

    /** The last row of {@code kay_entry} that this process has read; 0 for none. */
    private record Entry(long seq, long token) {}

    private record Claim(long epoch, boolean intact, long owner) {}

    private record Known(List<Step> steps, Entry entry, long doubts) {}

    synchronized void add(Backlog backlog) {
        if (!backlog.server().equals(server)) { // the server may have changed during the download
            doubt();
        }
        backlogs.add(backlog);
    }

    /** Those of the claims that have not ended. */
    List<Backlog> backlogs() {
        backlogs.removeIf(Backlog::isClosed);
        return List.copyOf(backlogs);
    }

    /** Whether a claim that has not ended has something to write or to check. */
    boolean hasWork() {
        for (Backlog backlog : backlogs) {
            if (backlog.hasWork() && !backlog.isClosed()) {
                return true;
            }
        }
        return false;
    }

    /** Whether the database has ever lacked what this process had written or read. */
    boolean missesCommits() {
        return missesCommits;
    }

    /** Whether a loss is known that the next process would not learn of. */
    boolean hasUnmarkedLoss() {
        return missesCommits && !marked;
    }

    /** Sets the {@link LossMark} once, if there is a loss. Outside of a transaction. */
    void markLoss(Sql sql) throws SQLException {
        if (hasUnmarkedLoss()) {
            LossMark.set(sql);
            marked = true;
        }
    }

    /** Makes the next use of the database begin with a verification. */
    synchronized void doubt() {
        doubts++;
    }

    /** The id of the server that was verified last. It runs no statement unless there is a doubt. */
    String trusted(Sql sql) throws SQLException {
        synchronized (this) {
            if (settledDoubts == doubts) {
                return server;
            }
        }
        return verify(sql);
    }

    /** The id of the server that the connection reaches, which is verified if it is new. */
    String reached(Sql sql) throws SQLException {
        String found = identify(sql);
        return found.equals(trusted(sql)) ? found : verify(sql);
    }

    /**
     * Takes note of what a server has confirmed.
     *
     * @throws SQLException if another one has taken its place, which may lack it
     */
    synchronized void note(String confirmedBy, Runnable note) throws SQLException {
        if (!confirmedBy.equals(server)) {
            throw changing();
        }
        note.run();
    }

    /**
     * Call it before the cluster's entries up to this one are applied, and before the next is written. They tell of
     * domains that were claimed on this server, and these must get no message that a lost commit has sent.
     *
     * @return false if a loss is known, so that the caller must not go on
     */
    boolean follow(Sql sql, long seq, long token) throws SQLException {
        String reached = reached(sql);
        if (missesCommits) {
            return false;
        }
        note(reached, () -> entry = new Entry(seq, token));
        return true;
    }

    /**
     * Compares what this process knows with the server that the connection reaches. Ends the claims that were taken
     * over, and all if anything is missing.
     *
     * @return the id of that server
     */
    String verify(Sql sql) throws SQLException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            String before = current();
            String found = identify(sql);
            if (isFormer(found)) {
                sql.abort(); // or a pool would hand it out again
                throw new Finding("A connection leads to the former primary, although another has taken over. Stop the"
                        + " former one. If it is meant to be the primary again, restart this system");
            }
            if (adopt(before, found) && compare(sql, found, known())) {
                return found;
            }
        }
        throw changing();
    }

    static String identify(Sql sql) throws SQLException {
        String found = sql.text("select coalesce(" + SERVER + ", '')");
        if (!found.isEmpty()) {
            return found;
        }
        if (sql.exists("select where pg_is_in_recovery()")) {
            throw new SQLException("The server is a standby, but kay needs the primary", "25006");
        }
        throw new Finding(
                "The table kay_store is empty. If a backup is being restored, stop all pods until it is done");
    }

    static Finding changing() {
        return new Finding("The server has changed between two statements. If that lasts, make sure that only one"
                + " primary runs");
    }

    private synchronized String current() {
        return server;
    }

    private synchronized boolean isFormer(String found) {
        return formerServers.contains(found);
    }

    /** Returns false if another thread has found another server meanwhile, so that it is unclear which is newer. */
    private synchronized boolean adopt(String before, String found) {
        if (!server.equals(found) && server.equals(before)) {
            if (!backlogs().isEmpty()) { // without a claim nothing depends on the server, so it may be reached again
                formerServers.add(server);
            }
            server = found;
            doubt();
            backlogs.forEach(Backlog::distrustFiles);
            backlogs.forEach(backlog -> backlog.lease.revoke());
        }
        return server.equals(found);
    }

    private synchronized Known known() {
        return new Known(backlogs().stream().map(Backlog::next).toList(), entry, doubts);
    }

    /** Returns false if the answers say nothing, as the server or a log has changed meanwhile. */
    private boolean compare(Sql sql, String found, Known known) throws SQLException {
        Entry read = known.entry;
        List<Boolean> hasEntry = read.seq == 0 ? List.of(true)
                : sql.query(ENTRY, row -> row.getBoolean(1), read.seq, read.token, read.seq, found);
        List<Claim> claims = sql.query(CLAIMS, row -> new Claim(row.getLong(1), row.getBoolean(2), row.getLong(3)),
                parameters(known.steps, found));
        return !hasEntry.isEmpty() && claims.size() == known.steps.size()
                && judge(found, known, hasEntry.getFirst(), claims);
    }

    /** The values for {@link #STEPS}, and further ones. */
    static Object[] parameters(List<Step> steps, Object... further) {
        int[] domains = new int[steps.size()];
        long[] owners = new long[steps.size()];
        long[] heads = new long[steps.size()];
        long[] snapshots = new long[steps.size()];
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            domains[i] = step.ownership().domain();
            owners[i] = step.ownership().owner();
            heads[i] = step.head();
            snapshots[i] = step.snapshot();
        }
        List<Object> values = new ArrayList<>(List.of(domains, owners, heads, snapshots));
        Collections.addAll(values, further);
        return values.toArray();
    }

    private synchronized boolean judge(String found, Known known, boolean hasEntry, List<Claim> claims) {
        if (!found.equals(server)) {
            return false;
        }
        for (Step step : known.steps) {
            Ownership own = step.ownership();
            Claim claim = claims.stream().filter(one -> one.owner == own.owner()).findAny().orElseThrow();
            if (claim.intact || step.backlog().isClosed()) {
                continue;
            }
            if (claim.epoch > own.epoch()) {
                depose(step.backlog(), claim.epoch);
            } else if (step.backlog().next().head() == step.head()) {
                lose("acknowledged commits of domain " + own.domain());
            } else { // a snapshot may have pruned the row that was looked for
                return false;
            }
        }
        if (!hasEntry && !missesCommits) {
            lose("acknowledged commits or decisions of the cluster");
        }
        settledDoubts = Math.max(settledDoubts, known.doubts);
        return true;
    }

    private static void depose(Backlog backlog, long epoch) {
        SnapshotException reason = new SnapshotException("Another system has taken over domain "
                + backlog.ownership.domain() + " in epoch " + epoch + ". This one acknowledges and answers nothing more"
                + " for it. Without kay.cluster.enabled, stop this one");
        LOG.warn("{}", reason.getMessage());
        backlog.lose(reason);
    }

    private void lose(String what) {
        SnapshotException reason = new SnapshotException("The database has lost " + what + ", as after a failover to"
                + " an asynchronous standby or a restored backup. This system acknowledges and answers nothing"
                + " more. " + LossMark.WAY_OUT);
        LOG.error("{}", reason.getMessage());
        missesCommits = true;
        backlogs().forEach(backlog -> backlog.lose(reason));
    }
}
