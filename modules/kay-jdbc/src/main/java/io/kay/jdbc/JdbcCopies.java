package io.kay.jdbc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.kay.SnapshotException;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.remote.StateCopies;

/**
 * Keeps copies of a domain's state in the tables. Each is a row {@code before-upgrade/NAME} of {@code kay_file} with a
 * {@link FileList}. Its pieces lie in {@code kay_piece} under a negative domain, where no snapshot prunes them.
 */
final class JdbcCopies implements StateCopies {

    private static final String PREFIX = FOLDER + "/";

    private final Session session;
    private final Ownership own;
    private final Cache.Copy downloaded;
    private final int shelf;

    JdbcCopies(Session session, Ownership own, Cache.Copy downloaded) {
        this.session = session;
        this.own = own;
        this.downloaded = downloaded;
        this.shelf = shelf(own.domain());
    }

    /** The domain in {@code kay_piece} that has the pieces of a domain's copies. */
    static int shelf(int domain) {
        return -1 - domain;
    }

    /** The bodies of a domain's copies, by their paths in an export. */
    static Map<String, byte[]> rows(Sql sql, int domain) throws SQLException {
        Map<String, byte[]> rows = new TreeMap<>();
        sql.query("select name, body from kay_file where domain = ? and starts_with(name, ?)",
                row -> Map.entry(row.getString(1), row.getBytes(2)), domain, PREFIX)
                .forEach(row -> rows.put(row.getKey(), row.getValue()));
        return rows;
    }

    static FileList decode(String path, byte[] body, int domain) throws IOException {
        return FileList.decode(body, "The row " + path + " of domain " + domain + " in kay_file");
    }

    @Override
    public List<String> open() {
        String failure = "The copies of domain " + own.domain() + " cannot be listed";
        removeUnnamed(failure, Pace.FULL_SPEED);
        return session.call(failure,
                sql -> rows(sql, own.domain()).keySet().stream().map(path -> path.substring(PREFIX.length())).toList());
    }

    @Override
    public void keep(String name, List<Path> files) {
        String failure = "Domain " + own.domain() + " cannot be copied";
        session.call(failure, sql -> {
            Set<String> stored = pieces(sql);
            Pieces cutter = new Pieces();
            List<FileList.File> sent = new ArrayList<>();
            for (Path file : files) {
                List<String> pieces = downloaded.files().pieces(file);
                if (pieces == null || !copyInDatabase(sql, pieces, stored)) {
                    pieces = cutter.cut(file, (hash, piece) -> send(sql, hash, piece, stored));
                }
                String path = downloaded.directory().relativize(file).toString();
                sent.add(new FileList.File(path.replace(file.getFileSystem().getSeparator(), "/"), Files.size(file),
                        pieces));
            }
            FileList list = new FileList("", sent);
            return change(sql, _ -> {
                if (!pieces(sql).containsAll(list.pieces())) {
                    throw new SQLException("Pieces have vanished during the copy", "40001");
                }
                return sql.exists("""
                        insert into kay_file values (?, ?, ?, 0, ?)
                        on conflict (domain, name) do update set body = excluded.body returning domain""",
                        own.domain(), PREFIX + name, own.epoch(), list.encode());
            });
        });
        removeUnnamed(failure, Pace.FULL_SPEED);
    }

    /** Spares the upload of what the stored snapshot has. Returns whether it had all. */
    private boolean copyInDatabase(Sql sql, List<String> pieces, Set<String> stored) throws SQLException {
        for (String hash : pieces) {
            if (!stored.contains(hash) && !sql.exists(
                    """
                            insert into kay_piece select ?, hash, body from kay_piece where domain = ? and hash = decode(?, 'hex')
                            and exists (select from kay_domain where domain = ? and owner = ? for share)
                            on conflict do nothing returning domain""",
                    shelf, own.domain(), hash, own.domain(), own.owner())) {
                return false;
            }
            stored.add(hash);
        }
        return true;
    }

    private void send(Sql sql, String hash, ByteBuffer piece, Set<String> stored) throws SQLException {
        if (stored.add(hash) && !sql.exists("""
                insert into kay_piece select ?, decode(?, 'hex'), ? from kay_domain
                where domain = ? and owner = ? for share on conflict do nothing returning domain""", shelf, hash,
                Body.around(piece), own.domain(), own.owner())) {
            requireOwner(sql);
        }
    }

    @Override
    public boolean has(String name, String snapshot) {
        return session.call("The copies of domain " + own.domain() + " cannot be listed", sql -> {
            byte[] body = rows(sql, own.domain()).get(PREFIX + name);
            try {
                return body != null && decode(PREFIX + name, body, own.domain()).files()
                        .stream()
                        .anyMatch(file -> file.path().startsWith(snapshot + "/"));
            } catch (SnapshotException _) { // a damaged copy stays until it expires
                return false;
            }
        });
    }

    @Override
    public void remove(String name, Pace pace) {
        String failure = "A copy of domain " + own.domain() + " cannot be deleted";
        session.call(failure, sql -> change(sql,
                _ -> sql.exists("delete from kay_file where domain = ? and name = ?", own.domain(), PREFIX + name)));
        removeUnnamed(failure, pace);
    }

    /** Deletes the pieces that no copy names, each in a transaction of its own. */
    private void removeUnnamed(String failure, Pace pace) {
        Set<String> unnamed = session.call(failure, sql -> unnamed(sql, rows(sql, own.domain())));
        pace.expect((long) unnamed.size() * Pieces.BYTES);
        for (String hash : unnamed) {
            session.call(failure, sql -> change(sql,
                    _ -> sql.exists("delete from kay_piece where domain = ? and hash = decode(?, 'hex')", shelf,
                            hash)));
            pace.step(Pieces.BYTES);
        }
    }

    /** Changes rows as their owner. */
    private boolean change(Sql sql, Session.Work<Boolean> rows) throws SQLException, IOException {
        return sql.transaction(_ -> {
            requireOwner(sql);
            // Keeps an abandoned attempt from deleting between the check of the pieces and the commit.
            sql.update("select from kay_snapshot where domain = ? for update", own.domain());
            return rows.run(sql);
        });
    }

    private Set<String> unnamed(Sql sql, Map<String, byte[]> rows) throws SQLException, IOException {
        Set<String> unnamed = pieces(sql);
        for (Map.Entry<String, byte[]> row : rows.entrySet()) {
            try {
                unnamed.removeAll(decode(row.getKey(), row.getValue(), own.domain()).pieces());
            } catch (SnapshotException _) { // it may name any piece, until it expires; the state itself is whole
                return Set.of();
            }
        }
        return unnamed;
    }

    private Set<String> pieces(Sql sql) throws SQLException {
        return new HashSet<>(sql.query("select encode(hash, 'hex') from kay_piece where domain = ?",
                row -> row.getString(1), shelf));
    }

    private void requireOwner(Sql sql) throws SQLException {
        if (!sql.exists("select from kay_domain where domain = ? and owner = ? for share", own.domain(), own.owner())) {
            throw new SnapshotException("Another system has taken over domain " + own.domain());
        }
    }

    @Override
    public String place(String name) {
        return "PostgreSQL (kay.store.export-to writes it as " + PREFIX + name + " of domain " + own.domain() + ")";
    }
}
