package io.kay.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.internal.memory.ChunkStorage;
import io.kay.message.Block;

/** The memory of a burst is given back, whatever the size of its blocks and the order in which they return. */
class BlockPoolTest {

    private static final int MEGABYTE = 1 << 20;
    private static final int BLOCK_BYTES = 16 << 10;

    private final ChunkStorage storage = new ChunkStorage(MEGABYTE, _ -> {}, () -> 256L * MEGABYTE);
    private final BlockPool pool = new BlockPool(storage, BLOCK_BYTES);
    private final Queue<Runnable> clock = new ArrayDeque<>();

    @AfterEach
    void close() {
        storage.close();
    }

    private List<Block> burst(int bytes, int megabytes) {
        List<Block> blocks = new ArrayList<>();
        for (long taken = 0; taken < (long) megabytes * MEGABYTE; taken += blocks.getLast().capacity()) {
            blocks.add(pool.acquireFitting(bytes));
        }
        return blocks;
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 2_000, 40_000, 3_000_000})
    void stateHasItsRoomAgainAtOnceAndTheOperatingSystemSoonAfter(int bytes) {
        pool.reviewBy((_, review) -> clock.add(review));
        long room = storage.room();
        BlockShelf shelf = new BlockShelf(pool);
        List<Block> blocks = burst(bytes, 32);
        assertThat(blocks.stream().map(block -> block.bytes().address())).doesNotHaveDuplicates();

        Collections.shuffle(blocks, new Random(1));
        blocks.forEach(shelf::release);

        assertThat(storage.room()).isGreaterThan(room - 3 * MEGABYTE);
        assertThat(storage.allocatedBytes()).as("kept for the next burst").isGreaterThanOrEqualTo(32 * MEGABYTE);
        while (!clock.isEmpty()) {
            clock.remove().run();
        }
        assertThat(storage.allocatedBytes()).isLessThan(4 * MEGABYTE);
    }

    @Test
    void aBurstIsTightOnceItTakesMoreThanItLeavesToState() {
        List<Block> first = burst(BLOCK_BYTES, 90);
        assertThat(pool.isTight()).isFalse();

        List<Block> second = burst(BLOCK_BYTES, 10);
        assertThat(pool.isTight()).isTrue();

        first.forEach(pool::release);
        second.forEach(pool::release);
        assertThat(pool.isTight()).isFalse();
    }
}
