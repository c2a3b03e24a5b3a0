package io.kay.internal.runs;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;

import io.kay.internal.storage.file.Disk;
import io.kay.runs.Reading;

/** The CSV file of a run. The rows of a tick are written at once, so that readers see them. One thread. */
final class CsvFile implements AutoCloseable {

    private final LockedFile locked;
    private final RandomAccessFile file;
    private final Path directory;
    private final CRC32C checksum = new CRC32C();

    /** The beginning of a file: its length in bytes, and their CRC-32C. */
    record Mark(long length, long checksum) {}

    /** Leaves the content as it is. */
    CsvFile(Path path) throws IOException {
        directory = Objects.requireNonNullElse(path.getParent(), path);
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        locked = LockedFile.open(path, path);
        file = locked.file();
    }

    /** Leaves only the header. */
    void begin() throws IOException {
        file.setLength(0);
        checksum.reset();
        write("tick,series,value\n");
    }

    /** Cuts off what follows a mark. Changes nothing if the file does not begin as it did then. */
    void cutBack(Mark mark) throws IOException {
        checksum.reset();
        file.seek(0);
        byte[] buffer = new byte[1 << 16];
        long left = mark.length();
        for (int read; left > 0 && (read = file.read(buffer, 0, (int) Math.min(left, buffer.length))) > 0;
                left -= read) {
            checksum.update(buffer, 0, read);
        }
        if (left > 0 || checksum.getValue() != mark.checksum()) {
            throw new IllegalStateException(
                    locked.path() + " lacks the rows that it had at the checkpoint. Put that file"
                            + " back, or delete the directory of the checkpoints to begin anew");
        }
        file.setLength(mark.length());
    }

    void append(List<Reading> readings) throws IOException {
        StringWriter text = new StringWriter();
        try (CsvWriter rows = CsvWriter.builder().lineDelimiter(LineDelimiter.LF).bufferSize(0).build(text)) {
            for (Reading reading : readings) {
                rows.writeRecord(Long.toString(reading.tick()), reading.series(),
                        reading.value() instanceof BigDecimal exact ? exact.toPlainString()
                                : reading.value().toString());
            }
        }
        write(text.toString());
    }

    private void write(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        file.write(bytes);
        checksum.update(bytes);
    }

    /** Returns when all rows are on disk. */
    Mark sync() throws IOException {
        file.getFD().sync();
        Disk.REAL.syncDirectory(directory);
        return new Mark(file.getFilePointer(), checksum.getValue());
    }

    @Override
    public void close() throws IOException {
        locked.close();
    }
}
