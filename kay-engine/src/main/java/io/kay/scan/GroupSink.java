package io.kay.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.query.FieldPath;
import io.kay.query.Group;
import io.kay.query.InvalidQueryException;

/** Adds rows up by group. A tuple is the key, the count, and the state of each {@link Measure}. */
final class GroupSink extends Sink {

    private static final int MAX_GROUPS = 100_000;
    private static final int CACHED = 1024;

    private final SortKeys keys;
    private final List<FieldPath> measured;
    private final List<Ranks> measuredRanks;
    private final Map<List<@Nullable Object>, Totals> groups = new HashMap<>();
    private final Totals[] ofRow = new Totals[Batch.ROWS];

    /** With one key that has ranks, a row finds its group in the cache, without an object. */
    private final @Nullable Ranks keyRanks;
    private final @Nullable Totals[] cache;

    private final class Totals {

        final Measure[] measures = measured.stream().map(Measure::new).toArray(Measure[]::new);
        long count;
        long rank;
    }

    GroupSink(Filters filters, Plan plan) {
        keys = SortKeys.of(filters.schema(), plan.keys());
        measured = plan.fields().stream().map(filters.schema()::single).toList();
        measuredRanks = measured.stream().map(filters::ranks).toList();
        keyRanks = keys.size() == 1 && Ranks.existFor(keys.fields().getFirst())
                ? filters.ranks(keys.fields().getFirst())
                : null;
        cache = new Totals[keyRanks == null ? 0 : CACHED];
        if (keys.size() == 0) {
            Arrays.fill(ofRow, group(List.of()));
        }
    }

    @Override
    void accept(Batch batch, int[] rows, int count) {
        if (keys.size() == 0) {
            ofRow[0].count += count;
        } else {
            assign(batch, rows, count);
        }
        for (int m = 0; m < measured.size(); m++) {
            long[] ranks = Ranks.existFor(measured.get(m)) ? measuredRanks.get(m).load(batch, rows, count) : null;
            for (int i = 0; i < count; i++) {
                if (ranks == null) {
                    ofRow[i].measures[m].add(batch, rows[i]);
                } else {
                    ofRow[i].measures[m].add(batch, rows[i], ranks[i]);
                }
            }
        }
    }

    private void assign(Batch batch, int[] rows, int count) {
        long[] ranks = keyRanks == null ? null : keyRanks.load(batch, rows, count);
        for (int i = 0; i < count; i++) {
            ofRow[i] = ranks == null ? group(batch, rows[i]) : cached(batch, rows[i], ranks[i]);
            ofRow[i].count++;
        }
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

    private Totals group(List<@Nullable Object> key) {
        Totals group = groups.computeIfAbsent(key, _ -> new Totals());
        if (groups.size() > MAX_GROUPS) {
            List<String> names = keys.fields().stream().map(FieldPath::name).toList();
            throw new InvalidQueryException("There are more than " + MAX_GROUPS + " groups by "
                    + String.join(", ", names) + "; add a condition, or group by a field with fewer values",
                    names.getFirst());
        }
        return group;
    }

    @Override
    Stream<List<@Nullable Object>> tuples() {
        return groups.entrySet().stream().map(group -> {
            List<@Nullable Object> tuple = new ArrayList<>(group.getKey());
            tuple.add(group.getValue().count);
            Stream.of(group.getValue().measures).forEach(measure -> tuple.add(measure.state()));
            return tuple;
        });
    }

    @Override
    List<List<@Nullable Object>> merge(Stream<List<@Nullable Object>> tuples) {
        tuples.forEach(this::add);
        return tuples().toList();
    }

    /** The result for users. */
    List<Group> groups(Stream<List<@Nullable Object>> tuples) {
        tuples.forEach(this::add);
        return groups.entrySet()
                .stream()
                .sorted(Map.Entry.comparingByKey(keys))
                .map(group -> new Group(group.getKey(), group.getValue().count,
                        Stream.of(group.getValue().measures).map(Measure::summary).toList()))
                .toList();
    }

    private void add(List<@Nullable Object> tuple) {
        Totals group = group(tuple.subList(0, keys.size()));
        group.count += (Long) Objects.requireNonNull(tuple.get(keys.size()));
        for (int m = 0; m < measured.size(); m++) {
            group.measures[m].merge((List<?>) Objects.requireNonNull(tuple.get(keys.size() + 1 + m)));
        }
    }
}
