package io.kay.internal.storage.save;

import java.io.IOException;

import io.kay.KayException;
import io.kay.SnapshotException;
import io.kay.internal.storage.file.FileProblems;
import io.kay.internal.storage.file.SnapshotDirectory;

/** Tells an operator why a commit could not be written. */
final class WriteFailures {

    private WriteFailures() {}

    /** The files of a deposed owner fail in many ways, none of which tells the reason. So the directory is asked. */
    static KayException explain(SnapshotDirectory directory, Throwable cause) {
        if (cause instanceof KayException known) {
            return known;
        }
        try {
            directory.look();
        } catch (SnapshotException e) {
            return directory.isLost() ? e : unwritable(directory, cause);
        }
        return unwritable(directory, cause);
    }

    static SnapshotException unwritable(SnapshotDirectory directory, Throwable cause) {
        return new SnapshotException("The commit log in " + directory.path().toAbsolutePath() + " cannot be written: "
                + (cause instanceof IOException e ? FileProblems.of(e) + ". Make room, or make the directory writable"
                        : cause),
                cause);
    }
}
