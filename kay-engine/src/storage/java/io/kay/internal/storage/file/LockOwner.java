package io.kay.internal.storage.file;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of a lock file: the process that took the lock last.
 *
 * @param token tells processes with one pid apart, as in two containers; empty if the file has only a pid
 */
record LockOwner(long pid, String token) {

    static final LockOwner THIS_PROCESS = new LockOwner(ProcessHandle.current().pid(),
            HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()));

    private static final Pattern TEXT = Pattern.compile("(\\d{1,18})(?: (\\p{XDigit}+))?");
    private static final int MAX_BYTES = 64;

    /** Reads the owner from a lock file. The result is empty if the file names no process. */
    static Optional<LockOwner> read(RandomAccessFile file) throws IOException {
        byte[] bytes = new byte[MAX_BYTES];
        file.seek(0);
        int length = Math.max(0, file.read(bytes));
        Matcher text = TEXT.matcher(new String(bytes, 0, length, StandardCharsets.US_ASCII));
        if (!text.lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(new LockOwner(Long.parseLong(text.group(1)), Objects.requireNonNullElse(text.group(2), "")));
    }

    void write(RandomAccessFile file) throws IOException {
        file.seek(0);
        file.write((pid + " " + token).getBytes(StandardCharsets.US_ASCII));
        file.setLength(file.getFilePointer()); // afterwards, so that it always names an owner
    }

    boolean isForeign() {
        return pid != THIS_PROCESS.pid || !token.equals(THIS_PROCESS.token);
    }

    /**
     * Whether this is another process that still has a file open. Only Linux tells, and only of the processes of this
     * user and container; false for all others.
     */
    boolean hasOpen(Path file) {
        if (Files.exists(Path.of("/proc/self/task/" + pid))) { // the pid was reused for a thread of this process
            return false;
        }
        try {
            return Disk.REAL.list(Path.of("/proc/" + pid + "/fd")).stream().anyMatch(open -> refersTo(open, file));
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean refersTo(Path descriptor, Path file) {
        try { // the name first: other files may be on a mount that hangs
            return Files.readSymbolicLink(descriptor).endsWith(file.getFileName())
                    && Files.isSameFile(descriptor, file);
        } catch (IOException _) { // closed meanwhile
            return false;
        }
    }
}
