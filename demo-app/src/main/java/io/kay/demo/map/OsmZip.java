package io.kay.demo.map;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;

/** Finds the map in a zip archive: its only file, or the only one that is named like a map. */
final class OsmZip {

    private static final Pattern MAP = Pattern.compile("(?i)\\.(osm|osh|pbf|xml)(\\.gz|\\.bz2)?$");
    /** macOS adds a hidden file with the same ending for each file. */
    private static final Pattern HIDDEN = Pattern.compile("(^|/)\\.[^/]*$");
    private static final int NAMES_SHOWN = 5;

    private OsmZip() {}

    /**
     * The bytes of the map, which can be read until the archive is closed.
     *
     * @throws MapFileException if there is not exactly one map, or it is encrypted or damaged
     */
    static InputStream map(ZipFile archive, OsmFile file) throws IOException {
        ZipArchiveEntry entry = choose(archive, file);
        if (entry.getGeneralPurposeBit().usesEncryption()) {
            throw file.failure("is a zip archive with a password; unpack it first");
        }
        // Later methods need libraries that Commons Compress leaves optional.
        if (entry.getMethod() > ZipMethod.BZIP2.getCode()) {
            throw file.failure("is a zip archive with compression method " + entry.getMethod() + "; unpack it first");
        }
        try (CheckedInputStream in = new CheckedInputStream(archive.getInputStream(entry), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream()); // ZipFile verifies no checksum
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw file.failure("is a damaged zip archive: the checksum of " + entry.getName() + " is wrong");
            }
        }
        return archive.getInputStream(entry);
    }

    private static ZipArchiveEntry choose(ZipFile archive, OsmFile file) {
        List<ZipArchiveEntry> files = Collections.list(archive.getEntries())
                .stream()
                .filter(entry -> !entry.isDirectory() && !HIDDEN.matcher(entry.getName()).find())
                .toList();
        List<ZipArchiveEntry> maps =
                files.stream().filter(entry -> files.size() == 1 || MAP.matcher(entry.getName()).find()).toList();
        if (maps.isEmpty()) {
            throw file.failure("is a zip archive without an .osm or .pbf file; it has " + names(files));
        }
        if (maps.size() > 1) {
            throw file.failure("is a zip archive with several maps, " + names(maps) + "; unpack one of them");
        }
        return maps.getFirst();
    }

    private static String names(List<ZipArchiveEntry> entries) {
        return entries.stream()
                .limit(NAMES_SHOWN)
                .map(ZipArchiveEntry::getName)
                .collect(Collectors.joining(", ", "[", entries.size() > NAMES_SHOWN ? ", ...]" : "]"));
    }
}
