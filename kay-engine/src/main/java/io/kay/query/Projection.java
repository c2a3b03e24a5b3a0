package io.kay.query;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.IdList;
import io.kay.KeyAddress;
import io.kay.api.Internal;
import io.kay.dispatch.ActorTypeDefinitions;
import io.kay.state.FieldKind;

/**
 * Makes records or interfaces of rows. A component takes the field of its name: {@code id} the id, {@code positionX} the field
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
    /** By the name under which {@link #readAll} adds their results to a row. */
    private final Map<String, Referent<?>> referents = new LinkedHashMap<>();
    /** The results of the references that have led here. */
    private final List<Class<?>> enclosing;

    /** Converts a row, or a value in it. */
    private interface Conversion {
        @Nullable
        Object of(@Nullable Object value);
    }

    private Projection(QuerySchema schema, String name, Type type, List<Class<?>> enclosing) {
        this.enclosing = enclosing;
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
        if (!isComposite(record)) {
            throw new InvalidQueryException("A result cannot be a " + record.getSimpleName()
                    + "; use a record or an interface of getters with some of " + String.join(", ", schema.stored()),
                    null);
        }
        return (Projection<R>) schema.projections.computeIfAbsent(record,
                _ -> new Projection<>(schema, "", record, List.of()));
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
        return new Projection<>(schema, name, type, List.of());
    }

    /**
     * Checks an interface that the caller implements by itself.
     *
     * @param result the interface
     * @throws InvalidQueryException if a getter has Spring's {@code @Value}
     */
    public static void refuseExpressions(Class<?> result) {
        Getters.refuseExpressions(result);
    }

    /** {@return the fields that a query must select} */
    public List<String> fields() {
        return selected;
    }

    /**
     * {@return the projections of some rows, with what they refer to}
     *
     * @param query the one that has found them
     * @param rows with all {@link #fields}
     */
    public CompletableFuture<List<R>> readAll(Query<?> query, List<? extends Row<?>> rows) {
        return readAll(query, rows, query.newSizeCheck());
    }

    CompletableFuture<List<R>> readAll(Query<?> query, List<? extends Row<?>> rows,
            Consumer<List<? extends Row<?>>> sizeCheck) {
        CompletableFuture<List<? extends Row<?>>> whole = null;
        for (Map.Entry<String, Referent<?>> referent : referents.entrySet()) {
            CompletableFuture<List<@Nullable Object>> fetched = referent.getValue().fetch(query, rows, sizeCheck);
            whole = whole == null ? fetched.thenApply(values -> with(rows, referent.getKey(), values))
                    : whole.thenCombine(fetched, (before, values) -> with(before, referent.getKey(), values));
        }
        return whole == null ? CompletableFuture.completedFuture(readEach(rows)) : whole.thenApply(this::readEach);
    }

    private static List<Row<?>> with(List<? extends Row<?>> rows, String field, List<@Nullable Object> values) {
        List<Row<?>> longer = new ArrayList<>();
        for (Row<?> row : rows) {
            Row<?> copy =
                    new Row<>(row.id(), new ArrayList<>(row.fields()), new ArrayList<@Nullable Object>(row.values()));
            copy.fields().add(field);
            copy.values().add(values.get(longer.size()));
            longer.add(copy);
        }
        return longer;
    }

    private List<R> readEach(List<? extends Row<?>> rows) {
        return rows.stream().map(this::read).toList();
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // a record is never null
    R read(Row<?> row) {
        return (R) conversion.of(row);
    }

    private static boolean isComposite(Class<?> type) {
        return (type.isRecord() && type != Id.class && type != KeyAddress.class) || Getters.isResult(type);
    }

    /** Null unless the field has addresses, and the result has records or interfaces in their place. */
    private @Nullable Conversion reference(String name, Type type) {
        boolean many = Iterable.class.isAssignableFrom(raw(type));
        Class<?> result = raw(many ? argument(type, 0) : type);
        Type declared = isComposite(result) ? Referent.declaredType(schema.definition.type(), name) : Object.class;
        Type address = many && raw(declared) != IdList.class ? argument(declared, 0) : declared;
        boolean byKey = raw(address) == KeyAddress.class;
        // A record with parts of the key is read from the address itself.
        if (byKey
                ? result.isRecord() && Stream.of(result.getRecordComponents())
                        .allMatch(part -> hasField(name + "." + part.getName()))
                : raw(address) != Id.class && !(many && raw(address) == IdList.class)) {
            return null;
        }
        Class<?> actor = raw(argument(address, 0));
        if (actor.isInterface() || actor == Object.class || enclosing.contains(result)) {
            throw new InvalidQueryException(schema.type() + "." + name + " cannot be read as " + result.getSimpleName()
                    + (enclosing.contains(result) ? ", which would contain itself"
                            : ", as it may refer to several actor types")
                    + "; declare it as " + raw(address).getSimpleName(), name);
        }
        QuerySchema target = new QuerySchema(ActorTypeDefinitions.of(actor));
        Projection<Object> addresses = of(schema, name, many ? new ListOf(byKey ? address : Id.class) : address);
        String added = "#" + name + referents.size();
        fields.addAll(addresses.fields());
        referents.put(added, new Referent<>(target, byKey, addresses,
                new Projection<>(target, "", result, Stream.concat(enclosing.stream(), Stream.of(result)).toList())));
        return row -> {
            Object value = ((Row<?>) Objects.requireNonNull(row)).get(added);
            return raw(type) == Set.class && value instanceof List<?> list ? new LinkedHashSet<>(list) : value;
        };
    }

    /** The type of a list, as no class has it. */
    private record ListOf(Type element) implements Type {}

    private boolean hasField(String name) {
        return schema.has(name) || schema.paths().stream().anyMatch(path -> path.name().startsWith(name + "."));
    }

    private Conversion getters(String prefix, Class<?> type, @Nullable FieldPath collection) {
        Map<String, Conversion> parts = new LinkedHashMap<>();
        for (Method getter : Getters.of(type)) {
            parts.put(getter.getName(),
                    conversion(prefix + Getters.field(getter), getter.getGenericReturnType(), collection));
        }
        return from -> {
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            parts.forEach((getter, part) -> values.put(getter, part.of(from)));
            return new Getters(type, values).instance();
        };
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
        Conversion reference = collection == null && !name.isEmpty() ? reference(name, type) : null;
        if (reference != null) {
            return reference;
        }
        if (isComposite(raw)) {
            return record(name, raw, collection);
        }
        if (collection != null) {
            FieldPath field = name.equals(collection.name()) ? schema.members(collection) : schema.path(name);
            Conversion value = scalar(field, raw);
            return element -> value.of(field.partOf(element));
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

    private Conversion record(String name, Class<?> type, @Nullable FieldPath collection) {
        String prefix = name.isEmpty() ? "" : name + ".";
        if (schema.paths().stream().noneMatch(path -> path.name().startsWith(prefix))) {
            throw mismatch(schema.path(name), type);
        }
        if (type.isInterface()) {
            return getters(prefix, type, collection);
        }
        List<RecordComponent> components = List.of(type.getRecordComponents());
        Constructor<?> constructor = constructor(type, components);
        // The record that a field stores is only read back. It may have @Value because it also serves as a bean.
        if (raw(Referent.declaredType(schema.definition.type(), name)) != type) {
            for (int i = 0; i < components.size(); i++) {
                Getters.refuseExpression(type, components.get(i).getName(), components.get(i).getAccessor());
                Getters.refuseExpression(type, components.get(i).getName(), constructor.getParameters()[i]);
            }
        }
        List<Conversion> parts = components.stream()
                .map(component -> conversion(prefix + component.getName(), component.getGenericType(), collection))
                .toList();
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

    static Class<?> raw(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> raw(generic.getRawType());
            case ListOf _ -> List.class;
            default -> Object.class;
        };
    }

    private static Type argument(Type type, int index) {
        return type instanceof ListOf list ? list.element
                : type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[index] : Object.class;
    }
}
