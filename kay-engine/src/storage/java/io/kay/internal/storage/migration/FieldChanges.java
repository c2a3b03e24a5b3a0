package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The fields that one migration adds, and the values that it has dropped so far. Fields have dotted paths, also through
 * lists and maps: {@code lines.price}. One thread.
 */
public final class FieldChanges {

    private final List<String> added = new ArrayList<>();
    private final Map<String, Long> dropped = new LinkedHashMap<>();
    private final Map<String, Long> duplicates = new LinkedHashMap<>();
    private Function<List<String>, String> sketch = _ -> "";
    private boolean backfills;
    private Set<String> backfilledBefore = Set.of();

    FieldChanges() {}

    /** A path as users write it. */
    static String shown(String path) {
        return path.replace(Backfills.ELEMENT + ".", "").replace("." + Backfills.ELEMENT, "");
    }

    /** What an error calls the value at a path. */
    static String subject(String path) {
        return path.replace("." + Backfills.ELEMENT, Backfills.ELEMENT);
    }

    void add(String path, boolean backfilled) {
        added.add(shown(path));
        backfills |= backfilled;
    }

    /** Names the stored fields that have a backfill in the version that wrote them. */
    void backfilledBefore(Set<String> paths) {
        backfilledBefore = paths;
    }

    /**
     * Counts one value.
     *
     * @param blank whether it is zero or empty. That is no loss, unless a successor would start with something else,
     *     or the field itself when its version returns
     */
    void drop(String path, boolean blank) {
        if (!blank || backfills || backfilledBefore.contains(path)) {
            dropped.merge(path, 1L, Long::sum);
        }
    }

    /** Counts by the same rules, but apart, for a conversion that may have to be repeated. */
    FieldChanges forOneValue() {
        FieldChanges own = new FieldChanges();
        own.backfills = backfills;
        own.backfilledBefore = backfilledBefore;
        return own;
    }

    void addCounts(FieldChanges other) {
        other.dropped.forEach((path, count) -> dropped.merge(path, count, Long::sum));
        other.duplicates.forEach(this::duplicates);
    }

    /** Counts the elements that a set has not taken. */
    void duplicates(String path, long count) {
        if (count > 0) {
            duplicates.merge(path, count, Long::sum);
        }
    }

    Map<String, Long> duplicates() {
        return duplicates;
    }

    void sketchBy(Function<List<String>, String> writer) {
        sketch = writer;
    }

    /** Proposes a migration that takes some dropped fields; empty if their owner can have none. */
    String sketch(List<String> paths) {
        return sketch.apply(paths);
    }

    static boolean isZero(MemorySegment bytes, long from, long to) {
        for (long at = from; at < to; at++) {
            if (bytes.get(ValueLayout.JAVA_BYTE, at) != 0) {
                return false;
            }
        }
        return true;
    }

    /** {@return the new fields} */
    public List<String> added() {
        return Collections.unmodifiableList(added);
    }

    /** {@return for each field that has lost values, their number} */
    public Map<String, Long> dropped() {
        return Collections.unmodifiableMap(dropped);
    }
}
