package io.kay.query;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** Gives a {@link Projection} the values of one row after the other. It looks up each name once. One thread at a time. */
final class RowInputs {

    private final List<? extends Row<?>> rows;
    /** The same rows, if they can be read without being made. */
    private final QuerySource.@Nullable Cells cells;
    private final List<String> names;
    /** The index of each name among the fields of the rows; negative if they lack it. */
    private final int[] places;
    private int index;

    /** All rows have the same fields. */
    RowInputs(List<? extends Row<?>> rows, List<String> names) {
        this.rows = rows;
        this.cells = rows instanceof QuerySource.Cells direct ? direct : null;
        this.names = names;
        this.places = new int[names.size()];
        List<String> fields = cells != null ? cells.fields() : rows.isEmpty() ? List.of() : rows.getFirst().fields();
        for (int i = 0; i < places.length; i++) {
            places[i] = fields.indexOf(names.get(i));
        }
    }

    void moveTo(int row) {
        index = row;
    }

    Row<?> row() {
        return rows.get(index);
    }

    /** The value for one of the names. A row also has its id without selecting it, and refuses any other name. */
    @Nullable
    Object get(int name) {
        int place = places[name];
        if (place < 0) {
            return row().get(names.get(name));
        }
        return cells != null ? cells.value(index, place) : row().values().get(place);
    }
}
