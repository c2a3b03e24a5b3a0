package io.kay.internal.query.filter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.ValueOrder;
import io.kay.query.FieldPath;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;

/** An order of tuples by their first values. */
public record SortKeys(List<FieldPath> fields, List<Boolean> descending) implements Comparator<List<@Nullable Object>> {

    private static final SortKeys NONE = new SortKeys(List.of(), List.of());
    private static final SortKeys BY_ID = NONE.then(QuerySchema.ID, false);

    public static SortKeys of(QuerySchema schema, List<Ordering<?>> order) {
        List<FieldPath> fields = new ArrayList<>();
        List<Boolean> descending = new ArrayList<>();
        for (Ordering<?> key : order) {
            fields.add(schema.grouping(key.field()));
            descending.add(key.descending());
        }
        return new SortKeys(fields, descending);
    }

    /** The order in which no two instances are equal. */
    public SortKeys thenById() {
        return fields.isEmpty() ? BY_ID : then(QuerySchema.ID, false);
    }

    private SortKeys then(FieldPath field, boolean descends) {
        SortKeys longer = new SortKeys(new ArrayList<>(fields), new ArrayList<>(descending));
        longer.fields.add(field);
        longer.descending.add(descends);
        return longer;
    }

    public int size() {
        return fields.size();
    }

    /**
     * Turns the {@linkplain ValueOrder#abbreviation abbreviation} of a first key into a number that never falls along this
     * order. Different keys may share one.
     */
    public long rank(long abbreviation) {
        return descending.getFirst() ? ~abbreviation : abbreviation;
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
