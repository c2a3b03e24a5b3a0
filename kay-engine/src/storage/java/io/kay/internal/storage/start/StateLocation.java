package io.kay.internal.storage.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FileProblems;
import io.kay.internal.storage.file.SnapshotDirectory;

/**
 * Where state lies in a snapshot directory: that of a single system at the top, that of a cluster in labelled folders
 * {@code domain-N}. A single system continues in the folder of a cluster's only domain, so that the cluster finds it
 * there again. Changes nothing.
 */
public final class StateLocation {

    /** The folder in which a cluster collects the files of a single system, before it becomes that of a domain. */
    public static final String IMPORTING = "importing-domain";

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);
    private static final String PREFIX = "domain-";
    private static final Pattern FOLDER = Pattern.compile(PREFIX + "(0|[1-9]\\d{0,3})");
    private static final String AS_CLUSTER = "with kay.cluster.enabled=true and kay-cluster on the class path";

    private StateLocation() {}

    /**
     * The settings of a system without a cluster, with the directory that has its state.
     *
     * @throws SnapshotException if it would run without some of the stored instances
     */
    public static SnapshotSettings ofSingleSystem(SnapshotSettings settings) {
        Path root = settings.directory().toAbsolutePath();
        Path found = find(root);
        if (found.equals(root)) {
            return settings;
        }
        LOG.info("This system continues in {}, the only domain that a cluster has stored", found);
        return new SnapshotSettings(found, settings.interval(), settings.keep(), settings.onShutdown(),
                settings.verification(), settings.patience(), settings.discardTypes(), settings.discardMessages());
    }

    static Path find(Path root) {
        if (Files.exists(root.resolve(IMPORTING))) {
            throw new SnapshotException(
                    "A cluster was interrupted while it moved the state in " + root + " to its folder "
                            + IMPORTING + ". Start " + AS_CLUSTER + ", or move the files back and remove that folder");
        }
        List<Path> folders = domainFolders(root);
        if (!hasState(root) && !isLabelled(root)) {
            return folders.isEmpty() ? root : onlyDomain(root, folders, folders);
        }
        if (isLabelled(root)) {
            Path parent = root.getParent();
            List<Path> beside = parent != null && isNamedAsDomain(root) ? domainFolders(parent) : folders;
            return onlyDomain(root, List.of(root), Stream.concat(Stream.of(root), beside.stream()).distinct().toList());
        }
        if (folders.stream().anyMatch(StateLocation::isLabelled)) {
            throw new SnapshotException(twoStates(root, folders));
        }
        return root;
    }

    /** @param all the candidates, and other folders of the same cluster */
    private static Path onlyDomain(Path root, List<Path> candidates, List<Path> all) {
        List<DomainLabel> labels = all.stream().map(StateLocation::label).toList();
        Set<Integer> living = new TreeSet<>();
        labels.forEach(label -> {
            living.add(label.number());
            living.addAll(label.living());
        });
        labels.forEach(label -> living.removeAll(label.lost()));
        List<Path> found = all.stream().filter(folder -> living.contains(label(folder).number())).toList();
        if (living.size() != 1 || found.size() != 1 || !candidates.containsAll(found)) {
            throw new SnapshotException(root + " has the state of a cluster with the domains " + living + ", here in "
                    + found + ". A single system runs only one domain, and would lack the instances and keys of the"
                    + " others. Start " + AS_CLUSTER
                    + ": one machine can run all domains, once the others are drained");
        }
        Path folder = found.getFirst();
        requireWhole(folder, label(folder));
        return folder;
    }

    private static void requireWhole(Path folder, DomainLabel label) {
        if (!label.complete()) {
            throw new SnapshotException(folder
                    + " has a domain of a cluster, and does not tell whether there are others."
                    + " Start once " + AS_CLUSTER + ", and stop; a single system can then continue an only domain");
        }
        if (label.hadState() && !hasState(folder)) {
            throw new SnapshotException(folder + " has neither a snapshot nor a journal, although domain "
                    + label.number() + " has stored state there. Restore it from a copy, or remove it to start empty");
        }
    }

    /** A folder without a label was filled by hand, or has lost it. */
    static DomainLabel label(Path folder) {
        if (isLabelled(folder)) {
            return DomainLabel.read(folder);
        }
        int number = Integer.parseInt(name(folder).substring(PREFIX.length()));
        return new DomainLabel(number, otherDomains(folder), Set.of(), true, true);
    }

    /** The other domains that the newest snapshot in a directory knows. */
    public static Set<Integer> otherDomains(Path directory) {
        return DomainLabel.ofSnapshot(0, directory).living();
    }

    /** The refusal of a directory that has state both at the top and in folders of domains. */
    public static String twoStates(Path root, List<Path> folders) {
        return root
                + " has two states that cannot be merged: the snapshots or journal files of a single system, and the"
                + " folders " + folders.stream().map(StateLocation::name).toList() + " of a cluster. Move one of them"
                + " away; with the folders, also each machine's kay.cluster.directory";
    }

    /** The folders {@code domain-N} that have a label or state. */
    public static List<Path> domainFolders(Path root) {
        return list(root).stream()
                .filter(folder -> isNamedAsDomain(folder) && (hasState(folder) || isLabelled(folder)))
                .sorted()
                .toList();
    }

    /** Whether a cluster has labelled a directory as that of a domain. */
    public static boolean isLabelled(Path directory) {
        return Files.exists(directory.resolve(DomainLabel.FILE));
    }

    /** Whether a directory has a snapshot or a journal file. */
    public static boolean hasState(Path directory) {
        return list(directory).stream().anyMatch(StateLocation::isState);
    }

    /** Whether a path has the name of a snapshot or a journal file. */
    public static boolean isState(Path entry) {
        return SnapshotDirectory.number(entry) > 0 || SnapshotDirectory.journalNumber(entry).isPresent();
    }

    private static boolean isNamedAsDomain(Path folder) {
        return FOLDER.matcher(name(folder)).matches();
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private static List<Path> list(Path directory) {
        try {
            return Files.isDirectory(directory) ? Disk.REAL.list(directory) : List.of();
        } catch (NoSuchFileException e) { // a machine that shares the directory has just renamed it
            return List.of();
        } catch (IOException e) {
            throw new SnapshotException(
                    "The snapshot directory " + directory + " cannot be read: " + FileProblems.of(e),
                    e);
        }
    }

    /** The other domains that the label of a folder names, without those that were given up. */
    public static Set<Integer> livingBeside(Path folder) {
        return isLabelled(folder) ? DomainLabel.read(folder).living() : Set.of();
    }
}
