package io.kay.internal.storage.migration;

import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.kay.internal.route.Registry;
import io.kay.internal.storage.file.SnapshotReader;

/**
 * The fields that were declared as {@code Set} when a snapshot was written. Sets and lists have the same layout, so any
 * other field may hold duplicates. That includes the sets of Elm, which took over a list as it was.
 *
 * <p>Each has a line such as {@code set Document.readers} among the {@link StoredBackfills}.
 */
public final class StoredSets {

    private StoredSets() {}

    /** The lines for this build. */
    static String lines(Registry registry) {
        return registry.types()
                .stream()
                .flatMap(type -> Backfills.of(type.type()).sets().stream().map(set -> line(type.name(), set) + "\n"))
                .sorted()
                .collect(Collectors.joining());
    }

    private static String line(String type, String field) {
        return "set " + type + "." + field;
    }

    /**
     * Tells by its stored name whether a collection of an actor type has no element or key twice: it was a set, or a map
     * whose keys have the present {@link StoredZones}.
     */
    public static Predicate<String> read(SnapshotReader snapshot, String type) {
        return field -> {
            Set<String> lines = StoredBackfills.read(snapshot);
            return lines.contains(line(type, field)) || StoredZones.arePresent(lines, type, field);
        };
    }
}
