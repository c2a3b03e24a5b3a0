package io.kay.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;

/**
 * The row {@code lease} of a domain in {@code kay_file}, which tells a claim whether to wait for a lease.
 *
 * <p>An owner that reads by a lease, or has to wait for one, writes {@code held} together with its claim. At its stop it
 * replaces that by {@code released} and the id of the server. The note counts only on that server, as another may have lost a
 * later claim. Without the row, nobody has had a lease.
 */
final class LeaseNote {

    static final String FILE = "lease";

    private static final byte[] HELD = body("held");

    private LeaseNote() {}

    /**
     * Call it in the transaction of a claim.
     *
     * @param usesLease whether the new owner will read by a lease
     * @return whether a former owner may still have a lease. It may if the note is damaged, or from a newer release
     */
    static boolean takeOver(Sql sql, Ownership claim, boolean usesLease) throws SQLException {
        boolean waits = sql
                .query("select body from kay_file where domain = ? and name = ?", row -> row.getBytes(1),
                        claim.domain(), FILE)
                .stream()
                .anyMatch(note -> !Arrays.equals(note, released(claim.server())));
        if (waits || usesLease) {
            sql.update("""
                    insert into kay_file values (?, ?, ?, 0, ?) on conflict (domain, name)
                    do update set epoch = excluded.epoch, revision = 0, body = excluded.body""", claim.domain(), FILE,
                    claim.epoch(), HELD);
        }
        return waits;
    }

    static byte[] released(String server) {
        return body("released " + server);
    }

    private static byte[] body(String text) {
        return Body.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
