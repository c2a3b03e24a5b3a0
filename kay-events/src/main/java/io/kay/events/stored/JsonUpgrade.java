package io.kay.events.stored;

import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.annotation.Formerly;
import io.kay.upgrade.Backfill;

/** Gives the JSON of another version of a record the components of this one, by the rules for stored messages. */
final class JsonUpgrade {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Map<Class<?>, String> FRESH_TEXTS = Map.of(String.class, "", Character.class, "\0",
            Instant.class, Instant.EPOCH.toString(), Duration.class, Duration.ZERO.toString(), LocalDate.class,
            LocalDate.EPOCH.toString(), UUID.class, new UUID(0, 0).toString());

    private final JsonMapper mapper;

    JsonUpgrade(JsonMapper mapper) {
        this.mapper = mapper;
    }

    /** Throws an {@link IllegalArgumentException} rather than change a value, or lose one that may only have been renamed. */
    JsonNode upgraded(String json, StoredType was, Class<?> record) {
        try (JsonParser parser = mapper.createParser(json)) {
            parser.nextToken();
            return upgraded(tree(parser), was, record, record.getSimpleName());
        }
    }

    /** Jackson's own tree would either round decimals, or lose the sign of -0.0. */
    private static JsonNode tree(JsonParser parser) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                ObjectNode object = NODES.objectNode();
                for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                    parser.nextToken();
                    object.set(name, tree(parser));
                }
                yield object;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(tree(parser));
                }
                yield array;
            }
            case VALUE_NUMBER_FLOAT ->
                parser.getString().equals("-0.0") ? NODES.numberNode(-0.0) : NODES.numberNode(parser.getDecimalValue());
            case VALUE_NUMBER_INT -> NODES.numberNode(parser.getBigIntegerValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            case VALUE_NULL -> NODES.nullNode();
            default -> NODES.stringNode(parser.getString());
        };
    }

    private JsonNode upgraded(JsonNode stored, StoredType was, Type type, String path) {
        Class<?> raw = Storable.raw(type);
        require(was.becomes(raw), was, raw, path);
        if (stored.isNull()) {
            return stored;
        } else if (raw == Optional.class || raw == KeyAddress.class) {
            return upgraded(stored, was.part(0), raw == Optional.class ? Storable.element(type) : Storable.key(type),
                    path);
        } else if (stored.isString() && was.isSequence() && !was.is(raw)) {
            return upgraded(elementsOf(stored, was), was, type, path);
        } else if (stored instanceof ArrayNode elements && (raw.isArray() || raw == List.class)) {
            ArrayNode array = NODES.arrayNode();
            elements.forEach(element -> array.add(upgraded(element, was.part(0), Storable.element(type), path)));
            return array;
        } else if (stored instanceof ObjectNode entries && raw == Map.class) {
            Class<?> keys = Storable.key(type);
            ObjectNode map = NODES.objectNode();
            entries.forEachEntry((key, value) -> {
                require(was.isKnown() ? was.part(0).becomes(keys)
                        : rewritten(NODES.stringNode(key), keys).asString("").equals(key),
                        was.part(0), keys, "A key of " + path);
                map.set(key, upgraded(value, was.part(1), Storable.element(type), path));
            });
            return map;
        } else if (stored instanceof ObjectNode object && raw.isRecord()) {
            return record(object, was, raw);
        } else if (was.is(float.class) && stored.isNumber()) { // its digits, read as a double, would be another number
            return NODES.numberNode((double) Float.parseFloat(stored.asString()));
        }
        require(was.isKnown() || keepsItsValue(stored, raw), was, raw, path);
        return stored;
    }

    /** Jackson writes an array of bytes in Base64, and one of chars as their text. */
    private static ArrayNode elementsOf(JsonNode text, StoredType was) {
        ArrayNode elements = NODES.arrayNode();
        if (was.is(char[].class)) {
            text.asString().chars().forEach(each -> elements.add(String.valueOf((char) each)));
        } else {
            for (byte each : text.binaryValue()) {
                elements.add(each);
            }
        }
        return elements;
    }

    /** Without a stored type, a value must at least be written again as it was. Jackson would read "01067" as 1067. */
    private boolean keepsItsValue(JsonNode stored, Class<?> type) {
        JsonNode again = rewritten(stored, type);
        return again.isMissingNode() // reading the whole record fails then, and tells more
                || ((stored.isNumber() && again.isNumber()) ? stored.decimalValue().compareTo(again.decimalValue()) == 0
                        : stored.equals(again));
    }

    /** A value as a class reads and writes it; missing if the class cannot read it. */
    private JsonNode rewritten(JsonNode stored, Class<?> type) {
        try (JsonParser parser = mapper.createParser(mapper.writeValueAsString(mapper.treeToValue(stored, type)))) {
            parser.nextToken();
            return tree(parser);
        } catch (JacksonException | IllegalArgumentException _) {
            return NODES.missingNode();
        }
    }

    private static void require(boolean fits, StoredType was, Class<?> type, String path) {
        if (!fits) {
            throw new IllegalArgumentException(path + " was stored as " + was + ", and does not fit "
                    + type.getSimpleName()
                    + "; keep a version that can read it until none waits, or add a component with another name");
        }
    }

    private ObjectNode record(ObjectNode stored, StoredType was, Class<?> type) {
        List<String> order = List.copyOf(stored.propertyNames());
        Set<String> unused = new TreeSet<>(stored.propertyNames());
        Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).forEach(unused::remove);
        List<String> added = new ArrayList<>();
        ObjectNode record = NODES.objectNode();
        for (RecordComponent component : type.getRecordComponents()) {
            String name = stored.has(component.getName()) ? component.getName() : formerName(component, unused);
            if (name == null) {
                added.add(component.getName());
                record.set(component.getName(), initial(component));
            } else {
                unused.remove(name);
                record.set(component.getName(), upgraded(stored.get(name), was.part(order.indexOf(name)),
                        component.getGenericType(), type.getSimpleName() + "." + component.getName()));
            }
        }
        if (!unused.isEmpty() && !added.isEmpty()) {
            throw new IllegalArgumentException(type.getSimpleName() + " drops " + unused + " and adds " + added
                    + ", as a rename does. Annotate the new component with @Formerly(\"" + unused.iterator().next()
                    + "\"), or remove the old one only in a later version");
        }
        return record;
    }

    private static @Nullable String formerName(RecordComponent component, Set<String> unused) {
        Formerly formerly = component.getAnnotation(Formerly.class);
        return formerly == null ? null
                : Arrays.stream(formerly.value()).filter(unused::contains).findFirst().orElse(null);
    }

    private JsonNode initial(RecordComponent component) {
        Backfill backfill = component.getAnnotation(Backfill.class);
        Type declared = component.getGenericType();
        if (backfill != null) {
            Type held = component.getType() == Optional.class ? Storable.element(declared) : declared;
            // Jackson reads numbers and truth values from texts too.
            return NODES.stringNode(held.equals(Duration.class)
                    ? DurationStyle.detectAndParse(backfill.value()).toString()
                    : backfill.value());
        }
        Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(component.getType());
        if (type == Id.class || type == KeyAddress.class) {
            throw new IllegalArgumentException(component.getDeclaringRecord().getSimpleName() + " adds "
                    + component.getName() + ", which names no instance in what was stored before; make it an Optional");
        } else if (FRESH_TEXTS.containsKey(type)) {
            return NODES.stringNode(FRESH_TEXTS.get(type));
        } else if (type.isEnum()) {
            return NODES.stringNode(((Enum<?>) type.getEnumConstants()[0]).name());
        } else if (type.isRecord()) {
            return record(NODES.objectNode(), StoredType.UNKNOWN, type);
        } else if (type == Optional.class) {
            return NODES.nullNode();
        } else if (type == Map.class) {
            return NODES.objectNode();
        } else if (type.isArray() || type == List.class) {
            return NODES.arrayNode();
        }
        return type == Boolean.class ? NODES.booleanNode(false) : NODES.numberNode(0);
    }
}
