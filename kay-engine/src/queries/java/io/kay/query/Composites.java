package io.kay.query;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/** Makes the records, classes and interfaces of results of their parts. */
final class Composites {

    /** Finds what a component, a field or a getter gets. */
    interface Parts {
        Conversion named(String name, ValueType type);
    }

    /** The constructor of a result has thrown the cause. */
    static final class ConstructorFailure extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        ConstructorFailure(Class<?> type, String actor, @Nullable Throwable cause) {
            super("The constructor of " + type.getName() + " failed for an instance of " + actor
                    + "; let it accept all stored values", cause);
        }
    }

    private Composites() {}

    static boolean isOne(ValueType type) {
        return type instanceof ValueType.Composite ? !DeclaredTypes.isPlainActor(type.type())
                : Getters.isResult(type.type());
    }

    /**
     * The class that a field stores is only read back, as for a handler. It may have {@code @Value} because it also
     * serves as a bean. Any other class is made as in Spring Data, by its constructor if that takes parameters.
     */
    static Conversion of(ValueType type, boolean isStored, String actor, Parts parts) {
        if (!(type instanceof ValueType.Composite composite)) {
            return ofGetters(type.type(), parts);
        }
        Class<?> result = type.type();
        Constructor<?> constructor = result.isRecord() ? canonical(result) : isStored ? null : withParameters(result);
        if (!isStored) {
            refuseExpressions(composite, constructor);
        }
        Stream<Conversion> named = constructor == null || result.isRecord()
                ? composite.components().stream().map(part -> parts.named(part.name(), part.type()))
                : Stream.of(constructor.getParameters())
                        .map(part -> parts.named(part.getName(), DeclaredTypes.of(part.getParameterizedType())));
        Conversion[] each = named.toArray(Conversion[]::new);
        return from -> {
            @Nullable
            Object[] values = new Object[each.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = each[i].of(from);
            }
            try {
                return constructor == null ? composite.create(Arrays.asList(values)) : constructor.newInstance(values);
            } catch (ReflectiveOperationException e) {
                throw new ConstructorFailure(result, actor, e.getCause());
            }
        };
    }

    private static Conversion ofGetters(Class<?> type, Parts parts) {
        Map<String, Conversion> each = new LinkedHashMap<>();
        for (Method getter : Getters.of(type)) {
            each.put(getter.getName(), parts.named(Getters.field(getter), ValueTypes.ofResult(getter, type)));
        }
        return from -> {
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            each.forEach((getter, part) -> values.put(getter, part.of(from)));
            return new Getters(type, values).instance();
        };
    }

    private static Constructor<?> canonical(Class<?> record) {
        try {
            Constructor<?> canonical = record.getDeclaredConstructor(
                    Stream.of(record.getRecordComponents()).map(RecordComponent::getType).toArray(Class[]::new));
            canonical.setAccessible(true);
            return canonical;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("Each record has a canonical constructor", e);
        }
    }

    /** Null if the class has a constructor without parameters, after which its fields are set. */
    private static @Nullable Constructor<?> withParameters(Class<?> type) {
        Constructor<?>[] all = type.getDeclaredConstructors();
        if (Stream.of(all).anyMatch(constructor -> constructor.getParameterCount() == 0)) {
            return null;
        }
        if (all.length > 1 || !all[0].getParameters()[0].isNamePresent()) {
            throw new InvalidQueryException("kay cannot tell how to make a " + type.getSimpleName() + "; give it a"
                    + " constructor without parameters, or only one constructor and compile with -parameters", null);
        }
        all[0].setAccessible(true);
        return all[0];
    }

    private static void refuseExpressions(ValueType.Composite composite, @Nullable Constructor<?> constructor) {
        Class<?> type = composite.type();
        composite.components().forEach(part -> Getters.refuseExpression(type, part.name(), part.field()));
        Stream.ofNullable(type.getRecordComponents())
                .flatMap(Stream::of)
                .forEach(part -> Getters.refuseExpression(type, part.getName(), part.getAccessor()));
        for (int i = 0; constructor != null && i < constructor.getParameterCount(); i++) {
            Parameter parameter = constructor.getParameters()[i];
            Getters.refuseExpression(type, type.isRecord() ? composite.components().get(i).name() : parameter.getName(),
                    parameter);
        }
    }
}
