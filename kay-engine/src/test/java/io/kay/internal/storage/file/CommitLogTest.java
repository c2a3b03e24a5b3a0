package io.kay.internal.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.Section;

/** The files of commits give back all that was flushed, or are refused. */
class CommitLogTest {

    @TempDir Path root;

    private static void append(CommitLog log, long value) throws IOException {
        CommitOutput out = new CommitOutput(4096);
        out.section(Section.STORE, 1); // stays empty
        out.section(Section.STORE, 7).writeLong(value);
        log.append(out.finish(), false);
    }

    private List<Long> read(SnapshotDirectory directory, CommitLog.Start start, long snapshot) {
        try (CommitLogReader reader = new CommitLogReader(directory,
                root.resolve(SnapshotDirectory.name(Instant.EPOCH, snapshot)), start.file())) {
            reader.read(start);
            assertThat(reader.commits().keys(Section.STORE)).doesNotContain(1);
            return reader.commits().sections(Section.STORE, 7).stream().map(ByteBuffer::getLong).toList();
        }
    }

    /** Commit 1 in the first file; 2 and the unflushed 3 in the second. */
    private static CommitLog.Start write(SnapshotDirectory directory) throws IOException {
        CommitLog log = new CommitLog(directory, 1);
        CommitLog.Start start = log.prepare();
        log.restart(1);
        append(log, 1);
        log.prepare();
        log.roll();
        append(log, 2);
        log.flush();
        append(log, 3);
        log.prepare();
        log.close();
        return start;
    }

    private SnapshotDirectory open() {
        return SnapshotDirectory.open(root, new Disk() {
            @Override
            public void force(FileChannel file) {
                // the machine does not crash
            }
        });
    }

    @Test
    void damageAndTruncationAreRefusedUpToTheLastFlushAndAreATornEndBehindIt() throws IOException {
        int commit = CommitFormat.RECORD_HEADER + 9 + Long.BYTES;
        int flushed = CommitFormat.RECORDS_AT + commit;
        try (SnapshotDirectory directory = open()) {
            CommitLog.Start start = write(directory);
            assertThat(read(directory, start, 1)).containsExactly(1L, 2L, 3L);
            Path file = root.resolve("journal-2");
            byte[] whole = Files.readAllBytes(file);
            for (int at = 0; at < flushed + commit; at++) {
                byte[] flipped = whole.clone();
                flipped[at] ^= 1;
                for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, at))) {
                    Files.delete(file);
                    Files.write(file, damaged);
                    if (at < flushed) {
                        assertThatThrownBy(() -> read(directory, start, 1)).hasMessageContaining("journal-2");
                    } else {
                        assertThat(read(directory, start, 1)).containsExactly(1L, 2L);
                    }
                }
            }
        }
    }

    @Test
    void aFlushRecordThatWasWrittenInPartLosesNothingAndStillRevealsDamage() throws IOException {
        int end = CommitFormat.RECORDS_AT + 2 * (CommitFormat.RECORD_HEADER + 9 + Long.BYTES);
        try (SnapshotDirectory directory = open()) {
            CommitLog.Start start = write(directory);
            Path file = root.resolve("journal-2");
            byte[] whole = Files.readAllBytes(file);
            ByteBuffer flushRecord = new CommitFormat(start.run(), 2).flushRecord(end);
            for (int written = 0; written <= flushRecord.limit(); written++) {
                byte[] bytes = whole.clone();
                flushRecord.get(0, bytes, CommitFormat.FLUSHED_AT, written);
                Files.write(file, bytes);
                assertThat(read(directory, start, 1)).as("%d bytes", written).containsExactly(1L, 2L, 3L);

                bytes[CommitFormat.RECORDS_AT + CommitFormat.RECORD_HEADER] ^= 1;
                Files.write(file, bytes);
                assertThatThrownBy(() -> read(directory, start, 1)).hasMessageContaining("journal-2 is damaged");
            }
        }
    }

    @Test
    void aMissingFileIsRefusedUnlessItWasNeverUsed() throws IOException {
        try (SnapshotDirectory directory = open()) {
            CommitLog.Start start = write(directory);
            Files.delete(root.resolve("journal-3"));
            assertThat(read(directory, start, 1)).hasSize(3);
            for (String name : List.of("journal-2", "journal-1")) {
                Files.delete(root.resolve(name));
                assertThatThrownBy(() -> read(directory, start, 1)).hasMessageContaining(name + " is missing");
            }
        }
    }

    @Test
    void theLogOfAnotherRunOrSnapshotIsRefused() throws IOException {
        try (SnapshotDirectory directory = open()) {
            CommitLog.Start start = write(directory);
            assertThatThrownBy(() -> read(directory, new CommitLog.Start(start.run() + 1, 1, true), 1))
                    .hasMessageContaining("belongs to another snapshot");
            assertThatThrownBy(() -> read(directory, start, 2)).hasMessageContaining("continues a snapshot");
        }
    }
}
