package io.kay.internal.storage.migration;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.plain.MigrationEffects;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.storage.file.ManifestWriter;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.SnapshotWriter;

/**
 * Knows which migrations the instances of a domain have had. A start fills it, on one thread.
 *
 * <p>Each snapshot has it as a section, with two lines of UTF-8 for each migration. So the instances and their history
 * are stored together or not at all. The section is left out if there is no migration.
 *
 * <pre>
 * number | kind | method | actor type          separated by blanks, as in: 1 START splitName Customer
 * number | kind | note | # and the actor type  see {@link MigrationNote}
 * </pre>
 *
 * <p>The snapshots of Fir lack the second line.
 */
public final class MigrationHistory {

    private static final String NOTE = "#";

    enum Kind {
        START, ONLINE,
        /** The last version has lacked the method. {@link Reruns} decides what happens if it returns. */
        MISSING
    }

    record Applied(Kind kind, String name, MigrationNote note) {}

    /** By the name of the actor type, and by number. */
    private final Map<String, NavigableMap<Integer, Applied>> stored = new HashMap<>();
    /** The same after this start, for the migrations that this version lacks. */
    private final Map<String, Map<Integer, Applied>> missing = new HashMap<>();
    private final Registry registry;

    public MigrationHistory(Registry registry, @Nullable SnapshotReader snapshot) {
        this.registry = registry;
        Stream.ofNullable(snapshot)
                .flatMap(reader -> reader.section(ManifestWriter.MIGRATIONS).stream())
                .flatMap(bytes -> new String(bytes, StandardCharsets.UTF_8).lines())
                .forEach(this::read);
    }

    private void read(String line) {
        String[] words = line.split(" ", 4);
        int number = Integer.parseInt(words[0]);
        if (words[3].startsWith(NOTE)) {
            stored.getOrDefault(words[3].substring(NOTE.length()), new TreeMap<>())
                    .computeIfPresent(number,
                            (_, applied) -> new Applied(applied.kind, applied.name, MigrationNote.parse(words[2])));
        } else {
            stored.computeIfAbsent(words[3], _ -> new TreeMap<>())
                    .put(number, new Applied(Kind.valueOf(words[1]), words[2], MigrationNote.UNKNOWN));
        }
    }

    /** The stored entries. Those of migrations that were deleted before the first instance was born are absent. */
    NavigableMap<Integer, Applied> of(RegisteredType<?> type) {
        return stored.getOrDefault(type.name(), Collections.emptyNavigableMap());
    }

    /** The number of the last migration that a type has had; 0 if there is none. */
    int last(RegisteredType<?> type) {
        return of(type).isEmpty() ? 0 : of(type).lastKey();
    }

    /** The number of the newest migration in the version that has written the snapshot; 0 if it had none. */
    int lastPresent(RegisteredType<?> type) {
        return of(type).entrySet()
                .stream()
                .filter(entry -> entry.getValue().kind != Kind.MISSING)
                .mapToInt(Map.Entry::getKey)
                .max()
                .orElse(0);
    }

    /** The migrations of both kinds that are newer than the version that has written the snapshot. */
    public List<MigrationMethod> due(RegisteredType<?> type) {
        int present = lastPresent(type);
        return MigrationMethod.of(type.definition()).stream().filter(each -> each.number() > present).toList();
    }

    /** Keeps the entry of a migration that this version lacks. A type without instances keeps none: it has no past. */
    void keep(RegisteredType<?> type, int number, String name, MigrationNote note) {
        missing.computeIfAbsent(type.name(), _ -> new HashMap<>()).put(number, new Applied(Kind.MISSING, name, note));
    }

    /** Lets the next instances of a type be as old as this version. */
    void forget(RegisteredType<?> type) {
        stored.remove(type.name());
    }

    /** Writes the history as it is after the start. Any thread. */
    public void write(SnapshotWriter writer) {
        StringBuilder lines = new StringBuilder();
        for (RegisteredType<?> type : registry.types()) {
            Map<Integer, Applied> all = new TreeMap<>(missing.getOrDefault(type.name(), Map.of()));
            for (MigrationMethod method : MigrationMethod.of(type.definition())) {
                all.put(method.number(), new Applied(method.online() ? Kind.ONLINE : Kind.START, method.name(),
                        MigrationNote.of(MigrationEffects.of(method).changes())));
            }
            all.forEach((number, applied) -> lines
                    .append(number + " " + applied.kind + " " + applied.name + " " + type.name() + "\n")
                    .append(number + " " + applied.kind + " " + applied.note.text() + " " + NOTE + type.name() + "\n"));
        }
        byte[] bytes = lines.toString().getBytes(StandardCharsets.UTF_8);
        if (bytes.length > 0) {
            writer.section(ManifestWriter.MIGRATIONS, bytes, bytes.length);
        }
    }
}
