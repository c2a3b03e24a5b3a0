package io.kay.internal.storage.image;

import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.memory.ChunkPart;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.Tombstones;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.turn.run.Partitions;

/**
 * Refuses a snapshot that does not fit the memory limit. It measures what was restored: conversions and discarded types
 * make that differ from what is on disk. One thread, before any other thread uses the system.
 */
public final class MemoryCheck {

    private static final long MEGABYTE = 1 << 20;

    private final ChunkStorage storage;
    private final Partitions partitions;
    private final Manifest manifest;

    public MemoryCheck(ChunkStorage storage, Partitions partitions, Manifest manifest) {
        this.storage = storage;
        this.partitions = partitions;
        this.manifest = manifest;
    }

    /**
     * Restores the snapshot.
     *
     * @return a warning if instances cannot grow
     * @throws SnapshotException if the snapshot does not fit
     */
    public Optional<String> restore(ImageReader reader) {
        try {
            reader.read();
        } catch (OutOfMemoryError e) {
            if (storage.refusedTotal() == 0) { // the heap or the operating system, which no limit mends
                throw e;
            }
            requireBudget(storedBytes(), e);
            throw refusal(Math.max(storage.refusedTotal(), storedBytes()), e);
        }
        requireBudget(storage.allocatedBytes(), null);
        long limit = storage.limit();
        long instances = partitions.all()
                .stream()
                .mapToLong(partition -> partition.store().bytes() + partition.requests().bytes())
                .sum();
        boolean exceedsShare = ChunkStorage.limitFor(instances) > limit;
        if (storage.allocatedBytes() > limit || (exceedsShare && limit - instances < workingRoom(limit))) {
            throw refusal(storage.allocatedBytes(), null);
        }
        return !exceedsShare ? Optional.empty()
                : Optional.of("instances take " + size(instances) + ", more than three quarters of the memory limit of "
                        + size(limit) + ": they cannot grow, and messages have less room. " + advice(instances));
    }

    private void requireBudget(long needed, @Nullable OutOfMemoryError cause) {
        storage.whyNotInBudget(needed).ifPresent(reason -> {
            throw new SnapshotException("Snapshot " + manifest.name() + " does not fit in memory: " + reason, cause);
        });
    }

    /**
     * What messages and the copies of a snapshot need at least. It is less than their share, so that a full system can
     * restart although the default limit varies from run to run.
     */
    private long workingRoom(long limit) {
        return Math.max(limit / 8, 2L * storage.chunkBytes());
    }

    /** The size of the snapshot in memory if nothing is converted. */
    private long storedBytes() {
        long chunks = manifest.stores()
                .stream()
                .filter(store -> partitions.registry()
                        .types()
                        .stream()
                        .anyMatch(type -> type.number() == store.type()
                                || Tombstones.storedNumber(type.number()) == store.type()))
                .flatMap(store -> store.image().parts().stream())
                .mapToLong(ChunkPart::capacity)
                .sum();
        return chunks + manifest.sections().stream().mapToLong(Manifest.Section::length).sum();
    }

    private SnapshotException refusal(long bytes, @Nullable OutOfMemoryError cause) {
        return new SnapshotException("Snapshot " + manifest.name() + " does not fit in memory: it takes " + size(bytes)
                + (cause == null ? "" : " or more") + ", and the limit is " + size(storage.limit())
                + ", of which instances may take three quarters. " + advice(bytes), cause);
    }

    private static String advice(long bytes) {
        return "Raise kay.memory-limit (builder: memoryLimit) to at least "
                + Math.ceilDiv(ChunkStorage.limitFor(bytes), MEGABYTE)
                + "MB; if it is not set, give the machine or container more memory, or reduce the heap (-Xmx)";
    }

    private static String size(long bytes) {
        return bytes + " bytes (" + bytes / MEGABYTE + " MB)";
    }
}
