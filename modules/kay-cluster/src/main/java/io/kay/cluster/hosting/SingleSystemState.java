package io.kay.cluster.hosting;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.KayException;
import io.kay.cluster.AgreedNumbers;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterException.Reason;
import io.kay.cluster.table.DomainFolder;
import io.kay.cluster.table.StoredDomain;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FileProblems;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.remote.StateCopies;
import io.kay.internal.storage.start.StateLocation;
import io.kay.internal.storage.start.StoredFormats;
import io.kay.internal.storage.start.StoredNumbers;

/**
 * What a single system has stored in a snapshot directory, and how it becomes the folder of a domain. Files are only
 * renamed, under the lock of the single system:
 *
 * <pre>
 * top of the directory → {@value StateLocation#IMPORTING} → domain-N → domain-N with a label
 * </pre>
 *
 * After a crash, any machine continues at the step that it finds. Files that were moved by hand begin at the third.
 *
 * @param root the snapshot directory
 * @param names the actor types and traits of the application
 */
public record SingleSystemState(Path root, AgreedNumbers names, Disk disk) {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /** Where the state lies, if it is not yet a domain. Looks in the order of the steps, which another machine may take. */
    public Optional<Path> find() {
        if (StateLocation.hasState(root)) {
            return Optional.of(root);
        }
        if (Files.exists(importing())) {
            return Optional.of(importing());
        }
        return onlyFolder().filter(folder -> !StateLocation.isLabelled(folder));
    }

    private Path importing() {
        return root.resolve(StateLocation.IMPORTING);
    }

    private Optional<Path> onlyFolder() {
        List<Path> folders = StateLocation.domainFolders(root);
        return folders.size() == 1 ? Optional.of(folders.getFirst()) : Optional.empty();
    }

    /**
     * Makes the state a domain of a machine, unless another one was first.
     *
     * @throws io.kay.DirectoryInUseException if the single system still runs, or another machine does this just now
     * @throws ClusterException if it cannot become a domain
     */
    public void convert(String machine) {
        StoredFormats.requireKnown(root);
        try (SnapshotDirectory _ = SnapshotDirectory.open(root, disk)) {
            Path source = find().orElse(null);
            if (source == null) {
                return;
            }
            if (source.equals(root) || source.equals(importing())) {
                collect();
                source = importing();
            } else { // a single system that continues in this folder holds only the lock in there
                StoredFormats.requireKnown(source);
                SnapshotDirectory.open(source, disk).close();
            }
            StoredNumbers stored = convertible(source);
            Path folder = rename(source, stored.domain());
            AgreedNumbers numbers = added(AgreedNumbers.NONE, stored, AgreedNumbers.NONE);
            LabelFile.write(new StoredDomain(stored.domain(), machine, 0, numbers.types(), numbers.traits()), folder);
            LOG.info("The state of a single system is now domain {} of {}, in {}", stored.domain(), machine, folder);
        } catch (IOException e) {
            throw new ClusterException("The state of a single system in " + root + " cannot be moved to the folder of a"
                    + " domain: " + FileProblems.of(e) + ". Nothing is lost. Make room, or make the directory writable,"
                    + " and start again", e);
        }
    }

    private void collect() throws IOException {
        List<Path> folders = StateLocation.domainFolders(root);
        if (!folders.isEmpty()) {
            throw new ClusterException(Reason.REFUSED, StateLocation.twoStates(root, folders), null);
        }
        if (!Files.exists(importing())) {
            StoredNumbers _ = convertible(root);
            disk.createDirectory(importing());
        }
        disk.syncDirectory(root);
        List<Path> entries = disk.list(root)
                .stream()
                .filter(entry -> StateLocation.isState(entry) || entry.endsWith(IdFile.NAME)
                        || entry.endsWith(StateCopies.FOLDER))
                .toList();
        for (Path entry : entries) {
            Path target = importing().resolve(entry.getFileName());
            if (Files.exists(target)) { // an older version of kay has started here since a crash
                throw new ClusterException(Reason.REFUSED, StateLocation.twoStates(root, List.of(importing())), null);
            }
        }
        for (Path entry : entries) {
            disk.move(entry, importing().resolve(entry.getFileName()));
        }
        disk.syncDirectory(importing());
        disk.syncDirectory(root);
    }

    private static StoredNumbers convertible(Path source) {
        StoredNumbers stored = StoredNumbers.read(source)
                .orElseThrow(() -> refusal(source, "it has neither a snapshot nor a journal. Move it away"));
        if (stored.domain() > ClusterDomain.MAX_NUMBER) {
            throw refusal(source, "its ids have the number " + stored.domain() + ", and domains have at most "
                    + ClusterDomain.MAX_NUMBER + ". Go on without a cluster, or with another kay.snapshot.directory");
        }
        Set<Integer> others = StateLocation.otherDomains(source);
        if (!others.isEmpty()) {
            throw refusal(source,
                    "it was written in a cluster with the other domains " + others + ". Restore the folder "
                            + DomainFolder.name(stored.domain()) + " with its " + StoredDomain.FILE + " from a copy");
        }
        return stored;
    }

    private static ClusterException refusal(Path source, String reason) {
        return new ClusterException(Reason.REFUSED, source + " cannot become a domain: " + reason, null);
    }

    private Path rename(Path source, int domain) throws IOException {
        Path folder = root.resolve(DomainFolder.name(domain));
        if (!source.equals(folder)) {
            disk.deleteIfExists(folder); // only an empty one
            disk.move(source, folder);
        }
        disk.syncDirectory(root);
        return folder;
    }

    /**
     * The names with which a machine joins. If a single system has continued the only domain, it may have numbered types
     * that neither the label nor the table knows.
     */
    public AgreedNumbers namesToJoin() {
        for (Path folder : StateLocation.domainFolders(root)) {
            StoredDomain label = LabelFile.read(folder).orElse(null);
            if (label != null && label.others().stream().allMatch(StoredDomain.Other::lost)) {
                try {
                    return StoredNumbers.read(folder)
                            .filter(_ -> StateLocation.otherDomains(folder).isEmpty()) // which format 1 does not list
                            .map(stored -> added(names, stored, new AgreedNumbers(label.types(), label.traits())))
                            .orElse(names);
                } catch (KayException e) { // it runs, so the table has its numbers; or its start will report the damage
                    LOG.debug("The numbers in {} cannot be read", folder, e);
                }
            }
        }
        return names;
    }

    /** Adds the stored numbers that are not known yet. A retired one gets a name that no class can have. */
    AgreedNumbers added(AgreedNumbers to, StoredNumbers stored, AgreedNumbers known) {
        Map<String, Integer> types = new TreeMap<>(to.types());
        Map<String, Integer> traits = new TreeMap<>(to.traits());
        stored.numbers().forEach((name, number) -> {
            if (!known.types().containsKey(name) && !known.traits().containsKey(name)) {
                (names.traits().containsKey(name) ? traits : types).put(name, number);
            }
        });
        Set<Integer> retired = new HashSet<>(stored.retired());
        known.types().values().forEach(retired::remove);
        known.traits().values().forEach(retired::remove);
        retired.forEach(number -> types.put("retired-" + number, number));
        return new AgreedNumbers(types, traits);
    }
}
