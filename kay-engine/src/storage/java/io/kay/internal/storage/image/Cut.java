package io.kay.internal.storage.image;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.SnapshotSettings;
import io.kay.internal.door.Ingress;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.memory.ChunkSink;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.Panics;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.PartitionImage;
import io.kay.internal.turn.run.Partitions;
import io.kay.internal.worker.SlowCalls;
import io.kay.internal.worker.Worker;
import io.kay.internal.worker.Workers;

/**
 * The moment at which a snapshot shows a system: all workers are at a safepoint, and no external thread writes. One
 * thread at a time.
 */
public final class Cut {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    private static final String NO_SNAPSHOT = "No snapshot was taken";
    /** Workers may run out of work before their time is over. */
    private static final long REST_NANOS = 200_000;

    private final Registry registry;
    private final BlockPool blocks;
    private final Partitions partitions;
    private final Workers workers;
    private final Ingress ingress;
    private final Timers timers;
    private final Panics panics;
    private final @Nullable LocalEndpoint endpoint;
    private final @Nullable DomainStreams streams;
    private boolean rehearsed;

    /**
     * The cuts of one system.
     *
     * @param endpoint where messages to other domains wait, null without a cluster
     * @param streams what it sends to other domains and receives from them, null without a cluster
     */
    public Cut(Routing routing, Partitions partitions, Workers workers, Ingress ingress, Timers timers, Panics panics,
            @Nullable LocalEndpoint endpoint, @Nullable DomainStreams streams) {
        this.registry = routing.registry();
        this.blocks = routing.blocks();
        this.partitions = partitions;
        this.workers = workers;
        this.ingress = ingress;
        this.timers = timers;
        this.panics = panics;
        this.endpoint = endpoint;
        this.streams = streams;
    }

    /**
     * Before the first cut, does what a cut does, but with instances that nobody uses. Otherwise all workers would wait
     * until the classes of a cut are loaded and linked. That takes ten times as long as the cut.
     */
    public void rehearse() {
        if (rehearsed) {
            return;
        }
        rehearsed = true;
        try {
            List<PartitionImage> images = new ArrayList<>();
            for (Partition partition : partitions.unused()) {
                images.add(partition.image(ChunkSink.NONE));
            }
            EngineImage image = image(images, List.of(), List.of(), null);
            whileStill(List.of(), SnapshotSettings.PATIENCE, NO_SNAPSHOT, () -> image);
        } catch (OutOfMemoryError e) { // a system that is full can still be saved
            LOG.debug("There is no memory to rehearse the first cut, so it takes longer", e);
        }
    }

    /**
     * Takes the image of the system at a cut. The system continues afterwards.
     *
     * @param patience how long to wait for handlers to return
     * @param sink receives the chunks
     * @param first runs at the cut, before the image is taken
     * @param atCut runs at the cut, when everything sent is in the image
     * @throws io.kay.SnapshotException if a handler does not return in time
     */
    public EngineImage take(Duration patience, ChunkSink sink, Runnable first, Runnable atCut) {
        return whileStill(workers.all(), patience, NO_SNAPSHOT, () -> {
            first.run();
            return image(sink, atCut);
        });
    }

    /** As {@link #take}, without an image. */
    public void commit(Duration patience, Runnable atCut) {
        var _ = whileStill(workers.all(), patience, "No commit was made", () -> {
            atCut.run();
            return true;
        });
    }

    /** As {@link #commit}, but it gives up without an error if a handler does not return in time, and returns false. */
    public boolean tryCommit(long patienceNanos, Runnable atCut) {
        return workers.globalSafepoint()
                .tryDuring(workers.all(), patienceNanos, () -> whileNobodyWrites(workers.all(), () -> {
                    atCut.run();
                    return true;
                }));
    }

    private <T> T whileStill(List<Worker> stopped, Duration patience, String failure, Supplier<T> image) {
        return workers.globalSafepoint().during(stopped, patience, failure, () -> whileNobodyWrites(stopped, image));
    }

    private <T> T whileNobodyWrites(List<Worker> stopped, Supplier<T> image) {
        stopped.forEach(Worker::publishForCut);
        // Links deliver through the outboxes, so they must stand still first.
        return streams == null ? ingress.whileNobodyWrites(image)
                : streams.whileStill(() -> ingress.whileNobodyWrites(image));
    }

    /** Busy workers get at least as long as the last cut has stopped them: nanoseconds until it is worth asking again. */
    public long restNanos() {
        return workers.isBusy() ? Math.clamp(workers.globalSafepoint().owedNanos(System.nanoTime()), 0, REST_NANOS) : 0;
    }

    /** Finds handlers that outlast the patience after the cut, when the workers cannot be called to a safepoint. */
    public SlowCalls slowCalls(TimeSource time, Duration patience) {
        return new SlowCalls(workers, partitions, time, patience);
    }

    /** Makes the cut of the last snapshot final: only the next start handles the messages that it contains. */
    public void leaveTheRest() {
        panics.leaveTheRest();
    }

    /** How long no handler ran during the last cut. */
    public Duration pause() {
        return workers.globalSafepoint().pause();
    }

    private EngineImage image(ChunkSink sink, Runnable atCut) {
        List<PartitionImage> images = new ArrayList<>();
        List<RetainedBlock> leaving = new ArrayList<>();
        boolean taken = false;
        try {
            for (Partition partition : partitions.all()) {
                images.add(partition.image(sink));
            }
            EngineImage image = image(images, outboxes(), panics.open(),
                    endpoint == null || streams == null ? null : DomainImage.take(endpoint, streams.image(), leaving));
            atCut.run();
            taken = true;
            return image;
        } finally {
            if (!taken) { // the snapshot fails, so the blocks must be released here
                images.stream().flatMap(PartitionImage::retained).forEach(block -> blocks.release(block.block()));
                leaving.forEach(block -> blocks.release(block.block()));
            }
        }
    }

    private EngineImage image(List<PartitionImage> images, List<Outbox> outboxes, List<PanicCase> open,
            @Nullable DomainImage domain) {
        return new EngineImage(images, ids(images, outboxes), timers.ticks().time().uptime(),
                open.stream().map(EngineImage.PanicImage::of).toList(), domain);
    }

    private List<Outbox> outboxes() {
        List<Outbox> outboxes = new ArrayList<>(ingress.outboxes());
        for (List<Worker> some : List.of(workers.all(), workers.relieved())) {
            for (Worker worker : some) {
                outboxes.add(worker.outbox());
            }
        }
        return outboxes;
    }

    private Map<Integer, EngineImage.Ids> ids(List<PartitionImage> images, List<Outbox> outboxes) {
        Map<Integer, EngineImage.Ids> ids = new HashMap<>();
        for (RegisteredType<?> type : registry.types()) {
            List<long[]> batches = new ArrayList<>(type.reservations().recycled());
            outboxes.forEach(outbox -> batches.add(outbox.ids().rest(type)));
            images.stream()
                    .filter(image -> image.mailbox().type().equals(type))
                    .forEach(image -> batches.add(image.freed()));
            ids.put(type.number(), new EngineImage.Ids(type.reservations().fresh(), batches));
        }
        return ids;
    }
}
