package io.kay.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.ReadAhead;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.link.DomainIdentity;
import io.kay.link.FileChecksum;
import io.kay.snapshot.Account.Open;

/** A domain resumes from files that were read while another system still ran it. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "files have no key there, so nothing is read ahead")
class VerifyingAheadTest {

    private static final int ACCOUNTS = 1000;

    @TempDir private Path directory;

    private int incarnation;
    private Engine before;
    /** A full one, which the last snapshot links. */
    private Path chunk;

    private ActorSystemBuilder domain(Set<FileChecksum> read) {
        return Bank.builder(directory, new Account.Teller())
                .domain(new DomainIdentity(1, ++incarnation, 1, Map.of(), read))
                .partitions(1)
                .chunkBytes(4096);
    }

    @BeforeEach
    void takeSnapshot() {
        before = domain(Set.of()).start();
        for (int i = 0; i < ACCOUNTS; i++) {
            Id<Account> account = before.spawn(new Open("owner", i));
            assertThat(Bank.payments(before, account)).hasSize(1);
        }
        before.snapshot().join();
        Path snapshot = SnapshotDirectory.snapshots(directory).getLast();
        chunk = snapshot.resolve(
                SnapshotReader.open(snapshot).manifest().stores().getFirst().image().parts().getFirst().name());
    }

    @AfterEach
    void stop() {
        before.close();
    }

    private Set<FileChecksum> readAheadAndStop() {
        ReadAhead reader = new ReadAhead(Disk.REAL, directory);
        assertThat(reader.advance()).isTrue();
        before.snapshot().join();
        before.close();
        return reader.checksums();
    }

    private void damage(Duration later) throws IOException {
        FileTime modified = Files.getLastModifiedTime(chunk);
        byte[] bytes = Files.readAllBytes(chunk);
        bytes[bytes.length / 2] ^= 1;
        Files.write(chunk, bytes);
        Files.setLastModifiedTime(chunk, FileTime.from(modified.toInstant().plus(later)));
    }

    private void assertRefused(Set<FileChecksum> read) {
        assertThatThrownBy(domain(read)::build).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("is damaged: " + chunk.getFileName());
    }

    /** Only reading would reveal a change that leaves the time of the file as it was. */
    @Test
    void aFileThatWasReadAheadIsNotReadAgain() throws IOException {
        Set<FileChecksum> read = readAheadAndStop();
        damage(Duration.ZERO);

        assertRefused(Set.of());
        try (Engine next = domain(read).build()) {
            assertThat(next.restored().orElseThrow().instances()).isEqualTo(ACCOUNTS);
        }
    }

    @Test
    void aFileThatWasDamagedBeforeIsFound() throws IOException {
        damage(Duration.ZERO);

        assertRefused(readAheadAndStop());
    }

    @Test
    void aFileThatWasChangedSinceIsFound() throws IOException {
        Set<FileChecksum> read = readAheadAndStop();
        damage(Duration.ofSeconds(2));

        assertRefused(read);
    }
}
