package io.kay.scan;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.query.FieldPath;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;

/** An order of tuples by their first values. */
record SortKeys(List<FieldPath> fields, List<Boolean> descending) implements Comparator<List<@Nullable Object>> {

    static SortKeys of(QuerySchema schema, List<Ordering<?>> order) {
        return new SortKeys(order.stream().map(key -> schema.single(key.field())).toList(),
                order.stream().map(Ordering::descending).toList());
    }

    /** The order in which no two instances are equal. */
    SortKeys thenById() {
        return new SortKeys(Stream.concat(fields.stream(), Stream.of(QuerySchema.ID)).toList(),
                Stream.concat(descending.stream(), Stream.of(false)).toList());
    }

    int size() {
        return fields.size();
    }

    @Override
    public int compare(List<@Nullable Object> one, List<@Nullable Object> other) {
        for (int i = 0; i < fields.size(); i++) {
            int sign = Integer.signum(Values.compare(fields.get(i), one.get(i), other.get(i)));
            if (sign != 0) {
                return descending.get(i) ? -sign : sign;
            }
        }
        return 0;
    }
}
