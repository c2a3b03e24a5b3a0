package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import io.kay.SnapshotException;

/**
 * What the comparison of a stored layout or schema with the current one has found. One thread.
 *
 * @param backfills what the current class says
 * @param fields receives the new fields, and later the dropped values
 * @param changes receives what has changed
 * @param problems receives what cannot be converted
 * @param misfits receives the current names of the outermost fields whose type or value cannot be converted
 * @param invented receives the paths of the {@link Inventions} as the conversion writes them into a value
 */
record Findings(Backfills backfills, FieldChanges fields, List<String> changes, List<String> problems,
        Set<String> misfits, Set<String> invented) {

    Findings(Backfills backfills) {
        this(backfills, new FieldChanges(), new ArrayList<>(), new ArrayList<>(), new LinkedHashSet<>(),
                new LinkedHashSet<>());
    }

    /** What the conversions have invented since this was last called. */
    List<String> takeInvented() {
        List<String> paths = List.copyOf(invented);
        invented.clear();
        return paths;
    }

    /** Compares or converts the value at a path, and notes its field if that finds a problem. */
    <T> T about(String path, Supplier<T> work) {
        int known = problems.size();
        try {
            T result = work.get();
            if (problems.size() > known) {
                misfit(path);
            }
            return result;
        } catch (SnapshotException e) {
            misfit(path);
            throw e;
        }
    }

    void misfit(String path) {
        misfits.add(Backfills.outermost(path));
    }

    void absence(String name, boolean isPossible) {
        changes.add(name + (isPossible ? " may now be absent" : " can no longer be absent"));
    }

    void constants(String name, List<String> was, List<String> is, Map<String, String> renamed) {
        if (!was.equals(is)) {
            changes.add(name + " was one of " + was + " and is now one of " + is);
            was.stream()
                    .filter(renamed::containsKey)
                    .forEach(former -> changes.add(name + ": " + former + " is now called " + renamed.get(former)));
        }
    }
}
