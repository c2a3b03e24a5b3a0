package io.kay.internal.storage.file;

import java.nio.file.Path;
import java.util.function.IntPredicate;

/**
 * A format of stored files, as this version of kay knows it. A later format may change everything except its magic
 * number and the place of its version, so a reader looks at the version first.
 *
 * @param name what messages call it
 * @param version the one that is written. All from 1 up to it are read
 */
public record FileFormat(String name, int version) {

    /** What to do about anything that a newer version has stored. */
    public static final String WAY_OUT = "Start the version of kay that wrote it, or a later one. To go back to this"
            + " version, restore the whole directory from a copy made before the upgrade";

    /** No format gets a higher version, so that random bytes are not taken for one. */
    private static final int MAX_VERSION = 255;

    /** Whether files of a version can be read. */
    public boolean reads(int found) {
        return found >= 1 && found <= version;
    }

    /** Whether the version that a file states is one of a newer kay. */
    public boolean isNewer(int found) {
        return found > version && found <= MAX_VERSION;
    }

    /**
     * Like {@link #isNewer(int)}, but false for a known file in which only the version is damaged.
     *
     * @param intactAs whether the file's checksum would match if it stated this version
     */
    public boolean isNewer(int found, IntPredicate intactAs) {
        if (!isNewer(found)) {
            return false;
        }
        for (int known = 1; known <= version; known++) {
            if (intactAs.test(known)) {
                return false;
            }
        }
        return true;
    }

    /** The message that refuses a file of a newer version. */
    public String refusal(Path file, int found) {
        return file.toAbsolutePath() + " was written by a newer version of kay: it has " + name + " format " + found
                + ", but this version reads up to format " + version + ". " + WAY_OUT;
    }
}
