package io.kay.simulation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.storage.file.CacheDisk;
import io.kay.internal.storage.file.CommitLogCopy;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.start.DomainFiles;

/** What a simulated database has of one domain. It outlives all pods. */
final class StoredDomain {

    private final List<byte[]> log = new ArrayList<>();
    private final Map<Path, byte[]> files = new HashMap<>();
    private @Nullable Path snapshot;
    private int position;
    private byte @Nullable [] ids;
    private int epoch;
    /** Whether an owner has announced a lease, or a wait for one, and has not released it. */
    private boolean leaseIsHeld;

    /** Deposes the owner, and returns the epoch of the next one. */
    int fence() {
        return ++epoch;
    }

    /**
     * Notes the lease of a new owner, in the transaction of its claim. An owner that must wait holds the note too.
     *
     * @return whether a former owner may still have a lease
     */
    boolean takeOverLease(boolean usesLease) {
        boolean waits = leaseIsHeld;
        leaseIsHeld |= usesLease;
        return waits;
    }

    void releaseLease() {
        leaseIsHeld = false;
    }

    boolean isOwnedIn(int ownersEpoch) {
        return epoch == ownersEpoch;
    }

    int position() {
        return position;
    }

    boolean isThin() {
        return files.containsKey(Path.of(SnapshotWriter.THIN));
    }

    int head() {
        return log.size();
    }

    /** A repetition finds its row, and changes nothing. */
    void append(int head, byte[] commit) {
        if (log.size() == head) {
            log.add(commit);
        }
    }

    void saveIds(byte[] record) {
        ids = record.clone();
    }

    void upload(Path directory, long lastCommit) throws IOException {
        files.clear();
        for (Path file : CacheDisk.UNFLUSHED.list(directory)) {
            files.put(file.getFileName(), Files.readAllBytes(file));
        }
        snapshot = directory.getFileName();
        position = Math.toIntExact(lastCommit);
    }

    void download(Path cache) throws IOException {
        if (ids != null) {
            Files.write(cache.resolve(IdFile.NAME), IdFile.withRecord(ids));
        }
        if (snapshot != null) {
            Path directory = Files.createDirectory(cache.resolve(snapshot));
            for (Map.Entry<Path, byte[]> file : files.entrySet()) {
                Files.write(directory.resolve(file.getKey()), file.getValue());
            }
            try (CommitLogCopy copy = DomainFiles.logAfter(CacheDisk.UNFLUSHED, directory)) {
                for (byte[] commit : log.subList(position, log.size())) {
                    copy.append(ByteBuffer.wrap(commit));
                }
            }
        }
    }
}
