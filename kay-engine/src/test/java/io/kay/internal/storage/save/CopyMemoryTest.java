package io.kay.internal.storage.save;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.internal.memory.ChunkStorage;

class CopyMemoryTest {

    private static final int CHUNK_BYTES = 1 << 20;

    /** Has room for one copy. */
    private final ChunkStorage storage = new ChunkStorage(CHUNK_BYTES, _ -> {
    }, () -> CHUNK_BYTES);
    private final CopyMemory copies = new CopyMemory(storage, Duration.ofMinutes(1));
    private final MemorySegment first = copies.take(CHUNK_BYTES, () -> true);
    private final AtomicBoolean wanted = new AtomicBoolean(true);
    private final CountDownLatch refused = new CountDownLatch(1);

    @AfterEach
    void close() {
        storage.close();
    }

    /** Another copy, which has found no room when this returns. */
    private CompletableFuture<MemorySegment> second() throws InterruptedException {
        CompletableFuture<MemorySegment> second =
                CompletableFuture.supplyAsync(() -> copies.take(CHUNK_BYTES, () -> {
                    refused.countDown();
                    return wanted.get();
                }));
        refused.await();
        return second;
    }

    @Test
    void aCopyWaitsUntilAnEarlierOneIsWritten() throws Exception {
        CompletableFuture<MemorySegment> second = second();
        assertThat(second).isNotDone();

        copies.release(first);

        assertThat(second.join().byteSize()).isEqualTo(CHUNK_BYTES);
    }

    @Test
    void aCopyForAFailedSnapshotWaitsNoLonger() throws Exception {
        CompletableFuture<MemorySegment> second = second();

        wanted.set(false);
        copies.wake();

        assertThatThrownBy(second::join).hasCauseInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void aCopyDoesNotWaitWhenNoOtherWillGiveItsMemoryBack() {
        copies.release(first);

        assertThatThrownBy(() -> copies.take(2 * CHUNK_BYTES, () -> true)).isInstanceOf(OutOfMemoryError.class)
                .hasMessageContaining("No room for " + 2 * CHUNK_BYTES + " more bytes");
    }
}
