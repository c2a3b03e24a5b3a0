package io.kay.jdbc;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

import io.kay.SnapshotException;
import io.kay.file.Disk;
import io.kay.file.SnapshotDirectory;
import io.kay.persistence.DomainFiles;

/** Writes all domains of a store as a snapshot directory. */
final class DirectoryExport {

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
                for (Path snapshot : SnapshotDirectory.snapshots(directory)) {
                    DISK.syncDirectory(snapshot);
                }
                DISK.syncDirectory(directory);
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
}
