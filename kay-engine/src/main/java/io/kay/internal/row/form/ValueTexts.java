package io.kay.internal.row.form;

import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.UUID;

/** The one text of each simple value, and the way back. Keys of maps are stored as these texts, so they never change. */
public final class ValueTexts {

    private ValueTexts() {}

    /** The text of a primitive's box, a text, an enum constant, a decimal, a UUID, or a class in {@link JdkForms}. */
    public static String of(Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        return Form.ofJdkValue(value)
                .filter(form -> !form.isShownAsItself())
                .map(form -> form.toStored(value))
                .orElse(value)
                .toString();
    }

    /** The value that has a text. A text of no value gives the runtime exception of the JDK's parser. */
    public static <T> T parse(Class<T> type, String text) {
        Form form = Form.ofJdk(type).orElse(null);
        return type.cast(form == null || form.isShownAsItself() ? parseItself(type, text)
                : form.fromStored(parseItself(form.storedClass(), text)));
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the class is known to be an enum
    private static Object parseItself(Class<?> type, String text) {
        if (type.isEnum()) {
            return Enum.valueOf((Class) type, text);
        } else if (type == String.class) {
            return text;
        } else if (type == Character.class && text.length() == 1) {
            return text.charAt(0);
        } else if (type == UUID.class) {
            return UUID.fromString(text);
        } else if (type == BigDecimal.class) {
            return new BigDecimal(text);
        } else if (type == YearMonth.class) { // its parser wants a sign before a long year, which its text lacks
            return YearMonth.parse(text.replaceFirst("^(?=\\d{5})", "+"));
        }
        return Reflection.call(() -> (type.getPackageName().equals("java.time")
                ? type.getMethod("parse", CharSequence.class)
                : type.getMethod("valueOf", String.class)).invoke(null, text));
    }
}
