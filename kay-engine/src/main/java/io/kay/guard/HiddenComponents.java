package io.kay.guard;

import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.hidden.Hidden;

/** Finds the components of records that are {@link Hidden}. It runs no user code. Any thread. */
public final class HiddenComponents {

    /** What stands for a hidden value; the same as Spring Boot's mask. */
    public static final String MASK = "******";

    private static final ClassValue<Boolean> MAY_HIDE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.isRecord() && reachesHidden(type, new HashSet<>());
        }
    };

    private HiddenComponents() {}

    /** Whether a component is marked: itself, its accessor, or the method of an interface that this implements. */
    public static boolean isHidden(RecordComponent component) {
        return component.isAnnotationPresent(Hidden.class) || component.getAccessor().isAnnotationPresent(Hidden.class)
                || inheritsMark(component.getDeclaringRecord(), component.getName());
    }

    private static boolean inheritsMark(Class<?> type, String name) {
        return Arrays.stream(type.getInterfaces())
                .anyMatch(above -> inheritsMark(above, name) || Arrays.stream(above.getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals(name) && method.isAnnotationPresent(Hidden.class)));
    }

    /** Whether a class is a record that has a hidden component at any depth, or is generic and so may have one. */
    public static boolean mayHide(Class<?> type) {
        return MAY_HIDE.get(type);
    }

    private static boolean reachesHidden(Type type, Set<Class<?>> seen) {
        return switch (type) {
            // The type argument of an address is not a value.
            case ParameterizedType generic -> !isAddress((Class<?>) generic.getRawType())
                    && (reachesHidden(generic.getRawType(), seen)
                            || Arrays.stream(generic.getActualTypeArguments())
                                    .anyMatch(argument -> reachesHidden(argument, seen)));
            case GenericArrayType array -> reachesHidden(array.getGenericComponentType(), seen);
            case Class<?> plain when isAddress(plain) || !seen.add(plain) -> false;
            case Class<?> plain when plain.isArray() -> reachesHidden(plain.componentType(), seen);
            case Class<?> plain when plain.isRecord() -> Arrays.stream(plain.getRecordComponents())
                    .anyMatch(component -> isHidden(component) || reachesHidden(component.getGenericType(), seen));
            case Class<?> plain -> plain.isSealed()
                    && Arrays.stream(plain.getPermittedSubclasses()).anyMatch(each -> reachesHidden(each, seen));
            default -> true; // a variable or a wildcard
        };
    }

    /** {@code Id}, {@code KeyAddress} and {@code Answer}, which this package may not name. */
    static boolean isAddress(Class<?> type) {
        return type.isRecord() && type.getPackageName().equals("io.kay");
    }

    /**
     * The value of a component, from its field.
     *
     * @throws IllegalStateException if the record's module does not open its package to the engine
     */
    public static @Nullable Object read(Record record, RecordComponent component) {
        try {
            Field field = record.getClass().getDeclaredField(component.getName());
            field.setAccessible(true);
            return field.get(record);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException(record.getClass().getName() + " cannot be read", e);
        }
    }
}
