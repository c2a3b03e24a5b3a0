package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    @Test
    void inboxesGetAQuarterOfASmallLimitToo() {
        assertThat(MemoryLimit.inboxTotal(MemoryLimit.NO_TOTAL, 8 << 20)).isEqualTo(2 << 20);
    }
}
