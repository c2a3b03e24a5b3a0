package io.kay.internal.storage.save;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SlowCall;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.ChunkPart;
import io.kay.internal.memory.ChunkSink;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.StoreImage;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.image.AtCut;
import io.kay.internal.storage.image.Cut;
import io.kay.internal.storage.image.EngineImage;
import io.kay.internal.storage.image.ImageWriter;
import io.kay.internal.storage.save.SnapshotPace.Urgency;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.internal.worker.SlowCalls;

/**
 * One snapshot, from the cut to the last byte. Partition owners copy their chunks between turns, when the job's thread
 * asks for one, and that thread has the copies written to files. So no handler waits for the disk.
 *
 * <p>The last snapshot of a system borrows the chunks instead, as memory for copies takes as long to get as writing them.
 * Only essential messages are still handled then. One that writes to a borrowed chunk waits until that is saved.
 */
public final class SnapshotJob implements ChunkSink {

    /** The copies that are asked for at a time in a hurry. More full ones wait only if writes have forced them. */
    private static final int WINDOW = Math.max(8, 2 * Runtime.getRuntime().availableProcessors());
    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);
    private static final long TELL_NANOS = 5_000_000_000L;
    /** How often the workers are sampled while no owner answers. */
    private static final long SAMPLE_MILLIS = 50;

    private final Cut cut;
    private final Partitions partitions;
    private final ChunkStorage storage;
    private final CopyMemory copies;
    private final SnapshotPace pace;
    private final BlockPool blocks;
    private final ImageWriter.Sections sections;
    private final List<AtCut> atCut;
    private final SnapshotWriter writer;
    /** Whether the system stops and this is its last snapshot. */
    private final boolean isLast;
    /** Null unless the snapshot is thin. */
    private final @Nullable KeptStores kept;
    /** How long the cut, and later a request for a copy, waits for handlers to return. */
    private final Duration patience;
    private final long number;
    private final Instant time;
    private final String name;
    private final int domain;
    /** Filled by owners, drained by the job's thread. */
    private final LinkedBlockingQueue<Event> events = new LinkedBlockingQueue<>();
    /** Each completes when its chunk is no longer read. */
    private final Map<ChunkPart, CompletableFuture<ChunkPart>> borrowed = new ConcurrentHashMap<>();
    /** Volatile: set by any thread that fails, read by owners before they copy. */
    private volatile @Nullable Throwable failure;
    private volatile boolean over;
    private @Nullable EngineImage image;
    private final Set<ChunkPart> missing = new HashSet<>();
    private long missingBytes;
    private long changedBytes;
    /** The partitions that may have more chunks. Each stands twice, so that its owner need not wait for the next request. */
    private final Queue<Partition> toAsk = new ArrayDeque<>();
    private int asked;
    /** The contents among the events, and their size. */
    private final AtomicInteger unwritten = new AtomicInteger();
    private final AtomicLong unwrittenBytes = new AtomicLong();
    private Duration pause = Duration.ZERO;
    private long messages;
    private long instances;
    private long loggedCommits;
    private @Nullable Manifest manifest;
    private final long started;
    /** When progress was last logged. */
    private long told;

    /** A message from an owner to the job's thread. */
    private sealed interface Event {}

    /** A copy or a borrowed chunk, and what gives its memory back. */
    private record Content(ChunkPart part, MemorySegment bytes, Runnable release) implements Event {}

    private record Asked(Partition partition, boolean more) implements Event {}

    private record Failed() implements Event {}

    /**
     * The next snapshot.
     *
     * @param sections writes what is not in the image
     */
    SnapshotJob(Cut cut, Partitions partitions, ChunkStorage storage, BlockPool blocks, ImageWriter.Sections sections,
            SnapshotWriter writer, long number, String name, Instant time, List<AtCut> atCut, Duration patience,
            boolean isLast, @Nullable KeptStores kept, SnapshotPace pace) {
        this.pace = pace;
        this.kept = kept;
        this.cut = cut;
        this.partitions = partitions;
        this.storage = storage;
        this.copies = new CopyMemory(storage, patience);
        this.blocks = blocks;
        this.sections = sections;
        this.writer = writer;
        this.number = number;
        this.name = name;
        this.domain = sections.registry().domain();
        this.time = time;
        this.atCut = atCut;
        this.patience = patience;
        this.isLast = isLast;
        this.started = System.nanoTime();
        this.told = started;
        storage.reserveForCopies(true);
    }

    // Any thread

    @Override
    public @Nullable StoreImage kept(int type, int partition) {
        return kept == null ? null : kept.imageOf(type, partition);
    }

    @Override
    public boolean isWanted() {
        return !over && failure == null;
    }

    @Override
    public MemorySegment memory(long bytes) {
        return copies.take(bytes, this::isWanted);
    }

    @Override
    public void save(ChunkPart part, MemorySegment copy) {
        add(new Content(part, copy, () -> copies.release(copy)));
    }

    @Override
    public boolean borrow(ChunkPart part, MemorySegment chunk) {
        if (isLast) {
            CompletableFuture<ChunkPart> returned = new CompletableFuture<>();
            borrowed.put(part, returned);
            add(new Content(part, chunk, () -> returned.complete(part)));
        }
        return isLast;
    }

    @Override
    public void awaitReturn(ChunkPart part) {
        Objects.requireNonNull(borrowed.get(part), part.name()).join();
    }

    private void add(Content content) {
        unwritten.incrementAndGet();
        unwrittenBytes.addAndGet(content.part().used());
        events.add(content);
        if (over) { // volatile, pairs with the write in end: at least one of both finds the content
            releaseUnwritten();
        }
    }

    private void releaseUnwritten() {
        Event event;
        while ((event = events.poll()) != null) {
            if (event instanceof Content content) {
                content.release().run();
            }
        }
    }

    @Override
    public void fail(Throwable reason) {
        failure = reason;
        copies.wake();
        events.add(new Failed());
    }

    // The job's thread

    /** Makes the cut. The system continues afterwards. */
    void cut(SnapshotCommits commits) {
        cut.rehearse(); // only before the first snapshot, and no commit precedes that
        atCut.forEach(AtCut::prepare);
        loggedCommits = commits.cut(isLast, kept != null, this::takeImage, copies, writer);
    }

    private void takeImage(Runnable first) {
        image = cut.take(patience, this, () -> {
            if (kept != null) {
                kept.choose(partitions);
            }
            first.run();
        }, () -> {
            for (Partition partition : partitions.all()) {
                instances += partition.store().count();
            }
            for (AtCut action : atCut) {
                action.cut(number);
            }
            if (isLast) {
                cut.leaveTheRest();
            }
        });
        pause = cut.pause();
    }

    private EngineImage image() {
        if (image == null) {
            throw new IllegalStateException("No cut was made");
        }
        return image;
    }

    /** Writes everything not in chunks, and links unchanged chunks. */
    void begin() {
        ImageWriter rest = new ImageWriter(sections, image(), writer);
        rest.write(isLast);
        messages = rest.messages();
        for (ChunkPart part : image().parts()) {
            if (part.saved() == null) {
                missing.add(part);
                missingBytes += part.used();
            } else if (part.isFull()) { // the small chunks of a kept store have come with the common file
                writer.link(part);
            }
        }
        changedBytes = missingBytes;
        pace.expect(changedBytes);
    }

    /** Has the owners copy their chunks, and writes all copies. At leisure, each is written before the next is made. */
    public void copyAll(TimeSource clock) {
        toAsk.addAll(partitions.all());
        toAsk.addAll(partitions.all());
        try {
            while (!missing.isEmpty()) {
                int window = pace.isHurried() ? WINDOW : 1;
                while (!toAsk.isEmpty() && asked + unwritten.get() < window) {
                    ask(toAsk.remove());
                }
                handle(nextEvent(clock));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SnapshotException("Snapshot " + name + " was interrupted", e);
        }
    }

    /** A handler that never returns keeps its partition from being copied. Later snapshots and a stop must not wait for it. */
    private Event nextEvent(TimeSource clock) throws InterruptedException {
        SlowCalls handlers = null;
        Event event;
        while ((event = events.poll(SAMPLE_MILLIS, TimeUnit.MILLISECONDS)) == null) {
            if (handlers == null || mayHoldUpHandlers()) {
                handlers = cut.slowCalls(clock, patience);
                continue;
            }
            List<SlowCall> slow = handlers.sample();
            if (!slow.isEmpty()) {
                throw tooSlow(slow.getFirst());
            }
        }
        return event;
    }

    /** A handler that waits for this snapshot's writes goes on when the disk does, so it is not the one that is slow. */
    private boolean mayHoldUpHandlers() {
        return copies.isAwaited() || !borrowed.values().stream().allMatch(CompletableFuture::isDone);
    }

    private SnapshotException tooSlow(SlowCall call) {
        return new SnapshotException("No snapshot was taken: its chunks cannot be copied, as " + call.worker()
                + " has run " + call.place() + " for at least " + call.running().toMillis()
                + " ms. Offload slow work in handlers, or raise kay.snapshot.patience, which is " + patience);
    }

    private void ask(Partition partition) {
        asked++;
        partition.mailbox().executeSoon(() -> events.add(new Asked(partition, partition.saveNext())), this::fail);
    }

    /**
     * How far the writes since the cut press the job. If it stays ahead of them, what they replace never fills its room,
     * so no handler has to wait for the copy of a whole chunk.
     */
    Urgency urgency() {
        boolean pileUp = unwritten.get() > WINDOW && unwrittenBytes.get() > (long) WINDOW * storage.chunkBytes();
        if (pileUp || copies.isAwaited()) {
            return Urgency.URGENT;
        }
        if (missingBytes == 0) {
            return Urgency.NONE;
        }
        double replaced = (double) storage.replacedBytes() / missingBytes;
        double copied = 1 - (double) missingBytes / changedBytes;
        return replaced * SnapshotPace.LEAD > copied ? Urgency.BEHIND : Urgency.NONE;
    }

    /** As {@link #copyAll}, but one chunk, on this thread. Returns whether there was one. Only while nothing runs. */
    public boolean copyNext() {
        for (Partition partition : partitions.all()) {
            if (partition.saveNext()) {
                writeCopies();
                return true;
            }
        }
        writeCopies();
        return false;
    }

    /** As {@link #copyAll}, on this thread. Only while nothing runs. */
    void copyAlone() {
        boolean more = true;
        while (more) {
            more = copyNext();
        }
    }

    private void writeCopies() {
        Event event;
        while ((event = events.poll()) != null) {
            handle(event);
        }
    }

    private void handle(Event event) {
        switch (event) {
            case Content content -> write(content);
            case Asked answer -> {
                asked--;
                if (answer.more()) {
                    toAsk.add(answer.partition());
                }
            }
            case Failed _ -> throw new SnapshotException("Snapshot " + name + " failed: " + failure, failure);
        }
    }

    /** Logs progress, so that a long snapshot does not seem stuck. */
    private void tellProgress() {
        long now = System.nanoTime();
        if (now - told >= TELL_NANOS) {
            told = now;
            int all = image().parts().size();
            LOG.info("Snapshot {} of domain {}: {} of {} chunks written", name, domain, all - missing.size(), all);
        }
    }

    private void write(Content content) {
        unwritten.decrementAndGet();
        unwrittenBytes.addAndGet(-content.part().used());
        missingBytes -= content.part().used();
        writer.write(content.part(), content.bytes(), content.release());
        missing.remove(content.part());
        tellProgress();
    }

    /** Writes the manifest and makes the snapshot the newest one. */
    Snapshot complete(boolean uploads, SnapshotCommits commits) {
        ImageWriter description = new ImageWriter(sections, image(), writer);
        manifest = description.manifest(name, time, instances, messages,
                kept == null ? null : kept.describe(loggedCommits));
        writer.complete(manifest);
        if (uploads) {
            pace.begin(SnapshotProgress.Phase.UPLOADING);
        }
        commits.written(name, pace);
        atCut.forEach(action -> action.complete(number));
        Duration duration = Duration.ofNanos(System.nanoTime() - started);
        return new Snapshot(name, time, manifest.instances(), messages, manifest.bytes(), writer.written(), pause,
                duration);
    }

    /** Whether another machine may wait for the domain. */
    boolean endsDomain() {
        return isLast && image().domain() != null;
    }

    /** What the complete snapshot contains. */
    Manifest manifest() {
        return Objects.requireNonNull(manifest);
    }

    /** The chunks with files of their own that have changed since the cut. */
    List<ChunkPart> outdated() {
        return image().parts().stream().filter(part -> part.isFull() && part.isOutdated()).toList();
    }

    /** Removes the partial snapshot after a failure. */
    void abandon() {
        writer.abandon(image == null ? Set.of() : image.parts());
    }

    /** Releases blocks and copies, however the job ended. */
    void end() {
        over = true;
        copies.wake();
        if (image != null) {
            image.retained().forEach(retained -> blocks.release(retained.block()));
        }
        releaseUnwritten();
        storage.reserveForCopies(false);
    }
}
