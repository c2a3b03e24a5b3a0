package io.kay.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.DirectoryInUseException;
import io.kay.SnapshotException;
import io.kay.file.CacheDisk;
import io.kay.file.Disk;
import io.kay.file.FileProblems;
import io.kay.file.SnapshotDirectory;

/**
 * The local copies of one store, in {@code kay-cache-N/domain-D/copy-RANDOM}. Each download fills a new directory, and
 * takes from older ones only files with the right hashes. So a stale, torn or foreign cache costs only time. One
 * download at a time.
 */
final class Cache implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    private static final Disk DISK = CacheDisk.UNFLUSHED;

    private final SnapshotDirectory root;
    private final boolean temporary;
    /** Those in which systems run. */
    private final Set<Path> inUse = ConcurrentHashMap.newKeySet();
    private final Map<Integer, LocalCopy> downloaded = new HashMap<>();
    private final Pieces cutter = new Pieces();

    /**
     * A complete download.
     *
     * @param entries all that it has put at the top of the directory
     */
    record Copy(Path directory, LocalCopy files, List<Path> entries) {}

    /** Takes the first folder that no running process has, so that what a crash leaves is used again. */
    Cache(@Nullable Path configured) {
        temporary = configured == null;
        Path parent =
                (configured == null ? Path.of(System.getProperty("java.io.tmpdir")) : configured).toAbsolutePath();
        try {
            root = lockFolder(parent);
        } catch (IOException e) {
            throw new SnapshotException("The cache in " + parent + " cannot be used: " + FileProblems.of(e)
                    + ". Set kay.store.cache to a writable directory, such as an emptyDir", e);
        }
    }

    private static SnapshotDirectory lockFolder(Path parent) throws IOException {
        DISK.createDirectories(parent);
        Path probe = Files.createTempFile(parent, "kay-", null); // the user of a container may have no name to look up
        var user = Files.getOwner(probe);
        Files.delete(probe);
        for (int i = 0;; i++) {
            Path folder = parent.resolve("kay-cache-" + i);
            try {
                if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
                    DISK.createDirectories(folder);
                }
                if (Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(user)) {
                    return SnapshotDirectory.open(folder, DISK);
                }
            } catch (DirectoryInUseException e) {
                LOG.trace("Another store has {}", folder, e);
            }
        }
    }

    /** A claimed copy stays until it is {@linkplain #release released}, any other until the next download. */
    Copy download(Sql sql, int domain, boolean claimed) throws SQLException, IOException {
        Path parent = root.path().resolve("domain-" + domain);
        DISK.createDirectories(parent);
        List<Path> older = DISK.list(parent).stream().filter(copy -> !inUse.contains(copy)).toList();
        List<Path> snapshots = older.stream()
                .filter(Files::isDirectory)
                .flatMap(copy -> SnapshotDirectory.snapshots(copy).stream())
                .toList();
        LocalCopy known = downloaded.getOrDefault(domain, LocalCopy.NONE);
        Path directory = Files.createTempDirectory(parent, "copy-");
        try {
            FileList list = sql.consistently(_ -> new Download(sql, domain, DISK, directory)
                    .run((file, target) -> reuse(snapshots, known, file, target)));
            Copy copy = new Copy(directory, LocalCopy.of(directory, list), DISK.list(directory));
            downloaded.put(domain, copy.files);
            if (claimed) {
                inUse.add(directory);
            }
            older.forEach(Cache::remove);
            return copy;
        } catch (SQLException | IOException | RuntimeException e) {
            remove(directory);
            throw e;
        }
    }

    private boolean reuse(List<Path> snapshots, LocalCopy known, FileList.File file, Path target)
            throws IOException, SQLException {
        for (Path snapshot : snapshots) {
            Path candidate = snapshot.resolve(file.name());
            if (Files.isRegularFile(candidate) && Files.isReadable(candidate) && Files.size(candidate) == file.size()) {
                List<String> pieces = known.isUntouched(candidate) ? known.pieces(candidate) : null;
                if (file.pieces().equals(pieces != null ? pieces : cutter.cut(candidate, (_, _) -> {}))) {
                    var _ = DISK.linkOrCopy(target, candidate);
                    return true;
                }
            }
        }
        return false;
    }

    /** Any thread. */
    void release(Path directory) {
        inUse.remove(directory);
    }

    static void remove(Path tree) {
        try {
            DISK.deleteTree(tree);
        } catch (IOException e) {
            LOG.debug("{} cannot be removed", tree, e);
        }
    }

    @Override
    public void close() {
        try (root) {
            if (temporary) {
                DISK.list(root.path()).stream().filter(Files::isDirectory).forEach(Cache::remove);
            }
        } catch (IOException e) {
            LOG.debug("The cache was wiped", e);
        }
    }
}
