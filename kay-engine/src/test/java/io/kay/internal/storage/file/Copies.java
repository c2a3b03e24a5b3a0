package io.kay.internal.storage.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import io.kay.fixtures.CrashImage;

/** Copies of directories, as a process leaves them that is killed at this moment. */
public final class Copies {

    private Copies() {}

    /** Copies a directory that a system uses, without the files that it has not finished. */
    public static void copy(Path from, Path to) {
        CrashImage.copy(from, to);
        try (Stream<Path> files = Files.walk(to)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.toString().endsWith(SnapshotDirectory.HALF)) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

}
