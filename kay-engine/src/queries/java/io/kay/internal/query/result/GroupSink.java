package io.kay.internal.query.result;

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

import org.jspecify.annotations.Nullable;

import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.filter.Ranks;
import io.kay.internal.query.filter.SortKeys;
import io.kay.internal.query.filter.Values;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.HeapSize;
import io.kay.query.FieldPath;
import io.kay.query.Group;
import io.kay.query.InvalidQueryException;
import io.kay.query.Summary;

/**
 * Adds rows up by group. It first finds the number of the group of each row of a batch, and then adds one field after the
 * other to arrays by that number. A tuple is the key, the count, and the state of each {@link Measure}.
 */
public final class GroupSink extends Sink {

    private static final int MAX_GROUPS = 100_000;
    /** An entry of the map with its key and its places in the arrays, without the values of the key. */
    private static final int GROUP_BYTES = 120;
    /** A measure with its sum, and with extremes of a fixed size. */
    private static final int MEASURE_BYTES = 240;

    private final SortKeys order;
    /** The key that puts a row into a group for each of its elements, if there is one. */
    private final @Nullable FieldPath elements;
    private final List<Ranks> measured;
    /** Null unless all keys have ranks, and once it reads no more. */
    private @Nullable GroupCache cache;
    private Map<Key, Key> known = new HashMap<>();

    // By the number of the group.
    private final List<@Nullable Key> keys = new ArrayList<>();
    private long[] counts = {};
    /** One array for each measured field. */
    private final Measure[][] measures;

    /** The group of each row of a batch. */
    private int[] ofRow = new int[1];

    /** It is comparable, so that the map stays fast if many keys have one hash code. */
    private final class Key implements Comparable<Key> {

        final List<@Nullable Object> values;
        int group;
        /** What is counted for values without a fixed size, in each measure. */
        long longest;

        Key(List<@Nullable Object> values) {
            this.values = values;
        }

        @Override
        public int compareTo(Key other) {
            return order.compare(values, other.values);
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
        order = SortKeys.of(filters.schema(), plan.keys());
        measured = plan.fields().stream().map(name -> filters.ranks(filters.schema().single(name))).toList();
        measures = new Measure[measured.size()][0];
        elements = order.fields().stream().filter(FieldPath::isOfElements).findFirst().orElse(null);
        cache = GroupCache.suits(order.fields()) ? new GroupCache(filters, order.fields(), heap) : null;
        if (order.size() == 0) {
            var _ = group(List.of());
        }
    }

    @Override
    public void accept(Batch batch, int[] rows, int count) {
        if (elements != null) {
            for (int i = 0; i < count; i++) {
                acceptElements(batch, rows[i], elements);
            }
            return;
        }
        if (ofRow.length < count && order.size() + measured.size() > 0) {
            ofRow = new int[rows.length];
        }
        if (order.size() == 0) {
            counts[0] += count;
        } else {
            assign(batch, rows, count);
            count(count);
        }
        measure(batch, rows, count);
    }

    /** A row counts once in each group, also if it has an element twice. */
    private void acceptElements(Batch batch, int row, FieldPath field) {
        Object whole = Objects.requireNonNull(batch.value(field, row));
        Collection<?> all =
                whole instanceof Map<?, ?> map ? (field.part() == FieldPath.Part.KEYS ? map.keySet() : map.values())
                        : (List<?>) whole;
        Set<Integer> counted = new HashSet<>();
        for (Object element : all) {
            List<@Nullable Object> key = new ArrayList<>(order.size());
            for (FieldPath each : order.fields()) {
                key.add(Values.canonical(each.isSingle() ? batch.value(each, row) : field.partOf(element)));
            }
            ofRow[0] = group(key);
            if (counted.add(ofRow[0])) {
                count(1);
                measure(batch, new int[] {row}, 1);
            }
        }
    }

    private void assign(Batch batch, int[] rows, int count) {
        if (cache == null) {
            for (int i = 0; i < count; i++) {
                ofRow[i] = group(batch, rows[i]);
            }
        } else if (!cache.findAll(batch, rows, count, ofRow)) {
            for (int i = 0; i < count; i++) {
                if (ofRow[i] == GroupCache.UNKNOWN) {
                    ofRow[i] = learn(cache, batch, rows[i], i);
                }
            }
        }
    }

    /** An earlier row of the batch may have entered the same group. */
    private int learn(GroupCache into, Batch batch, int row, int index) {
        int group = into.find(index);
        if (group == GroupCache.UNKNOWN) {
            group = group(batch, row);
            into.put(index, group);
        }
        return group;
    }

    private void count(int rows) {
        for (int i = 0; i < rows; i++) {
            counts[ofRow[i]]++;
        }
    }

    private void measure(Batch batch, int[] rows, int count) {
        for (int m = 0; m < measures.length; m++) {
            FieldPath field = measured.get(m).field();
            long[] ranks = Ranks.existFor(field) ? measured.get(m).load(batch, rows, count) : null;
            if (field.mayBeAbsent()) {
                for (int i = 0; i < count; i++) {
                    if (!batch.isAbsent(field, rows[i])) {
                        measure(measures[m], batch, rows, ranks, i, i + 1);
                    }
                }
            } else {
                measure(measures[m], batch, rows, ranks, 0, count);
            }
        }
    }

    /** Adds a range of rows to one field. The loop has no test for absence, which would slow down all other sums. */
    private void measure(Measure[] ofGroup, Batch batch, int[] rows, long @Nullable [] ranks, int from, int to) {
        if (ranks != null) {
            Measure.addRanks(ofGroup, ofRow, batch, rows, ranks, from, to);
            return;
        }
        for (int i = from; i < to; i++) {
            Object built = ofGroup[ofRow[i]].add(batch, rows[i]);
            if (built != null) {
                allow(ofRow[i], bytesToMeasure(built));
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

    private void allow(int group, long bytes) {
        Key key = Objects.requireNonNull(keys.get(group));
        if (bytes > key.longest) {
            heap.take((bytes - key.longest) * measures.length);
            key.longest = bytes;
        }
    }

    private long bytes(Key key) {
        return GROUP_BYTES + HeapSize.of(key.values) + (MEASURE_BYTES + key.longest) * measures.length;
    }

    private int group(Batch batch, int row) {
        List<@Nullable Object> key = new ArrayList<>(order.size());
        for (int i = 0; i < order.size(); i++) {
            key.add(Values.canonical(batch.value(order.fields().get(i), row)));
        }
        return group(key);
    }

    private int group(List<@Nullable Object> values) {
        Key key = new Key(values);
        Key same = known.get(key);
        if (same != null) {
            return same.group;
        }
        heap.take(bytes(key));
        enter(key);
        for (int m = 0; m < measures.length; m++) {
            measures[m][key.group] = new Measure(measured.get(m));
        }
        return key.group;
    }

    /** Gives a key the next number. */
    private void enter(Key key) {
        if (keys.size() == MAX_GROUPS) {
            List<String> names = order.fields().stream().map(FieldPath::name).toList();
            throw new InvalidQueryException("There are more than " + MAX_GROUPS + " groups by "
                    + String.join(", ", names) + "; add a condition, or group by a field with fewer values",
                    names.getFirst());
        }
        key.group = keys.size();
        keys.add(key);
        known.put(key, key);
        if (key.group == counts.length) {
            counts = Arrays.copyOf(counts, 2 * key.group + 1);
            for (int m = 0; m < measures.length; m++) {
                measures[m] = Arrays.copyOf(measures[m], counts.length);
            }
        }
    }

    @Override
    void absorbTuples(Sink other) {
        GroupSink from = (GroupSink) other;
        dropCache();
        from.dropIndexes();
        heap.takeOver(from.heap);
        for (int theirs = 0; theirs < from.keys.size(); theirs++) {
            Key key = from.takeKey(theirs);
            Key same = known.get(key);
            if (same == null) {
                enter(key);
            } else {
                heap.free(bytes(key));
                allow(same.group, key.longest);
            }
            int group = same == null ? key.group : same.group;
            counts[group] += from.counts[theirs];
            for (int m = 0; m < measures.length; m++) {
                Measure more = from.takeMeasure(m, theirs);
                if (same == null) {
                    measures[m][group] = more;
                } else {
                    measures[m][group].merge(more.state());
                }
            }
        }
    }

    private void dropCache() {
        if (cache != null) {
            heap.free(cache.bytes());
            cache = null;
        }
    }

    /** Precedes giving the groups away. The caller takes each out as it reads it, so that its next form has room. */
    private void dropIndexes() {
        dropCache();
        known = new HashMap<>();
    }

    private Key takeKey(int group) {
        return Objects.requireNonNull(keys.set(group, null));
    }

    @SuppressWarnings("NullAway") // nobody reads the place again
    private Measure takeMeasure(int field, int group) {
        Measure measure = measures[field][group];
        measures[field][group] = null;
        return measure;
    }

    @Override
    public int size() {
        return known.size();
    }

    @Override
    public void drain(Target target) {
        dropIndexes();
        for (int group = 0; group < keys.size(); group++) {
            Key key = takeKey(group);
            List<@Nullable Object> tuple = new ArrayList<>(key.values);
            tuple.add(counts[group]);
            for (int m = 0; m < measures.length; m++) {
                tuple.add(takeMeasure(m, group).state());
            }
            heap.free(bytes(key));
            target.add(tuple);
        }
        heap.clear();
    }

    /** The result for users. It takes the place of the totals, which are about as large. */
    public List<Group> groups() {
        dropIndexes();
        List<Group> result = new ArrayList<>(keys.size());
        for (int group = 0; group < keys.size(); group++) {
            List<Summary<Object, Object>> summaries = new ArrayList<>(measures.length);
            for (int m = 0; m < measures.length; m++) {
                summaries.add(takeMeasure(m, group).summary(counts[group]));
            }
            result.add(new Group(takeKey(group).values, counts[group], List.copyOf(summaries)));
        }
        result.sort((one, other) -> order.compare(one.key(), other.key()));
        return Collections.unmodifiableList(result);
    }

    @Override
    public void add(List<@Nullable Object> tuple) {
        int group = group(new ArrayList<>(tuple.subList(0, order.size())));
        counts[group] += (Long) Objects.requireNonNull(tuple.get(order.size()));
        for (int m = 0; m < measures.length; m++) {
            List<?> state = (List<?>) Objects.requireNonNull(tuple.get(order.size() + 1 + m));
            allow(group, HeapSize.of(state) - MEASURE_BYTES);
            measures[m][group].merge(state);
        }
    }
}
