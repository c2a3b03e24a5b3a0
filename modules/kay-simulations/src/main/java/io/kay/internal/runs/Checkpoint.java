package io.kay.internal.runs;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

import io.kay.internal.storage.file.Disk;

/**
 * One checkpoint: a folder with the files {@code instances}, {@code space-0} and so on, and {@code run}. The last has lines
 * of {@code key=value} in UTF-8: the version, the tick, the mark of the CSV file, the identity of the model, and the
 * CRC-32C of all bytes before that line.
 *
 * @param entries the lines of the file {@code run}
 */
record Checkpoint(Path folder, Map<String, String> entries) {

    private static final String VERSION = "1";
    private static final String MANIFEST = "run";
    private static final String CHECKSUM = "checksum=";

    /** Describes a checkpoint that is yet to be written. */
    static Checkpoint of(Path folder, long tick, CsvFile.@Nullable Mark csv, Map<String, String> identity) {
        Map<String, String> entries = new LinkedHashMap<>();
        entries.put("version", VERSION);
        entries.put("tick", Long.toString(tick));
        entries.put("csv", csv == null ? "" : csv.length() + " " + csv.checksum());
        identity.forEach((key, value) -> entries.put(key, oneLine(value)));
        return new Checkpoint(folder, entries);
    }

    private static String oneLine(String value) {
        return value.replace("\\", "\\\\").replace("\n", "\\n");
    }

    static Checkpoint read(Path folder) throws IOException {
        String text = new String(Files.readAllBytes(folder.resolve(MANIFEST)), StandardCharsets.UTF_8);
        String body = text.substring(0, Math.max(0, text.lastIndexOf(CHECKSUM)));
        if (!text.equals(sealed(body))) {
            throw new IllegalStateException(
                    folder.resolve(MANIFEST) + " is damaged. Put a copy of the checkpoint back, or"
                            + " delete its directory to begin anew");
        }
        Map<String, String> entries = new LinkedHashMap<>();
        Arrays.stream(body.split("\n", -1))
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> entries.put(parts[0], parts[1]));
        if (!VERSION.equals(entries.get("version"))) {
            throw new IllegalStateException("The checkpoint " + folder + " has version " + entries.get("version")
                    + ", and this release of kay reads version " + VERSION + "; use the release that wrote it");
        }
        return new Checkpoint(folder, entries);
    }

    private static String sealed(String body) {
        CRC32C checksum = new CRC32C();
        checksum.update(body.getBytes(StandardCharsets.UTF_8));
        return body + CHECKSUM + checksum.getValue() + "\n";
    }

    long tick() {
        return Long.parseLong(entry("tick"));
    }

    /** Null if the run had no CSV file. */
    CsvFile.@Nullable Mark csv() {
        String[] numbers = entry("csv").split(" ", -1);
        return numbers.length < 2 ? null : new CsvFile.Mark(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
    }

    private String entry(String key) {
        return entries.getOrDefault(key, "");
    }

    Path instances() {
        return instancesIn(folder);
    }

    static Path instancesIn(Path folder) {
        return folder.resolve("instances");
    }

    byte[] space(int position) throws IOException {
        return Files.readAllBytes(folder.resolve("space-" + position));
    }

    /** Refuses the checkpoint unless it has these parts of an identity. */
    void require(Map<String, String> identity, String wayOut) {
        List<String> differences = new ArrayList<>();
        identity.forEach((key, value) -> {
            if (!oneLine(value).equals(entry(key))) {
                differences.add("the " + key + " " + entry(key) + " in place of " + value);
            }
        });
        if (!differences.isEmpty()) {
            throw new IllegalStateException("The checkpoint " + folder + " is of another model: it has "
                    + String.join(", and ", differences) + ". " + wayOut);
        }
    }

    /** Writes all but the instances, and returns when it is on disk. */
    void write(List<byte[]> spaces) throws IOException {
        for (int position = 0; position < spaces.size(); position++) {
            write("space-" + position, spaces.get(position));
        }
        StringBuilder body = new StringBuilder();
        entries.forEach((key, value) -> body.append(key).append('=').append(value).append('\n'));
        write(MANIFEST, sealed(body.toString()).getBytes(StandardCharsets.UTF_8));
        Disk.REAL.syncDirectory(folder);
    }

    private void write(String name, byte[] bytes) throws IOException {
        try (FileChannel file = Disk.REAL.create(folder.resolve(name))) {
            Disk.REAL.write(file, ByteBuffer.wrap(bytes));
            Disk.REAL.force(file);
        }
    }
}
