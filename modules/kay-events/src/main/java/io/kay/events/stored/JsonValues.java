package io.kay.events.stored;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.json.JsonMapper;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.internal.row.form.FormerConstants;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.form.ValueType;

/**
 * Writes and reads values by their {@link ValueType}. Jackson sees only values without parts, so no annotation, getter
 * or constructor of a class has a say. A converted value is written as its stored one. Ids and addresses are read
 * unchecked: an event may well have {@code Id.none()} or a fresh key, and must be readable before the system runs.
 */
final class JsonValues {

    private JsonValues() {}

    static String text(JsonMapper mapper, @Nullable Object value, ValueType type) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = mapper.createGenerator(text)) {
            write(value, type, json);
        } catch (StreamConstraintsException e) {
            throw new IllegalArgumentException("A value in " + type.type().getSimpleName() + " refers back to itself,"
                    + " or is nested too deeply; make the field that points back transient", e);
        }
        return text.toString();
    }

    /** Reads the value of a new parser, and closes that. */
    static @Nullable Object parse(JsonParser json, ValueType type) {
        try (json) {
            json.nextToken();
            return read(type, json);
        }
    }

    private static void write(@Nullable Object value, ValueType type, JsonGenerator json) {
        if (value == null) {
            json.writeNull();
            return;
        }
        switch (type) {
            case ValueType.Simple simple -> writeSimple(value, simple, json);
            case ValueType.Option option -> write(option.unwrap(value), option.element(), json);
            case ValueType.Converted converted -> write(stored(value, converted), converted.stored(), json);
            case ValueType.Sequence sequence when type.type() != char[].class -> {
                json.writeStartArray();
                sequence.elements(value).forEach(element -> write(element, sequence.element(), json));
                json.writeEndArray();
            }
            case ValueType.Mapping map -> {
                json.writeStartObject();
                ((Map<?, ?>) value).forEach((key, each) -> write(each, map.value(), json.writeName(keyText(key))));
                json.writeEndObject();
            }
            case ValueType.Composite composite -> {
                json.writeStartObject();
                for (ValueType.Component part : composite.components()) {
                    write(composite.get(value, part), part.type(), json.writeName(part.name()));
                }
                json.writeEndObject();
            }
            default -> json.writePOJO(value);
        }
    }

    private static Object stored(Object value, ValueType.Converted type) {
        return Objects.requireNonNull(type.form().toStored(value),
                () -> "The converter of " + type.type().getSimpleName() + " has returned null; return a value");
    }

    private static void writeSimple(Object value, ValueType.Simple type, JsonGenerator json) {
        switch (value) {
            case String text -> json.writeString(text);
            case Long number -> json.writeNumber(number);
            case Integer number -> json.writeNumber(number);
            case BigDecimal number -> json.writeNumber(number);
            case Instant time -> json.writeString(time.toString());
            case Boolean flag -> json.writeBoolean(flag);
            case Double number -> json.writeNumber(number);
            case UUID _,LocalDate _,Duration _ -> json.writeString(value.toString());
            case KeyAddress<?> address -> write(address.key(), Storable.key(type), json);
            case Enum<?> constant -> json.writeString(constant.name());
            case Id<?> id -> json.writeString(id.toString());
            default -> json.writePOJO(value);
        }
    }

    private static String keyText(Object key) {
        return key instanceof String text ? text
                : ValueTexts.of(Objects.requireNonNull(key, "The key of a map is null; leave that entry out"));
    }

    /** Reads the value at the parser's present token. */
    private static @Nullable Object read(ValueType type, JsonParser json) {
        if (json.hasToken(JsonToken.VALUE_NULL) && !type.type().isPrimitive()) {
            return type instanceof ValueType.Option option ? option.wrap(null) : null;
        }
        return switch (type) {
            case ValueType.Option option -> option.wrap(read(option.element(), json));
            case ValueType.Converted converted ->
                converted.form().fromStored(Objects.requireNonNull(read(converted.stored(), json)));
            case ValueType.Sequence sequence when type.type() != char[].class -> elements(sequence, json);
            case ValueType.Mapping map -> entries(map, json);
            case ValueType.Composite composite -> components(composite, json);
            case ValueType.Simple address when type.type() == KeyAddress.class ->
                new KeyAddress<>(Storable.actor(address), Objects.requireNonNull(read(Storable.key(address), json)));
            default -> readSimple(type.type(), json);
        };
    }

    /** Jackson looks for a deserializer for each single value, so the most common ones are read without it. */
    private static @Nullable Object readSimple(Class<?> type, JsonParser json) {
        if (type == String.class && json.hasToken(JsonToken.VALUE_STRING)) {
            return json.getString();
        } else if (type == long.class && json.hasToken(JsonToken.VALUE_NUMBER_INT)) {
            return json.getLongValue();
        } else if (type == int.class && json.hasToken(JsonToken.VALUE_NUMBER_INT)) {
            return json.getIntValue();
        } else if (type == BigDecimal.class && json.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
            return json.getDecimalValue();
        } else if (type.isEnum() && json.hasToken(JsonToken.VALUE_STRING)) {
            for (Object constant : type.getEnumConstants()) {
                if (((Enum<?>) constant).name().equals(json.getString())) {
                    return constant;
                }
            }
            // Jackson would take a text of digits for the position of a constant.
            String successor = FormerConstants.of(type).get(json.getString());
            if (successor != null || json.getString().strip().matches("\\d+")) {
                return ValueTexts.parse(type, Objects.requireNonNullElse(successor, json.getString()));
            }
        }
        return type == Id.class ? Id.parse(json.getString()) : json.readValueAs(type);
    }

    private static Object elements(ValueType.Sequence type, JsonParser json) {
        require(json.isExpectedStartArrayToken(), type);
        List<@Nullable Object> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            elements.add(read(type.element(), json));
        }
        return type.create(elements);
    }

    private static Object entries(ValueType.Mapping type, JsonParser json) {
        require(json.isExpectedStartObjectToken(), type);
        Class<?> keys = type.key().type();
        Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
        for (String key = json.nextName(); key != null; key = json.nextName()) {
            json.nextToken();
            Object parsed = keys == Id.class ? Id.parse(key)
                    : ValueTexts.parse(keys, FormerConstants.of(keys).getOrDefault(key, key));
            if (keys.isEnum() && entries.containsKey(parsed)) {
                throw new IllegalArgumentException("Two keys both become " + parsed + "; keep a constant for each");
            }
            entries.put(parsed, read(type.value(), json));
        }
        return entries;
    }

    /** They are in their present order, as {@link #write} and {@link JsonUpgrade} leave them. */
    private static Object components(ValueType.Composite type, JsonParser json) {
        require(json.isExpectedStartObjectToken(), type);
        List<@Nullable Object> values = new ArrayList<>(type.components().size());
        for (ValueType.Component part : type.components()) {
            require(part.name().equals(json.nextName()), type);
            json.nextToken();
            try {
                values.add(read(part.type(), json));
            } catch (RuntimeException e) {
                throw JacksonException.wrapWithPath(e, type.type(), part.name());
            }
        }
        require(json.nextName() == null, type);
        return type.create(values);
    }

    private static void require(boolean fits, ValueType type) {
        if (!fits) {
            throw new IllegalArgumentException("It has no " + type.type().getSimpleName() + " where one is declared");
        }
    }
}
