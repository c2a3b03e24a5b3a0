package io.kay.events.stored;

import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.convert.DurationStyle;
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
import io.kay.internal.guard.UserCode;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.upgrade.Backfill;

/** Gives the JSON of another version of a record the components of this one, by the rules for stored messages. */
final class JsonUpgrade {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final ValueType BYTE = ValueTypes.of(byte.class);

    private final JsonMapper mapper;

    JsonUpgrade(JsonMapper mapper) {
        this.mapper = mapper;
    }

    /** Throws an {@link IllegalArgumentException} rather than change or invent a value, or lose a renamed one. */
    JsonNode upgraded(String json, StoredType was, ValueType record) {
        try (JsonParser parser = mapper.createParser(json)) {
            parser.nextToken();
            return upgraded(tree(parser), was, record, record.type().getSimpleName());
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

    private JsonNode upgraded(JsonNode stored, StoredType was, ValueType type, String path) {
        StoredType from = was.present();
        ValueType to = type.present();
        if (from.isElementOf(to)) {
            ValueType element = ((ValueType.Sequence) to).element();
            require(from.becomes(element.present()), from, element.present(), path);
            return stored.isNull() && type instanceof ValueType.Option ? stored : single(stored, was, element, path);
        }
        require(from.becomes(to), from, to, path);
        if (lacksValue(stored, was, type)) {
            throw new IllegalArgumentException(path + " is absent, but is no longer @Nullable or an Optional; keep it"
                    + " so until none waits, or give it a @Backfill");
        }
        return stored.isNull() ? stored
                : content(stored, from.unnamed(), to instanceof ValueType.Converted form ? form.stored() : to, path);
    }

    /** One value as a list. That is empty if the value stands for none. */
    private ArrayNode single(JsonNode stored, StoredType was, ValueType element, String path) {
        boolean none = stored.isNull() || (stored.isString() && !was.is(Optional.class)
                && stored.asString().equals(was.is(Id.class) ? Id.none().toString() : ""));
        return none ? NODES.arrayNode() : NODES.arrayNode().add(upgraded(stored, was.present(), element, path));
    }

    private static boolean lacksValue(JsonNode stored, StoredType was, ValueType type) {
        return stored.isNull() && !(type instanceof ValueType.Option)
                && (was.hadAbsence(type) || type.type().isPrimitive());
    }

    private JsonNode content(JsonNode stored, StoredType was, ValueType type, String path) {
        Class<?> raw = type.type();
        if (type instanceof ValueType.Simple address && raw == KeyAddress.class) {
            return upgraded(stored, was.part(0), Storable.key(address), path);
        } else if (stored.isString() && was.isSequence() && !was.is(raw)) {
            return content(elementsOf(stored, was), was, type, path);
        } else if (stored instanceof ArrayNode elements && (raw.isArray() || type instanceof ValueType.Sequence)) {
            ValueType each = type instanceof ValueType.Sequence sequence ? sequence.element() : BYTE;
            require(!was.part(0).present().isElementOf(each.present()), was.part(0), each, path);
            ArrayNode array = NODES.arrayNode();
            elements.forEach(element -> array.add(upgraded(element, was.part(0), each, path)));
            return array;
        } else if (stored instanceof ObjectNode entries && type instanceof ValueType.Mapping mapping) {
            ValueType keys = mapping.key();
            ObjectNode map = NODES.objectNode();
            entries.forEachEntry((key, value) -> {
                require(was.part(0).becomes(keys)
                        && (was.isKnown() || rewritten(NODES.stringNode(key), keys).asString("").equals(key)),
                        was.part(0), keys, "A key of " + path);
                map.set(key, upgraded(value, was.part(1), mapping.value(), path));
            });
            return map;
        } else if (stored instanceof ObjectNode object && type instanceof ValueType.Composite composite) {
            return record(object, was, composite);
        } else if (was.is(float.class) && stored.isNumber()) { // its digits, read as a double, would be another number
            return NODES.numberNode((double) Float.parseFloat(stored.asString()));
        }
        require(was.isKnown() || keepsItsValue(stored, type), was, type, path);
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
    private boolean keepsItsValue(JsonNode stored, ValueType type) {
        JsonNode again = rewritten(stored, type);
        return again.isMissingNode() // reading the whole record fails then, and tells more
                || ((stored.isNumber() && again.isNumber()) ? stored.decimalValue().compareTo(again.decimalValue()) == 0
                        : stored.equals(again));
    }

    /** A value as a class reads and writes it; missing if the class cannot read it. */
    private JsonNode rewritten(JsonNode stored, ValueType type) {
        try {
            return written(JsonValues.parse(mapper.treeAsTokens(stored), type), type);
        } catch (JacksonException | IllegalArgumentException _) {
            return NODES.missingNode();
        }
    }

    private JsonNode written(@Nullable Object value, ValueType type) {
        try (JsonParser parser = mapper.createParser(JsonValues.text(mapper, value, type))) {
            parser.nextToken();
            return tree(parser);
        }
    }

    private static void require(boolean fits, StoredType was, ValueType type, String path) {
        if (!fits) {
            throw new IllegalArgumentException(path + " was stored as " + was + ", and does not fit "
                    + type.type().getSimpleName()
                    + "; keep a version that can read it until none waits, or add a component with another name");
        }
    }

    private ObjectNode record(ObjectNode stored, StoredType was, ValueType.Composite type) {
        List<String> order = List.copyOf(stored.propertyNames());
        Set<String> unused = new TreeSet<>(stored.propertyNames());
        type.components().stream().map(ValueType.Component::name).forEach(unused::remove);
        List<String> added = new ArrayList<>();
        ObjectNode record = NODES.objectNode();
        for (ValueType.Component component : type.components()) {
            String name = stored.has(component.name()) ? component.name() : formerName(component, unused);
            if (name == null) {
                added.add(component.name());
                record.set(component.name(), initial(component, type));
            } else {
                unused.remove(name);
                StoredType part = was.part(order.indexOf(name));
                record.set(component.name(),
                        lacksValue(stored.get(name), part, component.type()) && isBackfilled(component)
                                && part.present().becomes(component.type())
                                        ? initial(component, type)
                                        : upgraded(stored.get(name), part, component.type(),
                                                type.type().getSimpleName() + "." + component.name()));
            }
        }
        if (!unused.isEmpty() && !added.isEmpty()) {
            throw new IllegalArgumentException(type.type().getSimpleName() + " drops " + unused + " and adds " + added
                    + ", as a rename does. Annotate the new component with @Formerly(\"" + unused.iterator().next()
                    + "\"), or remove the old one only in a later version");
        }
        return record;
    }

    private static @Nullable String formerName(ValueType.Component component, Set<String> unused) {
        Formerly formerly = annotation(component, Formerly.class);
        return formerly == null ? null
                : Arrays.stream(formerly.value()).filter(unused::contains).findFirst().orElse(null);
    }

    /** A record that was compiled before an annotation could mark fields has it only on its component. */
    private static <A extends Annotation> @Nullable A annotation(ValueType.Component component, Class<A> mark) {
        return Stream.ofNullable(component.field().getDeclaringClass().getRecordComponents())
                .flatMap(Arrays::stream)
                .filter(each -> each.getName().equals(component.name()))
                .findFirst()
                .map(each -> each.getAnnotation(mark))
                .orElse(component.field().getAnnotation(mark));
    }

    private static boolean isBackfilled(ValueType.Component component) {
        return annotation(component, Backfill.class) != null || (component.type() instanceof ValueType.Composite record
                && record.components().stream().allMatch(JsonUpgrade::isBackfilled));
    }

    /** What a new object of a class has in a field; null if the class has no constructor without parameters. */
    private @Nullable JsonNode ofNewObject(ValueType.Component field, ValueType.Composite owner) {
        return UserCode.call(() -> written(owner.get(BeanUtils.instantiateClass(owner.type()), field), field.type()))
                .value();
    }

    private JsonNode initial(ValueType.Component component, ValueType.Composite owner) {
        Backfill backfill = annotation(component, Backfill.class);
        if (backfill != null) {
            return backfilled(backfill.value(), component.type().present());
        }
        JsonNode initialized = owner.type().isRecord() ? null : ofNewObject(component, owner);
        // A random id, for one, would differ each time that the event is read.
        if (initialized != null && initialized.equals(ofNewObject(component, owner))) {
            return initialized;
        } else if (component.type() instanceof ValueType.Option) {
            return NODES.nullNode();
        }
        Class<?> type = component.type().type();
        return switch (component.type()) {
            case ValueType.Composite record when record.components().stream().anyMatch(JsonUpgrade::isBackfilled) ->
                record(NODES.objectNode(), StoredType.UNKNOWN, record);
            case ValueType.Mapping _ -> NODES.objectNode();
            case ValueType each when each instanceof ValueType.Sequence || type.isArray() -> NODES.arrayNode();
            case ValueType _ when type.isPrimitive() -> type == boolean.class ? NODES.booleanNode(false)
                    : type == char.class ? NODES.stringNode("\0") : NODES.numberNode(0);
            default -> throw new IllegalArgumentException(owner.type().getSimpleName() + " adds " + component.name()
                    + (type == Id.class || type == KeyAddress.class
                            ? ", which names no instance in what was stored before; make it an Optional"
                            : ", which has no value in what was stored before; declare it as @Nullable "
                                    + type.getSimpleName() + " " + component.name() + ", or give it a @Backfill, or a"
                                    + " @Formerly if it was renamed"));
        };
    }

    private JsonNode backfilled(String text, ValueType type) {
        if (type instanceof ValueType.Converted converted) {
            return converted.form().isOfJdk() ? written(ValueTexts.parse(type.type(), text), type)
                    : backfilled(text, converted.stored());
        }
        // Jackson reads numbers and truth values from texts too.
        return NODES.stringNode(type.type() == Duration.class ? DurationStyle.detectAndParse(text).toString() : text);
    }
}
