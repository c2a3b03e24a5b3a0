package io.kay.query;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.api.Internal;
import io.kay.dispatch.ActorTypeDefinitions;
import io.kay.state.FieldKind;

/**
 * Makes records of rows. A component takes the field of its name: {@code id} the id, {@code positionX} the field
 * {@code position.x}, and {@code linesSize} the size of {@code lines}. Lists become {@code List} or {@code Set}, maps
 * {@code Map}, and an alarm an {@code Instant}, which may be null or {@code Optional}. Immutable.
 *
 * @param <R> what it makes
 */
@Internal
public final class Projection<R> {

    private final QuerySchema schema;
    private final Set<String> fields = new LinkedHashSet<>();
    private final Conversion conversion;
    private final List<String> selected;

    /** Converts a row, or a value in it. */
    private interface Conversion {
        @Nullable
        Object of(@Nullable Object value);
    }

    private Projection(QuerySchema schema, String name, Type type) {
        this.schema = schema;
        this.conversion = conversion(name, type, null);
        this.selected = List.copyOf(fields);
    }

    /**
     * {@return the projection to a record}
     *
     * @param <R> the record
     * @param schema of the actor type
     * @param record its class
     * @throws InvalidQueryException if a component has no field, or a class that does not fit
     */
    @SuppressWarnings("unchecked") // each is stored under its class
    public static <R> Projection<R> of(QuerySchema schema, Class<R> record) {
        return (Projection<R>) schema.projections.computeIfAbsent(record, _ -> new Projection<>(schema, "", record));
    }

    /**
     * {@return the projection to what a component of this name and type would get}
     *
     * @param schema of the actor type
     * @param name of the component
     * @param type of the component
     * @throws InvalidQueryException if it has no field, or a class that does not fit
     */
    public static Projection<Object> of(QuerySchema schema, String name, Type type) {
        return new Projection<>(schema, name, type);
    }

    /** {@return the fields that a query must select} */
    public List<String> fields() {
        return selected;
    }

    /**
     * {@return the projection of a row}
     *
     * @param row with all {@link #fields}
     */
    @SuppressWarnings({"unchecked", "NullAway"}) // a record is never null
    public R read(Row<?> row) {
        return (R) conversion.of(row);
    }

    /** Converts a row; or one of its elements, if there is a collection. */
    private Conversion conversion(String name, Type type, @Nullable FieldPath collection) {
        Class<?> raw = raw(type);
        if (raw == Optional.class) {
            Conversion value = conversion(name, argument(type, 0), collection);
            return from -> Optional.ofNullable(value.of(from));
        }
        if (raw == KeyAddress.class) {
            Class<?> actor = raw(argument(type, 0));
            Conversion key = conversion(name, Objects.requireNonNull(ActorTypeDefinitions.of(actor).key()).type(),
                    collection);
            return from -> new KeyAddress<>(actor, Objects.requireNonNull(key.of(from)));
        }
        if (raw.isRecord() && raw != Id.class) {
            return record(name, raw, collection);
        }
        if (collection != null) {
            FieldPath field = name.equals(collection.name()) ? schema.members(collection) : schema.path(name);
            Conversion value = scalar(field, raw);
            String[] path = field.value().name().split("\\.", -1);
            return element -> value.of(component(element, path));
        }
        FieldPath field = named(name);
        fields.addAll(schema.selected(field.name()));
        Conversion value = field.part() == FieldPath.Part.COLLECTION ? collection(field, type) : scalar(field, raw);
        return row -> value.of(((Row<?>) Objects.requireNonNull(row)).get(field.name()));
    }

    private FieldPath named(String name) {
        if (!schema.has(name)) {
            for (FieldPath path : schema.paths()) {
                String flat = path.part() == FieldPath.Part.SIZE ? path.stored().name() + "Size"
                        : path.name().replace(".", "");
                if (flat.equalsIgnoreCase(name)) {
                    return path;
                }
            }
        }
        return schema.path(name);
    }

    private static @Nullable Object component(@Nullable Object element, String[] path) {
        Object value = element;
        for (String step : path) {
            value = value instanceof Map<?, ?> record ? record.get(step) : value;
        }
        return value;
    }

    private Conversion record(String name, Class<?> type, @Nullable FieldPath collection) {
        String prefix = name.isEmpty() ? "" : name + ".";
        if (schema.paths().stream().noneMatch(path -> path.name().startsWith(prefix))) {
            throw mismatch(schema.path(name), type);
        }
        List<RecordComponent> components = List.of(type.getRecordComponents());
        List<Conversion> parts = components.stream()
                .map(component -> conversion(prefix + component.getName(), component.getGenericType(), collection))
                .toList();
        Constructor<?> constructor = constructor(type, components);
        return from -> {
            @Nullable
            Object[] arguments = new Object[parts.size()];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = parts.get(i).of(from);
            }
            try {
                return constructor.newInstance(arguments);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("The constructor of " + type.getName() + " failed for an instance of "
                        + schema.type() + "; let it accept all stored values", e.getCause());
            }
        };
    }

    private static Constructor<?> constructor(Class<?> type, List<RecordComponent> components) {
        try {
            Constructor<?> canonical = type
                    .getDeclaredConstructor(components.stream().map(RecordComponent::getType).toArray(Class[]::new));
            canonical.setAccessible(true);
            return canonical;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("Each record has a canonical constructor", e);
        }
    }

    private Conversion collection(FieldPath field, Type type) {
        Class<?> raw = raw(type);
        if (field.type() == Map.class && raw.isAssignableFrom(LinkedHashMap.class)) {
            Conversion key = conversion(field.name() + ".key", argument(type, 0), field);
            Conversion value = conversion(field.name() + ".value", argument(type, 1), field);
            return from -> {
                Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
                ((Map<?, ?>) Objects.requireNonNull(from)).forEach((k, v) -> map.put(key.of(k), value.of(v)));
                return map;
            };
        }
        if (field.type() != List.class || !(raw == Set.class || raw.isAssignableFrom(List.class))) {
            throw mismatch(field, raw);
        }
        Conversion element = conversion(field.name(), argument(type, 0), field);
        return from -> {
            List<?> list = ((List<?>) Objects.requireNonNull(from)).stream().map(element::of).toList();
            return raw == Set.class ? new LinkedHashSet<>(list) : list;
        };
    }

    private Conversion scalar(FieldPath field, Class<?> type) {
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        boolean small = Set.of(FieldKind.BYTE, FieldKind.SHORT, FieldKind.INT).contains(field.kind());
        if (boxed.isAssignableFrom(field.type())) {
            return value -> value;
        } else if (boxed == Integer.class && small) {
            return value -> ((Number) Objects.requireNonNull(value)).intValue();
        } else if (boxed == Long.class && small) {
            return value -> ((Number) Objects.requireNonNull(value)).longValue();
        } else if (boxed == Double.class && (small || field.kind() == FieldKind.FLOAT)) {
            return value -> ((Number) Objects.requireNonNull(value)).doubleValue();
        } else if (type.isEnum() && field.kind() == FieldKind.ENUM) {
            Map<Object, Object> constants = Stream.of(type.getEnumConstants())
                    .collect(Collectors.toMap(constant -> ((Enum<?>) constant).name(), constant -> constant));
            if (constants.keySet().containsAll(field.value().constants())) {
                return value -> Objects.requireNonNull(constants.get(value),
                        () -> "Another machine has more constants of " + type.getName() + "; update this one");
            }
        }
        throw mismatch(field, type);
    }

    private InvalidQueryException mismatch(FieldPath field, Class<?> type) {
        return new InvalidQueryException(schema.type() + "." + field.name() + " cannot be read as "
                + type.getSimpleName() + "; declare it as " + (field.kind() == FieldKind.ENUM ? "its enum or as " : "")
                + field.type().getSimpleName(), field.name());
    }

    private static Class<?> raw(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> raw(generic.getRawType());
            default -> Object.class;
        };
    }

    private static Type argument(Type type, int index) {
        return type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[index] : Object.class;
    }
}
