package io.kay.internal.query;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.query.FieldPath;
import io.kay.query.Group;
import io.kay.query.InvalidQueryException;

/** Adds rows up by group. A tuple is the key, the count, and the state of each {@link Measure}. */
final class GroupSink extends Sink {

    private static final int MAX_GROUPS = 100_000;
    private static final int CACHED = 1024;
    /** An entry of the map with its key and totals, without the values of the key. */
    private static final int GROUP_BYTES = 120;
    /** A measure with its sum, and with extremes of a fixed size. */
    private static final int MEASURE_BYTES = 240;

    private final SortKeys keys;
    /** The key that puts a row into a group for each of its elements, if there is one. */
    private final @Nullable FieldPath elements;
    private final List<FieldPath> measured;
    private final List<Ranks> measuredRanks;
    private Map<Key, Totals> groups = new HashMap<>();
    private final Totals[] ofRow = new Totals[Batch.ROWS];

    /** With one key that has ranks, a row finds its group in the cache, without an object. */
    private final @Nullable Ranks keyRanks;
    private final @Nullable Totals[] cache;

    /** An absent key has the rank of zero, so its group is cached apart. */
    private @Nullable Totals ofAbsent;

    private final class Totals {

        final Measure[] measures = measured.stream().map(Measure::new).toArray(Measure[]::new);
        long count;
        long rank;
        /** What is counted for values without a fixed size, in each measure. */
        long longest;
    }

    /** It is comparable, so that the map stays fast if many keys have one hash code. */
    private final class Key implements Comparable<Key> {

        final List<@Nullable Object> values;

        Key(List<@Nullable Object> values) {
            this.values = values;
        }

        @Override
        public int compareTo(Key other) {
            return keys.compare(values, other.values);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && values.equals(key.values);
        }

        @Override
        public int hashCode() {
            return values.hashCode();
        }
    }

    GroupSink(Filters filters, Plan plan, HeapAccount heap) {
        super(heap);
        keys = SortKeys.of(filters.schema(), plan.keys());
        measured = plan.fields().stream().map(filters.schema()::single).toList();
        measuredRanks = measured.stream().map(filters::ranks).toList();
        elements = keys.fields().stream().filter(FieldPath::isOfElements).findFirst().orElse(null);
        keyRanks = keys.size() == 1 && elements == null && Ranks.existFor(keys.fields().getFirst())
                ? filters.ranks(keys.fields().getFirst())
                : null;
        cache = new Totals[keyRanks == null ? 0 : CACHED];
        if (keys.size() == 0) {
            Arrays.fill(ofRow, group(List.of()));
        }
    }

    @Override
    void accept(Batch batch, int[] rows, int count) {
        if (elements != null) {
            for (int i = 0; i < count; i++) {
                acceptElements(batch, rows[i], elements);
            }
            return;
        }
        if (keys.size() == 0) {
            ofRow[0].count += count;
        } else {
            assign(batch, rows, count);
        }
        measure(batch, rows, count);
    }

    /** A row counts once in each group, also if it has an element twice. */
    private void acceptElements(Batch batch, int row, FieldPath field) {
        Object whole = Objects.requireNonNull(batch.value(field, row));
        Collection<?> all =
                whole instanceof Map<?, ?> map ? (field.part() == FieldPath.Part.KEYS ? map.keySet() : map.values())
                        : (List<?>) whole;
        Set<Totals> counted = new HashSet<>();
        for (Object element : all) {
            List<@Nullable Object> key = new ArrayList<>(keys.size());
            keys.fields()
                    .forEach(each -> key
                            .add(Values.canonical(each.isSingle() ? batch.value(each, row) : field.partOf(element))));
            ofRow[0] = group(key);
            if (counted.add(ofRow[0])) {
                ofRow[0].count++;
                measure(batch, new int[] {row}, 1);
            }
        }
    }

    private void measure(Batch batch, int[] rows, int count) {
        for (int m = 0; m < measured.size(); m++) {
            FieldPath field = measured.get(m);
            long[] ranks = Ranks.existFor(field) ? measuredRanks.get(m).load(batch, rows, count) : null;
            if (field.mayBeAbsent()) {
                for (int i = 0; i < count; i++) {
                    if (!batch.isAbsent(field, rows[i])) {
                        measure(m, batch, rows, ranks, i, i + 1);
                    }
                }
            } else {
                measure(m, batch, rows, ranks, 0, count);
            }
        }
    }

    /** Adds a range of rows to one measure. The loop has no test for absence, which would slow down all other sums. */
    private void measure(int m, Batch batch, int[] rows, long @Nullable [] ranks, int from, int to) {
        for (int i = from; i < to; i++) {
            if (ranks == null) {
                Object built = ofRow[i].measures[m].add(batch, rows[i]);
                if (built != null) {
                    allow(ofRow[i], bytesToMeasure(built));
                }
            } else {
                ofRow[i].measures[m].add(batch, rows[i], ranks[i]);
            }
        }
    }

    /** A measure keeps two extremes. An exact sum also has all digits between the exponents of its values. */
    private static long bytesToMeasure(@Nullable Object value) {
        return switch (value) {
            case String text -> 2 * HeapSize.of(text);
            case BigDecimal number -> 3 * HeapSize.of(number) + Math.abs((long) number.scale());
            case null, default -> 0;
        };
    }

    private void allow(Totals group, long bytes) {
        if (bytes > group.longest) {
            heap.take((bytes - group.longest) * measured.size());
            group.longest = bytes;
        }
    }

    private long bytes(Key key, Totals group) {
        return GROUP_BYTES + HeapSize.of(key.values) + (MEASURE_BYTES + group.longest) * measured.size();
    }

    private void assign(Batch batch, int[] rows, int count) {
        long[] ranks = keyRanks == null ? null : keyRanks.load(batch, rows, count);
        FieldPath first = keys.fields().getFirst();
        if (ranks != null && first.mayBeAbsent()) {
            for (int i = 0; i < count; i++) {
                ofRow[i] = batch.isAbsent(first, rows[i]) ? ofAbsent(batch, rows[i]) : cached(batch, rows[i], ranks[i]);
                ofRow[i].count++;
            }
            return;
        }
        for (int i = 0; i < count; i++) {
            ofRow[i] = ranks == null ? group(batch, rows[i]) : cached(batch, rows[i], ranks[i]);
            ofRow[i].count++;
        }
    }

    private Totals ofAbsent(Batch batch, int row) {
        if (ofAbsent == null) {
            ofAbsent = group(batch, row);
        }
        return ofAbsent;
    }

    private Totals cached(Batch batch, int row, long rank) {
        int place = (int) rank & (CACHED - 1);
        Totals group = cache[place];
        if (group == null || group.rank != rank) {
            group = group(batch, row);
            group.rank = rank;
            cache[place] = group;
        }
        return group;
    }

    private Totals group(Batch batch, int row) {
        List<@Nullable Object> key = new ArrayList<>(keys.size());
        keys.fields().forEach(field -> key.add(Values.canonical(batch.value(field, row))));
        return group(key);
    }

    private Totals group(List<@Nullable Object> values) {
        Key key = new Key(values);
        Totals group = groups.get(key);
        if (group == null) {
            group = new Totals();
            heap.take(bytes(key, group));
            put(key, group);
        }
        return group;
    }

    private void put(Key key, Totals group) {
        groups.put(key, group);
        if (groups.size() > MAX_GROUPS) {
            List<String> names = keys.fields().stream().map(FieldPath::name).toList();
            throw new InvalidQueryException("There are more than " + MAX_GROUPS + " groups by "
                    + String.join(", ", names) + "; add a condition, or group by a field with fewer values",
                    names.getFirst());
        }
    }

    @Override
    void absorbTuples(Sink other) {
        GroupSink from = (GroupSink) other;
        heap.takeOver(from.heap);
        for (List<Map.Entry<Key, Totals>> left = from.removeAll(); !left.isEmpty();) {
            Map.Entry<Key, Totals> found = left.removeLast();
            Totals more = found.getValue();
            Totals group = groups.get(found.getKey());
            if (group == null) {
                put(found.getKey(), more);
            } else {
                heap.free(bytes(found.getKey(), more));
                allow(group, more.longest);
                group.count += more.count;
                for (int m = 0; m < measured.size(); m++) {
                    group.measures[m].merge(more.measures[m].state());
                }
            }
        }
    }

    /** The caller removes each group from the list as it reads it, so that the group's next form has room. */
    private List<Map.Entry<Key, Totals>> removeAll() {
        List<Map.Entry<Key, Totals>> all = new ArrayList<>(groups.size());
        groups.forEach((key, group) -> all.add(Map.entry(key, group)));
        groups = new HashMap<>();
        return all;
    }

    @Override
    int size() {
        return groups.size();
    }

    @Override
    void drain(Target target) {
        for (List<Map.Entry<Key, Totals>> left = removeAll(); !left.isEmpty();) {
            Map.Entry<Key, Totals> group = left.removeLast();
            List<@Nullable Object> tuple = new ArrayList<>(group.getKey().values);
            tuple.add(group.getValue().count);
            Stream.of(group.getValue().measures).forEach(measure -> tuple.add(measure.state()));
            heap.free(bytes(group.getKey(), group.getValue()));
            target.add(tuple);
        }
        heap.clear();
    }

    /** The result for users. It takes the place of the totals, which are about as large. */
    List<Group> groups() {
        List<Map.Entry<Key, Totals>> sorted = removeAll();
        sorted.sort(Map.Entry.<Key, Totals>comparingByKey().reversed());
        List<Group> result = new ArrayList<>(sorted.size());
        while (!sorted.isEmpty()) {
            Map.Entry<Key, Totals> group = sorted.removeLast();
            long rows = group.getValue().count;
            result.add(new Group(group.getKey().values, rows,
                    Stream.of(group.getValue().measures).map(measure -> measure.summary(rows)).toList()));
        }
        return Collections.unmodifiableList(result);
    }

    @Override
    void add(List<@Nullable Object> tuple) {
        Totals group = group(new ArrayList<>(tuple.subList(0, keys.size())));
        group.count += (Long) Objects.requireNonNull(tuple.get(keys.size()));
        for (int m = 0; m < measured.size(); m++) {
            List<?> state = (List<?>) Objects.requireNonNull(tuple.get(keys.size() + 1 + m));
            allow(group, HeapSize.of(state) - MEASURE_BYTES);
            group.measures[m].merge(state);
        }
    }
}
