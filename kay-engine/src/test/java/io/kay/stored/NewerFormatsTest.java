package io.kay.stored;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.JournalException;
import io.kay.SnapshotException;
import io.kay.internal.storage.file.Checksum;
import io.kay.internal.storage.file.FileFormat;
import io.kay.internal.storage.file.IdFile;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.former.JournalContents;

/** What a newer version of kay stored is refused as newer, and the directory stays as it is. */
class NewerFormatsTest {

    private static final int NEWER = 99;
    private static final int VERSION_AT = 8;
    private static final int CRC_AT = 12;
    private static final int SECOND_RECORD = 16 << 10;

    @TempDir private Path directory;
    private List<Long> given = List.of();

    @BeforeEach
    void copy() throws IOException {
        given = Stored.copy(Stored.ROOT.resolve("plain/135ccb18"), directory);
    }

    private ActorSystem start() {
        return Writing.builder(directory).actorType(Notebook.class).start();
    }

    private Path manifest() {
        return SnapshotDirectory.snapshots(directory).getLast().resolve("manifest");
    }

    /** Replaces a text, and mends the checksum. */
    private static void replace(Path manifest, String regex, String by) throws IOException {
        String all = Files.readString(manifest);
        String lines = all.substring(0, all.lastIndexOf("crc32c ")).replaceFirst(regex, by);
        byte[] bytes = lines.getBytes(UTF_8);
        Files.writeString(manifest, lines + "crc32c " + Checksum.show(Checksum.of(bytes, bytes.length)) + "\n");
    }

    private static ByteBuffer read(Path file) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(file));
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> entries = Files.walk(directory)) {
            for (Path entry : entries.toList()) {
                contents.put(entry,
                        Files.isDirectory(entry) ? "" : HexFormat.of().formatHex(Files.readAllBytes(entry)));
            }
        }
        return contents;
    }

    private void assertRefused(Class<?> exception, String... texts) throws IOException {
        Files.writeString(directory.resolve("journal-9.part"), "a start removes this");
        Map<Path, String> before = contents();

        assertThatThrownBy(this::start).isInstanceOf(exception)
                .hasMessageContainingAll(texts)
                .hasMessageContainingAll("a newer version of kay", "Start the version of kay that wrote it")
                .hasMessageNotContaining("damaged");
        assertThat(contents()).isEqualTo(before);
    }

    private void assertRefusedAsNewer(Class<?> exception, Path file, String format) throws IOException {
        assertRefused(exception, file.toString(), format + " format " + NEWER,
                "reads up to format " + (format.equals("ids") ? 1 : format.equals("snapshot") ? 8 : 5));
    }

    @Test
    void aNewerSnapshotIsNotSkippedForAnOlderOne() throws IOException {
        try (ActorSystem system = start()) {
            system.snapshot().join();
        }
        assertThat(SnapshotDirectory.snapshots(directory)).hasSize(2);
        replace(manifest(), "kay-snapshot \\d+", "kay-snapshot " + NEWER);

        assertRefusedAsNewer(SnapshotException.class, manifest(), "snapshot");
    }

    @Test
    void aNewerSnapshotThatIsNotTheLastIsNotRemoved() throws IOException {
        Path first;
        try (ActorSystem system = start()) {
            first = manifest();
            system.snapshot().join();
        }
        replace(first, "kay-snapshot \\d+", "kay-snapshot " + NEWER);

        assertRefusedAsNewer(SnapshotException.class, first, "snapshot");
    }

    @Test
    void aNewerManifestMayHaveAnotherChecksum() throws IOException {
        Files.writeString(manifest(), "kay-snapshot " + NEWER + "\nsha256 0\n");

        assertRefusedAsNewer(SnapshotException.class, manifest(), "snapshot");
        assertThatThrownBy(() -> SnapshotReader.open(SnapshotDirectory.snapshots(directory).getLast()))
                .hasMessageContaining("snapshot format " + NEWER);
    }

    @Test
    void anUnknownSectionIsNotDropped() throws IOException {
        replace(manifest(), "section timers", "section leases 0 0 00000000\nsection timers");

        assertRefused(SnapshotException.class, SnapshotDirectory.snapshots(directory).getLast().toString(),
                "section leases");
    }

    /** The snapshot covers the first file, the second continues it, and the last has no record. */
    @ParameterizedTest
    @ValueSource(strings = {"journal-1", "journal-2", "journal-4"})
    void aNewerJournalFileIsRefusedWhereverItIs(String name) throws IOException {
        Path file = directory.resolve(name);
        ByteBuffer bytes = read(Files.exists(file) ? file : directory.resolve("journal-2"));
        bytes.order(ByteOrder.nativeOrder()).putInt(VERSION_AT, NEWER).putInt(CRC_AT, 0);
        Files.write(file, bytes.putInt(CRC_AT, Checksum.of(bytes.array(), bytes.getInt(28))).array());

        assertRefusedAsNewer(JournalException.class, file, "journal");
    }

    @Test
    void aNewerJournalFileMayHaveAnotherHeader() throws IOException {
        Path file = directory.resolve("journal-2");
        Files.write(file, ByteBuffer.allocate(CRC_AT)
                .put(0, read(file), 0, VERSION_AT)
                .order(ByteOrder.nativeOrder())
                .putInt(VERSION_AT, NEWER)
                .array());

        assertRefusedAsNewer(JournalException.class, file, "journal");
        try (SnapshotDirectory locked = SnapshotDirectory.open(directory)) {
            assertThatThrownBy(() -> JournalContents.read(locked, 2, true))
                    .hasMessageContaining("journal format " + NEWER);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, SECOND_RECORD})
    void oneNewerRecordOfIdsIsEnough(int at) throws IOException {
        Path file = directory.resolve("ids");
        ByteBuffer bytes = read(file);
        ByteBuffer record = ByteBuffer.allocate(36).put("kay  ids".getBytes(US_ASCII)).putInt(NEWER);
        CRC32C crc = new CRC32C();
        crc.update(record.array(), 0, CRC_AT);
        crc.update(record.array(), 16, 20);
        Files.write(file, bytes.put(at, record.putInt((int) crc.getValue()).array()).array());

        assertRefusedAsNewer(SnapshotException.class, file, "ids");
    }

    @Test
    void newerIdsMayHaveAnotherSize() throws IOException {
        Path file = directory.resolve("ids");
        Files.write(file, ByteBuffer.allocate(100).put("kay  ids".getBytes(US_ASCII)).putInt(NEWER).array());

        assertRefusedAsNewer(SnapshotException.class, file, "ids");
        try (SnapshotDirectory locked = SnapshotDirectory.open(directory)) {
            assertThatThrownBy(() -> IdFile.open(locked)).hasMessageContaining("ids format " + NEWER);
        }
    }

    @Test
    void aDamagedVersionOfASnapshotIsCalledDamage() throws IOException {
        Files.writeString(manifest(), Files.readString(manifest()).replace("kay-snapshot 1", "kay-snapshot 9"));

        assertThatThrownBy(this::start).isInstanceOf(SnapshotException.class).hasMessageContaining("is damaged");
    }

    @Test
    void aDamagedVersionOfAJournalFileIsCalledDamage() throws IOException {
        Path file = directory.resolve("journal-2");
        Files.write(file, read(file).order(ByteOrder.nativeOrder()).putInt(VERSION_AT, NEWER).array());

        assertThatThrownBy(this::start).isInstanceOf(JournalException.class).hasMessageContaining("is damaged");
    }

    @Test
    void aDamagedVersionOfIdsDoesNotPreventTheStart() throws IOException {
        Path file = directory.resolve("ids");
        Files.write(file, read(file).putInt(SECOND_RECORD + VERSION_AT, NEWER).array());

        try (ActorSystem system = start()) {
            assertThat(system.spawn(Notebook.birth(0)).bits()).isNotIn(given);
        }
    }

    @Test
    void aFormatReadsAllItsOlderVersions() {
        FileFormat third = new FileFormat("journal", 3);

        assertThat(IntStream.range(-1, 300).filter(third::reads)).containsExactly(1, 2, 3);
        assertThat(IntStream.range(-1, 300).filter(third::isNewer)).startsWith(4).endsWith(255);
        assertThat(third.isNewer(4, known -> known == 2)).isFalse();
    }
}
