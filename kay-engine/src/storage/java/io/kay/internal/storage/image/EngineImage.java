package io.kay.internal.storage.image;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.memory.ChunkPart;
import io.kay.internal.memory.StoreImage;
import io.kay.internal.memory.Tombstones;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.row.StateBefore;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.turn.run.PartitionImage;

/**
 * An entire system at a cut: state copied immediately, and references to data retained until written.
 *
 * @param partitions all partitions
 * @param ids by actor type number: its first slot never used, and the ids to be reused
 * @param uptime how long the system has run, in nanoseconds
 * @param panics the unresolved panics
 * @param domain what a domain of a cluster has in addition, null without a cluster
 */
public record EngineImage(List<PartitionImage> partitions, Map<Integer, Ids> ids, long uptime,
        List<PanicImage> panics, @Nullable DomainImage domain) {

    /**
     * An unresolved panic.
     *
     * @param before the state before the handler, relative to the state at the cut; null if there was no instance
     */
    record PanicImage(PanicCase panic, PanicEvidence evidence, StateBefore.@Nullable Image before) {

        /** Copies a panic while the workers stand at a cut. */
        static PanicImage of(PanicCase panic) {
            PanicEvidence evidence = panic.evidence();
            return new PanicImage(panic, evidence, evidence.state() == null ? null : evidence.state().image());
        }
    }

    /** The ids that an actor type can still give out. */
    record Ids(int fresh, List<long[]> batches) {

        long count() {
            return batches.stream().mapToLong(batch -> batch.length).sum();
        }
    }

    /** All chunks. */
    public List<ChunkPart> parts() {
        List<ChunkPart> parts = new ArrayList<>();
        for (PartitionImage partition : partitions) {
            StoreImage store = partition.store();
            parts.addAll(store.parts());
            StoreImage tombstones = partition.tombstones();
            if (tombstones != null) {
                parts.addAll(tombstones.parts());
            }
        }
        return parts;
    }

    /** The stores of all tombstones, as a manifest lists them. */
    List<Manifest.Store> tombstones() {
        List<Manifest.Store> stores = new ArrayList<>();
        for (PartitionImage partition : partitions) {
            StoreImage tombstones = partition.tombstones();
            if (tombstones != null) {
                stores.add(new Manifest.Store(Tombstones.storedNumber(partition.mailbox().type().number()),
                        partition.mailbox().index(), tombstones));
            }
        }
        return stores;
    }

    /** All retained blocks. */
    public List<RetainedBlock> retained() {
        return Stream.concat(partitions.stream().flatMap(PartitionImage::retained),
                domain == null ? Stream.empty() : domain.retained().stream()).toList();
    }
}
