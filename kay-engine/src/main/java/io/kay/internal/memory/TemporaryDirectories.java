package io.kay.internal.memory;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Where temporary files can go. In a container, {@code java.io.tmpdir} is often missing or read-only. Any thread. */
public final class TemporaryDirectories {

    private TemporaryDirectories() {}

    /** The writable ones, the best first. If there is none, the configured one, so that errors name it. */
    public static List<Path> all() {
        String configured = System.getProperty("java.io.tmpdir");
        List<Path> writable = Stream.of(configured, "/tmp", "/dev/shm")
                .distinct()
                .map(File::new)
                .filter(directory -> directory.isDirectory() && directory.canWrite())
                .map(File::toPath)
                .toList();
        return writable.isEmpty() ? List.of(Path.of(configured)) : writable;
    }
}
