package io.kay.internal.storage.file;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.ObjIntConsumer;

import io.kay.internal.memory.ChunkPart;
import io.kay.internal.storage.remote.Pace;

/**
 * Writes each chunk to its own file and forces it to disk, at the pace of the snapshot. In a hurry it writes several at a
 * time, as a single thread that waits for one file at a time would leave the disk mostly idle. One
 * thread uses this object; the others see only their chunk.
 */
final class ChunkFiles {

    private final Disk disk;
    private final SpareFiles spares;
    private final Executor threads;
    private final Pace pace;
    /**
     * A permit for each core. If more threads filled files, they would all finish late and together, and the disk would be idle
     * until then.
     */
    private final Semaphore filling = new Semaphore(Runtime.getRuntime().availableProcessors());
    private final List<Writing> all = new ArrayList<>();
    /** Volatile: set by the thread that writes a chunk, read before the next chunk is handed out. */
    private volatile boolean failed;

    /** A chunk, and the checksum of its used bytes once it has reached the disk. */
    private record Writing(ChunkPart part, CompletableFuture<Integer> crc) {}

    /**
     * Files to be written.
     *
     * @param threads write the files; if all are busy, the caller writes the file itself
     */
    ChunkFiles(Disk disk, SpareFiles spares, Executor threads, Pace pace) {
        this.pace = pace;
        this.spares = spares;
        this.disk = disk;
        this.threads = threads;
    }

    /**
     * Writes a chunk, now or soon. Waits while all cores fill files.
     *
     * @param done called, on any thread, when the content is no longer needed, even after a failure; the chunk counts
     *     as written only afterwards
     * @throws IOException if another chunk could not be written
     */
    void write(Path file, ChunkPart part, MemorySegment content, Runnable done) throws IOException {
        filling.acquireUninterruptibly();
        Runnable filled = () -> {
            filling.release();
            done.run();
        };
        if (pace.isHurried()) {
            all.add(new Writing(part, begin(() -> save(file, part, content, filled, Pace.FULL_SPEED))));
            pace.step(part.used());
        } else {
            all.add(new Writing(part, CompletableFuture.completedFuture(save(file, part, content, filled, pace))));
        }
        if (failed) {
            await((_, _) -> {});
        }
    }

    private <T> CompletableFuture<T> begin(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                result.complete(work.call());
            } catch (Throwable e) { // reported to the thread that waits for the result
                failed = true;
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private int save(Path file, ChunkPart part, MemorySegment content, Runnable filled, Pace steps) throws IOException {
        boolean isFilled = false;
        Path spare = spares.take(part);
        try (FileChannel own = spare == null ? disk.create(file) : disk.open(spare, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = content.asSlice(0, part.used()).asByteBuffer();
            int crc = Checksum.of(bytes.duplicate());
            PacedWrites writes = new PacedWrites(disk, own, steps);
            writes.write(bytes);
            writes.endStep();
            if (part.used() < part.capacity()) { // so that the whole chunk can be mapped
                disk.write(own, ByteBuffer.allocate(1), part.capacity() - 1);
            }
            isFilled = true;
            filled.run();
            if (spare != null) { // not earlier: the next machine reads files as soon as it sees them
                disk.move(spare, file);
            }
            disk.force(own);
            return crc;
        } finally {
            if (!isFilled) {
                filled.run();
            }
        }
    }

    /**
     * Waits until all chunks have reached the disk.
     *
     * @param saved receives the checksum of each chunk
     * @throws IOException if one could not be written
     */
    void await(ObjIntConsumer<ChunkPart> saved) throws IOException {
        for (Writing writing : all) {
            saved.accept(writing.part(), result(writing.crc()));
        }
        all.clear();
    }

    /** Waits until all of these files, which others wrote, have reached the disk. */
    void force(List<Path> files) throws IOException {
        List<CompletableFuture<Path>> forced = files.stream().map(file -> begin(() -> force(file))).toList();
        for (CompletableFuture<Path> file : forced) {
            result(file);
        }
    }

    private Path force(Path file) throws IOException {
        try (FileChannel channel = disk.open(file, StandardOpenOption.WRITE)) {
            disk.force(channel);
        }
        return file;
    }

    private static <T> T result(CompletableFuture<T> future) throws IOException {
        try {
            return future.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case IOException io -> throw io;
                case Error error -> throw error;
                case null, default -> throw e;
            }
        }
    }

    /** Waits until no thread is writing any longer, whatever the outcome. */
    void end() {
        all.forEach(writing -> writing.crc().handle((_, _) -> writing).join());
    }
}
