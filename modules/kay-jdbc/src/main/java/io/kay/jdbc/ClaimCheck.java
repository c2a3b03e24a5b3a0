package io.kay.jdbc;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.jdbc.Backlog.Step;

/**
 * Checks the claims of a round that has no commit. One thread at a time.
 *
 * <p>The full check reads four tables, as a write does. A read stores nothing, and needs only to know that nobody else
 * has the domain. So it compares one row of {@code kay_domain} with what the last full check has seen there. A takeover
 * changes the owner of that row, a restore the transaction that has written it, and a failover or restart the start of
 * the server. After any difference, the full check decides.
 */
final class ClaimCheck {

    private static final String SEEN =
            "d.owner || '/' || d.xmin || '/' || extract(epoch from pg_postmaster_start_time())";
    private static final String FULL = "select d.domain, " + SEEN + " from " + ServerHistory.STEPS
            + " join kay_domain d on d.domain = n.domain where " + ServerHistory.INTACT + " and "
            + ServerHistory.SERVER + " = ?";
    /** A range may return the domains of other pods too, and still costs the server less than an array. */
    private static final String BRIEF =
            "select " + SEEN + " from kay_domain d where d.domain between ? and ? and not pg_is_in_recovery()";

    /** By the number of the domain. */
    private final Map<Integer, Seen> seen = new HashMap<>();

    /** The row of a domain, when the full check of a claim last passed on a server. */
    private record Seen(long owner, String server, String row) {}

    /**
     * Returns false if a claim or the server is no longer the same, or a log lacks a row.
     *
     * @param full whether to look for lost commits even if only reads wait
     */
    boolean pass(Sql sql, String server, List<Step> steps, boolean full) throws SQLException {
        return (!full && areUnchanged(sql, server, steps)) || areIntact(sql, server, steps);
    }

    private boolean areUnchanged(Sql sql, String server, List<Step> steps) throws SQLException {
        int lowest = Integer.MAX_VALUE;
        int highest = Integer.MIN_VALUE;
        String[] expected = new String[steps.size()];
        for (int i = 0; i < expected.length; i++) {
            Step step = steps.get(i);
            int domain = step.ownership().domain();
            Seen last = seen.get(domain);
            if (last == null || last.owner != step.ownership().owner() || !last.server.equals(server)
                    || step.backlog().needsFullCheck() || !step.files().isEmpty()) {
                return false;
            }
            expected[i] = last.row;
            lowest = Math.min(lowest, domain);
            highest = Math.max(highest, domain);
        }
        return sql.query(BRIEF, row -> row.getString(1), lowest, highest).containsAll(List.of(expected));
    }

    private boolean areIntact(Sql sql, String server, List<Step> steps) throws SQLException {
        List<Map.Entry<Integer, String>> rows =
                sql.query(FULL, row -> Map.entry(row.getInt(1), row.getString(2)),
                        ServerHistory.parameters(steps, server));
        if (rows.size() < steps.size()) {
            return false;
        }
        Map<Integer, String> byDomain = new HashMap<>();
        rows.forEach(row -> byDomain.put(row.getKey(), row.getValue()));
        for (Step step : steps) {
            Ownership own = step.ownership();
            seen.put(own.domain(), new Seen(own.owner(), server, byDomain.getOrDefault(own.domain(), "")));
        }
        return true;
    }
}
