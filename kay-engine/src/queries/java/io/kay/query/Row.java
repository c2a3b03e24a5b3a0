package io.kay.query;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Instance;

/**
 * The selected fields of one instance, as they were between two of its messages.
 *
 * @param <A> the actor type
 * @param id its id
 * @param fields the names of the selected fields, such as {@code position.x}
 * @param values in the same order, and as in {@link Instance}; but an alarm that is not set is null
 */
public record Row<A>(Id<A> id, List<String> fields, List<@Nullable Object> values) {

    /**
     * {@return the value of a field; null if it is absent, or an alarm that is not set}
     *
     * @param <V> its class
     * @param field a selected one
     */
    public <V> V get(Field<A, V> field) {
        int index = fields.indexOf(field.name());
        return field.typed(index >= 0 ? values.get(index) : unselected(field.name(), field.holdsIds()));
    }

    /**
     * {@return the value of a field by its name}
     *
     * @param field a selected one
     */
    public @Nullable Object get(String field) {
        int index = fields.indexOf(field);
        return index >= 0 ? values.get(index) : unselected(field, true);
    }

    /** A row has its id without selecting it, but not a key or a field that is called {@code id}. */
    private Object unselected(String field, boolean mayMeanId) {
        if (!mayMeanId || !field.equals(QuerySchema.ID.name())) {
            throw new InvalidQueryException(field + " is not selected; select it, or read one of " + fields, field);
        }
        return id;
    }

    /** {@return the values by name, records as nested maps} As in SQL, each part of an absent record is null. */
    @SuppressWarnings("unchecked")
    public SequencedMap<String, @Nullable Object> state() {
        SequencedMap<String, @Nullable Object> state = new LinkedHashMap<>();
        for (int i = 0; i < fields.size(); i++) {
            // The endpoint also selects the presence of each record, after its parts, to show an absent one as null.
            if (fields.get(i).endsWith(QuerySchema.PRESENCE) && values.get(i) != null) {
                continue;
            }
            String[] path = fields.get(i).replace(QuerySchema.PRESENCE, "").split("\\.", -1);
            Map<String, @Nullable Object> target = state;
            for (int step = 0; step < path.length - 1; step++) {
                target = (Map<String, @Nullable Object>) Objects
                        .requireNonNull(target.computeIfAbsent(path[step], _ -> new LinkedHashMap<>()));
            }
            target.put(path[path.length - 1], values.get(i));
        }
        return state;
    }
}
