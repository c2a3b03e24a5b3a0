package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import io.kay.SnapshotException;
import io.kay.internal.storage.file.CacheDisk;
import io.kay.internal.storage.file.CommitLogCopy;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.start.DomainFiles;
import io.kay.remote.ClaimedDomain;
import io.kay.remote.DomainStore;

/** One pod's connection to domains on the heap. Each download goes to a new directory, as if the disk were wiped. */
final class MemoryStore implements DomainStore {

    /** Shared by all connections, and their lock. */
    private final SortedMap<Integer, Stored> domains;
    private final Path cache;
    private boolean dead;

    private static final class Stored {
        final List<byte[]> log = new ArrayList<>();
        Map<Path, byte[]> files = Map.of();
        Path snapshot;
        int position;
        byte[] ids;
        String label;
        long granted;
        int claims;
        Claim owner;
    }

    MemoryStore(Path cache) {
        this(new TreeMap<>(), cache);
    }

    private MemoryStore(SortedMap<Integer, Stored> domains, Path cache) {
        this.domains = domains;
        this.cache = cache;
    }

    MemoryStore connection() {
        return new MemoryStore(domains, cache);
    }

    /** Nothing passes this connection any longer. */
    void kill() {
        synchronized (domains) {
            dead = true;
        }
    }

    int claims() {
        synchronized (domains) {
            return domains.values().stream().mapToInt(stored -> stored.claims).sum();
        }
    }

    int commits() {
        synchronized (domains) {
            return domains.values().stream().mapToInt(stored -> stored.log.size()).sum();
        }
    }

    /** As after an export and an import. */
    void forgetGrants() {
        synchronized (domains) {
            domains.values().forEach(stored -> stored.granted = 0);
        }
    }

    @Override
    public SortedSet<Integer> domains() {
        synchronized (domains) {
            return new TreeSet<>(domains.keySet().stream().filter(one -> domains.get(one).snapshot != null).toList());
        }
    }

    @Override
    public Optional<String> label(int domain) {
        synchronized (domains) {
            return Optional.ofNullable(domains.get(domain).label);
        }
    }

    @Override
    public Size size(int domain) {
        synchronized (domains) {
            Stored stored = domains.getOrDefault(domain, new Stored());
            return new Size(stored.files.values().stream().mapToLong(file -> file.length).sum(),
                    stored.log.stream().skip(stored.position).mapToLong(commit -> commit.length).sum());
        }
    }

    /** As if a version had saved the labels that wrote no comments into them. */
    void removeCommentsFromLabels() {
        synchronized (domains) {
            domains.values().forEach(stored -> stored.label = stored.label.replaceAll("(?m)^#.*\\R", ""));
        }
    }

    @Override
    public Path prefetch(int domain) {
        synchronized (domains) {
            try {
                return download(domains.getOrDefault(domain, new Stored()), Files.createTempDirectory(cache, "copy"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static Path download(Stored stored, Path copy) throws IOException {
        if (stored.ids != null) {
            Files.write(copy.resolve(IdFile.NAME), IdFile.withRecord(stored.ids));
        }
        if (stored.snapshot != null) {
            Path snapshot = Files.createDirectory(copy.resolve(stored.snapshot));
            for (Map.Entry<Path, byte[]> file : stored.files.entrySet()) {
                Files.write(snapshot.resolve(file.getKey()), file.getValue());
            }
            try (CommitLogCopy log = DomainFiles.logAfter(CacheDisk.UNFLUSHED, snapshot)) {
                for (byte[] commit : stored.log.subList(stored.position, stored.log.size())) {
                    log.append(ByteBuffer.wrap(commit));
                }
            }
        }
        return copy;
    }

    @Override
    public ClaimedDomain claim(int domain, long granted) {
        synchronized (domains) {
            Stored stored = domains.computeIfAbsent(domain, _ -> new Stored());
            if (dead || granted < stored.granted) {
                throw new SnapshotException("The claim is refused");
            }
            stored.granted = granted;
            stored.claims++;
            stored.owner = new Claim(stored, prefetch(domain));
            return stored.owner;
        }
    }

    /** It learns of a successor only by a write, as one that was frozen. */
    private final class Claim implements ClaimedDomain {

        private final Stored stored;
        private final Path directory;
        private final CompletableFuture<SnapshotException> lost = new CompletableFuture<>();

        Claim(Stored stored, Path directory) {
            this.stored = stored;
            this.directory = directory;
        }

        private void write(Runnable change) {
            synchronized (domains) {
                if (dead || !equals(stored.owner)) {
                    lost.complete(new SnapshotException("The domain was taken over"));
                } else {
                    change.run();
                }
            }
        }

        @Override
        public Path directory() {
            return directory;
        }

        @Override
        public void requireCached() {
            assertThat(directory).exists();
        }

        @Override
        public CompletableFuture<SnapshotException> lost() {
            return lost;
        }

        @Override
        public void append(ByteBuffer commit) {
            byte[] bytes = new byte[commit.remaining()];
            commit.get(bytes);
            write(() -> stored.log.add(bytes));
        }

        @Override
        public void flush() {
            if (lost.isDone()) {
                throw lost.join();
            }
        }

        @Override
        public void confirm() {
            write(() -> {});
            flush();
        }

        @Override
        public void confirmAtFlush() {
            write(() -> {});
        }

        @Override
        public boolean isFlushed() {
            return !lost.isDone();
        }

        @Override
        public long position() {
            synchronized (domains) {
                return stored.log.size();
            }
        }

        @Override
        public void upload(Path snapshot, long position) {
            Map<Path, byte[]> files = new HashMap<>();
            try {
                for (Path file : CacheDisk.UNFLUSHED.list(snapshot)) {
                    files.put(file.getFileName(), Files.readAllBytes(file));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            write(() -> {
                stored.snapshot = snapshot.getFileName();
                stored.files = files;
                stored.position = (int) position;
            });
            flush();
        }

        @Override
        public boolean acceptsThin() {
            return true;
        }

        @Override
        public void upload(Path snapshot, long position, boolean thin, Pace pace) {
            upload(snapshot, thin ? stored.position : position);
        }

        @Override
        public void saveIds(byte[] record) {
            write(() -> stored.ids = record.clone());
        }

        @Override
        public void saveLabel(String label) {
            write(() -> stored.label = label);
        }

        @Override
        public void close() {
            write(() -> stored.owner = null);
        }
    }
}
