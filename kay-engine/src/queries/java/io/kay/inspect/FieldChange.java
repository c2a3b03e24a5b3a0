package io.kay.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.Excerpt;

/**
 * A field whose value has changed.
 *
 * @param field the accessor's name; components of a record follow after dots: {@code position.x}
 * @param before the old value, as in {@link io.kay.Instance#state()}; null if it was absent
 * @param after the new value; null if it is absent
 */
public record FieldChange(String field, @Nullable Object before, @Nullable Object after) {

    /**
     * The fields that differ between two states of an instance.
     *
     * @param written fields that were written to; a value shown as an excerpt counts as changed if it is one of these
     */
    static List<FieldChange> between(Map<String, Object> before, Map<String, Object> after, Set<String> written) {
        List<FieldChange> changes = new ArrayList<>();
        collect("", before, after, written, changes);
        return changes;
    }

    private static void collect(String prefix, Map<?, ?> before, Map<?, ?> after, Set<String> written,
            List<FieldChange> changes) {
        before.forEach((name, was) -> {
            Object is = after.get(name);
            if (was instanceof Map<?, ?> old && is instanceof Map<?, ?> now && isRecord(old) && isRecord(now)) {
                collect(prefix + name + ".", old, now, written, changes);
            } else if (!areEqual(was, is) || (is instanceof Excerpt && written.contains(prefix + name))) {
                changes.add(new FieldChange(prefix + name, was, is));
            }
        });
    }

    /** Compares arrays of bytes by their content, also inside elements. */
    private static boolean areEqual(@Nullable Object one, @Nullable Object other) {
        if (one instanceof List<?> was && other instanceof List<?> is) {
            return was.size() == is.size()
                    && IntStream.range(0, was.size()).allMatch(i -> areEqual(was.get(i), is.get(i)));
        }
        if (one instanceof Map<?, ?> was && other instanceof Map<?, ?> is) {
            return was.keySet().equals(is.keySet())
                    && was.entrySet().stream().allMatch(entry -> areEqual(entry.getValue(), is.get(entry.getKey())));
        }
        if (one instanceof Excerpt was && other instanceof Excerpt is) {
            return was.extent().equals(is.extent()) && areEqual(was.first(), is.first());
        }
        return Objects.deepEquals(one, other);
    }

    /** The keys of a record are the names of its components; a growing map with text keys is a sorted map. */
    private static boolean isRecord(Map<?, ?> map) {
        return !map.isEmpty() && !(map instanceof SortedMap)
                && map.keySet().stream().allMatch(String.class::isInstance);
    }
}
