package io.kay.storage.migration;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.plain.MigrationMethod;
import io.kay.plain.OnlineMigration;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;
import io.kay.storage.snapshot.ManifestWriter;
import io.kay.storage.snapshot.SnapshotReader;
import io.kay.storage.snapshot.SnapshotWriter;
import io.kay.store.InstanceStore;

/**
 * Knows which migrations the instances of a domain have had, and which are due. A start fills it, on one thread.
 *
 * <p>Each snapshot has it as a section, with a line of UTF-8 for each migration. So the instances and their history
 * are stored together or not at all. The section is left out if there is no migration.
 *
 * <pre>
 * number | kind | method | actor type      separated by blanks, as in: 1 START splitName Customer
 * </pre>
 */
public final class MigrationHistory {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    private enum Kind {
        START, ONLINE,
        /** A version without the method has been allowed to run. The entry stays, so that it never runs again. */
        MISSING
    }

    private record Applied(Kind kind, String name) {}

    /** By the name of the actor type, and by number. */
    private final Map<String, NavigableMap<Integer, Applied>> stored = new HashMap<>();
    private final Registry registry;
    private final boolean inCluster;
    private final Set<String> discardFields;

    /** @param discardFields as written in the settings */
    public MigrationHistory(Registry registry, @Nullable SnapshotReader snapshot, boolean inCluster,
            Set<String> discardFields) {
        this.registry = registry;
        this.inCluster = inCluster;
        this.discardFields = discardFields;
        Stream.ofNullable(snapshot)
                .flatMap(reader -> reader.section(ManifestWriter.MIGRATIONS).stream())
                .flatMap(bytes -> new String(bytes, StandardCharsets.UTF_8).lines())
                .map(line -> line.split(" ", 4))
                .forEach(words -> stored.computeIfAbsent(words[3], _ -> new TreeMap<>())
                        .put(Integer.parseInt(words[0]), new Applied(Kind.valueOf(words[1]), words[2])));
    }

    private NavigableMap<Integer, Applied> of(RegisteredType<?> type) {
        return stored.getOrDefault(type.name(), Collections.emptyNavigableMap());
    }

    /** The number of the last migration that a type has had; 0 if there is none. */
    int last(RegisteredType<?> type) {
        return of(type).isEmpty() ? 0 : of(type).lastKey();
    }

    /** The migrations of both kinds that are newer than the stored instances of a type. */
    public List<MigrationMethod> due(RegisteredType<?> type) {
        return MigrationMethod.of(type.definition()).stream().filter(each -> each.number() > last(type)).toList();
    }

    /** A type without instances has no past, so its next ones are as old as this version. */
    public void forget(RegisteredType<?> type) {
        stored.remove(type.name());
    }

    /** Refuses a class whose migrations do not continue the stored ones, and returns the lines for the report. */
    public List<String> check(RegisteredType<?> type) {
        List<MigrationMethod> declared = MigrationMethod.of(type.definition());
        declared.forEach(method -> requireSame(type, method));
        List<MigrationMethod> due = due(type);
        int next = last(type) + 1;
        if (!due.isEmpty() && due.getFirst().number() > next) {
            throw new SnapshotException(type.name() + " begins with " + due.getFirst() + ", but its stored instances"
                    + " have not had migration " + next
                    + ". Start a version that has that one first. If there never was"
                    + " one, count from " + next);
        }
        List<String> report = new ArrayList<>();
        of(type).tailMap(declared.isEmpty() ? 0 : declared.getLast().number(), false).forEach((number, applied) -> {
            if (applied.kind == Kind.START) {
                report.add(acceptMissing(type.name(), number, applied.name));
            }
        });
        return report;
    }

    private void requireSame(RegisteredType<?> type, MigrationMethod method) {
        of(type).forEach((number, applied) -> {
            if (number == method.number() && !method.wasCalled(applied.name)) {
                throw new SnapshotException(type.name() + " has " + method + ", but its stored instances have had "
                        + applied.name + " under that number. Give a new migration the number " + (last(type) + 1)
                        + ". If the method was only renamed, annotate it with @Formerly(\"" + applied.name + "\")");
            } else if (number != method.number() && method.wasCalled(applied.name)) {
                throw new SnapshotException(type.name() + " has " + method + ", but its stored instances have had "
                        + applied.name + " as migration " + number + ". Keep that number. To run it again, give it"
                        + " another name");
            }
        });
    }

    /** In a cluster, an older version may get a domain without anybody having decided to go back. */
    private String acceptMissing(String type, int number, String name) {
        String finding = type + ": the stored instances have had migration " + number + " (" + name
                + "), which this version lacks. ";
        String setting = type + "." + name;
        if (inCluster && !isGivenUp(setting)) {
            throw new SnapshotException(finding + "Nothing was changed. Run a version that has it. To go on with the"
                    + " migrated values, as when you undo a rollout, add " + setting
                    + " to kay.snapshot.discard-fields");
        }
        String line =
                finding + "It is not undone, and will not run again, even for instances that this version creates";
        LOG.warn(line);
        return line;
    }

    private boolean isGivenUp(String method) {
        return discardFields.stream().map(String::strip).anyMatch(method::equals);
    }

    static long unmigrated(List<InstanceStore> stores, int number) {
        return stores.stream().mapToLong(store -> DueMarks.count(store, number)).sum();
    }

    private static boolean lacksOnline(RegisteredType<?> type, int number, Applied applied) {
        return applied.kind == Kind.ONLINE && OnlineMigration.mark(type.definition().layout(), number).isEmpty();
    }

    /** Refuses a class that lacks an online migration which some of the stored instances still need. */
    void requireFinished(RegisteredType<?> type, List<InstanceStore> stores) {
        of(type).forEach((number, applied) -> {
            String method = type.name() + "." + applied.name;
            long left = lacksOnline(type, number, applied) ? unmigrated(stores, number) : 0;
            if (left > 0 && !isGivenUp(method)) {
                throw new SnapshotException(method + " has yet to migrate " + left
                        + " instances, but this version lacks"
                        + " that online migration. Nothing was changed. Keep the method until it has finished. To give it"
                        + " up, as when you undo a rollout, add " + method + " to kay.snapshot.discard-fields; if it"
                        + " returns, it runs for all instances again");
            }
        });
    }

    /** Writes the history as it is after the start. Any thread. */
    public void write(SnapshotWriter writer) {
        StringBuilder lines = new StringBuilder();
        for (RegisteredType<?> type : registry.types()) {
            Map<Integer, Applied> all = new TreeMap<>(of(type));
            List<MigrationMethod> declared = MigrationMethod.of(type.definition());
            int newest = declared.isEmpty() ? 0 : declared.getLast().number();
            all.entrySet()
                    .removeIf(entry -> lacksOnline(type, entry.getKey(), entry.getValue())
                            && isGivenUp(type.name() + "." + entry.getValue().name));
            all.replaceAll((number, applied) -> number > newest ? new Applied(Kind.MISSING, applied.name) : applied);
            for (MigrationMethod method : declared) {
                all.put(method.number(), new Applied(method.online() ? Kind.ONLINE : Kind.START, method.name()));
            }
            all.forEach((number, applied) -> lines
                    .append(number + " " + applied.kind + " " + applied.name + " " + type.name() + "\n"));
        }
        byte[] bytes = lines.toString().getBytes(StandardCharsets.UTF_8);
        if (bytes.length > 0) {
            writer.section(ManifestWriter.MIGRATIONS, bytes, bytes.length);
        }
    }
}
