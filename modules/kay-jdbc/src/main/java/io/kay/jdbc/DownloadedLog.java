package io.kay.jdbc;

import java.sql.SQLException;

import io.kay.internal.storage.file.CommitLogCopy;

/**
 * How far a download has copied the log. A start downloads twice, for its trial and after its claim, and the second download
 * goes on from here.
 *
 * @param server the id of the one that was read. Rows can be lost and written anew only if that changes
 * @param after the row after which the copy begins
 * @param last the last row in the copy
 * @param lastRow tells that row from any other with its number
 */
record DownloadedLog(String server, long after, long last, String lastRow, CommitLogCopy.Written files) {

    /** Empty if the row is missing. The first bytes of a body are its checksum. */
    static String identify(Sql sql, int domain, long seq) throws SQLException {
        return sql.text("""
                select coalesce((select epoch || ' ' || xmin || ' ' || encode(substr(body, 1, 4), 'hex') from kay_log
                                 where domain = ? and seq = ?), '')""", domain, seq);
    }

    /** Whether the stored log still begins with the rows of this copy. */
    boolean isBeginning(Sql sql, int domain, String presentServer, long presentAfter) throws SQLException {
        return server.equals(presentServer) && after == presentAfter && lastRow.equals(identify(sql, domain, last));
    }
}
