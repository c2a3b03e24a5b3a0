package io.kay.web;

import java.lang.reflect.Field;
import java.time.Year;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.AnnotationsUtils;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.media.ComposedSchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.type.ResolvedType;

import io.kay.Question;
import io.kay.annotation.RequestId;
import io.kay.api.Internal;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/**
 * Describes the records and classes that actors take and answer: which parts may be null, and which are required. The
 * application's other models stay as springdoc describes them. Any thread.
 */
@Internal
@SuppressWarnings("doclint:missing")
public final class OpenApiValues implements ModelConverter, GlobalOpenApiCustomizer {

    private final Supplier<Map<Class<?>, ValueType.Composite>> byClass;
    /** Only a converter learns the class of a schema, and only a customizer learns the version of OpenAPI. */
    private final Map<String, ValueType.Composite> bySchema = new ConcurrentHashMap<>();

    public OpenApiValues(Supplier<List<Class<?>>> actorTypes) {
        byClass = SingletonSupplier.of(() -> valuesOf(actorTypes.get()));
    }

    private static Map<Class<?>, ValueType.Composite> valuesOf(List<Class<?>> actorTypes) {
        Set<ValueType.Composite> found = new LinkedHashSet<>();
        for (Class<?> actor : actorTypes) {
            for (MessageCodec<?> message : ActorTypeDefinitions.of(actor).handled()) {
                collect(ValueTypes.of(message.type()), found);
                if (Question.class.isAssignableFrom(message.type())) {
                    collect(ValueTypes.ofAnswer(message.type()), found);
                }
            }
        }
        return found.stream()
                .filter(value -> value.type().getTypeParameters().length == 0) // else it differs from use to use
                .collect(Collectors.toMap(ValueType::type, value -> value, (first, _) -> first));
    }

    private static void collect(ValueType type, Set<ValueType.Composite> found) {
        switch (type.present()) {
            case ValueType.Sequence sequence -> collect(sequence.element(), found);
            case ValueType.Mapping mapping -> collect(mapping.value(), found);
            case ValueType.Composite composite when found.add(composite) ->
                composite.components().forEach(part -> collect(part.type(), found));
            default -> { /* It has no parts in JSON that kay knows. */ }
        }
    }

    @Override
    public @Nullable Schema<?> resolve(AnnotatedType type, ModelConverterContext context,
            Iterator<ModelConverter> chain) {
        Schema<?> schema = chain.hasNext() ? chain.next().resolve(type, context, chain) : null;
        ValueType.Composite value = byClass.get()
                .get(type.getType() instanceof ResolvedType resolved ? resolved.getRawClass()
                        : ResolvableType.forType(type.getType()).toClass());
        if (schema != null && value != null) {
            String name = schema.get$ref() == null ? schema.getName() : schema.get$ref().replaceFirst(".*/", "");
            if (name != null) {
                bySchema.put(name, value);
            }
        }
        return schema;
    }

    @Override
    public void customise(OpenAPI api) {
        if (api.getComponents() == null || api.getComponents().getSchemas() == null) {
            return;
        }
        bySchema.forEach((name, value) -> {
            Schema<?> model = api.getComponents().getSchemas().get(name);
            if (model != null && model.getProperties() != null) {
                value.components().forEach(part -> describe(model, part, !api.getOpenapi().startsWith("3.0")));
            }
        });
    }

    private static void describe(Schema<?> model, ValueType.Component part, boolean hasNullType) {
        String name = nameIn(model, part.field());
        Schema<?> property = model.getProperties().get(name);
        if (property == null) {
            return;
        }
        boolean required = model.getRequired() != null && model.getRequired().contains(name); // as by @NotNull
        model.addProperty(name, asSent(property, required ? part.type().present() : part.type(), hasNullType));
        if (!required && isRequired(part)) {
            model.addRequiredItem(name);
        }
    }

    /** A naming strategy changes only the case of letters and the signs between words. */
    private static String nameIn(Schema<?> model, Field field) {
        JsonProperty renamed = field.getAnnotation(JsonProperty.class);
        String name = renamed == null || renamed.value().isEmpty() ? field.getName() : renamed.value();
        Set<String> names = model.getProperties().keySet();
        return names.contains(name) ? name
                : names.stream()
                        .filter(each -> each.replaceAll("[-_.]", "").equalsIgnoreCase(name))
                        .findFirst()
                        .orElse(name);
    }

    /** A field of a class keeps its initial value if it is left out, and a request id may come in a header. */
    private static boolean isRequired(ValueType.Component part) {
        boolean optedOut = MergedAnnotations.from(part.field())
                .get("io.swagger.v3.oas.annotations.media.Schema")
                .getValue("requiredMode")
                .filter(mode -> mode.toString().equals("NOT_REQUIRED"))
                .isPresent();
        Class<?> owner = part.field().getDeclaringClass();
        return owner.isRecord() && !(part.type() instanceof ValueType.Option) && !optedOut
                && Stream.of(owner.getRecordComponents())
                        .noneMatch(each -> each.getName().equals(part.name())
                                && each.isAnnotationPresent(RequestId.class));
    }

    /** Works on a copy, as several properties may share one schema. */
    private static Schema<?> asSent(Schema<?> described, ValueType type, boolean hasNullType) {
        Schema<?> schema = AnnotationsUtils.clone(described, hasNullType);
        Schema<?> sent = switch (type.present()) {
            // Jackson writes a year as a number, and texts for the classes whose getters springdoc lists.
            case ValueType.Converted converted when converted.type() == Year.class ->
                new IntegerSchema().description(schema.getDescription());
            case ValueType.Converted converted when converted.form().isOfJdk()
                    && (schema.get$ref() != null || schema.getProperties() != null) ->
                new StringSchema().description(schema.getDescription());
            // springdoc takes a single byte for a text in Base64.
            case ValueType.Simple simple when (simple.type() == byte.class || simple.type() == Byte.class)
                    && "byte".equals(schema.getFormat()) ->
                new IntegerSchema().description(schema.getDescription());
            case ValueType.Sequence sequence when schema.getItems() != null ->
                schema.items(asSent(schema.getItems(), sequence.element(), hasNullType));
            case ValueType.Mapping mapping when schema.getAdditionalProperties() instanceof Schema<?> values ->
                schema.additionalProperties(asSent(values, mapping.value(), hasNullType));
            default -> schema;
        };
        return type instanceof ValueType.Option ? orNull(sent, hasNullType) : sent;
    }

    /** OpenAPI 3.1 has a type for null, and 3.0 has a keyword. Neither has an effect beside a reference. */
    private static Schema<?> orNull(Schema<?> schema, boolean hasNullType) {
        if (schema.getEnum() != null && schema.getEnum().stream().noneMatch(Objects::isNull)) {
            schema.addEnumItemObject(null);
        }
        if (!hasNullType) {
            return (schema.get$ref() == null ? schema : new ComposedSchema().addAllOfItem(schema)).nullable(true);
        } else if (schema.get$ref() == null && schema.getTypes() != null) {
            schema.addType("null");
            return schema;
        }
        schema.setTypes(null);
        return new ComposedSchema().addAnyOfItem(schema).addAnyOfItem(new JsonSchema().typesItem("null"));
    }
}
