package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryLimitTest {

    @Test
    void theFilesOfLinuxGiveTheLowerOfMachineAndContainer(@TempDir Path root) throws IOException {
        assertThat(MemoryLimit.ofLinux(root)).isEqualTo(Long.MAX_VALUE);
        Path v1 = Files.createDirectories(root.resolve("sys/fs/cgroup/memory")).resolve("memory.limit_in_bytes");
        Path v2 = root.resolve("sys/fs/cgroup/memory.max");
        Files.writeString(Files.createDirectory(root.resolve("proc")).resolve("meminfo"), "MemTotal:    8 kB\n");
        Files.writeString(v1, "18446744073709551615\n");
        Files.writeString(v2, "max\n");
        assertThat(MemoryLimit.ofLinux(root)).isEqualTo(8192);

        Files.writeString(v1, "5000\n");
        assertThat(MemoryLimit.ofLinux(root)).isEqualTo(5000);
        Files.writeString(v2, "3000\n");
        assertThat(MemoryLimit.ofLinux(root)).isEqualTo(3000);
    }

    /** All in megabytes. Paketo's buildpacks give the heap all but about 600. */
    @ParameterizedTest
    @CsvSource({"0, 8192, 7592, 1024, -Xmx2048m, true", "0, 2048, 1448, 400, -Xmx512m, false",
            "1500, 2048, 512, 1500, -Xmx174m, true", "4096, 2048, 512, 4096, Add memory, true",
            "0, 256, 128, 32, Add memory, true"})
    void aHeapThatLeavesTheStateNoRoomIsNamed(long limit, long all, long heap, long planned, String wayOut,
            boolean exceeds) {
        String text = shortage(limit, all, heap).orElseThrow();

        assertThat(text).contains("may take " + planned + " MB. Of the " + all, "heap may take " + heap, wayOut);
        assertThat(text.contains("may be killed")).isEqualTo(exceeds);
    }

    @ParameterizedTest
    @CsvSource({"0, 512, 128", "0, 1024, 424", "0, 8192, 2048", "0, 2048, 512", "300, 2048, 1448", "1500, 2048, 174"})
    void aHeapAndALimitThatFitGetNoWarning(long limit, long all, long heap) {
        assertThat(shortage(limit, all, heap)).isEmpty();
    }

    private static Optional<String> shortage(long limit, long all, long heap) {
        return MemoryLimit.shortage(limit << 20, all << 20, heap << 20, 200 << 20);
    }

    @Test
    void inboxesGetAQuarterOfASmallLimitToo() {
        assertThat(MemoryLimit.inboxTotal(MemoryLimit.NO_TOTAL, 8 << 20)).isEqualTo(2 << 20);
    }
}
