package io.kay.internal.storage.former;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.JournalException;
import io.kay.fixtures.Effort;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.LogFile;

/** Files that are not as they were written. */
class DamagedJournalTest {
    private static final int RANDOM_FLIPS = Effort.count(200, 200);
    private static final int TRUNCATIONS = 100;
    private static final long SEED = Seeds.first();
    @TempDir Path damaged;

    private final Random random = new Random(SEED);
    private List<String> texts = List.of();

    /** Each record of these journals is a text. */
    private void unpack(String journal) {
        texts = KilledJournals.unpack("texts-" + journal, damaged);
    }

    private List<String> read() {
        List<String> found = new ArrayList<>();
        try (JournalContents contents = JournalContents.read(Disk.REAL, damaged, 1, false)) {
            contents.forEach((_, _, bytes, offset, length) -> found.add(
                    new String(bytes.asSlice(offset, length).toArray(ValueLayout.JAVA_BYTE), StandardCharsets.UTF_8)));
        }
        return found;
    }

    /** What is found, null if it is refused. */
    private @Nullable List<String> found() {
        try {
            return read();
        } catch (JournalException e) {
            assertThat(e).hasMessageContaining(damaged.toString());
            return null;
        }
    }

    private static void xor(Path file, int offset, int with) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(offset);
            int value = bytes.read();
            bytes.seek(offset);
            bytes.write(value ^ with);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"always", "interval", "off"})
    @Slow
    void aFlippedByteInAClosedJournalIsRefusedOrHarmless(String sync) throws IOException {
        unpack("closed-" + sync);

        for (int i = 0; i < RANDOM_FLIPS; i++) {
            flipOneAndCheck(texts.size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"always", "interval", "off"})
    @Slow
    void aFlippedByteInTheJournalOfAKilledProcessCostsAtMostTheLastRecord(String sync) throws IOException {
        unpack("killed-" + sync);

        for (int i = 0; i < RANDOM_FLIPS; i++) {
            // With intervals, what came behind the last time that reached the disk has no proof.
            flipOneAndCheck(sync.equals("interval") ? 0 : texts.size() - 1);
        }
    }

    private void flipOneAndCheck(int atLeast) throws IOException {
        List<Path> files = LogFile.list(Disk.REAL, damaged);
        Path file = files.get(random.nextInt(files.size()));
        int offset = random.nextInt((int) Files.size(file));
        int with = 1 + random.nextInt(255);

        xor(file, offset, with);
        List<String> found = found();

        xor(file, offset, with);
        if (found != null) {
            assertThat(found).as("Byte %d of %s, seed %d", offset, file.getFileName(), SEED)
                    .hasSizeGreaterThanOrEqualTo(atLeast)
                    .isEqualTo(texts.subList(0, found.size()));
        }
    }

    @Test
    void everyByteOfAHeaderIsChecked() throws IOException {
        unpack("killed-always");
        Path first = damaged.resolve("journal-1");
        int header = (int) JournalRecords.in(damaged).getFirst().from();

        for (int offset = 0; offset < header; offset++) {
            int with = 1 + random.nextInt(255);
            xor(first, offset, with);

            assertThat(found()).as("Byte %d, seed %d", offset, SEED).isNull();
            xor(first, offset, with);
        }
    }

    @Test
    void aFileTruncatedAnywhereIsRefused() throws IOException {
        unpack("closed-always");
        List<Path> files = LogFile.list(Disk.REAL, damaged);

        for (int i = 0; i < TRUNCATIONS; i++) {
            Path file = files.get(random.nextInt(files.size()));
            byte[] whole = Files.readAllBytes(file);
            byte[] start = new byte[random.nextInt(whole.length)];
            System.arraycopy(whole, 0, start, 0, start.length);

            Files.write(file, start);

            assertThat(found()).as("%s with %d bytes, seed %d", file.getFileName(), start.length, SEED).isNull();
            Files.write(file, whole);
        }
    }

    @Test
    void aTornLastRecordIsDroppedWhereverItIsTorn() throws IOException {
        unpack("killed-always");
        JournalRecords.Extent record = JournalRecords.in(damaged).getLast();
        Path last = damaged.resolve(record.file());
        int start = (int) record.from();
        byte[] whole = Files.readAllBytes(last);
        int end = start + JournalFormat.recordBytes(texts.getLast().length());

        for (int torn = start; torn < end - JournalFormat.ALIGNMENT; torn += 1 + random.nextInt(50)) {
            byte[] bytes = whole.clone();
            Arrays.fill(bytes, torn, end, (byte) 0);
            Files.write(last, bytes);

            assertThat(found()).as("Torn at %d, seed %d", torn, SEED).isEqualTo(texts.subList(0, texts.size() - 1));
        }
    }

    @Test
    void aPageThatNeverReachedTheDiskIsNotTakenForTheEnd() throws IOException {
        unpack("killed-always");
        Path first = damaged.resolve("journal-1");
        byte[] bytes = Files.readAllBytes(first);
        Arrays.fill(bytes, 8192, 12288, (byte) 0);
        Files.write(first, bytes);

        assertThatThrownBy(this::read).isInstanceOf(JournalException.class)
                .hasMessageMatching(".*journal-1 is damaged: there is no valid record at byte \\d+,.*"
                        + "move all journal files away, which loses the messages sent since the last snapshot");
    }

    @Test
    void whatTheMachineNeverBroughtToTheDiskIsDroppedThoughMoreOfItIsThere() throws IOException {
        unpack("unforced"); // "kept" was acknowledged, 5,000 bytes and a further record were not
        Path first = damaged.resolve("journal-1");
        byte[] bytes = Files.readAllBytes(first);
        Arrays.fill(bytes, 4096, 4200, (byte) 0);
        Files.write(first, bytes);

        assertThat(found()).containsExactly("kept");
    }
}
