package io.kay.internal.runs;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A file that no other run writes while it is open. It is used without its channel, which an interrupt would close. */
record LockedFile(Path path, RandomAccessFile file) implements AutoCloseable {

    /** Operating systems lock by process, and release a lock when the process closes the file a second time. */
    private static final Set<Path> LOCKED_HERE = ConcurrentHashMap.newKeySet();

    /** Another run has the file. */
    static final class InUseException extends IllegalStateException {

        private static final long serialVersionUID = 1;

        InUseException(Path what) {
            super("Another run uses " + what + "; close that one, or give each run its own");
        }
    }

    /**
     * Opens or creates a file.
     *
     * @param guarded what the lock stands for, for the message
     */
    static LockedFile open(Path name, Path guarded) throws IOException {
        Path path = Files.exists(name) ? name.toRealPath()
                : name.resolveSibling(".").toRealPath().resolve(name.getFileName());
        if (!LOCKED_HERE.add(path)) {
            throw new InUseException(guarded);
        }
        LockedFile opened = null;
        try {
            opened = new LockedFile(path, new RandomAccessFile(path.toFile(), "rw"));
            // The locked byte lies beyond the content, as Windows keeps readers from what is locked.
            if (opened.file.getChannel().tryLock(Long.MAX_VALUE - 1, 1, false) == null) {
                throw new InUseException(guarded);
            }
            return opened;
        } catch (IOException | RuntimeException e) {
            if (opened != null) {
                opened.file.close();
            }
            LOCKED_HERE.remove(path);
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            file.close();
        } finally {
            LOCKED_HERE.remove(path);
        }
    }
}
