package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a write after the cut costs. {@link CutRunsTest} checks what the snapshot gets. */
class ReplacedWordsTest {

    private static final int CHUNK = 1 << 20;
    private static final int ELEMENT = 1 << 10;
    private static final int IN_CHUNK = CHUNK / ELEMENT;
    private static final int COUNT = 8 * IN_CHUNK - 10;

    private long limit = Long.MAX_VALUE;
    @AutoClose private final ChunkStorage storage = new ChunkStorage(CHUNK, _ -> {}, () -> limit);
    private final Chunks chunks = new Chunks(storage, ELEMENT);
    private final List<String> copied = new ArrayList<>();
    private long before;

    @BeforeEach
    void cut() {
        chunks.ensure(COUNT);
        before = storage.allocatedBytes();
        chunks.image("rows", COUNT, new ChunkSink() {

            @Override
            public boolean isWanted() {
                return true;
            }

            @Override
            public MemorySegment memory(long bytes) {
                return MemorySegment.ofArray(new byte[(int) bytes]);
            }

            @Override
            public void save(ChunkPart part, MemorySegment copy) {
                copied.add(part.name());
            }

            @Override
            public void fail(Throwable reason) {
                throw new AssertionError(reason);
            }
        });
    }

    @Test
    void scatteredWritesCopyNoChunkAndTakeLittleMoreThanTheyReplace() {
        long room = storage.room();
        for (int element = 0; element < COUNT; element += 16) {
            chunks.touch(element);
        }

        assertThat(copied).isEmpty();
        assertThat(storage.allocatedBytes() - before).isBetween(8L * CHUNK / 16, 8L * CHUNK / 14);
        assertThat(storage.room()).as("for births").isEqualTo(room);

        while (chunks.saveNext()) {
            // one chunk at a time
        }
        assertThat(copied).hasSize(8);
        assertThat(storage.allocatedBytes()).isEqualTo(before);
    }

    @Test
    void aBirthAndARepeatedWriteKeepNothing() {
        chunks.touch(COUNT);
        assertThat(storage.replacedBytes()).isZero();

        for (int i = 0; i < IN_CHUNK; i++) {
            chunks.touch(7);
        }
        assertThat(storage.replacedBytes()).isEqualTo(4 << 10);
        assertThat(copied).isEmpty();
    }

    @Test
    void aChunkIsCopiedOnceAQuarterOfItIsReplaced() {
        for (int element = 0; element < IN_CHUNK / 4; element++) {
            chunks.touch(element);
        }

        assertThat(copied).containsExactly("rows-0");
        assertThat(storage.replacedBytes()).isZero();
    }

    @Test
    void replacedWordsLeaveTheLastOfTheMemoryToTheCopiesThatReleaseThem() {
        limit = before + before / 8;

        chunks.touch(0);

        assertThat(copied).containsExactly("rows-0");
        assertThat(storage.allocatedBytes()).isEqualTo(before);
    }
}
