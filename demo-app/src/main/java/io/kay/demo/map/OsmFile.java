package io.kay.demo.map;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.jspecify.annotations.Nullable;

/** An OpenStreetMap file: XML or PBF, plain or packed by gzip, bzip2 or zip. Its first bytes say which. */
final class OsmFile {

    private static final int BUFFER = 1 << 16;

    private final Path file;

    /** @throws MapFileException if there is no such file */
    OsmFile(Path file) {
        this.file = file;
        if (!Files.exists(file)) {
            throw failure("does not exist");
        }
        if (!Files.isRegularFile(file)) {
            throw failure("is not a file");
        }
        if (!Files.isReadable(file)) {
            throw failure("is not readable for this user");
        }
    }

    /**
     * What the file says.
     *
     * @throws MapFileException if it cannot be read
     */
    OsmData data() {
        try (BufferedInputStream in = open()) {
            OsmFormat format = OsmFormat.of(in);
            return switch (format) {
                case XML -> new OsmXml(this);
                case PBF -> new OsmPbf(this);
                case GZIP, BZIP2, ZIP -> throw failure("is packed twice; unpack it first");
                case XZ, ZSTANDARD, SEVEN_ZIP, RAR, TAR ->
                    throw failure("is packed by " + format.label() + "; unpack it first");
                case JSON -> throw failure("is JSON; export it as OpenStreetMap XML, in Overpass with [out:xml]");
                case O5M, OPL -> throw failure("is " + format.label() + "; convert it: osmium cat FILE -o map.osm.pbf");
                case SHAPEFILE, SQLITE -> throw failure("is " + format.label() + "; download the area as .osm.pbf");
            };
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** The bytes of the map, unpacked. */
    BufferedInputStream open() throws IOException {
        BufferedInputStream in = buffered(isZip() ? unzipped() : Files.newInputStream(file));
        try {
            return switch (OsmFormat.of(in)) {
                case GZIP -> buffered(new GZIPInputStream(in, BUFFER));
                case BZIP2 -> buffered(new BZip2CompressorInputStream(in, true)); // pbzip2 writes several streams
                default -> in;
            };
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    private static BufferedInputStream buffered(InputStream in) {
        return new BufferedInputStream(in, BUFFER);
    }

    private boolean isZip() throws IOException {
        try (BufferedInputStream in = buffered(Files.newInputStream(file))) {
            return OsmFormat.of(in) == OsmFormat.ZIP;
        }
    }

    private InputStream unzipped() throws IOException {
        ZipFile archive = archive();
        try {
            return new FilterInputStream(OsmZip.map(archive, this)) {

                @Override
                public void close() throws IOException {
                    try (archive) {
                        super.close();
                    }
                }
            };
        } catch (IOException | RuntimeException e) {
            archive.close();
            throw e;
        }
    }

    private ZipFile archive() {
        try {
            return ZipFile.builder().setPath(file).get();
        } catch (IOException e) {
            throw failure("is not an OpenStreetMap XML file but a zip archive that is truncated or damaged", e);
        }
    }

    /** The decoder of bzip2 does not tell a truncated file from a damaged one by the type of its exception. */
    MapFileException unreadable(IOException cause) {
        return failure(cause instanceof EOFException ? "is truncated"
                : "cannot be read, and may be truncated or damaged: " + cause.getMessage(), cause);
    }

    /** Two copies of a way or a node differ, and neither is newer. */
    MapFileException contradiction(String element, long id) {
        return failure("has " + element + " " + id + " twice, with different content and no newer version; "
                + "export the whole area at once");
    }

    /** Something wrong with the file. */
    MapFileException failure(String problem) {
        return failure(problem, null);
    }

    /** Something wrong with the file, and what told so. */
    MapFileException failure(String problem, @Nullable Throwable cause) {
        return new MapFileException(file.toAbsolutePath().normalize(), problem, cause);
    }
}
