package io.kay.internal.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.link.FileChecksum;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no key there, so nothing is read ahead")
class ReadAheadTest {

    @TempDir private Path path;

    private static String name(long number) {
        return SnapshotDirectory.name(Instant.EPOCH, number);
    }

    private static FileChecksum checksum(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        return new FileChecksum(Disk.REAL.attributes(file), bytes.length, Checksum.of(bytes, bytes.length));
    }

    @Test
    void aFileIsFollowedWhileItGrowsAndItsSnapshotIsRenamed() throws IOException {
        ReadAhead reader = new ReadAhead(Disk.REAL, path);
        try (SnapshotDirectory directory = SnapshotDirectory.open(path)) {
            Path half = directory.begin(name(1));
            Files.write(half.resolve("chunk"), new byte[] {1, 2, 3});
            assertThat(reader.advance()).isTrue();
            assertThat(reader.checksums()).containsExactly(checksum(half.resolve("chunk")));

            Files.write(half.resolve("chunk"), new byte[] {4, 5}, StandardOpenOption.APPEND);
            directory.complete(half, name(1));
            assertThat(reader.advance()).isTrue();

            assertThat(reader.checksums()).containsExactly(checksum(directory.complete(name(1)).resolve("chunk")));
        }
    }

    @Test
    void onlyTheLatestSnapshotIsRead() throws IOException {
        ReadAhead reader = new ReadAhead(Disk.REAL, path);
        try (SnapshotDirectory directory = SnapshotDirectory.open(path)) {
            Files.write(directory.begin(name(9)).resolve("chunk"), new byte[] {1});
            Path latest = Files.write(directory.begin(name(10)).resolve("chunk"), new byte[] {2});

            assertThat(reader.advance()).isTrue();

            assertThat(reader.checksums()).containsExactly(checksum(latest));
        }
    }

    @Test
    void aLargeSnapshotIsReadInSteps() throws IOException {
        ReadAhead reader = new ReadAhead(Disk.REAL, path);
        try (SnapshotDirectory directory = SnapshotDirectory.open(path)) {
            Path file = directory.begin(name(1)).resolve("chunk");
            try (RandomAccessFile large = new RandomAccessFile(file.toFile(), "rw")) {
                large.setLength(ReadAhead.STEP_BYTES + 1);
            }

            assertThat(reader.advance()).isTrue();
            assertThat(reader.checksums()).extracting(FileChecksum::length).containsExactly(ReadAhead.STEP_BYTES);
            assertThat(reader.advance()).isTrue();
            assertThat(reader.checksums()).containsExactly(checksum(file));
        }
    }

    @Test
    void itTellsWhenTheDirectoryIsFreeAndLeavesItSo() {
        ReadAhead reader = new ReadAhead(Disk.REAL, path.resolve("domain"));
        assertThat(reader.advance()).as("before it exists").isFalse();
        try (SnapshotDirectory _ = SnapshotDirectory.open(path.resolve("domain"))) {
            assertThat(reader.advance()).isTrue();
        }

        assertThat(reader.advance()).isFalse();

        SnapshotDirectory.open(path.resolve("domain")).close();
    }
}
