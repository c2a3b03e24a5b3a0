package io.kay.events.stored;

import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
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
import io.kay.state.FieldKind;
import io.kay.storage.migration.FieldMigration;

/**
 * The type that a value had when it was written, which its JSON does not tell. As text, a plain value is one letter:
 *
 * <pre>
 * (LT)   a record of a long and a String; the JSON has the names, in this order
 * [I     a list or an array of int           ?I    an Optional
 * {TI    a map from String to int            &amp;L    a KeyAddress whose key is a long
 * ^0;    the outermost of the records around this place, which so contains itself
 * </pre>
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

    private final char code;
    private final List<StoredType> parts = new ArrayList<>();

    private StoredType(char code) {
        this.code = code;
    }

    /** The text for a record, followed by a hash of the names in it. So an equal text means that nothing has changed. */
    static String describe(Class<?> record) {
        StringBuilder text = new StringBuilder();
        List<String> names = new ArrayList<>();
        describe(record, new ArrayList<>(), text, names);
        return text + Integer.toUnsignedString(names.hashCode(), Character.MAX_RADIX);
    }

    private static void describe(Type type, List<Class<?>> around, StringBuilder text, List<String> names) {
        Class<?> raw = Storable.raw(type);
        if (around.contains(raw)) {
            text.append('^').append(around.indexOf(raw)).append(';');
            return;
        }
        text.append(code(raw));
        switch (code(raw)) {
            case '(' -> {
                around.add(raw);
                for (RecordComponent component : raw.getRecordComponents()) {
                    names.add(component.getName());
                    describe(component.getGenericType(), around, text, names);
                }
                around.removeLast();
                text.append(')');
            }
            case '{' -> {
                describe(Storable.key(type), around, text, names);
                describe(Storable.element(type), around, text, names);
            }
            case '&' -> describe(Storable.key(type), around, text, names);
            case '[', '?' -> describe(Storable.element(type), around, text, names);
            default -> {}
        }
    }

    private static char code(Class<?> type) {
        return CODES.getOrDefault(ClassUtils.resolvePrimitiveIfNecessary(type),
                type.isEnum() ? 'E' : type.isArray() ? '[' : '(');
    }

    /** Reads the type with which a text begins. */
    static StoredType parse(String text) {
        return parse(CharBuffer.wrap(text), new ArrayList<>());
    }

    private static StoredType parse(CharBuffer text, List<StoredType> around) {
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

    /** Whether its values may become those of a class, by the rules for state. Its parts are not compared. */
    boolean becomes(Class<?> type) {
        FieldKind from = NUMBERS.get(code);
        FieldKind to = NUMBERS.get(code(type));
        return !isKnown() || is(type) || (isSequence() && (type.isArray() || type == List.class))
                || (from != null && to != null && FieldMigration.widens(from, to));
    }

    @Override
    public String toString() {
        return CODES.keySet().stream().filter(this::is).map(Class::getSimpleName).findAny().orElse("another type");
    }
}
