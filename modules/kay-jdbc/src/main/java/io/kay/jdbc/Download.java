package io.kay.jdbc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.storage.file.CommitLogCopy;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.start.DomainFiles;

/** Writes the stored state of a domain as a snapshot directory. Use it within {@link Sql#consistently}. */
final class Download {

    private static final int PAGE_ROWS = 4096;
    private static final long PAGE_BYTES = 4 << 20;

    private final Sql sql;
    private final int domain;
    private final Disk disk;
    private final Path directory;
    private final Pieces pieces = new Pieces();
    private @Nullable DownloadedLog copied;

    /** Gives a file its content without the database, if it can. */
    @FunctionalInterface
    interface Shortcut {
        boolean provide(FileList.File file, Path target) throws IOException, SQLException;
    }

    Download(Sql sql, int domain, Disk disk, Path directory) {
        this.sql = sql;
        this.domain = domain;
        this.disk = disk;
        this.directory = directory;
    }

    /** @throws SnapshotException if a row is damaged or missing */
    FileList run(Shortcut shortcut) throws SQLException, IOException {
        return run(_ -> shortcut, null);
    }

    /**
     * The same with the help of earlier downloads.
     *
     * @param earlier its files are moved here if the stored log still begins with them
     */
    FileList run(Function<FileList, Shortcut> shortcuts, @Nullable DownloadedLog earlier)
            throws SQLException, IOException {
        var rows = sql.query("select seq, files from kay_snapshot where domain = ?",
                row -> Map.entry(row.getLong(1), row.getBytes(2)), domain);
        FileList list = rows.isEmpty() ? FileList.EMPTY
                : FileList.decode(rows.getFirst().getValue(), "The row of domain " + domain + " in kay_snapshot");
        disk.createDirectories(directory);
        files(list, shortcuts.apply(list));
        long after = rows.isEmpty() ? 0 : rows.getFirst().getKey();
        if (list.snapshot().isEmpty()) {
            var _ = copyLog(after, null);
        } else {
            logAfter(directory.resolve(list.snapshot()), after, earlier);
        }
        write(IdFile.NAME, smallFile(sql, domain, IdFile.NAME).map(IdFile::withRecord));
        write(DomainFiles.LABEL, smallFile(sql, domain, DomainFiles.LABEL));
        write(DomainFiles.STUCK, stuckNote());
        return list;
    }

    private void logAfter(Path snapshot, long after, @Nullable DownloadedLog earlier) throws SQLException, IOException {
        String server = sql.text("select coalesce(" + ServerHistory.SERVER + ", '')"); // empty on a standby
        CommitLogCopy resumed = null;
        long from = after;
        if (earlier != null && !server.isEmpty() && earlier.isBeginning(sql, domain, server, after)) {
            resumed = DomainFiles.resumeLogAfter(disk, snapshot, earlier.files());
            from = resumed == null ? after : earlier.last();
        }
        CommitLogCopy log = resumed == null ? DomainFiles.logAfter(disk, snapshot) : resumed;
        long last;
        try (log) {
            last = copyLog(from, log);
        }
        if (log != null) {
            copied = new DownloadedLog(server, after, last, DownloadedLog.identify(sql, domain, last), log.written());
        }
    }

    /** What {@link #run} has copied of the log; null if there is none. */
    @Nullable
    DownloadedLog log() {
        return copied;
    }

    /** The state is whole without it, so a damaged row is handed on as it is. The engine reports and replaces it. */
    private Optional<byte[]> stuckNote() throws SQLException, IOException {
        try {
            return smallFile(sql, domain, DomainFiles.STUCK).filter(note -> note.length > 0);
        } catch (SnapshotException _) {
            return sql.query("select body from kay_file where domain = ? and name = ?", row -> row.getBytes(1), domain,
                    DomainFiles.STUCK).stream().findAny();
        }
    }

    /** Writes only the files of a list. */
    void files(FileList list, Shortcut shortcut) throws SQLException, IOException {
        for (FileList.File file : list.files()) {
            Path target = directory.resolve(file.path());
            disk.createDirectories(Objects.requireNonNull(target.getParent()));
            if (!shortcut.provide(file, target)) {
                fetch(file, target);
            }
        }
    }

    private void fetch(FileList.File file, Path target) throws SQLException, IOException {
        try (FileChannel channel = disk.create(target)) {
            long at = 0;
            for (String hash : file.pieces()) {
                String what = "The piece " + hash + " of domain " + domain + " in kay_piece";
                List<byte[]> body = sql.query("select body from kay_piece where domain = ? and hash = decode(?, 'hex')",
                        row -> row.getBytes(1), domain, hash);
                if (body.isEmpty()) {
                    throw Body.damaged(what + " is missing");
                }
                disk.write(channel, pieces.unpack(Body.open(body.getFirst(), what)), at);
                at += Pieces.BYTES;
            }
            if (channel.size() < file.size()) {
                disk.write(channel, ByteBuffer.allocate(1), file.size() - 1);
            }
            disk.force(channel);
        }
    }

    /**
     * In pages of bounded size, as a log has a million small commits, or a few that would fill the heap together.
     * Returns the last row.
     */
    private long copyLog(long after, @Nullable CommitLogCopy log) throws SQLException, IOException {
        long last = sql.number("select max(seq) from kay_log where domain = ?", domain);
        if (last < after) {
            throw Body.damaged(logRow(after) + " is missing");
        }
        long seq = after;
        while (seq < last) {
            var page = sql.query("""
                    select body, seq from (
                      select body, seq, sum(octet_length(body)) over (order by seq) - octet_length(body) as before
                      from kay_log where domain = ? and seq > ? order by seq limit ?) page
                    where before < ? order by seq""", row -> Map.entry(row.getLong(2), row.getBytes(1)),
                    domain, seq, PAGE_ROWS, PAGE_BYTES);
            for (var row : page) {
                seq++;
                if (row.getKey() != seq) {
                    throw Body.damaged(logRow(seq) + " is missing");
                }
                ByteBuffer commit = Body.open(row.getValue(), logRow(seq));
                if (commit.hasRemaining()) {
                    if (log == null) {
                        throw Body.damaged(logRow(seq) + " continues a snapshot that is missing");
                    }
                    log.append(commit);
                }
            }
        }
        return last;
    }

    private String logRow(long seq) {
        return "Row " + seq + " of domain " + domain + " in kay_log";
    }

    static Optional<byte[]> smallFile(Sql sql, int domain, String name) throws SQLException {
        return sql.query("select body from kay_file where domain = ? and name = ?",
                row -> Body.content(row.getBytes(1), "The row " + name + " of domain " + domain + " in kay_file"),
                domain, name).stream().findFirst();
    }

    private void write(String name, Optional<byte[]> content) throws IOException {
        if (content.isPresent()) {
            disk.deleteIfExists(directory.resolve(name)); // an import has brought an older one
            try (FileChannel channel = disk.create(directory.resolve(name))) {
                disk.write(channel, ByteBuffer.wrap(content.get()));
                disk.force(channel);
            }
        }
    }
}
