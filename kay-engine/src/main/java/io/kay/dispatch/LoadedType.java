package io.kay.dispatch;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A loaded class with its type arguments filled in.
 *
 * @param arguments of an array, its element
 */
record LoadedType(Class<?> raw, List<LoadedType> arguments) {

    private static final LoadedType UNKNOWN = new LoadedType(Object.class, List.of());

    static LoadedType of(Class<?> type) {
        return new LoadedType(type, type.isArray() ? List.of(of(type.componentType())) : List.of());
    }

    /** A class and all that it extends and implements. */
    static Set<Class<?>> hierarchy(Class<?> type) {
        Set<Class<?>> all = new LinkedHashSet<>(List.of(type));
        if (type.getSuperclass() != null) {
            all.addAll(hierarchy(type.getSuperclass()));
        }
        Arrays.stream(type.getInterfaces()).forEach(each -> all.addAll(hierarchy(each)));
        return all;
    }

    /** The names of the constants of an enum, by ordinal. */
    static List<String> constants(Class<?> type) {
        return Arrays.stream(type.getEnumConstants()).map(constant -> ((Enum<?>) constant).name()).toList();
    }

    /** The type of a member that this class itself declares. */
    LoadedType resolve(Type type) {
        return switch (type) {
            case Class<?> plain -> of(plain);
            case ParameterizedType generic -> new LoadedType((Class<?>) generic.getRawType(),
                    Arrays.stream(generic.getActualTypeArguments()).map(this::resolve).toList());
            case GenericArrayType array -> {
                LoadedType element = resolve(array.getGenericComponentType());
                yield new LoadedType(element.raw.arrayType(), List.of(element));
            }
            case TypeVariable<?> variable -> argument(Arrays.asList(raw.getTypeParameters()).indexOf(variable));
            default -> UNKNOWN;
        };
    }

    /** {@code Object} if there is no such argument. */
    LoadedType argument(int index) {
        return index >= 0 && index < arguments.size() ? arguments.get(index) : UNKNOWN;
    }

    /** One of its supertypes, with the arguments that it gives. */
    LoadedType as(Class<?> supertype) {
        if (raw == supertype) {
            return this;
        }
        List<Type> direct = new ArrayList<>(Arrays.asList(raw.getGenericInterfaces()));
        if (raw.getGenericSuperclass() != null) {
            direct.add(raw.getGenericSuperclass());
        }
        return direct.stream()
                .map(this::resolve)
                .filter(each -> supertype.isAssignableFrom(each.raw))
                .findFirst()
                .map(each -> each.as(supertype))
                .orElse(UNKNOWN);
    }
}
