package io.kay.internal.storage.start;

import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

import io.kay.SnapshotException;
import io.kay.internal.storage.file.FileFormat;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.image.StreamsReader;
import io.kay.internal.storage.image.StreamsWriter;

/**
 * What a single system needs of the file with which a cluster labels a domain. {@code kay-cluster} writes that file, but
 * need not be on the class path.
 *
 * @param living the other domains of the cluster
 * @param lost the domains that were given up, or keep no state
 * @param complete whether these are certainly all
 * @param hadState whether the domain has stored a snapshot or a journal
 */
record DomainLabel(int number, Set<Integer> living, Set<Integer> lost, boolean complete, boolean hadState) {

    static final String FILE = "domain.properties";

    private static final FileFormat FORMAT = new FileFormat("domain", 2);
    private static final String OTHER = "other.";

    /** @throws SnapshotException if the label of this folder is missing or damaged, or has a newer format */
    static DomainLabel read(Path folder) {
        Path file = folder.resolve(FILE);
        Properties label = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            label.load(in);
            int version = Integer.parseInt(label.getProperty("format", "1"));
            if (FORMAT.isNewer(version)) {
                throw new SnapshotException(FORMAT.refusal(file, version));
            }
            int number = Integer.parseInt(label.getProperty("number"));
            return version == 1 ? ofSnapshot(number, folder) : of(number, label);
        } catch (IOException | IllegalArgumentException e) {
            throw new SnapshotException(file.toAbsolutePath() + " cannot be read: " + e + ". Restore it from a copy",
                    e);
        }
    }

    private static DomainLabel of(int number, Properties label) {
        Set<Integer> living = new TreeSet<>();
        Set<Integer> lost = new TreeSet<>();
        for (String key : label.stringPropertyNames()) {
            if (key.startsWith(OTHER)) {
                Set<Integer> kind = label.getProperty(key, "").matches("(\\d+ ){3}lost .*") ? lost : living;
                kind.add(Integer.valueOf(key.substring(OTHER.length())));
            }
        }
        return new DomainLabel(number, living, lost, true,
                Long.parseLong(label.getProperty("snapshot")) > 0
                        || Boolean.parseBoolean(label.getProperty("journal")));
    }

    /** Format 1 names no other domains. A snapshot does, but more may have joined unless it was taken at a stop. */
    static DomainLabel ofSnapshot(int number, Path folder) {
        List<Path> snapshots = SnapshotDirectory.snapshots(folder);
        SnapshotReader snapshot = snapshots.isEmpty() ? null : SnapshotReader.open(snapshots.getLast());
        byte[] section = snapshot == null ? null : snapshot.section(StreamsWriter.STREAMS).orElse(null);
        if (snapshot == null || section == null) { // a single system writes none
            return new DomainLabel(number, Set.of(), Set.of(), snapshot != null, false);
        }
        ByteBuffer streams = StreamsReader.afterRun(snapshot, section);
        boolean isLast = streams.get() != 0;
        Set<Integer> others = new TreeSet<>();
        for (int left = streams.getInt(); left > 0; left--) {
            others.add(streams.getInt());
        }
        return new DomainLabel(number, others, Set.of(), isLast, true);
    }
}
