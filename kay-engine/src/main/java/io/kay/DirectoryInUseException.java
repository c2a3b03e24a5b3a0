package io.kay;

/**
 * A running system uses the snapshot directory. When it stops, another one may begin.
 *
 * <p>The file {@code lock} keeps other systems out. A system whose lock was removed or replaced notices that before a
 * snapshot, and before it acknowledges a commit. If no other system uses the directory, it takes the lock again, and
 * one snapshot fails to tell you. Otherwise it stops writing there: its snapshots fail, and with commits it refuses
 * messages from outside.
 *
 * <p>The operating system may also drop the lock. That happens when the process itself opens {@code lock}, as a backup
 * of the whole directory from within the application does, and when the lease of a file server ends. So the file also
 * names its owner. On Linux, a second system of the same user and container sees that the owner still runs, and is
 * refused. Any other system gets in and becomes the owner. The first then stops writing, and what it has not saved is
 * lost.
 *
 * <p>A network file system may show the new owner late.
 */
public final class DirectoryInUseException extends SnapshotException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message which directory, and what to do
     */
    public DirectoryInUseException(String message) {
        super(message);
    }
}
