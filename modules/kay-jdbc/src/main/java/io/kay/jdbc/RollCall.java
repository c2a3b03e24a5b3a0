package io.kay.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;
import io.kay.jdbc.DatabaseProblems.Finding;

/**
 * Holds a pod's domains back after a change of the server, until the owners of all other domains have found their
 * commits on the new one. A domain's memory may hold an effect of any commit of another, and only that owner knows
 * whether one is missing. If an owner cannot answer, the claims end: what the database has is consistent, and the
 * cluster starts the domains again from there. One thread.
 *
 * <p>An answer is the row {@code server} of a domain in {@code kay_file}. It names both servers, as it says nothing
 * about commits on a third. A domain that is claimed on the new server neither answers nor waits: a pod sends to it
 * only after it has {@linkplain ServerHistory#follow verified} its own commits.
 */
final class RollCall {

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    /** Counted from the pod's own answer, so the server works, and other pods have reason to be as far. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String FILE = "server";
    private static final String ANSWER = """
            insert into kay_file select domain, ?, epoch, 0, ? from kay_domain where owner = any(?::bigint[]) for share
            on conflict (domain, name) do update set epoch = excluded.epoch, body = excluded.body""";
    private static final String OTHERS = """
            select domain, epoch, exists (select from kay_file f where f.domain = d.domain and name = ? and body = ?)
            from kay_domain d where owner <> all(?::bigint[])""";

    private final List<Backlog> waiting;
    private final String server;
    private final byte[] answer;
    private final long[] owners;
    /** Of the other domains, when they were first seen on the new server. */
    private final Map<Integer, Long> epochs = new HashMap<>();
    private boolean answered;
    private long answeredAt;

    private record Other(int domain, long epoch, boolean answered) {}

    /** @param waiting all have last written to the same server, and were verified on the new one */
    RollCall(List<Backlog> waiting, String server) {
        this.waiting = waiting;
        this.server = server;
        this.answer = Body.of((waiting.getFirst().server() + " " + server).getBytes(StandardCharsets.UTF_8));
        this.owners = waiting.stream().mapToLong(backlog -> backlog.ownership.owner()).toArray();
    }

    boolean isFor(List<Backlog> backlogs, String newServer) {
        return server.equals(newServer) && waiting.equals(backlogs);
    }

    /**
     * Returns when the domains may write to the new server, or their claims have ended.
     *
     * @throws SQLException while an answer is missing
     */
    void step(Sql sql) throws SQLException {
        List<Other> others = sql.query(OTHERS, row -> new Other(row.getInt(1), row.getLong(2), row.getBoolean(3)), FILE,
                answer, owners);
        others.forEach(other -> epochs.putIfAbsent(other.domain, other.epoch));
        if (!answered && !others.isEmpty()) {
            sql.update(ANSWER, FILE, answer, owners);
            answered = true;
            answeredAt = System.nanoTime();
        }
        List<Other> silent = others.stream().filter(other -> !other.answered).toList();
        List<Integer> numbers = silent.stream().map(Other::domain).sorted().toList();
        if (silent.isEmpty()) {
            waiting.forEach(backlog -> backlog.continueOn(server));
        } else if (silent.stream().anyMatch(this::hasNewOwner) || System.nanoTime() - answeredAt > TIMEOUT.toNanos()) {
            giveUp(numbers);
        } else {
            throw new Finding("The server has restarted or is another one, and the owners of the domains " + numbers
                    + " have yet to confirm that it has their commits. That takes at most " + TIMEOUT.toSeconds()
                    + " s");
        }
    }

    private boolean hasNewOwner(Other other) {
        return other.epoch != epochs.getOrDefault(other.domain, other.epoch);
    }

    private void giveUp(List<Integer> silent) {
        SnapshotException reason = new SnapshotException("The database's server has restarted or is another one, and no"
                + " owner has confirmed that it has all commits of the domains " + silent + ". So the domains "
                + waiting.stream().map(backlog -> backlog.ownership.domain()).sorted().toList()
                + " start again from what it has. Repeat the calls that fail");
        LOG.warn("{}", reason.getMessage());
        waiting.forEach(backlog -> backlog.lose(reason));
    }
}
