package io.kay.query;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.api.Internal;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/**
 * Makes records, classes or interfaces of rows. A component takes the field of its name: {@code id} the id,
 * {@code positionX} the field {@code position.x}, and {@code linesSize} the size of {@code lines}. Lists become
 * {@code List} or {@code Set}, maps {@code Map}, and an alarm an {@code Instant}. Each may be in an {@code Optional}.
 * Immutable.
 *
 * @param <R> what it makes
 */
@Internal
public final class Projection<R> {

    private final QuerySchema schema;
    private final Set<String> fields = new LinkedHashSet<>();
    private final Set<String> shown = new HashSet<>();

    /** The records that a result takes as they are stored. One that refuses its zeros makes the outermost null. */
    private final Set<String> readBack = new HashSet<>();
    /** The names whose values the conversion reads of a row, each by its index here. */
    private final List<String> inputs = new ArrayList<>();
    private final Conversion conversion;
    private final List<String> selected;
    /** By the name under which {@link #readAll} adds their results to a row. */
    private final Map<String, Referent<?>> referents = new LinkedHashMap<>();
    /** The results of the references that have led here. */
    private final List<Class<?>> enclosing;

    private Projection(QuerySchema schema, String name, ValueType type, List<Class<?>> enclosing) {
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
        return (Projection<R>) schema.projections.computeIfAbsent(record, _ -> {
            if (!canMake(record)) {
                throw new InvalidQueryException("A result cannot be a " + record.getSimpleName() + "; use a record or"
                        + " an interface of getters with some of " + String.join(", ", schema.stored()), null);
            }
            return new Projection<>(schema, "", ValueTypes.of(record), List.of());
        });
    }

    /**
     * {@return whether a class is a record, an interface of getters, or an ordinary class that is no actor type}
     *
     * @param result any class
     */
    public static boolean canMake(Class<?> result) {
        return Composites.isOne(ValueTypes.of(result));
    }

    /**
     * {@return the projection to what a component of this name and type would get}
     *
     * @param schema of the actor type
     * @param name of the component
     * @param type of the component
     * @throws InvalidQueryException if it has no field, or a class that does not fit
     */
    public static Projection<Object> of(QuerySchema schema, String name, ValueType type) {
        return new Projection<>(schema, name, type, List.of());
    }

    /** {@return the fields that a query must select} */
    public List<String> fields() {
        return selected;
    }

    /** {@return those {@link #fields} whose values are in the result} An address that is only followed is not. */
    public Set<String> shown() {
        return Set.copyOf(shown);
    }

    /**
     * {@return the projections of some rows, with what they refer to}
     *
     * @param query the one that has found them
     * @param rows of one query, with all {@link #fields}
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
        List<String> names = new ArrayList<>(rows.isEmpty() ? List.of() : rows.getFirst().fields());
        names.add(field);
        for (Row<?> row : rows) {
            Row<?> copy = new Row<>(row.id(), names, new ArrayList<@Nullable Object>(row.values()));
            copy.values().add(values.get(longer.size()));
            longer.add(copy);
        }
        return longer;
    }

    /** The projections of rows that have the same fields, without what they refer to. */
    @SuppressWarnings("unchecked") // the conversion makes an R
    List<R> readEach(List<? extends Row<?>> rows) {
        @Nullable
        Object[] results = new Object[rows.size()];
        RowInputs row = new RowInputs(rows, inputs);
        for (int i = 0; i < results.length; i++) {
            row.moveTo(i);
            results[i] = conversion.of(row);
        }
        return Collections.unmodifiableList((List<R>) Arrays.asList(results));
    }

    /** Reads the value with a name from {@link RowInputs}. */
    private Conversion input(String name) {
        int index = inputs.size();
        inputs.add(name);
        return row -> ((RowInputs) Objects.requireNonNull(row)).get(index);
    }

    /** Null unless the field has addresses, and the result has records, classes or interfaces in their place. */
    private @Nullable Conversion reference(String name, ValueType type) {
        boolean many = type instanceof ValueType.Sequence;
        ValueType result = elementOf(type);
        ValueType declared = Composites.isOne(result) ? declared(name) : DeclaredTypes.UNKNOWN;
        ValueType address = many ? elementOf(declared) : declared;
        boolean byKey = address.type() == KeyAddress.class;
        // A record with parts of the key is read from the address itself.
        if (byKey ? result instanceof ValueType.Composite record
                && record.components().stream().allMatch(part -> hasField(name + "." + part.name()))
                : address.type() != Id.class) {
            return null;
        }
        Class<?> actor = DeclaredTypes.actorOf(address);
        boolean recurs = enclosing.contains(result.type());
        if (actor.isInterface() || actor == Object.class || recurs) {
            throw new InvalidQueryException(schema.type() + "." + name + " cannot be read as "
                    + result.type().getSimpleName()
                    + (recurs ? ", which would contain itself" : ", as it may refer to several actor types")
                    + "; declare it as " + address.type().getSimpleName(), name);
        }
        QuerySchema target = new QuerySchema(ActorTypeDefinitions.of(actor));
        Projection<Object> addresses = of(schema, name, many ? new ValueType.Sequence(List.class, address) : address);
        String added = "#" + name + referents.size();
        fields.addAll(addresses.fields());
        referents.put(added, new Referent<>(target, byKey, addresses,
                new Projection<>(target, "", result,
                        Stream.concat(enclosing.stream(), Stream.of(result.type())).toList())));
        Conversion fetched = input(added);
        return type instanceof ValueType.Sequence list ? fetched.then(Conversion.toSequence(list,
                each -> list.element() instanceof ValueType.Option option ? option.wrap(each) : each)::of) : fetched;
    }

    private static ValueType elementOf(ValueType type) {
        return type instanceof ValueType.Sequence list ? list.element().present() : type;
    }

    private ValueType declared(String name) {
        return name.isEmpty() ? DeclaredTypes.UNKNOWN : DeclaredTypes.at(schema.definition.type(), name);
    }

    private boolean hasField(String name) {
        return schema.has(name) || !schema.inside(name).isEmpty();
    }

    /** Converts a row; or one of its elements, if there is a collection. */
    private Conversion conversion(String name, ValueType result, @Nullable FieldPath collection) {
        ValueType type = DeclaredTypes.ofResult(result);
        return type instanceof ValueType.Option option
                ? ofPresent(name, DeclaredTypes.ofResult(option.element()), collection).into(option)
                : ofPresent(name, type, collection);
    }

    private Conversion ofPresent(String name, ValueType type, @Nullable FieldPath collection) {
        if (type.type() == KeyAddress.class) {
            Class<?> actor = DeclaredTypes.actorOf(type);
            return conversion(name, DeclaredTypes.keyOf(actor), collection).then(key -> new KeyAddress<>(actor, key));
        }
        Conversion other = collection == null ? reference(name, type) : null;
        other = other == null ? ofParts(name, type, collection) : other;
        if (other != null) {
            return other;
        }
        if (collection != null) {
            FieldPath field = name.equals(collection.name()) ? schema.members(collection) : schema.path(name);
            Conversion value = value(field, type);
            return element -> value.of(field.partOf(element));
        }
        FieldPath field = named(name);
        fields.addAll(schema.selected(field.name()));
        shown.addAll(schema.selected(field.name()));
        Conversion value = field.part() == FieldPath.Part.COLLECTION ? collection(field, type) : value(field, type);
        Conversion input = input(field.name());
        return value.equals(Conversion.SAME) ? input : row -> value.of(input.of(row));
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

    /** Null unless the value is stored as several parts, and the result can be made of these. */
    private @Nullable Conversion ofParts(String name, ValueType type, @Nullable FieldPath collection) {
        List<FieldPath> parts = schema.inside(name);
        boolean isCollection = collection == null && schema.has(name) && !schema.path(name).isSingle();
        if (isCollection || (parts.isEmpty() && schema.whole(name) == null)) {
            return null;
        }
        boolean isElement = collection != null && name.equals(collection.name());
        boolean isPlain = isElement && parts.getFirst().value().name().equals(StateField.PLAIN);
        if (isPlain && (parts.getFirst().value().form() != null || !Composites.isOne(type))) {
            return null;
        }
        ValueType declared = isElement ? elementOf(declared(name)) : declared(name);
        if (declared instanceof ValueType.Converted converted && type.type().isAssignableFrom(declared.type())) {
            return conversion(name, converted.stored(), collection).then(converted.form()::fromStored);
        } else if (!Composites.isOne(type)) {
            return null;
        }
        boolean isStored = declared.type() == type.type();
        boolean isOutermost = isStored && collection == null
                && readBack.stream().noneMatch(outer -> name.startsWith(outer + "."));
        if (isOutermost) {
            readBack.add(name);
        }
        Conversion made = Composites.of(type, isStored, schema.type(),
                (part, wanted) -> conversion(name.isEmpty() ? part : name + "." + part, wanted, collection));
        return isElement ? Conversion.ofPresent(made::of) : unlessAbsent(name, made, isOutermost);
    }

    /** No constructor runs for an absent value, and a record that refuses its zeros is null, as in a handler. */
    private Conversion unlessAbsent(String name, Conversion made, boolean mayRefuseZeros) {
        FieldPath whole = schema.whole(name);
        if (whole != null && whole.isOfElements()) {
            return element -> whole.partOf(element) == null ? null : made.of(element);
        } else if (whole != null) {
            String flag = QuerySchema.presenceOf(name);
            fields.add(flag);
            Conversion presence = input(flag);
            return Conversion.ofPresent(row -> presence.of(row) == null ? null : made.of(row));
        } else if (!mayRefuseZeros) {
            return made;
        }
        UnsetValue unset = new UnsetValue(schema, name);
        return Conversion.ofPresent(row -> {
            try {
                return made.of(row);
            } catch (Composites.ConstructorFailure e) {
                if (unset.isIn(((RowInputs) row).row())) {
                    return null;
                }
                throw e;
            }
        });
    }

    private Conversion collection(FieldPath field, ValueType type) {
        if (field.type() == Map.class && type.type().isAssignableFrom(LinkedHashMap.class)) {
            Conversion map = Conversion.toMap(
                    conversion(field.name() + ".key", DeclaredTypes.inside(type, "key"), field),
                    conversion(field.name() + ".value", DeclaredTypes.inside(type, "value"), field));
            FieldPath keys = schema.keys(field.name());
            return keys.isStoredAsText() ? Conversion.ofPresent(from -> map.of(inOrder(keys, (Map<?, ?>) from))) : map;
        }
        ValueType wanted = type.type() == Object.class ? DeclaredTypes.of(List.class) : type;
        if (field.type() != List.class || !(wanted instanceof ValueType.Sequence list)) {
            throw mismatch(field, type.type());
        }
        return Conversion.toSequence(list, conversion(field.name(), list.element(), field));
    }

    /** A handler sees a map in the order of its keys, which is not that of their texts. */
    private static Map<?, ?> inOrder(FieldPath keys, Map<?, ?> byText) {
        Map<Object, Object> texts = new TreeMap<>();
        for (Object text : byText.keySet()) {
            texts.put(keys.kind() == FieldKind.ENUM ? keys.value().constants().indexOf(text)
                    : keys.parse((String) text), text);
        }
        Map<Object, @Nullable Object> sorted = new LinkedHashMap<>();
        texts.values().forEach(text -> sorted.put(text, byText.get(text)));
        return sorted;
    }

    private Conversion value(FieldPath field, ValueType type) {
        Form form = field.form();
        if (field.isWhole()) {
            throw mismatch(field, type.type());
        } else if (field.value().isPacked() || (form != null && type.type().isAssignableFrom(form.type()))) {
            ValueType declared = form != null && form.isOfJdk() ? ValueTypes.of(form.type()) : declared(field.name());
            return new Unpacking(schema.type(), field.name()).of(declared, type);
        }
        Conversion scalar = scalar(field, type.type());
        return field.mayBeAbsent() ? scalar.into(type.type(), schema.type() + "." + field.name()) : scalar;
    }

    private Conversion scalar(FieldPath field, Class<?> type) {
        Class<?> boxed = Conversion.boxed(type);
        boolean small = Set.<Class<?>>of(Byte.class, Short.class, Integer.class).contains(field.type());
        if (boxed.isAssignableFrom(field.type())) {
            return Conversion.SAME;
        } else if (boxed == Integer.class && small) {
            return Conversion.ofPresent(value -> ((Number) value).intValue());
        } else if (boxed == Long.class && small) {
            return Conversion.ofPresent(value -> ((Number) value).longValue());
        } else if (boxed == Double.class && (small || field.kind() == FieldKind.FLOAT)) {
            return Conversion.ofPresent(value -> ((Number) value).doubleValue());
        } else if (type.isEnum() && field.kind() == FieldKind.ENUM && Stream.of(type.getEnumConstants())
                .map(ValueTexts::of)
                .collect(Collectors.toSet())
                .containsAll(field.value().constants())) {
            return Conversion.toEnum(type);
        }
        throw mismatch(field, type);
    }

    private InvalidQueryException mismatch(FieldPath field, Class<?> type) {
        return new InvalidQueryException(schema.type() + "." + field.name() + " cannot be read as "
                + type.getSimpleName() + "; declare it as " + (field.kind() == FieldKind.ENUM ? "its enum or as " : "")
                + schema.classOf(field).getSimpleName(), field.name());
    }
}
