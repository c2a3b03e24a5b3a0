package io.kay.internal.storage.start;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.remote.ClaimedDomain;

/**
 * The file that names the calls for which a process has halted. A remote store keeps it for the domain's next owner.
 *
 * <pre>
 * kay stuck 1                     the version of the format
 * shop.Report.Render@0.1.5.1      a line for each call, as kay.failures.park takes it
 * 5c1f09aa                        the CRC-32C of the lines above
 * </pre>
 */
public final class StuckNote {

    private static final String HEAD = "kay stuck 1\n";
    private static final int CHECKSUM_CHARS = 9;

    private final SnapshotDirectory directory;
    private final Path file;

    public StuckNote(SnapshotDirectory directory) {
        this.directory = directory;
        this.file = directory.path().resolve(DomainFiles.STUCK);
    }

    public boolean exists() {
        return Files.isRegularFile(file);
    }

    /**
     * The entries.
     *
     * @throws IOException also if it is damaged, or has another format
     */
    public List<String> read() throws IOException {
        String text = new String(directory.disk().readAll(file), StandardCharsets.UTF_8);
        String body = text.substring(0, Math.max(0, text.length() - CHECKSUM_CHARS));
        List<String> entries = body.lines().skip(1).toList();
        if (!body.startsWith(HEAD) || !text.equals(sealed(body)) || !entries.stream().allMatch(StuckNote::isEntry)) {
            throw new IOException("it is damaged, or a newer version of kay has written it");
        }
        return entries;
    }

    private static boolean isEntry(String line) {
        int at = line.indexOf('@');
        try {
            Id<?> instance = Id.parse(line.substring(at + 1));
            return at > 0 && !instance.isNone();
        } catch (InvalidIdException _) {
            return false;
        }
    }

    private static String sealed(String body) {
        CRC32C checksum = new CRC32C();
        checksum.update(body.getBytes(StandardCharsets.UTF_8));
        return body + HexFormat.of().toHexDigits((int) checksum.getValue()) + "\n";
    }

    /**
     * Replaces it, and returns when that is durable.
     *
     * @throws io.kay.SnapshotException if another system has the domain, or the store does not answer
     */
    public void write(Collection<String> entries) throws IOException {
        byte[] bytes = sealed(entries.stream().collect(Collectors.joining("\n", HEAD, "\n")))
                .getBytes(StandardCharsets.UTF_8);
        directory.look();
        ClaimedDomain claim = directory.claim();
        if (claim != null) {
            claim.saveStuckNote(bytes);
            claim.confirm();
            return;
        }
        Disk disk = directory.disk();
        Path half = file.resolveSibling(DomainFiles.STUCK + SnapshotDirectory.HALF);
        disk.deleteIfExists(half);
        try (FileChannel channel = disk.create(half)) {
            disk.write(channel, ByteBuffer.wrap(bytes));
            disk.force(channel);
        }
        disk.move(half, file);
        disk.syncDirectory(directory.path());
    }

    public void remove() throws IOException {
        ClaimedDomain claim = directory.claim();
        if (claim != null) {
            claim.saveStuckNote(new byte[0]);
        }
        directory.disk().deleteIfExists(file);
    }

    /** Where an operator finds it. */
    @Override
    public String toString() {
        return directory.claim() == null ? file.toAbsolutePath().toString() : "the row stuck of kay_file";
    }
}
