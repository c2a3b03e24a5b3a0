package io.kay.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import io.kay.cluster.hosting.DomainDirectories;
import io.kay.cluster.table.DomainFolder;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;

/**
 * A {@code kay.snapshot.directory}. Labels and the names of snapshots and journals are real files, for the real
 * {@link DomainDirectories}. Their content and the locks are in memory.
 */
final class SimulatedVolume {

    /** The place of a frame in the stream that a domain sends. A receiver drops one that is not after the last. */
    record Position(int incarnation, int frame) {

        static final Position NONE = new Position(0, 0);

        Position next(int current) {
            return new Position(current, current == incarnation ? frame + 1 : 1);
        }

        boolean isAfter(Position other) {
            return incarnation > other.incarnation || (incarnation == other.incarnation && frame > other.frame);
        }
    }

    /** What one domain has stored. */
    static final class Folder {

        /** In the snapshot or the journal. */
        final BitSet deposits = new BitSet();
        /** Only a snapshot has it, so it goes back at a crash. */
        Position sent = Position.NONE;
        Optional<String> lockHolder = Optional.empty();
        private long snapshot;
    }

    private interface FileOperation {

        void run() throws IOException;
    }

    private final Path root;
    private final Map<Integer, Folder> folders = new TreeMap<>();

    SimulatedVolume(Path root) {
        this.root = root;
    }

    DomainDirectories directories() {
        return new DomainDirectories(root);
    }

    Folder folder(int domain) {
        return folders.computeIfAbsent(domain, _ -> new Folder());
    }

    void openJournal(int domain) {
        perform(() -> Files.write(journal(domain), new byte[0]));
    }

    /** @param last whether the engine stops, so that no journal follows */
    void snapshot(int domain, Position sent, boolean last) {
        Folder folder = folder(domain);
        folder.sent = sent;
        perform(() -> {
            Files.deleteIfExists(path(domain).resolve(SnapshotDirectory.name(Instant.EPOCH, folder.snapshot++)));
            Files.createDirectory(path(domain).resolve(SnapshotDirectory.name(Instant.EPOCH, folder.snapshot)));
            if (last) {
                Files.delete(journal(domain));
            }
        });
    }

    /** Moves the folders that are newer here to another volume, as an operator does who has mounted it too late. */
    void moveTo(SimulatedVolume other) {
        folders.forEach((domain, folder) -> {
            if (directories().mark(domain).epoch() > other.directories().mark(domain).epoch()) {
                delete(other.path(domain));
                perform(() -> Files.move(path(domain), Files.createDirectories(other.path(domain)),
                        StandardCopyOption.REPLACE_EXISTING));
                other.folders.put(domain, folder);
            }
        });
    }

    static void delete(Path tree) {
        perform(() -> {
            if (Files.isDirectory(tree)) {
                Disk.REAL.list(tree).forEach(SimulatedVolume::delete);
            }
            Files.deleteIfExists(tree);
        });
    }

    private Path path(int domain) {
        return root.resolve(DomainFolder.name(domain));
    }

    private Path journal(int domain) {
        return path(domain).resolve(SnapshotDirectory.journal(1));
    }

    private static void perform(FileOperation operation) {
        try {
            operation.run();
        } catch (IOException e) {
            throw new AssertionError("The real disk has failed", e);
        }
    }
}
