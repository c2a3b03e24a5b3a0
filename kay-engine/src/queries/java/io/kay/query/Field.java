package io.kay.query;

import java.util.Collection;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.api.Internal;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/**
 * A field of an actor type. For {@code Car} the processor writes one constant for each into {@code Car__Fields}.
 * Immutable.
 *
 * <p>The constant for the component {@code position.x} is {@code POSITION_X}. If two constants would have one name, the
 * later one ends with an underscore. Values compare as follows:
 * <ul>
 * <li>Whole numbers and decimals compare and add exactly, and 1.5 equals 1.50. NaN equals itself and is above all
 *     numbers.
 * <li>Texts, enums and UUIDs are in the order of their {@code compareTo}. A {@code KeyAddress} compares as its key.
 * <li>A day that is compared with an instant means that whole day in UTC. So {@code seen = 2030-01-31} and
 *     {@code seen <= 2030-01-31} include its evening.
 * <li>An alarm that is not set is neither before, at nor after a time, and is ordered as the greatest value.
 *     {@link #isNot} and {@link Condition#not} give exactly the other instances, so they include such alarms, and ids
 *     that are {@code Id.none()}.
 * <li>An absent value is SQL's {@code NULL}: neither a comparison nor its negation holds for it. It is ordered as the
 *     greatest value.
 * <li>Times with an offset or a zone compare by their instants. Their groups also tell the zones apart.
 * <li>A converted value compares as its stored value. Orders, ranges and summaries need
 *     {@link io.kay.value.KeepsOrder}; a {@code Period} and a {@code ZoneOffset} have none.
 * <li>An array, a collection inside a value, an {@code Answer} and an {@code External} can be selected, but
 *     not compared.
 * </ul>
 *
 * <h2>Null and converted values</h2>
 *
 * <ul>
 * <li>Elements compare as by SQL's {@code ANY}: neither {@code marks contains 5} nor its negation holds for
 *     {@code [1, null]}.
 * <li>Each part of an absent record is null, also in a {@code Row}. {@code address is null} asks for the whole.
 * <li>A sum is null if all values are null, and zero if no instance matches. Null forms a group of its own.
 * <li>{@code nullsFirst()} or {@code nullsLast()} of a {@code Sort} can move null to the other end. No index serves
 *     that order.
 * <li>A text names a converted value by what its converter stores.
 * </ul>
 *
 * @param <A> the actor type
 * @param <V> the class of its values
 */
public class Field<A, V> {

    private final String name;
    private final Class<? super V> type;

    /** Null if a row has the value itself. */
    private final @Nullable Conversion fromStored;

    /**
     * For generated code.
     *
     * @param name such as {@code position.x}
     * @param type the class of its values
     */
    public Field(String name, Class<? super V> type) {
        this(name, type, Form.ofJdk(type).isPresent() ? ValueTypes.of(type) : null);
    }

    /**
     * For generated code, if the field has a converter of the user.
     *
     * @param name its name in queries
     * @param type the class of its values
     * @param actor the actor type, which leads to the converter
     */
    @Internal
    public Field(String name, Class<? super V> type, Class<A> actor) {
        this(name, type, DeclaredTypes.at(actor, name));
    }

    private Field(String name, Class<? super V> type, @Nullable ValueType declared) {
        this.name = name;
        this.type = type;
        this.fromStored = declared instanceof ValueType.Converted
                ? new Unpacking(type.getSimpleName(), name).of(declared, declared)
                : null;
    }

    /** {@return its name in texts and errors} */
    public final String name() {
        return name;
    }

    /**
     * {@return the condition that it has a value}
     *
     * @param value not null
     */
    public final Condition<A> is(V value) {
        return Condition.of(name, Operator.IN, value);
    }

    /**
     * {@return the condition that it does not have a value}
     *
     * @param value not null
     */
    public final Condition<A> isNot(V value) {
        return is(value).not();
    }

    /**
     * {@return the condition that it has one of some values}
     *
     * @param values possibly none
     */
    public final Condition<A> in(Collection<? extends V> values) {
        return Condition.of(name, Operator.IN, values.toArray());
    }

    /**
     * {@return the condition that it is below a value}
     *
     * @param value excluded
     */
    public final Condition<A> lessThan(V value) {
        return Condition.of(name, Operator.LESS, value);
    }

    /**
     * {@return the condition that it is not above a value}
     *
     * @param value included
     */
    public final Condition<A> atMost(V value) {
        return Condition.of(name, Operator.AT_MOST, value);
    }

    /**
     * {@return the condition that it is above a value}
     *
     * @param value excluded
     */
    public final Condition<A> greaterThan(V value) {
        return Condition.of(name, Operator.GREATER, value);
    }

    /**
     * {@return the condition that it is not below a value}
     *
     * @param value included
     */
    public final Condition<A> atLeast(V value) {
        return Condition.of(name, Operator.AT_LEAST, value);
    }

    /**
     * {@return the condition that it lies in a range}
     *
     * @param lowest included
     * @param highest included
     */
    public final Condition<A> between(V lowest, V highest) {
        return Condition.of(name, Operator.BETWEEN, lowest, highest);
    }

    /** {@return the condition that the value is absent, an alarm is not set, or an id is that of nobody} */
    public final Condition<A> isNull() {
        return Condition.of(name, Operator.NULL);
    }

    /** {@return the opposite of {@link #isNull}} */
    public Condition<A> isNotNull() {
        return isNull().not();
    }

    /** {@return the order with the least value first} */
    public final Ordering<A> ascending() {
        return new Ordering<>(name, false);
    }

    /** {@return the order with the greatest value first} */
    public final Ordering<A> descending() {
        return new Ordering<>(name, true);
    }

    final boolean holdsIds() {
        return type.isAssignableFrom(Id.class);
    }

    /** Rows have enum constants as their names, and most converted values as they are stored. */
    @SuppressWarnings({"unchecked", "rawtypes", "NullAway"}) // null for an absent value, or where nothing matched
    final V typed(@Nullable Object value) {
        if (fromStored != null) {
            return (V) fromStored.of(value);
        }
        return (V) (type.isEnum() && value instanceof String constant ? Enum.valueOf((Class) type, constant) : value);
    }

    @Override
    public final String toString() {
        return name;
    }

    /**
     * A nullable value that is no single comparable one: a record, a class or an array. Its parts have constants of
     * their own, and a projection reads it.
     *
     * @param <A> the actor type
     * @param name its name in texts and errors
     */
    public record Whole<A>(String name) {

        /** {@return the condition that it is absent} */
        public Condition<A> isNull() {
            return Condition.of(name, Operator.NULL);
        }

        /** {@return the condition that it is present} */
        public Condition<A> isNotNull() {
            return isNull().not();
        }

        /**
         * {@return the condition that each of its parts is equal to that of a value} A query refuses it for an array,
         * and inside a list or map.
         *
         * @param value of the declared class
         */
        public Condition<A> is(Object value) {
            return Condition.of(name, Operator.IN, value);
        }
    }
}
