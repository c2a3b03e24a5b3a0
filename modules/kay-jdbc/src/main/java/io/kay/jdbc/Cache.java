package io.kay.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.DirectoryInUseException;
import io.kay.SnapshotException;
import io.kay.internal.storage.file.CacheDisk;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FileProblems;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.start.DomainFiles;

/**
 * The local copies of one store, in {@code kay-cache-N/domain-D/copy-RANDOM}. Each download fills a new directory, and
 * takes from older ones only files that it has checked. So a stale, torn or foreign cache costs only time. One
 * download at a time.
 *
 * <p>A copy in which no system runs stays, to shorten a later download. It is {@linkplain #prune pruned}, or it would keep
 * what was erased in the database.
 */
final class Cache implements AutoCloseable {

    static final Duration PRUNE_INTERVAL = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);
    private static final Disk DISK = CacheDisk.UNFLUSHED;
    private static final String PREFIX = "domain-";
    private static final Pattern DOMAIN = Pattern.compile(PREFIX + "\\d{1,9}");

    private final SnapshotDirectory root;
    private final boolean temporary;
    /** Those in which systems run. */
    private final Set<Path> inUse = ConcurrentHashMap.newKeySet();
    private final Map<Integer, LocalCopy> downloaded = new HashMap<>();
    private final Map<Integer, DownloadedLog> logs = new HashMap<>();
    private final Pieces cutter = new Pieces();
    /** The copies in which no system runs, with the number of the snapshot whose files they were last reduced to. */
    private final Map<Path, Long> pruned = new HashMap<>();
    /** Whether the last download is so recent that its copy may still be read. Volatile: also cleared by the timer. */
    private volatile boolean fresh;
    /** Guarded by this object. Another process may take the folder once it is set. */
    private boolean closed;

    /**
     * A complete download.
     *
     * @param entries all that it has put at the top of the directory
     * @param hasOwnLog whether it has a snapshot that {@code kay_log} continues; an import brings its log as files
     */
    record Copy(Path directory, LocalCopy files, List<Path> entries, boolean hasOwnLog) {}

    /** Takes the first folder that no running process has, so that what a crash leaves is used again. */
    Cache(@Nullable Path configured) {
        temporary = configured == null;
        Path parent =
                (configured == null ? Path.of(System.getProperty("java.io.tmpdir")) : configured).toAbsolutePath();
        try {
            root = lockFolder(parent);
            warnIfInMemory(parent);
        } catch (IOException e) {
            throw new SnapshotException("The cache in " + parent + " cannot be used: " + FileProblems.of(e)
                    + ". Set kay.store.cache to a writable directory, such as an emptyDir", e);
        }
    }

    private static void warnIfInMemory(Path parent) {
        try {
            if (Files.getFileStore(parent).type().equals("tmpfs")) {
                LOG.warn(
                        "The cache in {} lies on a tmpfs. Its files take memory that kay.memory-limit does not count, so"
                                + " the process may be killed. Set kay.store.cache to a directory on a disk",
                        parent);
            }
        } catch (IOException e) {
            LOG.debug("The file system of {} is unknown", parent, e);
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

    /** A claimed copy stays until it is {@linkplain #release released}, any other for the interval of pruning. */
    Copy download(Sql sql, int domain, boolean claimed) throws SQLException, IOException {
        Path parent = root.path().resolve(PREFIX + domain);
        DISK.createDirectories(parent);
        List<Path> older = DISK.list(parent).stream().filter(copy -> !inUse.contains(copy)).toList();
        List<Path> snapshots = older.stream()
                .filter(Files::isDirectory)
                .flatMap(copy -> SnapshotDirectory.snapshots(copy).stream())
                .toList();
        LocalCopy known = downloaded.getOrDefault(domain, LocalCopy.NONE);
        Path directory = Files.createTempDirectory(parent, "copy-");
        try {
            Download download = new Download(sql, domain, DISK, directory);
            DownloadedLog earlier = logs.remove(domain);
            FileList list = sql.consistently(_ -> download.run(stored -> new Reuse(snapshots, known, stored), earlier));
            Copy copy = new Copy(directory, LocalCopy.of(directory, list), DISK.list(directory),
                    !list.snapshot().isEmpty());
            downloaded.put(domain, copy.files);
            DownloadedLog log = download.log();
            if (claimed) {
                inUse.add(directory);
            } else if (log != null) {
                logs.put(domain, log);
            }
            older.forEach(Cache::remove);
            older.forEach(pruned::remove);
            fresh = true;
            return copy;
        } catch (SQLException | IOException | RuntimeException e) {
            remove(directory);
            throw e;
        }
    }

    /** Gives a download the files that older copies have. */
    private final class Reuse implements Download.Shortcut {

        private final List<Path> snapshots;
        private final LocalCopy known;
        private final FileList stored;
        private final Map<Path, Boolean> whole = new HashMap<>();

        Reuse(List<Path> snapshots, LocalCopy known, FileList stored) {
            this.snapshots = snapshots.reversed(); // the newest is the likeliest
            this.known = known;
            this.stored = stored;
        }

        @Override
        public boolean provide(FileList.File file, Path target) throws IOException, SQLException {
            for (Path snapshot : snapshots) {
                Path candidate = snapshot.resolve(file.name());
                if (hasSize(candidate, file) && ((!known.isUntouched(candidate) && isStoredOne(snapshot))
                        || matches(candidate, known, file))) {
                    var _ = DISK.linkOrCopy(target, candidate);
                    return true;
                }
            }
            return false;
        }

        /**
         * After a crash, the cache has the stored snapshot itself. If its manifest has the right hash, the checksums in that
         * vouch for the other files, as in any directory. Hashing those would take longer than downloading them.
         */
        private boolean isStoredOne(Path snapshot) throws IOException, SQLException {
            if (!whole.containsKey(snapshot)) {
                FileList.File manifest = stored.files()
                        .stream()
                        .filter(file -> file.path().equals(snapshot.getFileName() + "/" + DomainFiles.MANIFEST))
                        .findAny()
                        .orElse(null);
                whole.put(snapshot, manifest != null && matches(snapshot.resolve(DomainFiles.MANIFEST), known, manifest)
                        && DomainFiles.isIntact(snapshot));
            }
            return whole.getOrDefault(snapshot, false);
        }
    }

    private static boolean hasSize(Path candidate, FileList.File file) throws IOException {
        return Files.isRegularFile(candidate) && Files.isReadable(candidate) && Files.size(candidate) == file.size();
    }

    private boolean matches(Path candidate, LocalCopy known, FileList.File file) throws IOException, SQLException {
        if (!hasSize(candidate, file)) {
            return false;
        }
        List<String> pieces = known.isUntouched(candidate) ? known.pieces(candidate) : null;
        return file.pieces().equals(pieces != null ? pieces : cutter.cut(candidate, (_, _) -> {}));
    }

    /** Prunes after each interval until it is closed. The session must be the one that downloads. */
    void pruneRegularly(Session transfers, Duration interval) {
        CompletableFuture.delayedExecutor(interval.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    if (!isClosed()) {
                        tryToPrune(transfers);
                        pruneRegularly(transfers, interval);
                    }
                });
    }

    private void tryToPrune(Session transfers) {
        try {
            if (fresh) {
                fresh = false;
            } else if (!unused().isEmpty()) {
                var _ = transfers.attempt(this::prune);
            }
        } catch (SQLException | IOException | RuntimeException e) {
            LOG.debug("The cache cannot be pruned; it is tried again", e);
        }
    }

    private List<Path> unused() throws IOException {
        List<Path> copies = new ArrayList<>();
        for (Path parent : DISK.list(root.path())) {
            if (DOMAIN.matcher(parent.getFileName().toString()).matches() && Files.isDirectory(parent)) {
                DISK.list(parent).stream().filter(copy -> !inUse.contains(copy)).forEach(copies::add);
            }
        }
        return copies;
    }

    /** Reduces the copies in which no system runs to the files that the database has too. Returns whether it did. */
    private boolean prune(Sql sql) throws SQLException, IOException {
        if (fresh) { // a download has ended while this waited for the session
            return false;
        }
        for (Path copy : unused()) {
            int domain = Integer.parseInt(copy.getName(copy.getNameCount() - 2).toString().substring(PREFIX.length()));
            long number = sql.number("select coalesce(max(number), 0) from kay_snapshot where domain = ?", domain);
            if (!Objects.equals(pruned.get(copy), number)) {
                List<byte[]> rows =
                        sql.query("select files from kay_snapshot where domain = ?", row -> row.getBytes(1), domain);
                FileList stored = rows.isEmpty() ? FileList.EMPTY
                        : FileList.decode(rows.getFirst(), "The row of domain " + domain + " in kay_snapshot");
                downloaded.put(domain, reduce(copy, downloaded.getOrDefault(domain, LocalCopy.NONE), stored));
                pruned.put(copy, number);
            }
        }
        return true;
    }

    private LocalCopy reduce(Path copy, LocalCopy known, FileList stored) throws SQLException, IOException {
        Map<String, FileList.File> byName = new HashMap<>();
        stored.files().forEach(file -> byName.put(file.name(), file));
        List<FileList.File> left = new ArrayList<>();
        try (Stream<Path> tree = Files.walk(copy)) {
            for (Path path : tree.filter(Files::isRegularFile).toList()) {
                FileList.File file = byName.get(path.getFileName().toString());
                if (file != null && matches(path, known, file)) {
                    String within = copy.relativize(path).toString().replace(path.getFileSystem().getSeparator(), "/");
                    left.add(new FileList.File(within, file.size(), file.pieces()));
                } else {
                    deleteUnlessClosed(path);
                }
            }
        }
        return LocalCopy.of(copy, new FileList("", left));
    }

    private synchronized void deleteUnlessClosed(Path file) throws IOException {
        if (!closed) {
            DISK.deleteIfExists(file);
        }
    }

    private synchronized boolean isClosed() {
        return closed;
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
    public synchronized void close() {
        closed = true;
        try (root) {
            if (temporary) {
                DISK.list(root.path()).stream().filter(Files::isDirectory).forEach(Cache::remove);
            }
        } catch (IOException e) {
            LOG.debug("The cache was wiped", e);
        }
    }

    Path unusedFolder() {
        return root.path().resolve("empty");
    }
}
