package io.kay.storage.migration;

import java.util.ArrayList;
import java.util.List;

/**
 * What the comparison of a stored layout or schema with the current one has found. One thread.
 *
 * @param backfills what the current class says
 * @param fields receives the new fields, and later the dropped values
 * @param changes receives what has changed
 * @param problems receives what cannot be converted
 */
record Findings(Backfills backfills, FieldChanges fields, List<String> changes, List<String> problems) {

    Findings(Backfills backfills) {
        this(backfills, new FieldChanges(), new ArrayList<>(), new ArrayList<>());
    }

    void absence(String name, boolean isPossible) {
        changes.add(name + (isPossible ? " may now be absent" : " can no longer be absent"));
    }

    void constants(String name, List<String> was, List<String> is) {
        if (!was.equals(is)) {
            changes.add(name + " was one of " + was + " and is now one of " + is);
        }
    }
}
