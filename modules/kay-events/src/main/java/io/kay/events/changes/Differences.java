package io.kay.events.changes;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.kay.events.history.Change;
import io.kay.internal.message.schema.DeepValues;
import io.kay.internal.row.redact.SqlValues;

/** Collects the changed fields of one call, as a JSON object with a {@link Change.Difference} for each. */
final class Differences {

    /** For fields and arguments together. Within the JSON of an event, each character may become two. */
    static final int MAX_CHARS = 30_000;

    static final String TOO_LARGE = "{}";

    /** So many entries of a map may be copied, and looked up by their keys. */
    static final int FEW_ELEMENTS = 32;
    /** A comparison of two maps gives up once the entries that only one has shown so far have so many characters. */
    private static final int MOST_UNMATCHED_CHARS = 30 * MAX_CHARS;
    /** PostgreSQL writes all digits of a number, and no exponent. A value may have more levels than Jackson reads. */
    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private final SqlValues values = new SqlValues();
    private final Map<String, String> fields = new LinkedHashMap<>();
    /** What stands for a field if its whole form is too large. */
    private final Map<String, String> shorter = new HashMap<>();

    /** Leaves out an absent value, since a {@link Change.Difference} without any value means one that is too large. */
    void addWhole(String field, @Nullable Object value) {
        if (value != null) {
            String json = limited(values, value);
            fields.put(field, json == null ? TOO_LARGE : "{\"after\":" + json + "}");
        }
    }

    /** Adds a field of an instance that dies, with its whole values if they fit. */
    void addLast(String field, @Nullable Object before, @Nullable Object after) {
        if (before == null && after == null) {
            return;
        } else if (areEqual(before, after)) {
            addWhole(field, after);
        } else {
            add(field, before, after, 0);
        }
        String whole = both(before, after, "");
        if (!whole.equals(TOO_LARGE)) {
            shorter.put(field, fields.put(field, whole));
        }
    }

    /** Adds what differs between two values. Lists may be ranges of longer ones, which begin at an index. */
    void add(String field, @Nullable Object before, @Nullable Object after, int at) {
        if (areEqual(before, after)) {
            return;
        }
        if (before instanceof List<?> was && after instanceof List<?> is) {
            int common = Math.min(was.size(), is.size());
            int head = equalElements(was, is, common);
            int tail = equalElements(was.reversed(), is.reversed(), common - head);
            List<?> removed = was.subList(head, was.size() - tail);
            List<?> added = is.subList(head, is.size() - tail);
            fields.put(field, both(removed, added, ",\"at\":" + (at + head)));
        } else if (before instanceof Map<?, ?> was && after instanceof Map<?, ?> is) {
            Unmatched entries = Unmatched.of(was, is);
            fields.put(field, entries == null ? TOO_LARGE : both(entries.removed, entries.added, ""));
        } else {
            fields.put(field, both(before, after, ""));
        }
    }

    /** A value as JSON; null if no row could hold it. It reads no more elements than that takes to tell. */
    static @Nullable String limited(SqlValues values, @Nullable Object value) {
        if ((value instanceof String text && text.length() > MAX_CHARS)
                || (value instanceof byte[] bytes && bytes.length > MAX_CHARS)) {
            return null;
        }
        boolean isMap = value instanceof Map;
        Collection<?> parts = value instanceof Map<?, ?> map ? map.entrySet()
                : value instanceof Collection<?> elements ? elements : List.of();
        if (parts.size() <= FEW_ELEMENTS) {
            return values.json(value);
        } else if (parts.size() > MAX_CHARS) {
            return null;
        }
        StringJoiner json = new StringJoiner(",", isMap ? "{" : "[", isMap ? "}" : "]");
        for (Object part : parts) {
            json.add(isMap ? member(values, (Map.Entry<?, ?>) part) : values.json(part));
            if (json.length() > MAX_CHARS) {
                return null;
            }
        }
        return json.toString();
    }

    private static String member(SqlValues values, Map.Entry<?, ?> entry) {
        String object = values.json(Collections.singletonMap(entry.getKey(), entry.getValue()));
        return object.substring(1, object.length() - 1);
    }

    /** The entries of two maps that the other one lacks. */
    private record Unmatched(Map<Object, @Nullable Object> removed, Map<Object, @Nullable Object> added) {

        /**
         * Goes through both maps side by side, as a large one cannot look up a key. Stored maps have the same order, so
         * an entry waits for its match only as long as others were added or removed before it.
         *
         * @return null if far more entries differ than a row could hold
         */
        static @Nullable Unmatched of(Map<?, ?> was, Map<?, ?> is) {
            Unmatched found = new Unmatched(new LinkedHashMap<>(), new LinkedHashMap<>());
            SqlValues measure = Math.max(was.size(), is.size()) > FEW_ELEMENTS ? new SqlValues() : null;
            Iterator<? extends Map.Entry<?, ?>> earlier = was.entrySet().iterator();
            Iterator<? extends Map.Entry<?, ?>> later = is.entrySet().iterator();
            long chars = 0;
            while ((earlier.hasNext() || later.hasNext()) && chars <= MOST_UNMATCHED_CHARS) {
                Map.Entry<?, ?> one = earlier.hasNext() ? earlier.next() : null;
                Map.Entry<?, ?> other = later.hasNext() ? later.next() : null;
                if (one == null || other == null || !one.getKey().equals(other.getKey())
                        || !areEqual(one.getValue(), other.getValue())) {
                    chars += note(one, found.removed, found.added, measure)
                            + note(other, found.added, found.removed, measure);
                }
            }
            return chars <= MOST_UNMATCHED_CHARS ? found : null;
        }

        /** Returns by how many characters the unmatched entries have grown, if they are measured. */
        private static int note(Map.@Nullable Entry<?, ?> entry, Map<Object, @Nullable Object> own,
                Map<Object, @Nullable Object> others, @Nullable SqlValues measure) {
            if (entry == null) {
                return 0;
            }
            int chars = measure == null ? 0 : member(measure, entry).length();
            if (has(others, entry)) {
                others.remove(entry.getKey());
                return -chars;
            }
            own.put(entry.getKey(), entry.getValue());
            return chars;
        }
    }

    /** Compares arrays of bytes by their content, at any depth. */
    @SuppressWarnings("ReferenceEquality") // it only spares reading a large collection
    static boolean areEqual(@Nullable Object one, @Nullable Object other) {
        if (one == other) {
            return true;
        } else if (one instanceof List<?> was && other instanceof List<?> is) {
            return was.size() == is.size() && equalElements(was, is, was.size()) == was.size();
        } else if (one instanceof Map<?, ?> was && other instanceof Map<?, ?> is) {
            if (was.size() != is.size() || was.size() <= FEW_ELEMENTS) {
                return was.size() == is.size() && hasAll(is, was);
            }
            Unmatched entries = Unmatched.of(was, is);
            return entries != null && entries.removed.isEmpty();
        }
        return Objects.deepEquals(one, other);
    }

    /** A stream would take too much stack for a value with all its levels. */
    private static boolean hasAll(Map<?, ?> map, Map<?, ?> entries) {
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            if (!has(map, entry)) {
                return false;
            }
        }
        return true;
    }

    private static boolean has(Map<?, ?> map, Map.Entry<?, ?> entry) {
        return areEqual(entry.getValue(), map.get(entry.getKey()))
                && (entry.getValue() != null || map.containsKey(entry.getKey()));
    }

    private static int equalElements(List<?> one, List<?> other, int atMost) {
        int equal = 0;
        while (equal < atMost && areEqual(one.get(equal), other.get(equal))) {
            equal++;
        }
        return equal;
    }

    private String both(@Nullable Object before, @Nullable Object after, String more) {
        String was = limited(values, before);
        String is = was == null ? null : limited(values, after);
        return is == null ? TOO_LARGE : "{\"before\":" + was + ",\"after\":" + is + more + "}";
    }

    String json(int mostChars) {
        return fitted(fields, shorter::remove, mostChars);
    }

    /** A JSON object. The largest members are shortened or left out until it fits, as no handler must fail for it. */
    static String fitted(Map<String, String> members, Function<String, @Nullable String> shorter, int mostChars) {
        String json = members.entrySet()
                .stream()
                .map(member -> '"' + member.getKey() + "\":" + member.getValue())
                .collect(Collectors.joining(",", "{", "}"));
        if (json.length() <= mostChars) {
            return json;
        }
        Map.Entry<String, String> largest =
                Collections.max(members.entrySet(), Comparator.comparingInt(member -> member.getValue().length()));
        String replaced = largest.setValue(Objects.requireNonNullElse(shorter.apply(largest.getKey()), TOO_LARGE));
        return replaced.equals(TOO_LARGE) ? json : fitted(members, shorter, mostChars);
    }

    static Map<String, @Nullable Object> parseArguments(String json) {
        Map<String, @Nullable Object> arguments = new TreeMap<>();
        JSON.readTree(json).forEachEntry((name, value) -> arguments.put(name, ofAnyDepth(value)));
        return Collections.unmodifiableMap(arguments);
    }

    static Map<String, Change.Difference> parse(String json) {
        Map<String, Change.Difference> fields = new TreeMap<>();
        JSON.readTree(json)
                .forEachEntry((name, field) -> fields.put(name,
                        new Change.Difference(field.has("before") ? ofAnyDepth(field.get("before")) : null,
                                field.has("after") ? ofAnyDepth(field.get("after")) : null,
                                field.has("at") ? field.get("at").intValue() : null)));
        return Collections.unmodifiableMap(fields);
    }

    private static @Nullable Object ofAnyDepth(JsonNode node) {
        return DeepValues.<@Nullable Object>call(() -> value(node));
    }

    private static @Nullable Object value(JsonNode node) {
        if (node.isNull()) {
            return null;
        } else if (node.isObject()) {
            Map<String, @Nullable Object> members = new TreeMap<>();
            node.forEachEntry((name, member) -> members.put(name, value(member)));
            return members;
        } else if (node.isArray()) {
            return node.valueStream().map(Differences::value).toList();
        } else if (node.isIntegralNumber() && node.canConvertToLong()) {
            return node.longValue();
        }
        return node.isNumber() ? node.decimalValue()
                : node.isBoolean() ? (Object) node.booleanValue() : node.stringValue();
    }
}
