package io.kay.jdbc;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.remote.StateCopies;
import io.kay.internal.storage.start.DomainFiles;

/** Writes all domains of a store as a snapshot directory. */
final class DirectoryExport {

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    private static final Disk DISK = Disk.REAL;

    private DirectoryExport() {}

    /** Call it within {@link Sql#consistently}: a message is then with its sender or its receiver. */
    static List<Integer> run(Sql sql, Path root) throws SQLException, IOException {
        if (Schema.domains(sql).isEmpty()) {
            throw new SnapshotException(
                    "The schema " + sql.schema() + " has no state to export. Check kay.store.jdbc.schema");
        }
        DISK.createDirectories(root);
        if (DISK.list(root).stream().anyMatch(entry -> !entry.endsWith("lost+found"))) {
            throw new SnapshotException(root + " is not empty. Set kay.store.export-to to a new directory");
        }
        List<Integer> domains = sql.query("select domain from kay_domain order by domain", row -> row.getInt(1));
        boolean ofCluster = domains.size() > 1 || sql.exists("select from kay_file where name = ?", DomainFiles.LABEL);
        Path half = root.resolve("export" + SnapshotDirectory.HALF); // inside, as the root may be a mount point
        try {
            for (int domain : domains) {
                Path directory = ofCluster ? half.resolve("domain-" + domain) : half;
                var _ = new Download(sql, domain, DISK, directory).run((_, _) -> false);
                copies(sql, domain, directory);
                sync(directory);
            }
            // The snapshot comes last, as a log without it is refused.
            for (Path entry : DISK.list(half).stream().sorted().toList().reversed()) {
                DISK.move(entry, root.resolve(entry.getFileName()));
            }
        } finally {
            Cache.remove(half);
        }
        DISK.syncDirectory(root);
        return domains;
    }

    /** A damaged copy from before an upgrade must not prevent a backup of the state itself. */
    private static void copies(Sql sql, int domain, Path directory) throws SQLException, IOException {
        Path folder = directory.resolve(StateCopies.FOLDER);
        for (Map.Entry<String, byte[]> row : JdbcCopies.rows(sql, domain).entrySet()) {
            Path copy = directory.resolve(row.getKey()).normalize();
            if (!folder.normalize().equals(copy.getParent())) {
                LOG.warn("The row {} of domain {} in kay_file names no copy, and is left out", row.getKey(), domain);
                continue;
            }
            try {
                DISK.createDirectories(copy);
                new Download(sql, JdbcCopies.shelf(domain), DISK, copy)
                        .files(JdbcCopies.decode(row.getKey(), row.getValue(), domain), (_, _) -> false);
                sync(copy);
            } catch (SnapshotException e) {
                LOG.warn("The export lacks {} of domain {}: {}", row.getKey(), domain, e.getMessage());
                DISK.deleteTree(copy);
            }
            DISK.syncDirectory(folder);
        }
    }

    private static void sync(Path directory) throws IOException {
        for (Path snapshot : SnapshotDirectory.snapshots(directory)) {
            DISK.syncDirectory(snapshot);
        }
        DISK.syncDirectory(directory);
    }
}
