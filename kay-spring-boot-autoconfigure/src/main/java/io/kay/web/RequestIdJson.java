package io.kay.web;

import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;

import io.kay.annotation.RequestId;

/**
 * Writes the {@link IdempotencyHeader} into the JSON of a message before the application's reader gets it. So the
 * record's constructor and its validation see the id, and all other bytes stay as the client sent them. Any thread.
 */
final class RequestIdJson {

    private static final ClassValue<Optional<RecordComponent>> COMPONENTS = new ClassValue<>() {

        @Override
        protected Optional<RecordComponent> computeValue(Class<?> type) {
            return Stream.ofNullable(type.getRecordComponents())
                    .flatMap(Arrays::stream)
                    .filter(component -> component.isAnnotationPresent(RequestId.class))
                    .findFirst();
        }
    };

    private final Supplier<JsonMapper> mapper;
    private final Map<RecordComponent, String> names = new ConcurrentHashMap<>();

    RequestIdJson(Supplier<JsonMapper> mapper) {
        this.mapper = SingletonSupplier.of(mapper);
    }

    /** Whether a body is the JSON of a message with a request id. */
    static boolean appliesTo(Class<?> type, @Nullable MediaType content) {
        return content != null && (content.getSubtype().equals("json") || "json".equals(content.getSubtypeSuffix()))
                && COMPONENTS.get(type).isPresent();
    }

    /** The body with its request id. What is no JSON object in UTF-8 stays as it is, for the reader to judge. */
    byte[] complete(Class<?> type, HttpHeaders headers, byte[] body) {
        RecordComponent component = COMPONENTS.get(type).orElseThrow();
        Object id = IdempotencyHeader.read(headers.getOrEmpty(IdempotencyHeader.NAME), component.getType());
        String name = names.computeIfAbsent(component, this::nameInJson);
        try (JsonParser json = mapper.get().createParser(body)) {
            if (json.nextToken() != JsonToken.START_OBJECT || offset(json) < 0) {
                return body;
            }
            int start = offset(json) + 1;
            String separator = "";
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean isId = json.currentName().equals(name);
                if (json.nextToken() == JsonToken.VALUE_NULL && isId) {
                    return replace(body, offset(json), "null".length(), literal(id));
                }
                if (isId) {
                    requireContent(json.getString(), name);
                    requireEqual(id, json.getString(), name);
                    return body;
                }
                json.skipChildren();
                separator = ",";
            }
            return replace(body, start, 0, literal(name) + ":" + literal(id) + separator);
        } catch (JacksonException _) {
            return body;
        }
    }

    /** A reader may take an empty text for null or zero, which would be one id for all such requests. */
    private static void requireContent(String inBody, String name) {
        if (inBody.isBlank()) {
            throw new IdempotencyKeyException("The request id in the body, " + name + ",",
                    "is empty or blank. " + IdempotencyHeader.ADVICE);
        }
    }

    private static void requireEqual(@Nullable Object id, String inBody, String name) {
        if (id != null && !(id instanceof String ? id.equals(inBody) : id.toString().equalsIgnoreCase(inBody))) {
            throw new IdempotencyKeyException("differs from " + name + " in the body. Leave one of them out");
        }
    }

    private static String literal(@Nullable Object value) {
        if (value == null) {
            throw IdempotencyHeader.missing();
        }
        return JsonMapper.shared().writeValueAsString(value);
    }

    private static int offset(JsonParser json) {
        return (int) json.currentTokenLocation().getByteOffset();
    }

    private static byte[] replace(byte[] body, int from, int length, String text) {
        byte[] added = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(body.length - length + added.length)
                .put(body, 0, from)
                .put(added)
                .put(body, from + length, body.length - from - length)
                .array();
    }

    /** Annotations and naming strategies may rename a component. */
    private String nameInJson(RecordComponent component) {
        JavaType type = mapper.get().constructType(component.getDeclaringRecord());
        ClassIntrospector classes = mapper.get().deserializationConfig().classIntrospectorInstance();
        return classes.introspectForDeserialization(type, classes.introspectClassAnnotations(type))
                .findProperties()
                .stream()
                .filter(property -> property.getInternalName().equals(component.getName()))
                .map(BeanPropertyDefinition::getName)
                .findFirst()
                .orElse(component.getName());
    }
}
