package io.kay.jdbc;

import java.security.SecureRandom;
import java.sql.SQLException;

import io.kay.SnapshotException;

/**
 * What a claim has entered in {@code kay_domain}.
 *
 * @param owner random; each write checks it under a lock on that row
 * @param seq the empty row with which this owner's log begins
 * @param server the id of the one that took the claim; see {@link ServerHistory#SERVER}
 */
record Ownership(int domain, long epoch, long owner, long seq, String server) {

    /**
     * Deposes the present owner. Call it in a transaction.
     *
     * @throws SnapshotException if the domain was granted to another machine later
     */
    static Ownership take(Sql sql, int domain, long granted) throws SQLException {
        long owner = new SecureRandom().nextLong(); // pods that start alike must not draw alike
        long epoch = sql.number("""
                insert into kay_domain as d values (?, 1, ?, ?) on conflict (domain)
                do update set epoch = d.epoch + 1, owner = excluded.owner, granted = excluded.granted
                where d.granted <= excluded.granted returning epoch""", domain, owner, granted);
        if (epoch < 0) {
            throw new SnapshotException("Domain " + domain + " cannot be claimed with grant " + granted + ": it has"
                    + " an owner with grant " + sql.number("select granted from kay_domain where domain = ?", domain)
                    + ". Leave it to that machine");
        }
        // Only a later statement sees the append for which the first has waited.
        long last = sql.number("select max(seq) from kay_log where domain = ?", domain);
        if (last == 0 && epoch > 1) {
            throw Body.damaged("The rows of domain " + domain + " in kay_log are missing");
        }
        sql.update("insert into kay_log values (?, ?, ?, ?)", domain, last + 1, epoch, Body.of(new byte[0]));
        return new Ownership(domain, epoch, owner, last + 1, ServerHistory.identify(sql));
    }

    /** An older connection may still lead to a former primary, whose state lacks commits. */
    void requireVisible(Sql sql) throws SQLException {
        if (!sql.exists("select from kay_domain where domain = ? and (owner = ? or epoch > ?)", domain, owner, epoch)) {
            throw new SQLException("The server does not know the claim that was just made", "40001");
        }
    }

    /** Fences the owner of a domain unless a cluster has granted it, and returns the epoch. Call it in a transaction. */
    static long endOutsideCluster(Sql sql, int domain) throws SQLException {
        return sql.number("select granted from kay_domain where domain = ? for update", domain) == 0
                ? take(sql, domain, 0).epoch
                : sql.number("select epoch from kay_domain where domain = ?", domain);
    }
}
