package io.kay.jdbc;

import java.io.IOException;
import java.sql.SQLException;

import io.kay.remote.DomainStore.Size;

/** Tells how large a stored domain is, without downloading it. */
final class StoredSize {

    private StoredSize() {}

    /** The log is read first, so a snapshot that replaces it meanwhile is counted twice and never missed. */
    static Size of(Sql sql, int domain) throws SQLException, IOException {
        long log = sql.number("""
                select coalesce(sum(octet_length(body)), 0) from kay_log where domain = ? and octet_length(body) > ?
                and seq > coalesce((select seq from kay_snapshot where domain = ?), 0)""", domain,
                Body.of(new byte[0]).length, domain);
        long snapshot = 0;
        for (byte[] row : sql.query("select files from kay_snapshot where domain = ?", one -> one.getBytes(1),
                domain)) {
            for (FileList.File file : FileList.decode(row, "The row of domain " + domain + " in kay_snapshot")
                    .files()) {
                if (file.path().contains("/")) {
                    snapshot += file.size();
                } else { // an import brings its log as files beside the snapshot
                    log += file.size();
                }
            }
        }
        return new Size(snapshot, log);
    }
}
