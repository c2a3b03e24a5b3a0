package io.kay.jdbc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.start.DomainFiles;
import io.kay.internal.storage.start.Persistence;
import io.kay.internal.storage.start.StateLocation;

/** Copies a snapshot directory into an empty store, file by file. The first start then reads them as it would there. */
final class DirectoryImport {

    private static final long FEWEST_SECONDS = 60;
    private static final long MOST_SECONDS = 3_600;
    private static final long SLOWEST_BYTES_PER_SECOND = 2_000_000;

    private final Sql sql;
    private final Schema schema;
    private final Path root;

    DirectoryImport(Sql sql, JdbcStoreSettings settings, Path root) {
        this.sql = sql;
        this.schema = new Schema(sql, settings);
        this.root = root.toAbsolutePath();
    }

    /** Call it in a transaction. Returns false if an earlier call has done it. */
    boolean run() throws SQLException, IOException {
        schema.occupy();
        List<Path> directories = DomainFiles.directories(root);
        String fingerprint = fingerprint(directories);
        String imported = sql.text("select coalesce(imported, '') from kay_store");
        if (!imported.isEmpty() && (directories.isEmpty() || imported.equals(fingerprint))) {
            return false;
        }
        if (directories.isEmpty()) {
            throw new SnapshotException(root + " has neither a snapshot nor a journal to import. Check"
                    + " kay.store.import-from, and whether it is mounted");
        }
        if (sql.exists("select from kay_domain union all select from kay_entry limit 1")) {
            throw new SnapshotException("The schema " + sql.schema() + " is in use, and " + root + " has another state."
                    + " Remove kay.store.import-from, or import into a new kay.store.jdbc.schema");
        }
        List<Persistence> locked = new ArrayList<>();
        try {
            sql.update("set local idle_in_transaction_session_timeout = '" + secondsToVerify(directories) + "s'");
            for (Path directory : directories) {
                locked.add(Persistence.open(SnapshotSettings.in(directory), SnapshotDirectory::open, Set.of()));
                locked.getLast().log().close();
            }
            for (Persistence found : locked) {
                copy(found);
            }
        } finally {
            locked.forEach(Persistence::close);
        }
        schema.requireDomains();
        sql.update("update kay_store set imported = ?", fingerprint);
        return true;
    }

    /** Opening verifies all checksums. Only this limit ends an import whose connection is forgotten, and frees its locks. */
    private static long secondsToVerify(List<Path> directories) throws IOException {
        long bytes = 0;
        for (Path directory : directories) {
            for (Path entry : Disk.REAL.list(directory).stream().filter(StateLocation::isState).toList()) {
                try (Stream<Path> files = Files.walk(entry)) {
                    bytes += files.mapToLong(file -> file.toFile().length()).sum();
                }
            }
        }
        return Math.min(MOST_SECONDS, FEWEST_SECONDS + bytes / SLOWEST_BYTES_PER_SECOND);
    }

    /** Each run that stores anything creates a snapshot or journal file with a new name. */
    private String fingerprint(List<Path> directories) throws IOException {
        SortedSet<String> names = new TreeSet<>();
        for (Path directory : directories) {
            Disk.REAL.list(directory)
                    .stream()
                    .filter(StateLocation::isState)
                    .forEach(entry -> names.add(root.relativize(entry).toString()));
        }
        return FileList.hash(StandardCharsets.UTF_8.encode(String.join("\n", names)));
    }

    private void copy(Persistence found) throws SQLException, IOException {
        Path directory = found.directory().path();
        Ownership own = Ownership.take(sql, DomainFiles.domain(found), 0);
        Upload upload = new Upload(own);
        List<FileList.File> files = upload.send(directory, DomainFiles.files(found), LocalCopy.NONE,
                step -> step.run(sql), Pace.FULL_SPEED);
        if (!upload.publish(sql, new FileList("", files), found.directory().newestNumber(), own.seq())) {
            throw Upload.vanished();
        }
        if (StateLocation.isLabelled(directory)) {
            sql.update("insert into kay_file values (?, ?, ?, 0, ?)", own.domain(), DomainFiles.LABEL, own.epoch(),
                    Body.of(Files.readAllBytes(directory.resolve(DomainFiles.LABEL))));
        }
    }
}
