package io.kay.internal.message.schema;

import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.annotation.Formerly;
import io.kay.internal.row.form.ValueType;

/** Writes the schema of a type that has no generated codec, as the processor would declare it. Any thread. */
public final class ValueSchemas {

    /** Classes that refer to each other can have a schema of any length, and each kept answer has a copy. */
    private static final int MAX_STORED_CHARS = 1 << 12;
    private static final int MAX_CHARS = 1 << 16;
    private static final Map<String, String> WORDS = Map.ofEntries(Map.entry("String", "text"),
            Map.entry("BigDecimal", "decimal"), Map.entry("LocalDate", "local_date"), Map.entry("byte[]", "[byte]"));

    private final boolean listsConstants;
    private final int limit;
    private final StringBuilder text = new StringBuilder();
    private final List<ValueType> enclosing = new ArrayList<>();
    /** By depth, the enclosing records that contain themselves. */
    private final BitSet recursive = new BitSet();

    private ValueSchemas(boolean listsConstants, int limit) {
        this.listsConstants = listsConstants;
        this.limit = limit;
    }

    /** The schema of a type; null if it is too long. */
    public static @Nullable String of(ValueType type) {
        return new ValueSchemas(true, MAX_CHARS).describe(type);
    }

    /**
     * The schema of a kept answer; null if it is too long. The answer has the names of its constants, so an enum counts
     * as a text. That of {@code void} is empty.
     */
    public static @Nullable String ofKept(ValueType type) {
        return type.type() == void.class || type.type() == Void.class ? ""
                : new ValueSchemas(false, MAX_STORED_CHARS).describe(type);
    }

    private @Nullable String describe(ValueType type) {
        write("", type, "");
        return text.length() > limit ? null : text.toString();
    }

    private void write(String before, ValueType type, String after) {
        if (text.append(before).length() > limit) {
            return;
        }
        switch (type) {
            case ValueType.Option option -> write("", option.element(), "?");
            case ValueType.Converted converted -> write(converted.form().name() + "<", converted.stored(), ">");
            case ValueType.Sequence set when set.isSet() -> write("Set<[", set.element(), "]>");
            case ValueType.Sequence list -> write("[", list.element(), "]");
            case ValueType.Mapping map -> {
                write("[", map.key(), ": ");
                write("", map.value(), "]");
            }
            case ValueType.Composite _ when enclosing.contains(type) -> {
                recursive.set(enclosing.indexOf(type));
                text.append('R').append(enclosing.indexOf(type));
            }
            case ValueType.Composite whole -> components(whole);
            default -> text.append(word(type.type()));
        }
        text.append(after);
    }

    private void components(ValueType.Composite whole) {
        int start = text.length();
        int depth = enclosing.size();
        enclosing.add(whole);
        text.append('(');
        for (ValueType.Component part : whole.components()) {
            text.append(text.length() > start + 1 ? ", " : "").append(part.name());
            Stream.ofNullable(part.field().getAnnotation(Formerly.class))
                    .flatMap(formerly -> Stream.of(formerly.value()))
                    .filter(name -> !name.isEmpty() && name.codePoints().allMatch(Character::isJavaIdentifierPart))
                    .forEach(name -> text.append('|').append(name));
            write(" ", part.type(), "");
        }
        text.append(')').insert(start, recursive.get(depth) ? "R" + depth : "");
        recursive.clear(depth);
        enclosing.removeLast();
    }

    private String word(Class<?> type) {
        if (type.isEnum()) {
            return !listsConstants ? "text"
                    : Stream.of(type.getEnumConstants())
                            .map(constant -> ((Enum<?>) constant).name())
                            .collect(Collectors.joining(", ", "{", "}"));
        }
        String name = MethodType.methodType(type).unwrap().returnType().getSimpleName();
        return WORDS.getOrDefault(name, name.toLowerCase(Locale.ROOT));
    }
}
