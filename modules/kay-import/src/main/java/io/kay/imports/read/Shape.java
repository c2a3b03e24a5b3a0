package io.kay.imports.read;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueType;

/** Makes the values of one component, of a cell or of JSON. {@link Shapes} finds it for a type. */
abstract class Shape {

    /** What an export has in place of a value that its reader may not see. */
    private static final String MASK = "******";
    private static final String FILL_IN = "fill it in, or declare the component as Optional or @Nullable";
    private static final int MESSAGE_CHARS = 200;

    /** Stands for no value until its record or collection is made, since null means a failure until then. */
    enum Absent {
        NULL,
        /** The file has no column for this field of a class, so the field keeps its initial value. */
        UNSET
    }

    /** Whether its text may hold a hidden value, and so must not be shown. */
    final boolean secret;

    Shape(boolean secret) {
        this.secret = secret;
    }

    abstract Object readCell(String cell);

    abstract Object readJson(Json json);

    /** Whether an empty cell is a value. */
    boolean mayBeEmpty() {
        return false;
    }

    /** Returns the shape inside all wrappers, which reads the cell. */
    final Shape innermost() {
        return this instanceof Wrapper wrapper ? wrapper.inner.innermost() : this;
    }

    /** Whether it reads numbers, times or the like. Quotes change nothing about those. */
    final boolean isNeverAWord() {
        return innermost() instanceof Word word && !word.type.isEnum() && word.type != byte[].class;
    }

    /** Whether {@code ""} is a value that differs from null. */
    boolean hasEmptyText() {
        return false;
    }

    static @Nullable Object orNull(@Nullable Object value) {
        return value == Absent.NULL ? null : value;
    }

    /** Makes a problem of what a constructor or a converter of the user has thrown. */
    final BadValue refused(String thrower, Throwable thrown) {
        if (thrown instanceof OutOfMemoryError error) { // no fault of the row
            throw error;
        }
        String message = secret ? null : io.kay.internal.guard.Text.message(thrown);
        return new BadValue(thrower + " threw " + thrown.getClass().getSimpleName()
                + (secret ? ", whose message may hold a hidden value"
                        : message == null ? "" : ": " + Shown.text(message, MESSAGE_CHARS)),
                "correct the values");
    }

    final Object ofCell(String cell) {
        requireUnmasked(cell);
        return readCell(cell);
    }

    final Object ofJson(Json json) {
        if (json instanceof Json.Text(String text)) {
            requireUnmasked(text);
        }
        return readJson(json);
    }

    private static void requireUnmasked(String text) {
        if (text.equals(MASK)) {
            throw new BadValue("is masked, so the file does not have the value",
                    "fill it in, or export again as a user who may see it");
        }
    }

    /** Adds the value to a problem, if it may be shown. */
    final BadValue about(String text, BadValue bad) {
        return secret ? bad : bad.of(text);
    }

    static BadValue unexpected(Json json, String expected) {
        return json == Json.Literal.NULL ? new BadValue("is null", FILL_IN)
                : new BadValue("is " + switch (json) {
                    case Json.Text _ -> "a text";
                    case Json.Digits _ -> "a number";
                    case Json.Elements _ -> "a list";
                    case Json.Members _ -> "an object";
                    case Json.Literal _ -> "true or false";
                } + " in JSON", "write " + expected);
    }

    /** A cell that holds a list, a map or a record. */
    final Json parsed(String cell, String example) {
        String text = Names.trim(cell);
        if (!text.startsWith("[") && !text.startsWith("{")) {
            throw about(cell, new BadValue(text.isEmpty() ? "is empty" : "is not JSON", "write it as " + example));
        }
        try {
            return Json.parse(text);
        } catch (BadValue bad) {
            throw about(cell, bad);
        }
    }

    /** A {@code String} or a {@code char}, taken as it stands. */
    static final class Text extends Shape {

        private final int maxLength;
        private final boolean single;

        Text(boolean secret, int maxLength, boolean single) {
            super(secret);
            this.maxLength = maxLength;
            this.single = single;
        }

        @Override
        boolean mayBeEmpty() {
            return !single;
        }

        @Override
        boolean hasEmptyText() {
            return !single;
        }

        @Override
        Object readCell(String cell) {
            if (single && cell.length() != 1) {
                throw about(cell, new BadValue("is not one character", "write one, and a blank in quotes"));
            }
            if (cell.length() > maxLength) {
                throw about(cell, new BadValue("has more than " + maxLength + " characters", "shorten it"));
            }
            return single ? (Object) cell.charAt(0) : cell;
        }

        @Override
        Object readJson(Json json) {
            return switch (MongoValues.unwrap(json, false)) {
                case Json.Text(String text) -> readCell(text);
                case Json.Digits(String text) when text.chars().allMatch(Character::isDigit) -> readCell(text);
                default -> throw unexpected(json, "a text in quotes");
            };
        }
    }

    /** A number, a time or another value that is one word. */
    static final class Word extends Shape {

        /** Its boxed class. */
        final Class<?> type;
        private final Function<String, Object> ofText;
        /** For a number of JSON, whose decimal sign is certain. */
        private final Function<String, Object> ofDigits;
        private final @Nullable Object empty;

        Word(boolean secret, Class<?> type, Function<String, Object> ofText, Function<String, Object> ofDigits,
                @Nullable Object empty) {
            super(secret);
            this.type = type;
            this.ofText = ofText;
            this.ofDigits = ofDigits;
            this.empty = empty;
        }

        @Override
        boolean mayBeEmpty() {
            return empty != null;
        }

        @Override
        boolean hasEmptyText() {
            return type == byte[].class || (empty != null && hasForm());
        }

        private boolean hasForm() {
            return Form.ofJdk(type).isPresent();
        }

        private boolean mayBeLong() {
            return type == byte[].class
                    || Form.ofJdk(type).filter(form -> form.storedClass() == String.class).isPresent();
        }

        @Override
        Object readCell(String cell) {
            String text = Names.trim(cell);
            if (!text.isEmpty()) {
                return read(ofText, text);
            }
            if (empty == null) {
                throw new BadValue("is empty", FILL_IN);
            }
            return empty;
        }

        private Object read(Function<String, Object> reading, String text) {
            try {
                if (text.length() > Limits.VALUE_CHARS && !mayBeLong()) {
                    throw new BadValue("has more than 1,000 characters", "shorten it");
                }
                return reading.apply(text);
            } catch (BadValue bad) {
                throw about(text, bad);
            }
        }

        @Override
        Object readJson(Json json) {
            return switch (MongoValues.unwrap(json, type == byte[].class)) {
                case Json.Text(String text) -> readCell(text);
                case Json.Digits(String text) when type != byte[].class -> read(ofDigits, text);
                case Json.Literal literal when literal != Json.Literal.NULL && type == Boolean.class ->
                    literal == Json.Literal.TRUE;
                case Json.Literal literal when literal == Json.Literal.NULL && empty != null && !hasForm() -> empty;
                case Json.Elements elements when type == byte[].class -> bytes(elements);
                default -> throw unexpected(json, "a value of the type " + type.getSimpleName());
            };
        }

        private static byte[] bytes(Json.Elements elements) {
            byte[] bytes = new byte[elements.values().size()];
            for (int i = 0; i < bytes.length; i++) {
                if (!(elements.values().get(i) instanceof Json.Digits(String text))) {
                    throw unexpected(elements, "bytes as Base64");
                }
                bytes[i] = (byte) Numbers.whole(text, Byte.MIN_VALUE, 0xFF);
            }
            return bytes;
        }
    }

    /** A value that may be absent, a converted value or a {@code KeyAddress}. A file has what is inside. */
    static final class Wrapper extends Shape {

        final Shape inner;
        final UnaryOperator<Object> wrap;
        /** The value of an empty cell; null if the inner shape reads that too. */
        final @Nullable Object empty;

        Wrapper(Shape inner, UnaryOperator<Object> wrap, @Nullable Object empty) {
            super(inner.secret);
            this.inner = inner;
            this.wrap = wrap;
            this.empty = empty;
        }

        static Wrapper optional(Shape inner) {
            return new Wrapper(inner, Optional::of, Optional.empty());
        }

        static Wrapper nullable(Shape inner) {
            return new Wrapper(inner, UnaryOperator.identity(), Absent.NULL);
        }

        static Wrapper converted(Shape stored, Form form) {
            return new Wrapper(stored, value -> {
                try {
                    return Objects.requireNonNull(form.fromStored(value), "it returned null");
                } catch (RuntimeException | AssertionError e) {
                    throw stored.refused(form.converter().getSimpleName() + ".fromStored", e);
                }
            }, null);
        }

        boolean isNullable() {
            return empty == Absent.NULL;
        }

        /** An {@code Optional} stays empty for it: the records of earlier imports hold the hashes of such rows. */
        @Override
        boolean hasEmptyText() {
            return isNullable() && inner.hasEmptyText();
        }

        @Override
        boolean mayBeEmpty() {
            return empty != null || inner.mayBeEmpty();
        }

        @Override
        Object readCell(String cell) {
            return empty != null && cell.isEmpty() ? empty : wrap.apply(inner.readCell(cell));
        }

        @Override
        Object readJson(Json json) {
            boolean none = json == Json.Literal.NULL
                    || (json instanceof Json.Text(String text) && text.isEmpty()
                            && !(isNullable() ? hasEmptyText() : inner instanceof Text));
            return empty != null && none ? empty : wrap.apply(inner.readJson(json));
        }
    }

    /** A list, a set or an array. */
    static final class Sequence extends Shape {

        /** An element of an array of PostgreSQL, such as {@code {a,"b c"}}, with the sign after it. */
        private static final Pattern ELEMENT =
                Pattern.compile("(?s)\\G(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|([^\"\\\\{},]++))(?:,(?=.)|}\\z)");

        private static final Pattern COMMA_IN_NUMBER = Pattern.compile("\\d,\\d");

        private final Shape element;
        private final ValueType.Sequence type;
        private final @Nullable Character separator;

        Sequence(Shape element, ValueType.Sequence type, @Nullable Character separator) {
            super(element.secret);
            this.element = element;
            this.separator = separator;
            this.type = type;
        }

        @Override
        boolean mayBeEmpty() {
            return true;
        }

        @Override
        Object readCell(String cell) {
            return readJson(cell.isEmpty() || cell.equals("{}") ? new Json.Elements(List.of())
                    : cell.startsWith("{") ? postgresArray(cell)
                            : isSeparated(cell) ? separated(cell) : parsed(cell, "[1, 2] or [\"a\", \"b\"]"));
        }

        private boolean isSeparated(String cell) {
            return (element.innermost() instanceof Text || element.innermost() instanceof Word)
                    && !Names.trim(cell).startsWith("[") && !Names.trim(cell).startsWith("{");
        }

        /** Only the option tells Gold, Silver from Smith, John. */
        private Json separated(String cell) {
            if (separator == null) {
                throw about(cell, new BadValue("is a list without brackets, so its elements are not certain",
                        "set the option listSeparator, or write it as [1, 2] or [\"a\", \"b\"]"));
            }
            List<String> parts = Pattern.compile(separator.toString(), Pattern.LITERAL)
                    .splitAsStream(Names.trim(cell))
                    .map(Names::trim)
                    .toList();
            if (parts.stream().anyMatch(part -> part.startsWith("\""))
                    || (separator == ',' && cell.contains(", ") && COMMA_IN_NUMBER.matcher(cell).find())) {
                throw about(cell, new BadValue("may have the list's separator inside an element",
                        "write it as [1, 2] or [\"a\", \"b\"]"));
            }
            return new Json.Elements(parts.stream().<Json>map(Json.Text::new).toList());
        }

        private Json postgresArray(String cell) {
            List<Json> values = new ArrayList<>();
            Matcher found = ELEMENT.matcher(cell).region(1, cell.length());
            int end = 0;
            while (found.find()) {
                String bare = found.group(2);
                values.add(bare == null ? new Json.Text(found.group(1).replaceAll("(?s)\\\\(.)", "$1"))
                        : bare.toUpperCase(Locale.ROOT).equals("NULL") ? Json.Literal.NULL
                                : new Json.Text(Names.trim(bare)));
                end = found.end();
            }
            if (end < cell.length()) {
                throw about(cell, new BadValue("is not a list", "write it as [1, 2] or [\"a\", \"b\"]"));
            }
            return new Json.Elements(values);
        }

        @Override
        Object readJson(Json json) {
            if (json instanceof Json.Text(String text)) {
                return readCell(text);
            }
            if (!(json instanceof Json.Elements(List<Json> values))) {
                throw unexpected(json, "a list, as [1, 2]");
            }
            List<@Nullable Object> list = new ArrayList<>(values.size());
            for (Json value : values) {
                try {
                    list.add(orNull(element.ofJson(value)));
                } catch (BadValue bad) {
                    throw bad.in("[" + list.size() + "]");
                }
            }
            return type.create(list);
        }
    }

    /** A {@code Map}. A problem gives the place of an entry and not its key, which is data. */
    static final class Mapping extends Shape {

        private final Shape key;
        private final Shape value;

        Mapping(Shape key, Shape value) {
            super(key.secret || value.secret);
            this.key = key;
            this.value = value;
        }

        @Override
        boolean mayBeEmpty() {
            return true;
        }

        @Override
        Object readCell(String cell) {
            return cell.isEmpty() ? new LinkedHashMap<>() : readJson(parsed(cell, "{\"a\": 1}"));
        }

        @Override
        Object readJson(Json json) {
            if (!(json instanceof Json.Members(List<String> names, List<Json> values))) {
                throw unexpected(json, "an object, as {\"a\": 1}");
            }
            Map<Object, @Nullable Object> map = new LinkedHashMap<>();
            for (int i = 0; i < names.size(); i++) {
                try {
                    map.put(key.ofCell(names.get(i)), orNull(value.ofJson(values.get(i))));
                    if (map.size() <= i) {
                        throw about(names.get(i), new BadValue("is a key that the map has twice", "delete one"));
                    }
                } catch (BadValue bad) {
                    throw bad.in("[" + i + "]");
                }
            }
            return map;
        }
    }
}
