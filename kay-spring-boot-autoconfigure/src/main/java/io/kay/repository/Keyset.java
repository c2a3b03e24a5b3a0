package io.kay.repository;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.KeysetScrollPosition;
import org.springframework.data.domain.ScrollPosition;

import io.kay.internal.row.FieldKind;
import io.kay.query.Condition;
import io.kay.query.Condition.Comparison;
import io.kay.query.FieldPath;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.Row;
import io.kay.scroll.InvalidPositionException;
import io.kay.scroll.PositionMarks;

/** An order without ties, and the translation between its rows and Spring Data's keyset positions. Immutable. */
final class Keyset {

    /** Without this key, a position for {@code price desc} would silently fit {@code price asc} too. */
    private static final String ORDER = "#order";

    private static final String PRESENCE = ".#present";

    private final QuerySchema schema;
    private final MethodNames names;
    private final List<Ordering<?>> order;
    private final String id;
    private final String fingerprint;
    /** A sort key that the result leaves out; null if it has them all. The id only breaks ties, and does not count. */
    private final @Nullable String leftOut;

    Keyset(QuerySchema schema, MethodNames names, List<Ordering<?>> sorted, Collection<String> shown) {
        this.schema = schema;
        this.names = names;
        this.id = schema.has(QuerySchema.ID.name()) && schema.path(QuerySchema.ID.name()).equals(QuerySchema.ID)
                ? QuerySchema.ID.name()
                : QuerySchema.INSTANCE_ID;
        this.order = new ArrayList<>(sorted);
        if (!fields().contains(id)) {
            order.add(new Ordering<>(id, false));
        }
        this.fingerprint = Integer.toHexString(order.stream()
                .map(key -> key.field() + (key.descending() ? " desc" : ""))
                .collect(Collectors.joining(", ", schema.type() + " by ", ""))
                .hashCode());
        this.leftOut = fields().stream()
                .filter(field -> !field.equals(id) && !isIn(shown, schema.path(field)))
                .findFirst()
                .orElse(null);
    }

    private static boolean isIn(Collection<String> shown, FieldPath field) {
        if (field.name().endsWith(PRESENCE)) { // an order that puts null first or last has such a key
            String subject = field.name().substring(0, field.name().length() - PRESENCE.length());
            return shown.stream().anyMatch(name -> name.equals(subject) || name.startsWith(subject + "."));
        }
        return shown.contains(field.name())
                || (field.part() == FieldPath.Part.SIZE && shown.contains(field.stored().name()));
    }

    List<String> fields() {
        return order.stream().map(Ordering::field).toList();
    }

    /** The order in which rows are read. Backward, the nearest come first too. */
    List<Ordering<?>> order(boolean backward) {
        return order.stream()
                .<Ordering<?>>map(key -> new Ordering<>(key.field(), key.descending() != backward))
                .toList();
    }

    /** The position of a row in which all {@link #fields} are selected. */
    @SuppressWarnings("NullAway") // an absent value is null, which Spring Data takes but does not declare
    KeysetScrollPosition positionOf(Row<?> row, ScrollPosition.Direction direction) {
        Map<String, @Nullable Object> keys = new LinkedHashMap<>();
        fields().forEach(field -> keys.put(field, row.get(field)));
        keys.put(ORDER, fingerprint);
        if (leftOut != null) {
            keys.put(PositionMarks.LEFT_OUT, leftOut);
        }
        return ScrollPosition.of(keys, direction);
    }

    /** The values after which the engine goes on. They may come from a client, so each is checked against its field. */
    List<@Nullable Object> after(KeysetScrollPosition position) {
        if (position.isInitial()) {
            return List.of();
        }
        if (leftOut != null && position.getKeys().containsKey(PositionMarks.FROM_TOKEN)) {
            throw PositionMarks.leftOut(leftOut); // with forged tokens, a client could find its values by bisection
        }
        if (!fingerprint.equals(position.getKeys().getOrDefault(ORDER, fingerprint))) {
            throw new InvalidPositionException("The position belongs to another order or another list; keep the order"
                    + " while scrolling, or start at the beginning");
        }
        Map<String, @Nullable Object> keys = new HashMap<>();
        position.getKeys().forEach((property, value) -> keys.put(names.field(property), value));
        List<@Nullable Object> values = new ArrayList<>();
        for (String field : fields()) {
            if (!keys.containsKey(field)) {
                throw unfit("no", field);
            }
            values.add(converted(schema.path(field), keys.get(field)));
        }
        values.add(values.get(fields().indexOf(id))); // the engine ends each order with the id
        return Collections.unmodifiableList(values);
    }

    private @Nullable Object converted(FieldPath field, @Nullable Object value) {
        if (value == null) {
            if (field.kind() != FieldKind.ALARM && !field.mayBeAbsent()) {
                throw unfit("no", field.name());
            }
            return null;
        }
        try {
            if (field.kind() == FieldKind.DECIMAL) { // a field holds larger exponents than a condition may have
                return new BigDecimal(field.toStored(value).toString());
            }
            Condition<?> checked = schema.checked(Condition.of(field.name(), Operator.AT_LEAST, value));
            return ((Comparison<?>) checked).values().getFirst();
        } catch (IllegalArgumentException _) { // its message lists constants that the client may not know
            throw unfit("a wrong", field.name());
        }
    }

    private static InvalidPositionException unfit(String what, String field) {
        return new InvalidPositionException("The position has " + what + " value for '" + field + "'; take it from a"
                + " window of the same query, or start at the beginning");
    }
}
