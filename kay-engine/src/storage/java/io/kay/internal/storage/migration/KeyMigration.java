package io.kay.internal.storage.migration;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.kay.internal.route.KeySchema;

/** Decides what becomes of the stored instances of an actor type whose key may have changed. Immutable. */
public final class KeyMigration {

    private static final String NEW_TYPE =
            "Keep the key as it was, or declare a new actor type and move the instances there";

    private final String type;
    private final KeySchema old;
    private final KeySchema now;
    private final LayoutMigration layout;
    private final Map<String, String> sources;

    public KeyMigration(String type, KeySchema old, KeySchema now, LayoutMigration layout) {
        this.type = type;
        this.old = old;
        this.now = now;
        this.layout = layout;
        this.sources = layout.sources();
    }

    /** Whether the key consists of other values, or of the same ones in another order. A new name changes nothing. */
    public boolean isChanged() {
        return !now.fields().stream().map(field -> sources.getOrDefault(field, "")).toList().equals(old.fields());
    }

    /** The change, as a line of a report. */
    public String change() {
        return type + ": the key was " + old + " and is now " + now;
    }

    /**
     * Why instances cannot be taken over, with the remedy; empty if only rebuilding the index can tell.
     *
     * @param clustered whether other domains share the keys
     */
    public String refusal(boolean clustered) {
        if (!now.fields().stream().allMatch(layout::converts)) {
            return layout.refusal("A key cannot change its type. " + NEW_TYPE);
        }
        if (!isChanged() && now.fields().stream().anyMatch(layout::renames)) {
            return type + ": a constant in the key " + now + " has @Formerly, but its name decides where an instance is"
                    + " found. " + NEW_TYPE;
        }
        List<String> added = now.fields().stream().filter(field -> !sources.containsKey(field)).toList();
        List<String> dropped = old.fields().stream().filter(field -> !sources.containsValue(field)).toList();
        if (!added.isEmpty() && (!dropped.isEmpty() || added.equals(now.fields()))) {
            return change() + ", but no stored instance has a value for " + added.getFirst() + ". "
                    + (dropped.isEmpty() || old.equals(StoredKeys.UNKNOWN) ? NEW_TYPE
                            : formerly(dropped.getFirst(), added.getFirst()));
        }
        if (clustered && isChanged() && !now.equals(KeySchema.NONE)) {
            return change() + ". In a cluster the key decides on which machine an instance lives. " + NEW_TYPE;
        }
        return "";
    }

    /** Why a domain of a cluster cannot go on with this shard key; empty if it can. Other domains may have the instances. */
    public static Optional<String> shardRefusal(String type, KeySchema old, KeySchema now) {
        return old.equals(KeySchema.NONE) || now.equals(KeySchema.NONE) || old.placesAlike(now) ? Optional.empty()
                : Optional.of(type + ": its instances were placed by " + old.placedBy()
                        + ", but would now be looked for by "
                        + now.placedBy()
                        + ". Keep @ShardKey as it was, or declare a new actor type and move the instances there");
    }

    /** Names the getter or component at which two paths part. */
    private static String formerly(String oldPath, String newPath) {
        String[] before = oldPath.split("\\.", -1);
        String[] after = newPath.split("\\.", -1);
        if (before.length != after.length) {
            return NEW_TYPE;
        }
        int differs = Arrays.mismatch(before, after);
        return "If it was renamed, annotate " + after[differs] + " with @Formerly(\"" + before[differs]
                + "\"). Otherwise declare a new actor type and move the instances there";
    }
}
