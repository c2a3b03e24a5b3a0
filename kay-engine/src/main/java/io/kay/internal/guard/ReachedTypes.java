package io.kay.internal.guard;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.value.ConvertedBy;

/**
 * The types, marks and converters that a value can contain at any depth. A converter counts for the whole value,
 * wherever it is named, so in doubt too much is hidden. It runs no user code. Immutable once it is made.
 */
public final class ReachedTypes {

    private static final ClassValue<ReachedTypes> OF_CLASSES = new ClassValue<>() {
        @Override
        protected ReachedTypes computeValue(Class<?> type) {
            return new ReachedTypes(type, List.of());
        }
    };

    private final Set<Type> seen = new HashSet<>();
    /** The method {@code fromStored} of each converter, whose signature has both of its types. */
    private final Set<Method> converters = new HashSet<>();
    private final Map<Type, Method> hidingConverters = new HashMap<>();
    private boolean marked;
    private boolean generic;
    private boolean hasClasses;

    /** The users are classes that name further converters. */
    public ReachedTypes(Type type, List<Class<?>> users) {
        users.forEach(this::addConverters);
        addWithStored(type);
        converters.removeIf(converter -> !seen.contains(converter.getGenericReturnType()));
        for (Method converter : converters) {
            if (marked && new ReachedTypes(converter, converters).marked) {
                hidingConverters.put(converter.getGenericReturnType(), converter);
            }
        }
    }

    private ReachedTypes(Method converter, Set<Method> all) {
        converters.addAll(all);
        addWithStored(converter.getGenericReturnType());
    }

    public static ReachedTypes of(Class<?> type) {
        return OF_CLASSES.get(type);
    }

    /** A stored type may have converted parts itself, so this repeats until it finds no more. */
    private void addWithStored(Type type) {
        add(type);
        int before;
        do {
            before = seen.size();
            for (Method converter : List.copyOf(converters)) {
                if (seen.contains(converter.getGenericReturnType())) {
                    add(converter.getGenericParameterTypes()[0]);
                }
            }
        } while (seen.size() > before);
    }

    private void add(Type type) {
        if (!seen.add(type)) {
            return;
        }
        switch (type) {
            case ParameterizedType parameterized -> {
                // The type argument of an address is not a value.
                if (!HiddenComponents.isAddress((Class<?>) parameterized.getRawType())) {
                    add(parameterized.getRawType());
                    Arrays.stream(parameterized.getActualTypeArguments()).forEach(this::add);
                }
            }
            case GenericArrayType array -> add(array.getGenericComponentType());
            case Class<?> array when array.isArray() -> add(array.componentType());
            case Class<?> plain -> addClass(plain);
            default -> generic = true;
        }
    }

    private void addClass(Class<?> type) {
        if (!HiddenComponents.hasParts(type)) {
            return;
        }
        hasClasses |= !type.isRecord();
        try {
            addConverters(type);
            for (HiddenComponents.Part part : HiddenComponents.partsOf(type)) {
                marked |= part.isHidden();
                add(part.field().getGenericType());
            }
            Stream.ofNullable(type.getGenericSuperclass()).forEach(this::add);
            Stream.ofNullable(type.getPermittedSubclasses()).flatMap(Arrays::stream).forEach(this::add);
        } catch (LinkageError | TypeNotPresentException _) { // it names a missing class, so its marks cannot be read
            marked = true;
        }
    }

    private void addConverters(Class<?> user) {
        Stream.<Class<?>>iterate(user, Objects::nonNull, ReachedTypes::enclosing)
                .flatMap(outer -> Stream.<Class<?>>iterate(outer, Objects::nonNull, Class::getSuperclass))
                .flatMap(each -> Stream.ofNullable(each.getAnnotation(ConvertedBy.class)))
                .flatMap(named -> Arrays.stream(named.value()))
                .flatMap(converter -> Arrays.stream(converter.getDeclaredMethods()))
                .filter(method -> method.getName().equals("fromStored") && method.getParameterCount() == 1)
                .forEach(converters::add);
    }

    private static @Nullable Class<?> enclosing(Class<?> type) {
        try {
            return type.getEnclosingClass();
        } catch (LinkageError _) { // a nested class runs without the class around it
            return null;
        }
    }

    /** Whether some part is hidden. */
    public boolean isMarked() {
        return marked;
    }

    /** Whether a part has a type variable, so that only its value tells what it hides. */
    boolean isGeneric() {
        return generic;
    }

    /** Whether a part is a class of the user that is no record. */
    public boolean hasClasses() {
        return hasClasses;
    }

    /**
     * The method {@code fromStored} of a type that is hidden whole; null for any other type. Nobody knows where a
     * converter puts a part, so a mark in the converted class or in its stored record hides all of the value.
     */
    public @Nullable Method hidingConverter(Type type) {
        return hidingConverters.get(type);
    }

    public boolean hasHidingConverters() {
        return !hidingConverters.isEmpty();
    }

    boolean includes(Class<?> type) {
        return seen.contains(type);
    }

    /** Whether a value has a {@link #hidingConverter}. */
    public boolean hidesWhole(@Nullable Object value) {
        return hasHidingConverters() && converts(hidingConverters.values(), value);
    }

    /** Whether a value has a converter of the user. */
    public boolean isConverted(Object value) {
        return converts(converters, value);
    }

    private static boolean converts(Collection<Method> converters, @Nullable Object value) {
        return converters.stream().anyMatch(converter -> converter.getReturnType().isInstance(value));
    }
}
