package io.kay.storage.migration;

import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.kay.route.Registry;
import io.kay.storage.snapshot.SnapshotReader;
import io.kay.storage.snapshot.SnapshotWriter;

/**
 * The fields that were declared as {@code Set} when a snapshot was written. Sets and lists have the same layout, so any
 * other field may hold duplicates. That includes the sets of Elm, which took over a list as it was.
 *
 * <p>The section has a line of UTF-8 for each, such as {@code Document.readers}. It is left out if there is none.
 */
public final class StoredSets {

    private static final String SECTION = "sets";

    private StoredSets() {}

    /** Lists those of this build. */
    public static void write(Registry registry, SnapshotWriter writer) {
        byte[] lines = registry.types()
                .stream()
                .flatMap(type -> Backfills.of(type.type()).sets().stream().map(set -> type.name() + "." + set + "\n"))
                .sorted()
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
        if (lines.length > 0) {
            writer.section(SECTION, lines, lines.length);
        }
    }

    /** Tells by its stored name whether a field of an actor type was a set. */
    public static Predicate<String> read(SnapshotReader snapshot, String type) {
        return field -> snapshot.section(SECTION)
                .stream()
                .flatMap(bytes -> new String(bytes, StandardCharsets.UTF_8).lines())
                .anyMatch((type + "." + field)::equals);
    }
}
