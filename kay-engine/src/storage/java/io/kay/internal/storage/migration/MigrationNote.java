package io.kay.internal.storage.migration;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.SnapshotException;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.storage.file.FileFormat;

/**
 * What the {@link MigrationHistory} knows about the results of a migration, for the time when a version lacks it.
 *
 * <pre>
 * note/2;fields;lost;shrunk;digest;migrated;reason      as in: note/2;lines,total;total;true;;;deleted
 * </pre>
 *
 * @param fields those that it may have changed; {@link #ANY} if it has last run with Fir, which keeps no notes
 * @param lost those of them that a start has dropped since
 * @param shrunk whether a start has dropped any field or actor type since. An online migration may have filled those
 * @param digest of all instances when the method went; empty if that is not known
 * @param migrated the text of an {@link InstanceSet} of the same moment; empty if that is not known
 * @param reason why the last version has lacked the method: {@link #DELETED}, or the {@link CodeStamp} of its actor
 *     class if it was older than the migration. It is empty if that is not known. Version 1 ends before it
 */
record MigrationNote(Set<String> fields, Set<String> lost, boolean shrunk, String digest, String migrated,
        String reason) {

    static final String DELETED = "deleted";
    private static final String VERSION = "note/2";
    private static final String WITHOUT_REASON = "note/1";
    private static final Set<String> ANY = Set.of("*");

    static final MigrationNote UNKNOWN = of(ANY);

    static MigrationNote of(Set<String> fields) {
        return new MigrationNote(fields, Set.of(), false, "", "", "");
    }

    /** Refuses a note of a later release. Without it, the start could skip a migration unasked. */
    static MigrationNote parse(String text) {
        String[] parts = text.split(";", -1);
        boolean hasReason = parts[0].equals(VERSION);
        if (!hasReason && !parts[0].equals(WITHOUT_REASON)) {
            throw new SnapshotException("The snapshot was written by a newer version of kay: it has a " + parts[0]
                    + " of a migration, but this version reads up to " + VERSION + ". " + FileFormat.WAY_OUT);
        }
        return new MigrationNote(names(parts[1]), names(parts[2]), Boolean.parseBoolean(parts[3]), parts[4], parts[5],
                hasReason ? parts[6] : "");
    }

    private static Set<String> names(String text) {
        return Stream.of(text.split(",")).filter(name -> !name.isEmpty()).collect(Collectors.toSet());
    }

    String text() {
        return String.join(";", VERSION, String.join(",", new TreeSet<>(fields)), String.join(",", new TreeSet<>(lost)),
                Boolean.toString(shrunk), digest, migrated, reason);
    }

    boolean knowsFields() {
        return !fields.equals(ANY);
    }

    /** Whether a field may still have a value that the migration gave it. */
    boolean affects(String field) {
        return (!knowsFields() || fields.contains(field)) && !lost.contains(field);
    }

    MigrationNote withLost(Set<String> now, boolean shrinks) {
        return new MigrationNote(fields, now, shrunk || shrinks, digest, migrated, reason);
    }

    MigrationNote withInstances(String allValues, String instances) {
        return new MigrationNote(fields, lost, shrunk, allValues, instances, reason);
    }

    MigrationNote withReason(String now) {
        return new MigrationNote(fields, lost, shrunk, digest, migrated, now);
    }

    /** Whether the last version is known to be older than the migration. */
    boolean hasGoneBack() {
        return !reason.isEmpty() && !reason.equals(DELETED);
    }

    /** Whether all instances have had the migration, and none was created, changed or removed since the method went. */
    boolean stillHolds(List<InstanceStore> stored) {
        return !digest.isEmpty() && digest.equals(FieldDigests.ofAll(stored))
                && (migrated.isEmpty() || InstanceSet.parse(migrated).countOthers(stored) == 0);
    }
}
