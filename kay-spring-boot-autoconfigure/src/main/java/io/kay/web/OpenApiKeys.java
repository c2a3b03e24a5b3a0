package io.kay.web;

import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Supplier;

import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json;
import io.swagger.v3.oas.models.media.ComposedSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.customizers.ParameterCustomizer;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import tools.jackson.core.type.ResolvedType;

import io.kay.KeyAddress;
import io.kay.api.Internal;
import io.kay.convert.KeyConversion;

/** Describes a {@link KeyAddress} as it is sent: as a text, but in JSON a key with several parts may be an object. */
@Internal
@SuppressWarnings("doclint:missing")
public final class OpenApiKeys implements ModelConverter, ParameterCustomizer {

    private final Supplier<KeyConversion> keys;

    public OpenApiKeys(Supplier<KeyConversion> keys) {
        // An older one describes types by those of Jackson 2, so addresses and values would be described wrongly.
        if (!ClassUtils.getMethod(Json.class, "mapper").getReturnType().getName().startsWith("tools.jackson.")) {
            throw new IllegalStateException("kay needs springdoc 3.4 or later, but this application has an older one."
                    + " Raise the version of springdoc in your build");
        }
        this.keys = keys;
    }

    @Override
    public @Nullable Schema<?> resolve(AnnotatedType type, ModelConverterContext context,
            Iterator<ModelConverter> chain) {
        Class<?> actor = addressedBy(type.getType());
        if (actor == null) {
            return chain.hasNext() ? chain.next().resolve(type, context, chain) : null;
        }
        Class<?> key;
        try {
            key = keys.get().keyType(actor);
        } catch (IllegalArgumentException _) { // The declaration names no actor type, as in KeyAddress<?>.
            return textOr(new ObjectSchema());
        }
        AnnotatedType sent = new AnnotatedType(key.isRecord() ? key : String.class).resolveAsRef(true)
                .ctxAnnotations(type.getCtxAnnotations());
        if (key.isRecord()) { // Schemas have simple names, and many actor types call their keys alike.
            sent.name(actor.getSimpleName() + "Address");
        }
        Schema<?> schema = chain.next().resolve(sent, context, chain);
        // Only a value tells whether its text reads as the same key, and both forms are accepted.
        return key.isRecord() && keys.get().canParse(actor) ? textOr(schema) : schema;
    }

    private static Schema<?> textOr(Schema<?> object) {
        return new ComposedSchema().addAnyOfItem(new StringSchema()).addAnyOfItem(object);
    }

    /** The type argument of an address; null for all other types. */
    private static @Nullable Class<?> addressedBy(@Nullable Type type) {
        if (type instanceof ResolvedType resolved) {
            return !resolved.hasRawClass(KeyAddress.class) ? null
                    : resolved.containedTypeCount() == 0 ? Object.class : resolved.containedType(0).getRawClass();
        }
        ResolvableType declared = ResolvableType.forType(type);
        return declared.resolve() == KeyAddress.class ? declared.getGeneric().toClass() : null;
    }

    /** In a path, a query or a header, each key is a text. */
    @Override
    public @Nullable Parameter customize(@Nullable Parameter described, MethodParameter parameter) {
        if (described != null && described.getSchema() != null
                && hasAddresses(ResolvableType.forType(parameter.getGenericParameterType()))) {
            Schema<?> schema = described.getSchema();
            if (isObject(schema)) {
                described.setSchema(new StringSchema());
            } else if (schema.getItems() != null && isObject(schema.getItems())) {
                schema.setItems(new StringSchema());
            }
        }
        return described;
    }

    private static boolean hasAddresses(ResolvableType type) {
        if (type.isArray()) {
            return hasAddresses(type.getComponentType());
        }
        boolean wraps = type.toClass() == Optional.class || Collection.class.isAssignableFrom(type.toClass());
        return wraps ? hasAddresses(type.getGeneric()) : type.toClass() == KeyAddress.class;
    }

    private static boolean isObject(Schema<?> schema) {
        return schema.get$ref() != null || schema.getAnyOf() != null;
    }
}
