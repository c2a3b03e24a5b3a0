package io.kay.internal.storage.migration;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.IdMap;
import io.kay.KeyAddress;
import io.kay.LongMap;
import io.kay.RecordList;
import io.kay.SnapshotException;
import io.kay.TextMap;
import io.kay.internal.dispatch.plain.ClassScan;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.FormerConstants;
import io.kay.internal.row.form.KeyedBy;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.migration.Migration;
import io.kay.upgrade.Backfill;

/**
 * Finds what an actor type, a message or an answer says about values that are not stored: its {@link Backfill}s and
 * initializers. It uses reflection, but only for what has changed, and for the {@link StoredBackfills}.
 * Paths look like {@code lines.[].price}, and values are {@link ValueTrees}. One thread.
 */
public final class Backfills {

    /** In a path, leads from a list, array or map to what it holds. */
    static final String ELEMENT = "[]";
    /** In a path, leads from a map to its keys. */
    static final String KEY = "key";

    private static final Set<Class<?>> VIEWS = Set.of(RecordList.class, LongMap.class, IdMap.class, TextMap.class);
    private static final Place UNKNOWN = new Place(new ValueType.Unsupported(Object.class, Object.class), null);

    private final Class<?> declared;
    private final Class<?> owner;
    /** Null unless the owner stands for a plain class, whose initializers count as backfills. */
    private final @Nullable ClassScan plain;
    private final boolean ofAnswer;
    /** The fields whose collections do not get the elements of their initializers. */
    private final Set<String> refilled;
    private final Map<String, Place> places = new HashMap<>();

    /** What is declared at a path: the type, and the text of the annotation. */
    private record Place(ValueType type, @Nullable String text) {

        ValueType stored() {
            return type.present() instanceof ValueType.Converted converted ? converted.stored() : type.present();
        }

        List<ValueType.Component> components() {
            return stored() instanceof ValueType.Composite whole ? whole.components() : List.of();
        }
    }

    private Backfills(Class<?> owner, boolean ofAnswer, Set<String> refilled) {
        this.refilled = refilled;
        this.declared = owner;
        this.owner = ActorClasses.withAccessors(owner);
        this.plain = this.owner == owner ? null : ClassScan.of(owner);
        this.ofAnswer = ofAnswer;
    }

    /** The backfills of an actor type or a message class. */
    public static Backfills of(Class<?> type) {
        return new Backfills(type, false, Set.of());
    }

    /** The backfills of the answers to a question. */
    public static Backfills ofAnswer(Class<?> question) {
        return new Backfills(question, true, Set.of());
    }

    /** The backfills inside a value that belongs to no message. */
    static Backfills ofValue(ValueType type) {
        Backfills backfills = ofAnswer(Object.class);
        backfills.places.put("", new Place(type, null));
        return backfills;
    }

    /** The same for a conversion that may leave some stored fields to a migration, which fills their collections. */
    Backfills refilling(Set<String> fields) {
        return new Backfills(declared, ofAnswer, fields);
    }

    /** The path of a part. A plain element has that of the element. */
    static String path(String whole, String part) {
        return part.equals(StateField.PLAIN) ? whole : whole.isEmpty() ? part : whole + "." + part;
    }

    /**
     * The value with which something new starts; null if that is what a new row has.
     *
     * @throws SnapshotException if an annotation does not fit its type
     */
    @Nullable
    Object initial(String path) {
        Place place = at(path);
        if (place.text != null) {
            return parsed(place.type.present(), place.text);
        }
        Object tree = ofInitializer(path);
        boolean mayBeAbsent = place.type instanceof ValueType.Option;
        if (tree == null && mayBeAbsent) {
            return null;
        }
        if (place.stored() instanceof ValueType.Composite) {
            Map<String, @Nullable Object> parts = new HashMap<>();
            place.components().forEach(part -> parts.put(part.name(), initial(path(path, part.name()))));
            return mayBeAbsent || parts.values().stream().anyMatch(Objects::nonNull) ? parts : null;
        }
        return tree == null || (!mayBeAbsent && isZero(place.type.type(), tree)) ? null : tree;
    }

    /** Whether an annotation or an initializer states the whole value at a path, even if that is zero or empty. */
    boolean isGiven(String path) {
        return at(path).text != null || ofInitializer(path) != null;
    }

    private static boolean isZero(Class<?> type, Object tree) {
        boolean isText = Set.of(String.class, char.class, Character.class, KeyAddress.class).contains(type);
        return (isText ? List.of("") : List.of("0", "0.0", "false", List.of(), ValueTrees.ZERO)).contains(tree);
    }

    /** What a report says that something new starts as. */
    String showInitial(String path, boolean mayBeAbsent) {
        Place place = at(path);
        return place.text != null ? place.text : switch (initial(path)) {
            case null -> mayBeAbsent ? "absent" : "zero or empty";
            case String text when !(place.type.present() instanceof ValueType.Converted) -> text;
            default -> ofInitializer(path) == null ? "its components say" : "its initializer says";
        };
    }

    /**
     * The value that takes the place of an absent one; null if there is none. An initializer does not count, as it was
     * there when the value was made absent. A record needs the annotation on each component.
     */
    @Nullable
    Object replacement(String path) {
        Place place = at(path);
        if (place.text != null) {
            return parsed(place.type.present(), place.text);
        } else if (place.type instanceof ValueType.Option) {
            return null;
        }
        Map<String, @Nullable Object> parts = new HashMap<>();
        place.components().forEach(part -> parts.put(part.name(), replacement(path(path, part.name()))));
        return parts.isEmpty() || parts.containsValue(null) ? null : parts;
    }

    /** The refusal of an absent value that has no {@link #replacement}. */
    SnapshotException stillAbsent(String path) {
        ValueType type = at(path).stored();
        boolean named = !path.isEmpty() && !path.endsWith(ELEMENT);
        return new SnapshotException((path.isEmpty() ? "the value" : FieldChanges.subject(path))
                + " is absent, but is no longer @Nullable or an Optional. Keep it so"
                + (type instanceof ValueType.Composite ? ", give each of its components a @Backfill"
                        : named && type instanceof ValueType.Simple ? ", give it a @Backfill" : "")
                + ", or replace the absent values before the upgrade");
    }

    /** By former name, the constants of the enum at a path. The keys of a map {@code x} have the path {@code x.key}. */
    Map<String, String> formerConstants(String path) {
        return FormerConstants.of(at(path).stored().type());
    }

    /** The declared type at a path. */
    ValueType type(String path) {
        return at(path).type;
    }

    /** The type of a current field as users declare it, with what only its class tells. */
    String showType(StateField field, String path) {
        return field.kind() == FieldKind.ENUM ? JavaTypes.of(FieldSchemas.of(field), type(path))
                : sets().contains(path) ? JavaTypes.of(field).replaceFirst("List", "Set") : JavaTypes.of(field);
    }

    /** The fields that a plain class declares as {@code Set}. A layout does not tell them from lists. */
    Set<String> sets() {
        return plain == null ? Set.of()
                : lineage().flatMap(type -> Stream.of(type.getDeclaredFields()))
                        .filter(field -> field.getType() == Set.class && !Modifier.isStatic(field.getModifiers()))
                        .map(Field::getName)
                        .collect(Collectors.toSet());
    }

    /** The number that a new {@link Migration} would have; 0 unless the owner is a plain class. */
    int nextMigration() {
        return plain == null ? 0
                : 1 + lineage().flatMap(type -> Stream.of(type.getDeclaredMethods()))
                        .flatMap(method -> Stream.ofNullable(method.getAnnotation(Migration.class)))
                        .mapToInt(Migration::value)
                        .max()
                        .orElse(0);
    }

    private Stream<Class<?>> lineage() {
        return Stream.<Class<?>>iterate(declared, Objects::nonNull, Class::getSuperclass);
    }

    /** The converter at a path, if it is to read values that it has not written. */
    @Nullable
    Form newConverter(String path, Schema from, Schema to) {
        return Conversions.gainsConverter(from, to) && at(path).type.present() instanceof ValueType.Converted converted
                ? converted.form()
                : null;
    }

    /**
     * Whether the constructor of a record rejects what an upgrade would make of one that was never set.
     *
     * @param given by path, the parts that would be other than present and zero
     */
    boolean rejectsUnset(String path, Map<String, @Nullable Object> given) {
        Place place = at(path);
        return !place.components().isEmpty() && !ValueTrees.isAccepted(place.type, unset(path, given));
    }

    private @Nullable Object unset(String path, Map<String, @Nullable Object> given) {
        if (given.containsKey(path)) {
            return given.get(path);
        }
        Map<String, @Nullable Object> parts = new HashMap<>();
        at(path).components().forEach(part -> parts.put(part.name(), unset(path(path, part.name()), given)));
        return parts;
    }

    /** A class of the JDK has a text of its own. A class with the user's converter has that of its stored value. */
    private static Object parsed(ValueType type, String text) {
        if (!(type instanceof ValueType.Converted converted)) {
            return text;
        }
        Object tree = !converted.form().isOfJdk() ? text
                : UserCode.call(() -> ValueTrees.of(type, ValueTexts.parse(type.type(), text))).value();
        if (tree == null || !ValueTrees.isAccepted(type, tree)) {
            throw new SnapshotException(BackfillValue.misfit(text, type.type().getSimpleName()));
        }
        return tree;
    }

    /** What the outermost initializer on the way gives a value. */
    private @Nullable Object ofInitializer(String path) {
        if (path.isEmpty()) {
            return null;
        }
        String parent = parent(path);
        if (parent.isEmpty() && plain != null) {
            Object value = plain.initial(path);
            boolean hasElements = value instanceof Collection || value instanceof Map;
            return hasElements && refilled.contains(path) ? null
                    : ValueTrees.of(hasElements ? ofField(path) : at(path).type, value);
        }
        Object whole = ofInitializer(parent);
        if (whole != null || !(at(parent).stored() instanceof ValueType.Composite type) || type.type().isRecord()) {
            return ValueTrees.part(whole, name(path));
        }
        // What differs from object to object, such as a random id, must not be given to all of them.
        Object once = ValueTrees.part(ofNewObject(type), name(path));
        return Objects.equals(once, ValueTrees.part(ofNewObject(type), name(path))) ? once : null;
    }

    /** The type of a field of a plain class. That of its accessor is a view if the field is a collection. */
    ValueType ofField(String name) {
        return ValueTypes.ofField(FormerFields.successor(declared, name).orElseThrow(), declared);
    }

    /** Null if the class has no constructor without parameters. */
    private static @Nullable Object ofNewObject(ValueType.Composite type) {
        return UserCode.call(() -> {
            Constructor<?> constructor = type.type().getDeclaredConstructor();
            constructor.setAccessible(true);
            return ValueTrees.of(type, constructor.newInstance());
        }).value();
    }

    /** The paths of all that have an initial value or contain one, as users write them: {@code lines.price}. */
    SortedSet<String> paths() {
        SortedSet<String> paths = new TreeSet<>();
        if (hasAccessors()) {
            getters(owner).filter(getter -> Modifier.isAbstract(getter.getModifiers()))
                    .forEach(getter -> collect(getter.getName(), new HashSet<>(), paths));
        } else {
            collect("", new HashSet<>(), paths);
        }
        return paths;
    }

    /** {@code enclosing} ends the descent into a record that contains itself. */
    private void collect(String path, Set<ValueType> enclosing, Set<String> paths) {
        Place place = at(path);
        int found = paths.size();
        if (place.stored() instanceof ValueType.Sequence || place.stored() instanceof ValueType.Mapping) {
            collect(path(path, ELEMENT), enclosing, paths);
        } else if (enclosing.add(place.stored())) {
            place.components().forEach(part -> collect(path(path, part.name()), enclosing, paths));
            enclosing.remove(place.stored());
        }
        if (!path.isEmpty() && !path.endsWith(ELEMENT)
                && (paths.size() > found || place.text != null || UserCode.call(() -> initial(path)).value() != null)) {
            paths.add(FieldChanges.shown(path));
        }
    }

    boolean areOfAnswer() {
        return ofAnswer;
    }

    private boolean hasAccessors() {
        return !ofAnswer && !owner.isRecord();
    }

    private Place at(String path) {
        Place place = places.get(path);
        if (place == null) {
            place = find(path);
            places.put(path, place);
        }
        return place;
    }

    private Place find(String path) {
        if (hasAccessors() && parent(path).isEmpty()) {
            return ofAccessor(path);
        } else if (path.isEmpty()) {
            return new Place(ofAnswer ? ValueTypes.ofAnswer(owner) : ValueTypes.of(owner), null);
        }
        return switch (at(parent(path)).stored()) {
            case ValueType.Sequence sequence when path.endsWith(ELEMENT) -> new Place(sequence.element(), null);
            case ValueType.Mapping mapping when path.endsWith(ELEMENT) -> new Place(mapping.value(), null);
            case ValueType.Mapping mapping when name(path).equals(KEY) -> new Place(mapping.key(), null);
            case ValueType.Composite whole -> whole.components()
                    .stream()
                    .filter(part -> part.name().equals(name(path)))
                    .map(part -> new Place(part.type(), text(declarations(whole.type(), part))))
                    .findFirst()
                    .orElse(UNKNOWN);
            default -> UNKNOWN;
        };
    }

    private Place ofAccessor(String name) {
        List<Method> getters = getters(owner).filter(getter -> getter.getName().equals(name)).toList();
        if (getters.isEmpty()) {
            return UNKNOWN;
        }
        KeyedBy keys = getters.getFirst().getAnnotation(KeyedBy.class);
        if (keys != null) {
            return new Place(new ValueType.Mapping(Map.class, ValueTypes.of(keys.value()),
                    ValueTypes.ofElements(getters.getFirst(), owner)), null);
        }
        ValueType type = ValueTypes.ofResult(getters.getFirst(), owner);
        return new Place(VIEWS.contains(type.type())
                ? new ValueType.Sequence(List.class, ValueTypes.ofElements(getters.getFirst(), owner))
                : type, text(getters.stream()));
    }

    /** An accessor that is written out does not inherit the annotations of its component. */
    private static Stream<AnnotatedElement> declarations(Class<?> whole, ValueType.Component part) {
        return !whole.isRecord() ? Stream.of(part.field())
                : Stream.concat(
                        Stream.of(whole.getRecordComponents())
                                .filter(component -> component.getName().equals(part.name()))
                                .flatMap(component -> Stream.<AnnotatedElement>of(component.getAccessor(), component)),
                        getters(whole).filter(getter -> getter.getName().equals(part.name())));
    }

    private static @Nullable String text(Stream<? extends AnnotatedElement> declarations) {
        return declarations.flatMap(each -> Stream.ofNullable(each.getAnnotation(Backfill.class)))
                .map(Backfill::value)
                .findFirst()
                .orElse(null);
    }

    /** The methods without parameters of a class, and then those of its supertypes. */
    private static Stream<Method> getters(Class<?> type) {
        return ActorClasses.methods(type).filter(each -> each.getParameterCount() == 0 && !each.isBridge());
    }

    static String outermost(String path) {
        return path.split("\\.", 2)[0];
    }

    static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('.')));
    }

    static String name(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
