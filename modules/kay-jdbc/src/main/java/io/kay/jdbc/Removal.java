package io.kay.jdbc;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.kay.internal.storage.remote.Pace;

/**
 * Deletes the pieces and commits that the stored snapshot of a domain has replaced. All that it must know is in the tables,
 * so any later owner can finish it. One thread, which uploads nothing for the domain meanwhile.
 *
 * <p>Each step is a short transaction, which deletes only while the domain has the same owner and the same snapshot. So a
 * step that takes effect late cannot remove a piece that a later snapshot names again. Its lock on the snapshot's row orders
 * it against {@link Upload#publish}, which checks the pieces afterwards.
 */
final class Removal {

    /** In a hurry, a step has so many times the usual size. */
    private static final int HURRY = 32;
    /** A log of tiny commits has many rows in few bytes. */
    private static final int ROWS_IN_STEP = 2_000;

    private final Session session;
    private final int domain;
    private final long owner;
    private final Pace pace;

    /**
     * What is to be removed.
     *
     * @param number of the stored snapshot
     * @param firstRow of the log
     * @param keptRow the row of the log up to which the snapshot contains it
     * @param rowBytes an estimate of the size of the rows before that
     */
    private record Work(long number, List<Piece> pieces, long firstRow, long keptRow, long rowBytes) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Stored(long number, long seq, byte[] files) {}

    private record Piece(String hash, long bytes) {}

    /** @param last -1 if the domain has another owner or snapshot */
    private record Deleted(long last, long bytes) {}

    Removal(Session session, Ownership ownership, Pace pace) {
        this.session = session;
        this.domain = ownership.domain();
        this.owner = ownership.owner();
        this.pace = pace;
    }

    /** Ends early if the domain has another owner. */
    void run() {
        for (Work work : call(sql -> sql.consistently(this::find))) {
            pace.expect(work.pieces.stream().mapToLong(Piece::bytes).sum() + work.rowBytes);
            if (removeRows(work)) {
                removePieces(work);
            }
        }
    }

    private <T> T call(Session.Work<T> step) {
        return session.call("What the snapshot of domain " + domain + " has replaced cannot be removed", step);
    }

    /** Empty if the domain has no snapshot, or another owner. */
    private List<Work> find(Sql sql) throws SQLException, IOException {
        List<Stored> rows = sql.query("""
                select number, seq, files from kay_snapshot join kay_domain using (domain)
                where domain = ? and owner = ?""", row -> new Stored(row.getLong(1), row.getLong(2), row.getBytes(3)),
                domain, owner);
        if (rows.isEmpty()) {
            return List.of();
        }
        Stored stored = rows.getFirst();
        Set<String> named = FileList.decode(stored.files, "The row of domain " + domain + " in kay_snapshot").pieces();
        // In the order of the table, so that few of its pages are changed twice.
        List<Piece> pieces = sql.query(
                "select encode(hash, 'hex'), octet_length(body) from kay_piece where domain = ? order by ctid",
                row -> new Piece(row.getString(1), row.getLong(2)), domain);
        long first = sql.number("select coalesce(min(seq), ?) from kay_log where domain = ?", stored.seq, domain);
        long typical = sql.number("""
                select coalesce(avg(octet_length(body)), 0)::bigint
                from (select body from kay_log where domain = ? and seq < ? order by seq desc limit ?) sample""",
                domain,
                stored.seq, ROWS_IN_STEP);
        return List.of(new Work(stored.number, pieces.stream().filter(piece -> !named.contains(piece.hash)).toList(),
                first, stored.seq, typical * Math.max(0, stored.seq - first)));
    }

    private boolean removeRows(Work work) {
        long next = work.firstRow;
        while (next < work.keptRow) {
            long from = next;
            int steps = steps();
            Deleted deleted = call(sql -> deleteRows(sql, work, from, steps));
            if (deleted.last < 0) {
                return false;
            }
            next = deleted.last + 1;
            pace.step(deleted.bytes);
        }
        return true;
    }

    private int steps() {
        return pace.isHurried() ? HURRY : 1;
    }

    /** Deletes at least one row, however large it is. */
    private Deleted deleteRows(Sql sql, Work work, long from, int steps) throws SQLException {
        List<Deleted> pages = sql.query("""
                select coalesce(max(seq), ?), coalesce(sum(bytes), 0) from (
                  select seq, bytes, sum(bytes) over (order by seq) - bytes as before from (
                    select seq, octet_length(body) as bytes from kay_log where domain = ? and seq >= ? and seq < ?
                    order by seq limit ?) next) page
                where before < ?""", row -> new Deleted(row.getLong(1), row.getLong(2)), work.keptRow - 1, domain, from,
                work.keptRow,
                steps * ROWS_IN_STEP, steps * Pace.STEP_BYTES);
        Deleted page = pages.getFirst();
        return delete(sql, work, page.bytes, "kay_log where domain = ? and seq between ? and ?", domain, from,
                page.last) ? page : new Deleted(-1, 0);
    }

    private void removePieces(Work work) {
        int from = 0;
        while (from < work.pieces.size()) {
            long most = (long) steps() * Pace.STEP_BYTES;
            int to = from;
            long sum = 0;
            do {
                sum += work.pieces.get(to++).bytes;
            } while (to < work.pieces.size() && sum + work.pieces.get(to).bytes <= most);
            long bytes = sum;
            byte[][] hashes = work.pieces.subList(from, to)
                    .stream()
                    .map(piece -> HexFormat.of().parseHex(piece.hash))
                    .toArray(byte[][]::new);
            if (!call(sql -> delete(sql, work, bytes, "kay_piece where domain = ? and hash = any(?::bytea[])", domain,
                    hashes))) {
                return;
            }
            from = to;
            pace.step(bytes);
        }
    }

    /** Returns false, having deleted nothing, if the domain has another owner or snapshot. */
    private boolean delete(Sql sql, Work work, long bytes, String rows, Object... values) throws SQLException {
        Object[] all = Stream.concat(Stream.of(domain, owner, work.number), Stream.of(values)).toArray();
        String fenced = """
                with fence as (select from kay_domain d join kay_snapshot s using (domain)
                               where domain = ? and d.owner = ? and s.number = ? for share),
                gone as (delete from %s and exists (select from fence))
                select from fence""".formatted(rows);
        return !sql.large(bytes, fenced, _ -> true, all).isEmpty();
    }
}
