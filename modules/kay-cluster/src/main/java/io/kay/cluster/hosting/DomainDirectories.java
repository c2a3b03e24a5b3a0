package io.kay.cluster.hosting;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.cluster.AgreedNumbers;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.HostEntry.Arrive;
import io.kay.cluster.HostEntry.Stored;
import io.kay.cluster.table.DomainFacts;
import io.kay.cluster.table.DomainFolder;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.ReadAhead;
import io.kay.internal.storage.file.Rollback;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.start.StoredFormats;
import io.kay.link.FileChecksum;

/**
 * Where domains keep their state: {@code domain-N} in one directory. If all machines reach that directory, any of them
 * can resume a domain. The lock of a domain's own directory then says who runs it. One thread at a time.
 */
public final class DomainDirectories {

    private static final Pattern FOLDER = Pattern.compile("domain-(0|[1-9]\\d{0,3})");

    /** Null if no state is kept. */
    private final @Nullable Path root;
    /** By number: the domains for which this machine waits. */
    private final Map<Integer, ReadAhead> awaited = new HashMap<>();
    /** By number: the paths through the fences of the systems that were built last. */
    private final Map<Integer, Path> fences = new HashMap<>();

    public DomainDirectories(@Nullable Path root) {
        this.root = root;
    }

    /** The directory of a domain, empty if no state is kept. */
    public Optional<Path> of(int domain) {
        return Optional.ofNullable(root).map(all -> all.resolve(DomainFolder.name(domain)));
    }

    /**
     * The entry with which a machine joins. Changes nothing.
     *
     * @throws RuntimeException if a newer version of kay has written a label, or the state of this machine's domains
     */
    public Arrive arrival(ClusterSettings settings, long incarnation, AgreedNumbers names, String acceptLoss,
            int incarnationFloor) {
        List<DomainFolder> folders = folders();
        folders.stream()
                .filter(folder -> folder.label().filter(label -> label.home().equals(settings.machine())).isPresent())
                .forEach(folder -> of(folder.number()).ifPresent(StoredFormats::requireKnown));
        return new Arrive(settings.machine(), incarnation, settings.host(), settings.port(), settings.voters(), names,
                rootName(), folders, acceptLoss, incarnationFloor);
    }

    /**
     * Checks that this machine has the state of a domain. Changes nothing.
     *
     * @throws ClusterException if it has not, with the place and the way out
     */
    public void check(ClusterDomain domain, ClusterTable table) {
        table.requireState(domain, rootName(), folder(domain.number()));
    }

    /** Why a running domain cannot move to this machine, if its folder here is not locked. */
    public String notShared(ClusterDomain domain) {
        return DomainFolder.path(rootName(), domain.number()) + " is not the folder in which " + domain.owner()
                + " runs domain " + domain.number() + ": it is not locked. Use shared storage with locks on files, or"
                + " stop " + domain.owner() + ", copy its folder there, and move the domain then";
    }

    /** Labels the folder of a new domain before anything is stored in it, so that it is never taken for a foreign one. */
    public void label(int number, ClusterTable table) {
        ClusterDomain domain = table.domains().get(number);
        if (domain != null && folder(number).isEmpty()) {
            of(number).ifPresent(path -> LabelFile.write(table.label(domain, StateMark.NONE), path));
        }
    }

    /**
     * Brings the label of a domain up to date. This machine must be its owner in the table, and hold its lock.
     *
     * @return what the table does not know yet
     */
    public Optional<Stored> record(int number, ClusterTable table) {
        ClusterDomain domain = table.domains().get(number);
        if (root == null || domain == null || !domain.isRunning()) {
            return Optional.empty();
        }
        DomainFolder folder = folder(number);
        DomainFacts facts = table.factsOf(number);
        // Files that vanish while the domain runs must not lower what the next start expects.
        StateMark mark = facts.mark().max(new StateMark(domain.epoch(), folder.snapshot(), folder.journal()));
        StoredDomain label = table.label(domain, mark);
        if (!folder.label().equals(Optional.of(label))) {
            // An empty folder in the place of a vanished volume would pass for the domain's own.
            Optional.ofNullable(fences.get(number))
                    .or(() -> of(number))
                    .ifPresent(path -> LabelFile.replace(label, path));
        }
        return mark.equals(facts.mark()) ? Optional.empty() : Optional.of(new Stored(number, mark));
    }

    /**
     * Has the label of a domain written through a {@link io.kay.internal.storage.file.Fence}, or directly if the path
     * is null.
     */
    void fenced(int domain, @Nullable Path fence) {
        fences.compute(domain, (_, _) -> fence);
    }

    /** What the folder of a domain has now. */
    public StateMark mark(int domain) {
        return folder(domain).mark();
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

    private String rootName() {
        return root == null ? "" : root.toAbsolutePath().toString();
    }

    private List<DomainFolder> folders() {
        return list(root).stream()
                .map(path -> FOLDER.matcher(path.getFileName().toString()))
                .filter(Matcher::matches)
                .map(name -> Integer.valueOf(name.group(1)))
                .filter(number -> number <= ClusterDomain.MAX_NUMBER)
                .sorted()
                .map(this::folder)
                .toList();
    }

    /** The label is read last: it is written first, by another machine perhaps just now. */
    private DomainFolder folder(int domain) {
        List<Path> entries = list(of(domain).orElse(null));
        return new DomainFolder(domain, of(domain).flatMap(LabelFile::read),
                entries.stream().mapToLong(SnapshotDirectory::number).max().orElse(0),
                entries.stream().anyMatch(entry -> SnapshotDirectory.journalNumber(entry).isPresent()));
    }

    private static List<Path> list(@Nullable Path directory) {
        try {
            return directory == null || !Files.isDirectory(directory) ? List.of() : Disk.REAL.list(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " cannot be read: " + e + ". Check its volume and permissions",
                    e);
        }
    }
}
