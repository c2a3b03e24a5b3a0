package io.kay.imports;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

import org.jspecify.annotations.Nullable;

import io.kay.imports.ImportException.Reason;

/** The bytes of an import, which can be read more than once. For one thread. */
final class Source implements Closeable {

    private final FileChannel channel;
    private final long size;
    /** Null for a temporary file, which nobody else changes. */
    private final @Nullable Path file;
    private final @Nullable FileTime modified;

    private Source(FileChannel channel, long size, @Nullable Path file, @Nullable FileTime modified) {
        this.channel = channel;
        this.size = size;
        this.file = file;
        this.modified = modified;
    }

    static Source of(Path file, ImportLimits limits) throws IOException {
        if (!Files.isRegularFile(file)) { // a pipe can be read only once
            try (InputStream stream = Files.newInputStream(file)) {
                return spool(stream, -1, limits);
            }
        }
        FileTime modified = Files.getLastModifiedTime(file);
        long size = Files.size(file);
        requireFit(size, size + " bytes", limits);
        return new Source(FileChannel.open(file), size, file, modified);
    }

    static Source spool(InputStream stream, long announced, ImportLimits limits) throws IOException {
        requireFit(announced, announced + " bytes", limits);
        FileChannel channel = temporaryFile();
        try {
            OutputStream copy = Channels.newOutputStream(channel);
            byte[] buffer = new byte[1 << 16];
            long size = 0;
            for (int read = stream.read(buffer); read >= 0; read = stream.read(buffer)) {
                size += read;
                requireFit(size, "more bytes than the limit", limits);
                copy.write(buffer, 0, read);
            }
            if (size < announced) {
                throw new IOException("it has ended after " + size + " of " + announced + " bytes");
            }
            return new Source(channel, size, null, null);
        } catch (IOException | RuntimeException | Error e) {
            channel.close();
            throw e;
        }
    }

    /** Only its owner can read it. On Unix it loses its name at once, so not even a killed process leaves it behind. */
    static FileChannel temporaryFile() throws IOException {
        Path file = Files.createTempFile("kay-import-", ".tmp");
        try {
            return FileChannel.open(file, READ, WRITE, DELETE_ON_CLOSE);
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private static void requireFit(long size, String has, ImportLimits limits) {
        if (size > limits.maxBytes()) {
            throw new ImportException(Reason.TOO_LARGE, "The file has " + has + "; at most " + limits.maxBytes()
                    + " are imported: split it, or raise kay.import.max-size", null);
        }
    }

    long size() {
        return size;
    }

    /** How many bytes have been read. */
    long position() throws IOException {
        return channel.position();
    }

    /** From the beginning. Do not close it. */
    InputStream read() throws IOException {
        return Channels.newInputStream(channel.position(0));
    }

    /** Refuses a file that somebody has written to since it was opened. */
    void requireUnchanged() throws IOException {
        if (file != null && (channel.size() != size || !Files.getLastModifiedTime(file).equals(modified))) {
            throw changed();
        }
    }

    static IOException changed() {
        return new IOException("it has changed during the import");
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
