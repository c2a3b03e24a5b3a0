package io.kay.events.stored;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.CharBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import org.springframework.util.ClassUtils;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.storage.migration.Conversions;

/**
 * The type that a value had when it was written, which its JSON does not tell. As text, a plain value is one letter:
 *
 * <pre>
 * (LT)   a record of a long and a String; the JSON has the names, in this order
 * [I     a list or an array of int           ?I    an Optional
 * {TI    a map from String to int            &amp;L    a KeyAddress whose key is a long
 * ^0;    the outermost of the records around this place, which so contains itself
 * {(LocalDateTime)W   a class that is stored as another, with the name of its form      {(Set)[T   a set of texts
 * </pre>
 *
 * <p>A class has the text of a record. That a value may be null is no part of the text, since its JSON tells. A form
 * looks like a map with an impossible key, so it is never taken for a real one.
 */
final class StoredType {

    /** Stands for each type of JSON 1, which has none. */
    static final StoredType UNKNOWN = new StoredType('*');

    /** They are stored, so they never change. */
    private static final Map<Class<?>, Character> CODES = Map.ofEntries(Map.entry(Boolean.class, 'Z'),
            Map.entry(Byte.class, 'B'), Map.entry(Short.class, 'S'), Map.entry(Integer.class, 'I'),
            Map.entry(Long.class, 'L'), Map.entry(Float.class, 'F'), Map.entry(Double.class, 'D'),
            Map.entry(Character.class, 'C'), Map.entry(String.class, 'T'), Map.entry(BigDecimal.class, 'N'),
            Map.entry(Instant.class, 'W'), Map.entry(Duration.class, 'P'), Map.entry(LocalDate.class, 'Y'),
            Map.entry(UUID.class, 'U'), Map.entry(Id.class, 'A'), Map.entry(Enum.class, 'E'),
            Map.entry(byte[].class, 'b'), Map.entry(char[].class, 'c'), Map.entry(List.class, '['),
            Map.entry(Optional.class, '?'), Map.entry(Map.class, '{'), Map.entry(KeyAddress.class, '&'),
            Map.entry(Record.class, '('));
    private static final Map<Character, FieldKind> NUMBERS = Map.of('B', FieldKind.BYTE, 'S', FieldKind.SHORT, 'I',
            FieldKind.INT, 'L', FieldKind.LONG, 'F', FieldKind.FLOAT, 'D', FieldKind.DOUBLE);

    private static final char NAMED = '<';

    private final char code;
    /** Of a form or a set; otherwise empty. */
    private final String name;
    private final List<StoredType> parts = new ArrayList<>();

    private StoredType(char code) {
        this(code, "");
    }

    private StoredType(char code, String name) {
        this.code = code;
        this.name = name;
    }

    /** The text for a record, followed by a hash of the names in it. So an equal text means that nothing has changed. */
    static String describe(ValueType record) {
        StringBuilder text = new StringBuilder();
        List<String> names = new ArrayList<>();
        describe(record, new ArrayList<>(), text, names);
        return text + Integer.toUnsignedString(names.hashCode(), Character.MAX_RADIX);
    }

    private static void describe(ValueType type, List<ValueType> around, StringBuilder text, List<String> names) {
        if (!nameOf(type).isEmpty()) {
            text.append("{(").append(nameOf(type)).append(')');
        }
        switch (type) {
            case ValueType.Composite _ when around.contains(type) ->
                text.append('^').append(around.indexOf(type)).append(';');
            case ValueType.Composite composite -> {
                text.append('(');
                around.add(type);
                for (ValueType.Component component : composite.components()) {
                    names.add(component.name());
                    describe(component.type(), around, text, names);
                }
                around.removeLast();
                text.append(')');
            }
            case ValueType.Mapping map -> {
                describe(map.key(), around, text.append('{'), names);
                describe(map.value(), around, text, names);
            }
            case ValueType.Option option ->
                describe(option.element(), around, text.append(type.type() == Optional.class ? "?" : ""), names);
            case ValueType.Converted converted -> describe(converted.stored(), around, text, names);
            case ValueType.Sequence sequence when type.type() != char[].class ->
                describe(sequence.element(), around, text.append('['), names);
            case ValueType.Simple address when type.type() == KeyAddress.class ->
                describe(Storable.key(address), around, text.append('&'), names);
            default -> text.append(code(type.type()));
        }
    }

    /** The name that schemas give a form or a set; empty for any other type. */
    private static String nameOf(ValueType type) {
        return type instanceof ValueType.Converted converted ? converted.form().name()
                : type instanceof ValueType.Sequence sequence && sequence.isSet() ? "Set" : "";
    }

    private static char code(Class<?> type) {
        return CODES.getOrDefault(ClassUtils.resolvePrimitiveIfNecessary(type),
                type.isEnum() ? 'E' : type.isArray() ? '[' : Map.class.isAssignableFrom(type) ? '{' : '(');
    }

    /** Reads the type with which a text begins. */
    static StoredType parse(String text) {
        return parse(CharBuffer.wrap(text), new ArrayList<>());
    }

    private static StoredType parse(CharBuffer text, List<StoredType> around) {
        if (text.charAt(0) == '{' && text.charAt(1) == '(') {
            int end = text.toString().indexOf(')');
            StoredType named = new StoredType(NAMED, text.subSequence(2, end).toString());
            named.parts.add(parse(text.position(text.position() + end + 1), around));
            return named;
        }
        StoredType type = new StoredType(text.get());
        switch (type.code) {
            case '^' -> {
                int depth = 0;
                for (char digit = text.get(); digit != ';'; digit = text.get()) {
                    depth = 10 * depth + digit - '0';
                }
                return around.get(depth);
            }
            case '(' -> {
                around.add(type);
                while (text.charAt(0) != ')') {
                    type.parts.add(parse(text, around));
                }
                around.removeLast();
                text.get();
            }
            case 'b', 'c' -> type.parts.add(new StoredType(Character.toUpperCase(type.code)));
            case '{' -> type.parts.addAll(List.of(parse(text, around), parse(text, around)));
            case '[', '?', '&' -> type.parts.add(parse(text, around));
            default -> {}
        }
        return type;
    }

    /** That of a component, of the elements, or of a map's keys and then its values. */
    StoredType part(int index) {
        return index < parts.size() ? parts.get(index) : UNKNOWN;
    }

    boolean isKnown() {
        return code != UNKNOWN.code;
    }

    boolean isSequence() {
        return is(List.class) || is(byte[].class) || is(char[].class);
    }

    boolean is(Class<?> type) {
        return code == code(type);
    }

    StoredType present() {
        return is(Optional.class) ? part(0) : this;
    }

    /** The type that its JSON has: without the name of a form or a set. */
    StoredType unnamed() {
        return code == NAMED ? part(0) : this;
    }

    /** Whether its values may become those of a type, by the rules for state. Its parts are not compared. */
    boolean becomes(ValueType type) {
        if (type.type() == BigInteger.class && isWhole()) {
            return true;
        } else if (!name.startsWith("$") && type instanceof ValueType.Simple && unnamed().changesKindTo(type.type())) {
            return Conversions.keepsMeaning(name, "", null);
        }
        if (!(type instanceof ValueType.Converted(var _, Form form, ValueType stored))) {
            return Conversions.keepsMeaning(name, nameOf(type), null) && unnamed().hasKindOf(type);
        } else if (!form.isOfJdk() && stored instanceof ValueType.Composite) { // as of a record, only the parts count
            return becomes(stored);
        }
        return Conversions.keepsMeaning(name, form.name(), form.isOfJdk() ? null : form) && unnamed().hasKindOf(stored);
    }

    private boolean isWhole() {
        FieldKind kind = NUMBERS.get(code);
        return kind != null && Conversions.isWhole(kind);
    }

    private boolean changesKindTo(Class<?> type) {
        return type == BigDecimal.class ? isWhole()
                : type == String.class ? is(Enum.class) : type.isEnum() && is(String.class);
    }

    /** Whether its value becomes the only element of a list, set or array. */
    boolean isElementOf(ValueType type) {
        return isKnown() && type instanceof ValueType.Sequence all && all.element().type() != Byte.class
                && (is(byte[].class)
                        ? all.element().present().type() == byte[].class
                        : !unnamed().isSequence() && !unnamed().is(Map.class));
    }

    /** Whether a null was an absent value. Of other types it cannot be told, as events have always carried any null. */
    boolean hadAbsence(ValueType now) {
        return is(Optional.class) || (code == NAMED && nameOf(now).isEmpty());
    }

    private boolean hasKindOf(ValueType type) {
        if (type instanceof ValueType.Sequence || type.type() == byte[].class) {
            return !isKnown() || isSequence();
        }
        FieldKind from = NUMBERS.get(code);
        FieldKind to = NUMBERS.get(code(type.type()));
        return !isKnown() || is(type.type()) || (from != null && to != null && Conversions.widens(from, to));
    }

    @Override
    public String toString() {
        if (code == NAMED) {
            return name.replace("$", "");
        }
        return CODES.keySet().stream().filter(this::is).map(Class::getSimpleName).findAny().orElse("another type");
    }
}
