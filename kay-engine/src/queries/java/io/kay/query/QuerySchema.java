package io.kay.query;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.api.Internal;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.guard.Spelling;
import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.SchemaParser;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.form.ConverterTrial;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueType;
import io.kay.query.Condition.AllOf;
import io.kay.query.Condition.AnyOf;
import io.kay.query.Condition.Comparison;
import io.kay.query.Condition.Not;
import io.kay.query.FieldPath.Part;

/** The names that queries of one actor type may use. Immutable. */
@Internal
public final class QuerySchema {

    /** The id of the instance. A field of the same name hides it. */
    public static final FieldPath ID = scalar(StateField.of("id", FieldKind.ID, StateLayout.ID_OFFSET));

    /** A name of the id that no field can hide. */
    public static final String INSTANCE_ID = "#id";

    static final String PRESENCE = ".#present";
    private static final int MAX_DEPTH = 100;
    private static final int MAX_SHOWN = 64;
    private static final Set<Operator> OF_TEXTS =
            Set.of(Operator.CONTAINS, Operator.EMPTY, Operator.LIKE, Operator.LIKE_IGNORING_CASE);

    private static final Set<Operator> OF_RANGES =
            Set.of(Operator.LESS, Operator.AT_MOST, Operator.GREATER, Operator.AT_LEAST, Operator.BETWEEN);

    final ActorTypeDefinition<?> definition;
    private final String type;
    private final Map<String, FieldPath> paths = new LinkedHashMap<>();
    private final List<String> stored;

    /** Nullable records and classes, and bytes in elements. A query cannot read these by themselves. */
    private final Map<String, FieldPath> unlisted = new LinkedHashMap<>();
    private final Map<String, ValueType> declaredWholes = new ConcurrentHashMap<>();
    /** The stored fields inside each record, also inside a nested one. */
    private final Map<String, List<String>> components = new HashMap<>();
    /** Reflection takes longer than a lookup, so {@link Projection} keeps its work here. */
    final Map<Class<?>, Object> projections = new ConcurrentHashMap<>();

    /**
     * The names of a type.
     *
     * @param definition its generated definition
     */
    public QuerySchema(ActorTypeDefinition<?> definition) {
        this.definition = definition;
        type = definition.name();
        KeyDefinition key = definition.key();
        if (key == null || !key.name().equals(ID.name())) {
            add(ID);
        }
        List<String> names = new ArrayList<>();
        for (StateField field : definition.layout().fields()) {
            if (!field.isHidden()) {
                names.add(field.name());
                describe(field);
            } else if (field.isFlag() && !names.contains(field.subject())) {
                StateField flag = flag(field.name(), field.offset());
                unlisted.put(field.subject(), new FieldPath(field.subject(), Part.OPAQUE, flag, flag));
            }
        }
        stored = List.copyOf(names);
        for (String name : stored) {
            for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
                components.computeIfAbsent(name.substring(0, dot), _ -> new ArrayList<>()).add(name);
            }
        }
    }

    private static FieldPath scalar(StateField field) {
        return new FieldPath(field.name(), Part.SCALAR, field, field);
    }

    /** A flag as a value, which is true or absent. */
    private static StateField flag(String name, int offset) {
        return new StateField(name, FieldKind.BOOLEAN, offset, 1, List.of(), 0, List.of(), List.of(), 0, null, offset,
                null);
    }

    private void describe(StateField field) {
        switch (field.kind()) {
            case BYTES, ANSWER, EXTERNAL -> add(new FieldPath(field.name(), Part.OPAQUE, field, field));
            case INT_LIST -> collection(field, null, List.of(plain(FieldKind.INT)));
            case LONG_LIST -> collection(field, null, List.of(plain(FieldKind.LONG)));
            case DOUBLE_LIST -> collection(field, null, List.of(plain(FieldKind.DOUBLE)));
            case ID_LIST -> collection(field, null, List.of(plain(FieldKind.ID)));
            case RECORD_LIST, TEXT_LIST -> collection(field, null, field.element());
            case LONG_MAP, LONG_TEXT_MAP -> collection(field, FieldKind.LONG, field.element());
            case ID_MAP, ID_TEXT_MAP -> collection(field, FieldKind.ID, field.element());
            case TEXT_MAP -> collection(field, FieldKind.STRING, field.element());
            default -> add(scalar(field));
        }
    }

    private static StateField plain(FieldKind kind) {
        return StateField.of(StateField.PLAIN, kind, 0);
    }

    private void collection(StateField field, @Nullable FieldKind key, List<StateField> values) {
        String name = field.name();
        add(new FieldPath(name, Part.COLLECTION, field, field));
        add(new FieldPath(FieldPath.sizeOf(name), Part.SIZE, field, plain(FieldKind.INT)));
        if (key != null) {
            add(new FieldPath(name + ".key", Part.KEYS, field,
                    field.form() instanceof FieldForms.Keys keys ? keyOf(SchemaParser.parse(keys.schema()))
                            : plain(key)));
        }
        for (StateField value : values) {
            String inside = value.isFlag() ? value.subject() : value.name();
            String path = name
                    + (inside.equals(StateField.PLAIN) ? ".value" : (key == null ? "." : ".value.") + inside);
            if (value.isFlag() && find(path) == null) {
                unlisted.put(path, new FieldPath(path, Part.VALUES, field, flag(value.name(), value.offset())));
            } else if (!value.isHidden() && value.kind() != FieldKind.ANSWER) {
                add(new FieldPath(path, Part.VALUES, field, value));
            }
        }
    }

    /** Describes the keys that a map stores as texts by the values that these stand for. */
    private static StateField keyOf(Schema keys) {
        return switch (keys) {
            case Schema.Fixed fixed -> plain(fixed.kind());
            case Schema.Decimal _ -> plain(FieldKind.DECIMAL);
            case Schema.Enumeration names -> StateField.enumeration(StateField.PLAIN, 0, names.constants());
            case Schema.Named form -> keyOf(form.stored()).as(FieldForms.named(form.name()));
            case Schema.Composite pair -> keyOf(pair.components().getFirst().schema());
            default -> plain(FieldKind.STRING);
        };
    }

    private void add(FieldPath path) {
        (path.isOfElements() && path.kind() == FieldKind.BYTES ? unlisted : paths).put(path.name(),
                new FieldPath(path.name(), path.part(), path.stored(), path.value(), null, formOf(path)));
    }

    private @Nullable Form formOf(FieldPath path) {
        if (!(path.value().form() instanceof FieldForms.Converted named)) {
            return null;
        }
        return named.ofJdk().isPresent() ? named.ofJdk().get()
                : DeclaredTypes.at(definition.type(), path.name()) instanceof ValueType.Converted own
                        ? own.form()
                        : null;
    }

    private @Nullable FieldPath find(String name) {
        FieldPath listed = paths.get(name);
        return listed == null ? unlisted.get(name) : listed;
    }

    /** {@return the names besides the {@link #paths} that {@code is null} may take} */
    public List<String> unlisted() {
        return List.copyOf(unlisted.keySet());
    }

    /**
     * {@return the {@linkplain #presenceOf presence} of each nullable record or class around some fields} An inner
     * one comes before those around it.
     *
     * @param fields names of stored fields
     */
    public List<String> presencesAround(Collection<String> fields) {
        return unlisted.keySet()
                .stream()
                .filter(name -> fields.stream().anyMatch(field -> field.startsWith(name + ".")))
                .map(QuerySchema::presenceOf)
                .toList();
    }

    /** Null unless the name is that of a nullable record or class. */
    @Nullable
    FieldPath whole(String name) {
        FieldPath path = unlisted.get(name);
        return path != null && path.isWhole() ? path : null;
    }

    /** The paths below a name; all for the empty one. */
    List<FieldPath> inside(String name) {
        return Stream.concat(paths.values().stream(), unlisted.values().stream())
                .filter(path -> name.isEmpty() || path.name().startsWith(name + "."))
                .toList();
    }

    /** What a comparison tells about. A flag tells about all fields of its value, which may be hidden. */
    Stream<FieldPath> revealedBy(String name) {
        FieldPath path = path(name);
        return path.stored().isFlag() ? selected(path.stored().subject()).stream().map(this::path) : Stream.of(path);
    }

    /**
     * {@return the name of a value that is true where a field is present, and absent elsewhere}
     *
     * @param field a field or a record that may be absent
     */
    public static String presenceOf(String field) {
        return field + PRESENCE;
    }

    /**
     * {@return the declared class of a converted value or a record; else the class in a result}
     *
     * @param field a path of this type
     */
    public Class<?> classOf(FieldPath field) {
        Form form = field.form();
        return form != null ? form.type() : field.isWhole() ? declared(field).type() : field.type();
    }

    private ValueType declared(FieldPath whole) {
        return declaredWholes.computeIfAbsent(whole.name(), name -> DeclaredTypes.at(definition.type(), name));
    }

    /**
     * {@return whether a field refers to other instances} It is an {@code Id}, a {@code KeyAddress}, or a collection of
     * these.
     *
     * @param field its name in queries
     */
    public boolean isReference(String field) {
        ValueType declared = DeclaredTypes.at(definition.type(), field);
        Class<?> single = (declared instanceof ValueType.Sequence many ? many.element().present() : declared).type();
        return single == Id.class || single == KeyAddress.class;
    }

    /** {@return the name of the actor type} */
    public String type() {
        return type;
    }

    /** {@return all that a query may name} */
    public List<FieldPath> paths() {
        return List.copyOf(paths.values());
    }

    /** {@return the names of the stored fields, with records taken apart} */
    public List<String> stored() {
        return stored;
    }

    /**
     * {@return whether a name leads to something}
     *
     * @param name any text
     */
    public boolean has(String name) {
        return paths.containsKey(name);
    }

    /**
     * {@return what a name leads to}
     *
     * @param name any text
     * @throws InvalidQueryException if it leads to nothing
     */
    public FieldPath path(String name) {
        int open = name.indexOf('[');
        int close = name.lastIndexOf(']');
        if (open > 0 && close > open) {
            FieldPath keys = keys(name.substring(0, open));
            FieldPath values = values(keys.stored(), name.substring(close + 1));
            return new FieldPath(name, Part.VALUES, values.stored(), values.value(),
                    Literals.convertForEquality(keys, Literals.unquoted(name.substring(open + 1, close))),
                    values.form());
        }
        FieldPath path =
                name.equals(INSTANCE_ID) ? new FieldPath(name, Part.SCALAR, ID.stored(), ID.value()) : find(name);
        if (path == null) {
            FieldPath subject = name.endsWith(PRESENCE) ? find(name.substring(0, name.lastIndexOf('.'))) : null;
            if (subject != null && subject.stored().mayBeAbsent()) {
                return scalar(flag(name, subject.stored().presentAt()));
            }
            String shown = name.substring(0, Math.min(name.length(), MAX_SHOWN)).replaceAll("\\p{Cntrl}", "?");
            throw new InvalidQueryException(type + " has no field '" + shown + "'" + Spelling.hint(name, paths.keySet())
                    + "; use one of " + String.join(", ", paths.keySet()), shown, 0,
                    Spelling.nearest(name, paths.keySet()));
        }
        return path;
    }

    /**
     * {@return the keys of a map}
     *
     * @param map any text
     * @throws InvalidQueryException if it is not the name of a map
     */
    public FieldPath keys(String map) {
        FieldPath whole = path(map);
        FieldPath keys = paths.get(map + ".key");
        if (keys == null || keys.part() != Part.KEYS) {
            String parts = names(path -> path.stored().equals(whole.stored()) && path.part() != Part.COLLECTION);
            throw new InvalidQueryException(map + " is not a map, so it has no entries; compare " + parts, map);
        }
        return keys;
    }

    /**
     * {@return the values of a map, or one component of each}
     *
     * @param map the field
     * @param component empty, or such as {@code .count}
     * @throws InvalidQueryException if the values have no such component
     */
    public FieldPath values(StateField map, String component) {
        String all = map.name() + ".value";
        FieldPath values = find(all + component);
        if (values == null) {
            String known = names(path -> path.part() == Part.VALUES && path.stored().equals(map));
            throw new InvalidQueryException("Of an entry of " + map.name() + ", compare "
                    + known.replace(all, map.name() + "[…]"), map.name());
        }
        return values;
    }

    /**
     * {@return a field that can order, group and be summarised}
     *
     * @param name any text
     * @throws InvalidQueryException if it is not such a field
     */
    public FieldPath single(String name) {
        FieldPath path = path(name);
        if (!path.isSingle()) {
            throw new InvalidQueryException(name + " is not one comparable value, so it cannot order, group or be"
                    + " summed; use one of " + names(FieldPath::isSingle), name);
        }
        return path;
    }

    /**
    * {@return a field that can group: one value, or the elements of a list or map}
    *
    * @param name any text
    * @throws InvalidQueryException if it is not such a field
    */
    public FieldPath grouping(String name) {
        FieldPath path = path(name);
        return path.isOfElements() && has(name) ? path : single(name);
    }

    /**
     * {@return the elements of a list, or the keys of a map}
     *
     * @param collection the list or map
     * @throws InvalidQueryException for a list of records
     */
    public FieldPath members(FieldPath collection) {
        Predicate<FieldPath> inside = path -> path.isOfElements() && path.stored().equals(collection.stored());
        return Stream.concat(paths.values().stream(), unlisted.values().stream())
                .filter(inside.and(path -> path.value().name().equals(StateField.PLAIN)))
                .findFirst()
                .orElseThrow(() -> new InvalidQueryException(
                        collection.name() + " holds records; compare one of " + names(inside), collection.name()));
    }

    /** The name of a record stands for its components. */
    List<String> selected(String name) {
        List<String> inside = components.get(name);
        if (inside == null && path(name).isOfElements()) {
            throw new InvalidQueryException(name + " cannot be selected; select " + path(name).stored().name(), name);
        }
        return inside == null ? List.of(name) : List.copyOf(inside);
    }

    private String names(Predicate<FieldPath> which) {
        return paths.values().stream().filter(which).map(FieldPath::name).collect(Collectors.joining(", "));
    }

    /**
     * {@return an equivalent condition with converted values, and without {@code CONTAINS} and {@code EMPTY}}
     *
     * @param <A> the actor type
     * @param condition as a user made it
     * @throws InvalidQueryException if a field, an operator or a value is wrong
     */
    public <A> Condition<A> checked(Condition<A> condition) {
        return checked(condition, 0);
    }

    private <A> Condition<A> checked(Condition<A> condition, int depth) {
        if (depth > MAX_DEPTH) {
            throw new InvalidQueryException("The condition has more than " + MAX_DEPTH + " levels; nest it less", null);
        }
        return switch (condition) {
            case AllOf<A> all -> new AllOf<>(checked(all.parts(), depth + 1));
            case AnyOf<A> any -> new AnyOf<>(checked(any.parts(), depth + 1));
            case Not<A> not -> checked(not.part(), depth + 1).not();
            case Comparison<A>(String field, Operator operator, List<Object> values) ->
                comparison(path(field), operator, values);
        };
    }

    private <A> List<Condition<A>> checked(List<Condition<A>> parts, int depth) {
        List<Condition<A>> checked = new ArrayList<>(parts.size());
        for (Condition<A> part : parts) {
            checked.add(checked(part, depth));
        }
        return List.copyOf(checked);
    }

    private <A> Condition<A> comparison(FieldPath field, Operator operator, List<Object> values) {
        String name = field.name();
        int needed = switch (operator) {
            case EMPTY, NULL -> 0;
            case BETWEEN -> 2;
            case IN -> values.size();
            default -> 1;
        };
        if (values.size() != needed) {
            throw new InvalidQueryException(
                    name + " is compared with " + values.size() + " values; " + operator + " takes " + needed, name);
        }
        if (operator == Operator.NULL && field.mayBeAbsent()) {
            return Condition.of(name, operator);
        }
        if (field.isWhole()) {
            return ofWhole(field, operator, values);
        }
        if (field.value().isPacked()) {
            throw new InvalidQueryException(name + " is stored in one piece, as arrays and collections inside values"
                    + " are, so it cannot be compared; keep it in a List, Set or Map of the actor itself", name);
        }
        if (field.part() == Part.OPAQUE || field.kind() == FieldKind.BYTES) {
            throw new InvalidQueryException(name + " is of kind " + field.kind() + ", which cannot be compared; use one"
                    + " of " + names(path -> path.part() != Part.OPAQUE), name);
        }
        if (field.part() == Part.COLLECTION) {
            return switch (operator) {
                case CONTAINS -> comparison(members(field), Operator.IN, values);
                case EMPTY -> Condition.of(FieldPath.sizeOf(name), Operator.IN, BigDecimal.ZERO);
                default -> throw new InvalidQueryException(name + " is a list or map; use contains or is empty, or"
                        + " compare " + names(path -> path.stored().equals(field.stored()) && !path.equals(field)),
                        name);
            };
        }
        if (!field.isText() && OF_TEXTS.contains(operator)) {
            throw new InvalidQueryException(
                    name + " is of kind " + field.kind() + ", not a text; use =, !=, <, <=, >, >=, between or in",
                    name);
        }
        if (OF_RANGES.contains(operator)) {
            field.requireOrder();
        }
        List<Object> converted = new ArrayList<>(values.size());
        boolean hasDay = false;
        for (Object value : values) {
            converted.add(
                    operator == Operator.IN ? Literals.convertForEquality(field, value)
                            : Literals.convert(field, value));
            hasDay |= Literals.isDay(field, value);
        }
        if (hasDay) {
            return byDays(field, operator, converted,
                    values.stream().map(value -> Literals.lastInstant(field, value)).toList());
        }
        return switch (operator) {
            case LIKE, LIKE_IGNORING_CASE ->
                Condition.of(name, operator, Literals.pattern(field, converted.getFirst()));
            case CONTAINS ->
                Condition.of(name, Operator.LIKE, "%" + Operator.escape((String) converted.getFirst()) + "%");
            case EMPTY -> Condition.of(name, field.form() == null ? Operator.IN : Operator.LIKE, "");
            default -> new Comparison<>(name, operator, converted);
        };
    }

    /**
     * {@return why it is probably a mistake to ask whether a field is null; empty if it can be}
     *
     * @param field a field of this schema
     */
    public static Optional<String> whyNeverNull(FieldPath field) {
        return field.mayBeAbsent() || field.kind() == FieldKind.ALARM || field.kind() == FieldKind.ID ? Optional.empty()
                : Optional.of(Literals.neverNull(field));
    }

    /** A day stands for all its instants, from the first to the last. */
    private static <A> Condition<A> byDays(FieldPath field, Operator operator, List<Object> firsts,
            List<Object> lasts) {
        return switch (operator) {
            case IN -> new AnyOf<>(IntStream.range(0, firsts.size())
                    .mapToObj(i -> Condition.<A>of(field.name(), Operator.BETWEEN, firsts.get(i), lasts.get(i)))
                    .toList());
            case BETWEEN -> Condition.of(field.name(), operator, firsts.getFirst(), lasts.getLast());
            case AT_MOST, GREATER -> new Comparison<>(field.name(), operator, lasts);
            default -> new Comparison<>(field.name(), operator, firsts);
        };
    }

    /** In a list, each part would look for an element of its own, so only a value of the row can be compared whole. */
    private <A> Condition<A> ofWhole(FieldPath field, Operator operator, List<Object> values) {
        if (operator != Operator.IN || field.isOfElements() || !values.stream().allMatch(classOf(field)::isInstance)) {
            throw new InvalidQueryException(field.name() + " has several parts; use is null, or compare "
                    + names(path -> field.isOfElements() ? path.isOfElements() && path.stored().equals(field.stored())
                            : path.name().startsWith(field.name() + ".")),
                    field.name());
        }
        return new AnyOf<>(values.stream().map(value -> this.<A>equal(field.name(), declared(field), value)).toList());
    }

    /** As in JPA, a value is equal to another one if each of its parts is. */
    private <A> Condition<A> equal(String name, ValueType type, @Nullable Object given) {
        Object value = type instanceof ValueType.Option option ? option.unwrap(given) : given;
        if (value == null) {
            return comparison(path(name), Operator.NULL, List.of());
        } else if (whole(name) == null && !components.containsKey(name)) {
            return comparison(path(name), Operator.IN, List.of(value));
        }
        Condition<A> present =
                whole(name) == null ? Condition.always() : Condition.of(presenceOf(name), Operator.IN, true);
        return switch (type.present()) {
            case ValueType.Converted converted -> equal(name, converted.stored(),
                    ConverterTrial.toCompare(converted.form(), value, "a condition on " + name));
            case ValueType.Composite record -> record.components()
                    .stream()
                    .map(part -> this.<A>equal(name + "." + part.name(), part.type(), record.get(value, part)))
                    .reduce(present, Condition::and);
            default -> equal(name, DeclaredTypes.keyOf(((KeyAddress<?>) value).type()), ((KeyAddress<?>) value).key());
        };
    }
}
