package io.kay.internal.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DiskTest {

    private static final int LARGE = 10 * Disk.PIECE + 1;
    private static final int FIRST = 10;

    @TempDir private Path directory;

    @Test
    void readsAndWritesAnArrayInPieces() throws Exception {
        byte[] content = new byte[LARGE];
        new Random(1).nextBytes(content);
        byte[] read = new byte[LARGE];
        try (FileChannel file = Disk.REAL.create(directory.resolve("large"))) {
            Disk.REAL.write(file, ByteBuffer.wrap(content, 0, FIRST));
            Disk.REAL.write(file, ByteBuffer.wrap(content, FIRST, LARGE - FIRST), FIRST);
            Disk.read(file, ByteBuffer.wrap(read, 0, FIRST), 0);
            Disk.read(file, ByteBuffer.wrap(read, FIRST, LARGE - FIRST), FIRST);
        }

        assertThat(read).isEqualTo(content);
    }

    /** The JDK keeps a buffer for each thread that passes bytes of the heap, as large as the largest call so far. */
    @Test
    void passesFewBytesAtATime() throws Exception {
        Disk.inPieces(ByteBuffer.allocate(LARGE), piece -> {
            assertThat(piece.remaining()).isPositive().isLessThanOrEqualTo(Disk.PIECE);
            piece.position(piece.limit());
        });
        Disk.inPieces(ByteBuffer.allocateDirect(LARGE), piece -> {
            assertThat(piece.remaining()).isPositive().isLessThanOrEqualTo(Disk.PIECE);
            piece.position(piece.limit());
        });
    }

    /** Like some FUSE and SMB mounts, /proc reports no size. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileSystemWithoutASizeIsNotFull() throws Exception {
        assertThat(Disk.REAL.usableBytes(Path.of("/proc"))).isEqualTo(Disk.UNKNOWN_SPACE);
        assertThat(Disk.REAL.usableBytes(directory)).isStrictlyBetween(0L, Disk.UNKNOWN_SPACE);
    }

    /** Like some FUSE and SMB mounts, /proc answers with EINVAL. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileSystemNeedNotSyncDirectories() {
        assertThatCode(() -> Disk.REAL.syncDirectory(Path.of("/proc"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> Disk.REAL.syncDirectory(directory.resolve("none")))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void saysWhereAFileEnds() throws Exception {
        try (FileChannel file = Disk.REAL.create(directory.resolve("short"))) {
            Disk.REAL.write(file, ByteBuffer.allocate(FIRST));

            assertThatThrownBy(() -> Disk.read(file, ByteBuffer.allocate(FIRST + 1), 0))
                    .isInstanceOf(EOFException.class)
                    .hasMessage("it ends at " + FIRST);
        }
    }
}
