package io.kay.internal.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.SnapshotException;
import io.kay.internal.storage.remote.Pace;

class RollbackTest {

    @TempDir private Path path;
    private SnapshotDirectory directory;

    @BeforeEach
    void fourSnapshotsAndAJournal() throws IOException {
        for (int number = 1; number <= 4; number++) {
            Files.createDirectory(path.resolve(name(number)));
        }
        Files.createFile(path.resolve("journal-5"));
        Files.createFile(path.resolve("ids"));
        directory = SnapshotDirectory.open(path);
    }

    @AfterEach
    void close() {
        directory.close();
    }

    private static String name(int number) {
        return SnapshotDirectory.name(Instant.EPOCH, number);
    }

    private void assertSnapshots(Long... numbers) {
        assertThat(directory.snapshots()).map(SnapshotDirectory::number).containsExactly(numbers);
    }

    @Test
    void aPinnedSnapshotStaysUntilOthersArePinned() throws IOException {
        Rollback.pin(directory, Set.of(1L, 3L));
        directory.keep(1, name(4), Pace.FULL_SPEED);
        assertSnapshots(1L, 3L, 4L);

        Rollback.pin(directory, Set.of(3L));
        directory.keep(1, name(4), Pace.FULL_SPEED);
        assertSnapshots(3L, 4L);
    }

    @Test
    void whatIsNewerLiesAsideUntilTheNextPin() {
        Rollback.to(directory, 2);
        Rollback.to(directory, 2);

        assertSnapshots(1L, 2L);
        assertThat(path.resolve("ids")).exists();
        assertThat(path.resolve("rolled-back/1").toFile().list()).containsOnly(name(3), name(4), "journal-5");
        Rollback.pin(directory, Set.of(2L));
        assertThat(path.resolve("rolled-back")).doesNotExist();
    }

    @Test
    void beforeTheFirstSnapshotThereIsNothing() {
        Rollback.to(directory, 0);

        assertSnapshots();
    }

    @Test
    void nothingMovesIfTheSnapshotIsMissing() throws IOException {
        directory.keep(2, name(4), Pace.FULL_SPEED);

        assertThatThrownBy(() -> Rollback.to(directory, 2)).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("ends with -2 is missing");
        assertSnapshots(3L, 4L);
        assertThat(path.resolve("journal-5")).exists();
    }
}
