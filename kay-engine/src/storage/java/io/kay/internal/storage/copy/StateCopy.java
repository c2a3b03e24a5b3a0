package io.kay.internal.storage.copy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.AutoCloseable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SnapshotException;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FileProblems;
import io.kay.internal.storage.start.DomainFiles;
import io.kay.internal.storage.start.StateLocation;
import io.kay.internal.storage.start.StoredNumbers;
import io.kay.remote.ClaimedDomain;
import io.kay.remote.DomainStore;

/**
 * All domains of a stored state at one instant, in a temporary directory. A system that has it as its store is read-only: it answers
 * queries and inspections, and runs no handler.
 */
public final class StateCopy implements DomainStore, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateCopy.class);

    private final Path root;
    private final Instant time = Instant.now();
    private final SortedMap<Integer, Path> folders = new TreeMap<>();
    private @Nullable Instant storedAt;

    /** Writes the files of a state into an empty directory, with a folder for each domain. */
    @FunctionalInterface
    public interface Source {

        void copyTo(Path root) throws IOException;
    }

    private StateCopy(Path root) {
        this.root = root;
    }

    /** Makes a copy below a directory, or without one in the temporary directory. */
    public static StateCopy of(Source source, @Nullable Path parent) {
        try {
            StateCopy copy = new StateCopy(parent == null ? Files.createTempDirectory("kay-copy-")
                    : Files.createTempDirectory(Files.createDirectories(parent), "kay-copy-"));
            try {
                source.copyTo(copy.root);
                copy.findDomains();
                copy.findAge();
                return copy;
            } catch (IOException | RuntimeException e) {
                copy.close();
                throw e;
            }
        } catch (IOException e) {
            throw new SnapshotException("The state cannot be copied: " + FileProblems.of(e)
                    + ". Make it readable, and set kay.store.cache to a directory with room for it", e);
        }
    }

    private void findDomains() throws IOException {
        Set<Integer> known = new TreeSet<>();
        for (Path folder : Disk.REAL.list(root)) {
            Optional<StoredNumbers> stored = StoredNumbers.read(folder);
            if (stored.isPresent()) {
                folders.put(stored.get().domain(), folder);
                known.addAll(StateLocation.livingBeside(folder));
            }
        }
        known.removeAll(folders.keySet());
        if (!known.isEmpty() || folders.isEmpty()) {
            throw new SnapshotException("The state has the domains " + folders.keySet() + ", but lacks "
                    + (known.isEmpty() ? "a snapshot" : known)
                    + ". Let all domains start once, or put all their folders into one directory");
        }
    }

    private void findAge() {
        List<Instant> times = folders.values().stream().flatMap(folder -> StoredTime.of(folder).stream()).toList();
        if (times.size() < folders.size()) {
            LOG.info("The state does not tell when it was last stored");
            return;
        }
        storedAt = Collections.max(times);
        // A running application goes on committing after the copying has begun.
        Duration age = storedAt.isBefore(time) ? Duration.between(storedAt, time) : Duration.ZERO;
        LOG.info("The state was last stored at {}, which is {} h {} min {} s ago",
                storedAt.truncatedTo(ChronoUnit.SECONDS), age.toHours(), age.toMinutesPart(), age.toSecondsPart());
    }

    /** The time of the newest commit or snapshot of any domain, by the clock of its writer; empty if it is unknown. */
    public Optional<Instant> storedAt() {
        return Optional.ofNullable(storedAt);
    }

    /** When the copying began. */
    public Instant time() {
        return time;
    }

    @Override
    public SortedSet<Integer> domains() {
        return new TreeSet<>(folders.keySet());
    }

    @Override
    public Optional<String> label(int domain) {
        Path folder = prefetch(domain);
        try {
            return StateLocation.isLabelled(folder) ? Optional.of(Files.readString(folder.resolve(DomainFiles.LABEL)))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Path prefetch(int domain) {
        return Objects.requireNonNull(folders.get(domain));
    }

    @Override
    public ClaimedDomain claim(int domain, long granted) {
        throw new SnapshotException("A copy of the state cannot be changed");
    }

    @Override
    public void close() {
        try {
            if (Files.exists(root)) {
                Disk.REAL.deleteTree(root);
            }
        } catch (IOException e) {
            LOG.warn("The copy in {} cannot be removed: {}", root, FileProblems.of(e));
        }
    }
}
