package io.kay.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.internal.storage.file.Copies;

/** The directories in {@code src/test/resources/stored}. They never change; a new format adds one beside them. */
final class Stored {

    static final Path ROOT = Path.of("src", "test", "resources", "stored");

    private Stored() {}

    /** Those of one program, one for each commit that wrote it. */
    static List<Path> of(String program) throws IOException {
        return list(ROOT.resolve(program));
    }

    static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    /** Copies one, and returns the bits of the ids that its program was given. */
    static List<Long> copy(Path stored, Path to) throws IOException {
        Copies.copy(stored, to);
        return Files.readAllLines(to.resolve(Writing.GIVEN)).stream().map(Stored::bits).toList();
    }

    private static long bits(String id) {
        int[] parts = Stream.of(id.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
        return Id.bits(parts[0], parts[1], parts[2], parts[3]);
    }
}
