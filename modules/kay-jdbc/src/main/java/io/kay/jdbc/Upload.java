package io.kay.jdbc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.kay.SnapshotException;
import io.kay.internal.storage.remote.Pace;

/**
 * Stores files as the snapshot of a domain: first the pieces that are new, then the row that names them. What that
 * replaces is left to {@link Removal}.
 */
final class Upload {

    private final int domain;
    private final long owner;

    /** Runs a step on a connection. Between two steps, others may use that. */
    @FunctionalInterface
    interface Steps {
        boolean run(Session.Work<Boolean> step) throws SQLException, IOException;
    }

    Upload(Ownership ownership) {
        this.domain = ownership.domain();
        this.owner = ownership.owner();
    }

    private Set<String> storedPieces(Sql sql) throws SQLException {
        return new HashSet<>(sql.query("select encode(hash, 'hex') from kay_piece where domain = ?",
                row -> row.getString(1), domain));
    }

    List<FileList.File> send(Path directory, List<Path> files, LocalCopy known, Steps steps, Pace pace)
            throws SQLException, IOException {
        Set<String> stored = new HashSet<>();
        var _ = steps.run(sql -> stored.addAll(storedPieces(sql)));
        Map<Path, List<String>> unchanged = new HashMap<>();
        for (Path file : files) {
            List<String> pieces = known.pieces(file);
            if (pieces != null && stored.containsAll(pieces)) {
                unchanged.put(file, pieces);
            } else {
                pace.expect(Math.ceilDiv(Files.size(file), Pieces.BYTES) * Pieces.BYTES);
            }
        }
        Pieces cutter = new Pieces();
        List<FileList.File> sent = new ArrayList<>();
        for (Path file : files) {
            List<String> pieces = unchanged.get(file);
            if (pieces == null) {
                pieces = cutter.cut(file, (hash, piece) -> {
                    if (stored.add(hash)) {
                        var _ = steps.run(sql -> sendPiece(sql, hash, piece.duplicate()));
                    }
                    pace.step(Pieces.BYTES);
                });
            }
            String path = directory.relativize(file).toString().replace(file.getFileSystem().getSeparator(), "/");
            sent.add(new FileList.File(path, Files.size(file), pieces));
        }
        return sent;
    }

    private boolean sendPiece(Sql sql, String hash, ByteBuffer piece) throws SQLException {
        if (!sql.exists("""
                insert into kay_piece select domain, decode(?, 'hex'), ? from kay_domain
                where domain = ? and owner = ? for share on conflict do nothing returning domain""",
                hash, Body.around(piece), domain, owner)) {
            requireOwner(sql);
        }
        return true;
    }

    static SQLException vanished() {
        return new SQLException("Pieces have vanished during the upload", "40001");
    }

    private void requireOwner(Sql sql) throws SQLException {
        if (!sql.exists("select from kay_domain where domain = ? and owner = ? for share", domain, owner)) {
            throw new SnapshotException("Domain " + domain + " was taken over during a snapshot. Stop this system");
        }
    }

    /** The row after which the stored log begins; -1, which cannot be published, if the log lacks the given row. */
    long startOfLog(Sql sql, long last) throws SQLException {
        return sql.number(
                "select s.seq from kay_snapshot s join kay_log l using (domain) where domain = ? and l.seq = ?",
                domain, last);
    }

    /**
     * Replaces the snapshot. Call it in a transaction. The lock on the snapshot's row keeps an abandoned step of a
     * {@link Removal} from taking effect between the check of the pieces and the commit.
     *
     * @param seq the last row of the log that the snapshot contains. It stays, as the next append looks for it, but
     *     loses its content, which may have been erased since
     * @return false, having changed nothing, if pieces are missing, so that the files must be sent again
     */
    boolean publish(Sql sql, FileList list, long number, long seq) throws SQLException, IOException {
        requireOwner(sql);
        sql.update("select from kay_snapshot where domain = ? for update", domain);
        if (!storedPieces(sql).containsAll(list.pieces())) {
            return false;
        }
        boolean replaced = sql.exists("""
                insert into kay_snapshot as s select domain, ?, seq, ? from kay_log where domain = ? and seq = ?
                on conflict (domain) do update set number = excluded.number, seq = excluded.seq, files = excluded.files
                where s.number <= excluded.number returning domain""", number, list.encode(), domain, seq);
        if (!replaced) {
            throw Body.damaged("Snapshot " + number + " of domain " + domain + " does not follow what is stored");
        }
        sql.update("update kay_log set body = ? where domain = ? and seq = ?", Body.of(new byte[0]), domain, seq);
        return true;
    }
}
