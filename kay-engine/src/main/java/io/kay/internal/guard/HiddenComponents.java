package io.kay.internal.guard;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.annotation.ActorType;
import io.kay.hidden.Hidden;

/** Finds the components of records and fields of classes that are {@link Hidden}. It runs no user code. Any thread. */
public final class HiddenComponents {

    /** What stands for a hidden value; the same as Spring Boot's mask. */
    public static final String MASK = "******";

    private static final ClassValue<Map<Field, Part>> PARTS = new ClassValue<>() {
        @Override
        protected Map<Field, Part> computeValue(Class<?> type) {
            Map<Field, Part> parts = new LinkedHashMap<>();
            Stream.<Class<?>>iterate(type, each -> each != null && !isOfJdk(each), Class::getSuperclass)
                    .toList()
                    .reversed()
                    .stream()
                    .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                    .map(field -> new Part(field, isHidden(type, field)))
                    // A transient field is not copied, but toString or a converter may still read it.
                    .filter(part -> part.isHidden || !Modifier.isTransient(part.field.getModifiers()))
                    .forEach(part -> parts.put(part.field, part));
            return Collections.unmodifiableMap(parts);
        }
    };

    /** A component of a record, or a field of a class. */
    public record Part(Field field, boolean isHidden) {

        public String name() {
            return field.getName();
        }

        /** Its value. Throws an {@link IllegalStateException} if its package is not open to the engine. */
        public @Nullable Object of(Object whole) {
            try {
                field.setAccessible(true);
                return field.get(whole);
            } catch (ReflectiveOperationException | RuntimeException e) {
                throw new IllegalStateException(whole.getClass().getName() + " cannot be read", e);
            }
        }
    }

    private HiddenComponents() {}

    /** Whether a component is marked: itself, its accessor, or the method of an interface that this implements. */
    public static boolean isHidden(RecordComponent component) {
        return component.isAnnotationPresent(Hidden.class) || component.getAccessor().isAnnotationPresent(Hidden.class)
                || inheritsMark(component.getDeclaringRecord(), component.getName());
    }

    private static boolean isHidden(Class<?> type, Field field) {
        String name = field.getName();
        if (type.isRecord()) {
            return Arrays.stream(type.getRecordComponents())
                    .anyMatch(component -> component.getName().equals(name) && isHidden(component));
        }
        String property = Character.toUpperCase(name.charAt(0)) + name.substring(1);
        return field.isAnnotationPresent(Hidden.class) || Stream
                .of(name, "get" + property, "is" + property, "set" + property)
                .anyMatch(accessor -> inheritsMark(type, accessor));
    }

    private static boolean inheritsMark(Class<?> type, String name) {
        return Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                .filter(above -> !isOfJdk(above))
                .anyMatch(above -> inheritsMark(above, name) || Arrays.stream(above.getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals(name) && method.isAnnotationPresent(Hidden.class)));
    }

    /** Whether a record or a class has a hidden part at any depth, or is generic and so may have one. */
    public static boolean mayHide(Class<?> type) {
        ReachedTypes reached = ReachedTypes.of(type);
        return reached.isMarked() || (reached.isGeneric() && (type.isRecord() || type.getTypeParameters().length > 0));
    }

    /** Whether a class is a record or a class of the user, whose parts can have marks. */
    public static boolean hasParts(Class<?> type) {
        return !type.isArray() && !Enum.class.isAssignableFrom(type) && !isOfJdk(type)
                && !type.getPackageName().equals("io.kay") && !type.isAnnotationPresent(ActorType.class);
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
    }

    /** The parts of a record or a class, those of superclasses first. */
    public static Collection<Part> partsOf(Class<?> type) {
        return PARTS.get(type).values();
    }

    /** The part that a stored field of a record or a class is. */
    public static Part partOf(Class<?> type, Field field) {
        return Objects.requireNonNull(PARTS.get(type).get(field));
    }

    /** {@code Id}, {@code KeyAddress} and {@code Answer}, which this package may not name. */
    static boolean isAddress(Class<?> type) {
        return type.isRecord() && type.getPackageName().equals("io.kay");
    }
}
