package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.annotation.Formerly;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.form.Form;

/** Says what a stored type may become, in rows and in schemas alike. */
public final class Conversions {

    private static final String SET = "Set";
    private static final Schema BYTES = new Schema.Sequence(new Schema.Fixed(FieldKind.BYTE));

    private Conversions() {}

    /**
     * Whether the present values of one type can become those of another without a loss. The caller goes on to compare
     * the parts of records and collections, and refuses single values that the new type lacks, such as a constant.
     *
     * @param converter of the new type, if that is the user's and has not written the values
     */
    static boolean mayBecome(Schema from, Schema to, @Nullable Form converter) {
        Schema was = stored(from);
        Schema now = stored(to);
        if (wraps(from, to)) {
            return true;
        } else if (form(to).equals("BigInteger") && from instanceof Schema.Fixed(FieldKind kind)) {
            return isWhole(kind);
        }
        // Only a converter knows what its stored values mean: its long may count cents, and its decimal euros.
        boolean converted = form(from).startsWith("$") || form(to).startsWith("$");
        return keepsMeaning(form(from), form(to), converter) && switch (was) {
            case Schema.Composite _,Schema.Recursion _ -> isRecord(now);
            case Schema.Sequence _ -> now instanceof Schema.Sequence && !nestsElements(from, to);
            case Schema.Mapping _ -> now instanceof Schema.Mapping;
            default -> scalarMayBecome(was, now) && (!converted || was.getClass() == now.getClass());
        };
    }

    /** A list that becomes a list of lists could be the only element, or give one for each of its own. */
    static boolean nestsElements(Schema from, Schema to) {
        return stored(from) instanceof Schema.Sequence(Schema element)
                && stored(to) instanceof Schema.Sequence(Schema other) && wraps(present(element), present(other));
    }

    /** As {@link #mayBecome}, for types without parts and without a form. */
    static boolean scalarMayBecome(Schema from, Schema to) {
        return switch (from) {
            case Schema.Fixed(FieldKind was) when to instanceof Schema.Fixed(FieldKind is) ->
                was == is || widens(was, is);
            case Schema.Fixed(FieldKind was) -> isWhole(was) && to instanceof Schema.Decimal;
            case Schema.Text _,Schema.Enumeration _ -> to instanceof Schema.Text || to instanceof Schema.Enumeration;
            case Schema.Decimal _ -> to instanceof Schema.Decimal;
            default -> false;
        };
    }

    /** Whether one value becomes the only element of a list, set or array. The caller compares it with the elements. */
    static boolean wraps(Schema from, Schema to) {
        if (!(stored(to) instanceof Schema.Sequence(Schema element)) || form(to).startsWith("$") || to.equals(BYTES)) {
            return false;
        }
        return from.equals(BYTES) ? present(element).equals(BYTES)
                : !(stored(from) instanceof Schema.Sequence || stored(from) instanceof Schema.Mapping);
    }

    /** Whether a type cannot be absent, so that its empty value stands for none, and gives an empty list. */
    static boolean isNoneIfEmpty(Schema schema) {
        return schema instanceof Schema.Text || schema.equals(BYTES) || schema.equals(new Schema.Fixed(FieldKind.ID))
                || schema.equals(new Schema.Fixed(FieldKind.ANSWER));
    }

    static boolean isSet(Schema schema) {
        return form(schema).equals(SET);
    }

    static Schema present(Schema schema) {
        return schema instanceof Schema.Option option ? option.element() : schema;
    }

    /** Whether a kind is a whole number, all of which may become decimals. */
    public static boolean isWhole(FieldKind kind) {
        return kind == FieldKind.BYTE || kind == FieldKind.SHORT || kind == FieldKind.INT || kind == FieldKind.LONG;
    }

    /** Whether another kind of number holds all values of one exactly. */
    public static boolean widens(FieldKind from, FieldKind to) {
        return switch (from) {
            case BYTE -> Set.of(FieldKind.SHORT, FieldKind.INT, FieldKind.LONG, FieldKind.FLOAT, FieldKind.DOUBLE)
                    .contains(to);
            case SHORT -> Set.of(FieldKind.INT, FieldKind.LONG, FieldKind.FLOAT, FieldKind.DOUBLE).contains(to);
            case INT -> Set.of(FieldKind.LONG, FieldKind.DOUBLE).contains(to);
            case FLOAT -> to == FieldKind.DOUBLE;
            default -> false;
        };
    }

    /**
     * A class may become the type as which it is stored, if that says the same: the instant of a {@code Date} does, and
     * that of a {@code LocalDateTime} does not. A converter may take over plain values, or those of a former name.
     *
     * @param was the name of the stored form, or the empty text
     * @param is the same for the current type
     * @param converter of the current type, if that is the user's
     */
    public static boolean keepsMeaning(String was, String is, @Nullable Form converter) {
        if (was.equals(is) || (was.isEmpty() && is.equals(SET))) {
            return true;
        } else if (is.isEmpty()) {
            return Form.named(was).filter(Form::isShownAsItself).isEmpty();
        }
        return converter != null && (was.isEmpty() || Stream.<Class<?>>of(converter.type(), converter.converter())
                .flatMap(type -> Stream.ofNullable(type.getAnnotation(Formerly.class)))
                .flatMap(former -> Stream.of(former.value()))
                .anyMatch(name -> was.equals("$" + name.substring(name.lastIndexOf('.') + 1))));
    }

    /** Whether a converter of the user is to read values that it has not written. */
    static boolean gainsConverter(Schema from, Schema to) {
        return form(to).startsWith("$") && !form(to).equals(form(from));
    }

    /** The end of the clause that refuses a change. */
    static String refusal(Schema from, Schema to) {
        boolean renamed = gainsConverter(from, to) && form(from).startsWith("$");
        return ", which cannot be converted" + (!renamed ? ""
                : " (if the class was only renamed, annotate it or its converter with @Formerly(\""
                        + JavaTypes.of(from) + "\"))");
    }

    /** Refuses a map in which two former constants have the same successor. */
    static SnapshotException sameKey(String map, Object constant) {
        return new SnapshotException(map + " has two keys that both become " + constant + ". Keep a constant for each");
    }

    /** The name of a form, or the empty text. What the user converts to a record has none, as records have none. */
    static String form(Schema schema) {
        return schema instanceof Schema.Named(String name, Schema stored) && !(name.startsWith("$") && isRecord(stored))
                ? name
                : "";
    }

    static Schema stored(Schema schema) {
        return schema instanceof Schema.Named named ? named.stored() : schema;
    }

    private static boolean isRecord(Schema schema) {
        return schema instanceof Schema.Composite || schema instanceof Schema.Recursion;
    }

    /** Writes a number as one of a kind to which it {@link #widens}. */
    static void widen(MemorySegment source, long from, FieldKind kind, MemorySegment target, long to,
            FieldKind wanted) {
        long whole = switch (kind) {
            case BYTE -> source.get(RowAccess.BYTE, from);
            case SHORT -> source.get(RowAccess.SHORT, from);
            case INT -> source.get(RowAccess.INT, from);
            default -> 0;
        };
        double real = kind == FieldKind.FLOAT ? source.get(RowAccess.FLOAT, from) : whole;
        switch (wanted) {
            case SHORT -> target.set(RowAccess.SHORT, to, (short) whole);
            case INT -> target.set(RowAccess.INT, to, (int) whole);
            case LONG -> target.set(RowAccess.LONG, to, whole);
            case FLOAT -> target.set(RowAccess.FLOAT, to, (float) real);
            case DOUBLE -> target.set(RowAccess.DOUBLE, to, real);
            default -> throw new IllegalArgumentException(kind + " to " + wanted);
        }
    }
}
