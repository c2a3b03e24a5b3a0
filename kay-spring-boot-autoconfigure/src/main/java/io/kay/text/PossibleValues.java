package io.kay.text;

import java.math.BigDecimal;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.FieldKind;
import io.kay.query.FieldPath;
import io.kay.text.Tokens.Token;

/**
 * Refuses values that cannot be what their writer meant, and would silently match nothing or something else. It is only
 * for texts: an argument in Java is data, for which no match is the right answer.
 */
final class PossibleValues {

    private PossibleValues() {}

    /** Refuses a value of the right kind that the field can never be equal to. */
    static void requireStorable(FieldPath field, Token value) {
        String limit = field.isShownAsItself() ? null : limit(field, value.value());
        if (limit != null) {
            throw value.wrong(field.name() + " can never have this value; use " + limit, field.name());
        }
    }

    private static @Nullable String limit(FieldPath field, String value) {
        return switch (field.kind()) {
            case BYTE -> whole(value, Byte.MIN_VALUE, Byte.MAX_VALUE);
            case SHORT -> whole(value, Short.MIN_VALUE, Short.MAX_VALUE);
            case INT -> whole(value, field.part() == FieldPath.Part.SIZE ? 0 : Integer.MIN_VALUE, Integer.MAX_VALUE);
            case LONG -> whole(value, Long.MIN_VALUE, Long.MAX_VALUE);
            case FLOAT -> real(value, Float.parseFloat(value), "float");
            case DOUBLE -> real(value, Double.parseDouble(value), "double");
            case TEXT -> {
                int most = (field.value().size() - FieldKind.TEXT.size()) / Character.BYTES;
                yield value.length() > most ? "a text of at most " + most + " characters" : null;
            }
            default -> null;
        };
    }

    private static @Nullable String whole(String value, long min, long max) {
        BigDecimal number = new BigDecimal(value);
        return number.stripTrailingZeros().scale() > 0 || number.compareTo(BigDecimal.valueOf(min)) < 0
                || number.compareTo(BigDecimal.valueOf(max)) > 0 ? "a whole number from " + min + " to " + max : null;
    }

    private static @Nullable String real(String value, double parsed, String type) {
        boolean overflows = Double.isInfinite(parsed) && !value.contains("Infinity");
        boolean underflows = parsed == 0 && value.matches("[^eE]*[1-9].*");
        return overflows || underflows ? "a number within the range of a " + type : null;
    }

    /** Refuses bounds, as the schema has converted them, of which the first is the higher. */
    @SuppressWarnings("unchecked") // both are of the field's class
    static void requireAscending(FieldPath field, Token first, List<Object> bounds) {
        Object low = bounds.getFirst();
        Object high = bounds.getLast();
        List<String> constants = field.value().constants();
        boolean reversed = switch (low) {
            case Float _,Double _ -> ((Number) low).doubleValue() > ((Number) high).doubleValue();
            case String _ when !constants.isEmpty() -> constants.indexOf(low) > constants.indexOf(high);
            default -> low instanceof Comparable<?> && ((Comparable<Object>) low).compareTo(high) > 0;
        };
        if (reversed) {
            throw first.wrong("Nothing lies between these bounds of " + field.name() + "; name the lower one first",
                    field.name());
        }
    }

    /** Refuses a list such as {@code (19,99)} or {@code (1,500, 2,500)}, whose commas may be parts of numbers. */
    static void requireSeparate(FieldPath field, List<Token> values) {
        if (!Number.class.isAssignableFrom(field.type())) {
            return;
        }
        boolean fractional =
                field.kind() == FieldKind.DECIMAL || field.kind() == FieldKind.FLOAT
                        || field.kind() == FieldKind.DOUBLE;
        boolean anySpaced = false;
        for (int i = 1; i < values.size(); i++) {
            anySpaced |= !touch(values.get(i - 1), values.get(i));
        }
        for (int i = 1; i < values.size(); i++) {
            Token before = values.get(i - 1);
            String both = before.text() + "," + values.get(i).text();
            boolean fraction = fractional && both.matches("[-+]?\\d+(\\.\\d{3})*,\\d+");
            boolean grouped = both.matches("[-+]?\\d{1,3},\\d{3}(\\.\\d+)?")
                    && (fractional || anySpaced || both.contains(",0"));
            if ((fraction || grouped) && touch(before, values.get(i))) {
                throw before.wrong("A comma between digits may mean one value of " + field.name() + " or two; "
                        + Slips.NUMBERS + ", and put a space after a comma between values", field.name());
            }
        }
    }

    /** Whether nothing but the comma is between two values. */
    private static boolean touch(Token one, Token next) {
        return one.position() + one.text().length() + 1 == next.position();
    }
}
