package io.kay.internal.storage.migration;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

import io.kay.internal.row.StateLayout;

/**
 * What becomes of the fields of an actor class at a start, if no migration runs. Immutable.
 *
 * @param kept the present fields that take over stored values
 * @param added the present fields that are new, or have a new component
 * @param dropped the stored fields without a successor
 */
record FieldFates(Set<String> kept, Set<String> added, Set<String> dropped) {

    static FieldFates of(StateLayout old, LayoutMigration comparison) {
        Set<String> dropped = FieldDigests.fields(old);
        dropped.removeAll(fields(comparison.sources().values()));
        return new FieldFates(fields(comparison.sources().keySet()), fields(comparison.fields().added()), dropped);
    }

    private static Set<String> fields(Collection<String> paths) {
        return paths.stream().map(FieldDigests::fieldOf).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
