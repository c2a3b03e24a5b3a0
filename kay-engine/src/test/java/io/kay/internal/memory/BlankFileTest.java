package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.internal.storage.file.SmallDisk;

class BlankFileTest {

    private static final byte USED = 7;

    @TempDir private Path directory;

    private static void use(BlankFile blank, long bytes) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment memory = blank.allocate(bytes, arena);
            assertThat(memory.mismatch(MemorySegment.ofArray(new byte[(int) bytes]))).isEqualTo(-1);
            memory.fill(USED);
        }
    }

    /** A container's directory for temporary files is often a small part of its memory. */
    @Test
    void memoryCanBeUsedAlthoughTheTemporaryFilesHaveNoRoom() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(directory, 1 << 10)) {
            BlankFile blank = new BlankFile(disk.path());
            use(blank, 1 << 18);
            use(blank, ChunkStorage.CHUNK_BYTES);
            use(blank, 1 << 18);
        }
    }

    @Test
    void memoryCanBeUsedWithoutADirectoryForTemporaryFiles() {
        use(new BlankFile(directory.resolve("none")), ChunkStorage.CHUNK_BYTES);
    }
}
