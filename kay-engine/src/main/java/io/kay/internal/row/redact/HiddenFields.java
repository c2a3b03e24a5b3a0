package io.kay.internal.row.redact;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import io.kay.Excerpt;
import io.kay.External;
import io.kay.IdMap;
import io.kay.LongMap;
import io.kay.RecordList;
import io.kay.TextMap;
import io.kay.hidden.Hidden;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.guard.ReachedTypes;
import io.kay.internal.guard.UserCode;

/**
 * What is hidden in the state of an actor type, or in one part of that state. Values are as in
 * {@link io.kay.Instance#state()}. It is read from the classes and is no part of a layout, so it changes nothing that is
 * stored or compared between machines. Immutable.
 */
public final class HiddenFields {

    /** Nothing is hidden. */
    public static final HiddenFields NONE = new HiddenFields(Map.of(), null);

    /** All is hidden. */
    public static final HiddenFields WHOLE = new HiddenFields(Map.of(), null);

    private static final Set<Class<?>> COLLECTIONS =
            Set.of(RecordList.class, LongMap.class, IdMap.class, TextMap.class);

    private static final ClassValue<HiddenFields> OF_ACTORS = new ClassValue<>() {
        @Override
        protected HiddenFields computeValue(Class<?> type) {
            try {
                Map<String, HiddenFields> fields = new HashMap<>();
                addAccessors(type, type, Map.of(), fields);
                Class<?> generated = ActorClasses.withAccessors(type);
                if (generated != type) {
                    addAccessors(type, generated, Map.of(), fields);
                    // A superclass may have hidden a field since this class was compiled.
                    ActorClasses.fields(type)
                            .stream()
                            .filter(field -> field.isAnnotationPresent(Hidden.class))
                            .forEach(field -> fields.put(field.getName(), WHOLE));
                }
                return ofParts(fields);
            } catch (LinkageError | TypeNotPresentException e) {
                return withoutReflection(type, e);
            }
        }
    };

    /** Of a record or an actor type: only those that hide something. */
    private final Map<String, HiddenFields> parts;
    /** Of a list or a map. */
    private final @Nullable HiddenFields elements;
    /** Of a converted value, which is hidden whole. */
    private final @Nullable Method fromStored;

    private HiddenFields(Map<String, HiddenFields> parts, @Nullable HiddenFields elements) {
        this.parts = parts;
        this.elements = elements;
        this.fromStored = null;
    }

    private HiddenFields(Method fromStored) {
        this.parts = Map.of();
        this.elements = null;
        this.fromStored = fromStored;
    }

    /** Those of an actor type. */
    public static HiddenFields of(Class<?> actor) {
        return OF_ACTORS.get(actor);
    }

    /**
     * For a class with a method that names a missing class. If it marks no accessor, only its records can hide something,
     * and the generated subclass has a getter for each.
     */
    private static HiddenFields withoutReflection(Class<?> actor, Throwable missing) {
        HiddenFields found = UserCode.<HiddenFields>call(() -> {
            Map<String, HiddenFields> fields = new HashMap<>();
            for (Method getter : Class.forName(actor.getName().replace('$', '_') + "__ActorType$Row", false,
                    actor.getClassLoader()).getDeclaredMethods()) {
                if (getter.getParameterCount() == 0 && !getter.isSynthetic()) {
                    fields.put(getter.getName(), ofDeclared(getter.getGenericReturnType(), Map.of(), List.of(actor)));
                }
            }
            return mentionsHidden(actor) ? WHOLE : ofParts(fields);
        }).value();
        if (found != null && !found.isWhole()) {
            return found;
        }
        LoggerFactory.getLogger(Hidden.class)
                .warn("A method of {} names a class that is missing ({}), so kay cannot tell which fields are @Hidden,"
                        + " and hides all. Add that class, or move the method to another class", actor.getName(),
                        missing.getMessage());
        return WHOLE;
    }

    /** Whether the file of a class or of one of its supertypes has the name of the annotation. */
    private static boolean mentionsHidden(@Nullable Class<?> type) throws IOException {
        if (type == null || type.getClassLoader() == null) {
            return false;
        }
        boolean found = mentionsHidden(type.getSuperclass());
        for (Class<?> implemented : type.getInterfaces()) {
            found |= mentionsHidden(implemented);
        }
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return found || file == null || new String(file.readAllBytes(), StandardCharsets.ISO_8859_1)
                    .contains(Hidden.class.descriptorString());
        }
    }

    private static HiddenFields ofParts(Map<String, HiddenFields> parts) {
        parts.values().removeIf(HiddenFields::isEmpty);
        return parts.isEmpty() ? NONE : new HiddenFields(Map.copyOf(parts), null);
    }

    /** Adds what a class and its supertypes declare. {@code variables} has what their type arguments hide. */
    private static void addAccessors(Class<?> actor, Type type, Map<Type, HiddenFields> variables,
            Map<String, HiddenFields> fields) {
        Class<?> raw = raw(type);
        List<Class<?>> users = List.of(actor, raw);
        Map<Type, HiddenFields> own = arguments(type, argument -> ofDeclared(argument, variables, users));
        for (Method method : raw.getDeclaredMethods()) {
            if (Modifier.isAbstract(method.getModifiers())) {
                fields.merge(method.getName(),
                        method.isAnnotationPresent(Hidden.class) ? WHOLE
                                : ofDeclared(method.getGenericReturnType(), own, users),
                        (one, other) -> one.isEmpty() || other.isWhole() ? other : one);
            }
        }
        if (raw.getGenericSuperclass() != null) {
            addAccessors(actor, raw.getGenericSuperclass(), own, fields);
        }
        for (Type implemented : raw.getGenericInterfaces()) {
            addAccessors(actor, implemented, own, fields);
        }
    }

    private static HiddenFields ofDeclared(Type type, Map<Type, HiddenFields> variables, List<Class<?>> users) {
        if (raw(type) == External.class) { // its object is never shown
            return NONE;
        }
        ReachedTypes reached = new ReachedTypes(type, users);
        return reached.isMarked() || hidesAny(variables) ? new Walk(reached, new HashSet<>()).of(type, variables)
                : NONE;
    }

    private static boolean hidesAny(Map<Type, HiddenFields> variables) {
        return !variables.values().stream().allMatch(HiddenFields::isEmpty);
    }

    /** Goes through the type of one field. {@code around} has the records and classes that it has entered. */
    private record Walk(ReachedTypes reached, Set<Class<?>> around) {

        HiddenFields of(Type type, Map<Type, HiddenFields> variables) {
            Class<?> raw = raw(type);
            Method converter = reached.hidingConverter(type);
            Type element = elementOf(type);
            if (converter != null) {
                return new HiddenFields(converter);
            } else if (element != null) {
                HiddenFields each = of(element, variables);
                return each.isEmpty() || raw == Optional.class ? each : new HiddenFields(Map.of(), each);
            } else if (!HiddenComponents.hasParts(raw)
                    || !(HiddenComponents.mayHide(raw) || reached.hasHidingConverters())) {
                return variables.getOrDefault(type, NONE);
            }
            Map<Type, HiddenFields> own = arguments(type, argument -> of(argument, variables));
            if (!around.add(raw)) { // a value inside another of its class has no paths of a bounded length
                return ReachedTypes.of(raw).isMarked() || reached.hasHidingConverters() || hidesAny(own) ? WHOLE : NONE;
            }
            for (Type above = raw.getGenericSuperclass(); above != null; above = raw(above).getGenericSuperclass()) {
                own.putAll(arguments(above, argument -> of(argument, own)));
            }
            Map<String, HiddenFields> parts = new HashMap<>();
            for (HiddenComponents.Part part : HiddenComponents.partsOf(raw)) {
                parts.put(part.name(), part.isHidden() ? WHOLE : of(part.field().getGenericType(), own));
            }
            around.remove(raw);
            return ofParts(parts);
        }
    }

    /** What an array, a collection or an {@code Optional} holds, or the values of a map; null for any other type. */
    private static @Nullable Type elementOf(Type type) {
        return switch (type) {
            case GenericArrayType array -> array.getGenericComponentType();
            case ParameterizedType generic when COLLECTIONS.contains(raw(type))
                    || raw(type).getPackageName().equals("java.util") ->
                List.of(generic.getActualTypeArguments()).getLast();
            default -> raw(type).componentType();
        };
    }

    private static Map<Type, HiddenFields> arguments(Type type, Function<Type, HiddenFields> hiddenIn) {
        Map<Type, HiddenFields> bound = new HashMap<>();
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            for (int i = 0; i < arguments.length; i++) {
                bound.put(raw(type).getTypeParameters()[i], hiddenIn.apply(arguments[i]));
            }
        }
        return bound;
    }

    private static Class<?> raw(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> (Class<?>) generic.getRawType();
            default -> Object.class;
        };
    }

    /** Whether nothing is hidden. */
    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Whether all is hidden. */
    public boolean isWhole() {
        return equals(WHOLE) || fromStored != null;
    }

    /** What is hidden at a path such as {@code login.hash}. A path does not lead into a list or map. */
    public HiddenFields at(String path) {
        if (isEmpty() || isWhole()) {
            return this;
        }
        int dot = path.indexOf('.');
        return dot < 0 ? parts.getOrDefault(path, NONE) : at(path.substring(0, dot)).at(path.substring(dot + 1));
    }

    /** The state of an instance, or some of its fields, with a mask for each hidden value. */
    public SequencedMap<String, Object> maskState(SequencedMap<String, Object> state) {
        if (isEmpty()) {
            return state;
        }
        SequencedMap<String, Object> masked = new LinkedHashMap<>();
        state.forEach((name, value) -> masked.put(name, at(name).mask(value)));
        return masked;
    }

    /** The same values, but {@code toString} masks the hidden ones. */
    public SequencedMap<String, Object> maskedInPrint(SequencedMap<String, Object> state) {
        return isEmpty() ? state : new PrintedMasked(state, this);
    }

    /** A value with a mask for each hidden part. A mask tells neither a length nor whether there is a value. */
    public Object mask(Object value) {
        return isWhole() ? HiddenComponents.MASK : isEmpty() || value == null ? value : switch (value) {
            case Excerpt(byte[] _, int _, long _) -> HiddenComponents.MASK; // the beginning of a packed value
            case Excerpt excerpt -> new Excerpt(mask(excerpt.first()), excerpt.shown(), excerpt.size());
            case List<?> list -> list.stream().map(element -> inside("").mask(element)).toList();
            case Map<?, ?> map -> {
                Map<Object, Object> masked = map instanceof SortedMap ? new TreeMap<>() : new LinkedHashMap<>();
                map.forEach((key, each) -> masked.put(key, inside(key).mask(each)));
                yield masked;
            }
            default -> value;
        };
    }

    /** Adds each hidden part of a value to those that are blanked. */
    void collect(String name, @Nullable Object value, HiddenValues hidden) {
        if (value == null || isEmpty()) {
            return;
        }
        if (isWhole()) {
            hidden.addOfState(name, value);
            Method converter = fromStored;
            if (converter != null && !(value instanceof Map) && UserCode.attempt(() -> {
                converter.setAccessible(true); // the handler had the object, whose parts may print otherwise
                hidden.addRecord(converter.invoke(null, value));
            }) != null) {
                hidden.addUnknown();
            }
            return;
        }
        switch (value) {
            case Excerpt excerpt -> collect(name, excerpt.first(), hidden);
            case List<?> list -> list.forEach(element -> inside("").collect(name, element, hidden));
            case Map<?, ?> map -> map.forEach((key, each) -> inside(key).collect(key.toString(), each, hidden));
            default -> hidden.addUnknown();
        }
    }

    private HiddenFields inside(Object key) {
        return elements == null ? at(key.toString()) : elements;
    }

    private static final class PrintedMasked extends LinkedHashMap<String, Object> {
        private static final long serialVersionUID = 1;

        private final transient HiddenFields hidden;

        PrintedMasked(SequencedMap<String, Object> state, HiddenFields hidden) {
            super(state);
            this.hidden = hidden;
        }

        @Override
        public String toString() {
            return hidden.maskState(this).toString();
        }
    }
}
