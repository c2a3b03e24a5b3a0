package io.kay.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.file.Disk;
import io.kay.file.FileChecksum;
import io.kay.file.ReadAhead;
import io.kay.file.Rollback;
import io.kay.file.SnapshotDirectory;
import io.kay.persistence.StoredFormats;

/**
 * Where domains keep their state: {@code domain-N} in one directory. If all machines reach that directory, any of them
 * can resume a domain. The lock of a domain's own directory then says who runs it. One thread at a time.
 */
final class DomainDirectories {

    private static final String PREFIX = "domain-";

    /** Null if no state is kept. */
    private final @Nullable Path root;
    /** By number: the domains for which this machine waits. */
    private final Map<Integer, ReadAhead> awaited = new HashMap<>();

    DomainDirectories(@Nullable Path root) {
        this.root = root;
    }

    /** The directory of a domain, empty if no state is kept. */
    Optional<Path> of(int domain) {
        return Optional.ofNullable(root).map(all -> all.resolve(PREFIX + domain));
    }

    /**
     * Notes that a domain begins on its own machine, so that this one finds it again. It writes only what has changed, as
     * handlers of a domain that returns wait for this.
     */
    void begin(StoredDomain domain) {
        of(domain.number()).filter(directory -> !StoredDomain.read(directory).equals(Optional.of(domain)))
                .ifPresent(directory -> {
                    StoredFormats.requireKnown(directory);
                    domain.write(directory);
                });
    }

    /**
     * Returns the directory of a domain to the newest snapshot of the cluster, if the cluster has agreed on that.
     *
     * @throws io.kay.SnapshotException if another machine still uses it, or if the snapshot is missing
     */
    void rollBackIfAgreed(int domain, ClusterMember member) {
        if (member.snapshots().rollingBack().contains(domain)) {
            Path directory = of(domain).orElseThrow();
            StoredFormats.requireKnown(directory);
            try (SnapshotDirectory locked = SnapshotDirectory.open(directory)) {
                member.rollBack(domain, snapshot -> Rollback.to(locked, snapshot));
            }
        }
    }

    /**
     * Reads what another machine has saved of a domain since the last call, as this one is to continue from that.
     *
     * @return whether the other machine still runs the domain
     */
    boolean readAhead(int domain) {
        return of(domain).filter(
                directory -> awaited.computeIfAbsent(domain, _ -> new ReadAhead(Disk.REAL, directory)).advance())
                .isPresent();
    }

    /** The files of a domain that were read ahead. */
    Set<FileChecksum> read(int domain) {
        ReadAhead reader = awaited.get(domain);
        return reader == null ? Set.of() : reader.checksums();
    }

    /** Forgets what was read ahead: the files may be damaged by the time that the domain comes here again. */
    void forget(int domain) {
        awaited.remove(domain);
    }

    /** The domain that belongs to a machine. Refuses one of a newer version, before the machine joins. */
    Optional<StoredDomain> find(String machine) {
        Optional<StoredDomain> found = directories().stream()
                .flatMap(directory -> StoredDomain.read(directory).stream())
                .filter(domain -> domain.home().equals(machine))
                .findFirst();
        found.flatMap(domain -> of(domain.number())).ifPresent(StoredFormats::requireKnown);
        return found;
    }

    private List<Path> directories() {
        if (root == null || !Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(root)) {
            return all.filter(path -> path.getFileName().toString().startsWith(PREFIX)).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
