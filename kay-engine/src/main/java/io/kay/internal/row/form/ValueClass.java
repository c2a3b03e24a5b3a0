package io.kay.internal.row.form;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Takes apart and makes the objects of an ordinary class that is used as a value. As JPA's field access does, it reaches
 * all fields that are neither static nor transient, and calls no getter or setter. Any thread.
 */
public final class ValueClass {

    private static final String FINAL_OPTION = "--enable-final-field-mutation";
    private static final ClassValue<ValueClass> OF_CLASSES = new ClassValue<>() {
        @Override
        protected ValueClass computeValue(Class<?> type) {
            return new ValueClass(type);
        }
    };

    private final Class<?> type;
    private final Map<String, Field> fields = new HashMap<>();
    private final Constructor<?> constructor;

    private ValueClass(Class<?> type) {
        this.type = type;
        fieldsOf(type).forEach(field -> fields.put(field.getName(), Reflection.opened(field)));
        this.constructor = Arrays.stream(type.getDeclaredConstructors())
                .filter(each -> each.getParameterCount() == 0)
                .findFirst()
                .<Constructor<?>>map(Reflection::opened)
                .orElseGet(() -> bareConstructor(type));
        warnOfFinalFields(type);
    }

    /** Calling a constructor in their place could change the values, and nothing says which parameter sets which field. */
    private static void warnOfFinalFields(Class<?> type) {
        List<String> names =
                fieldsOf(type).stream().filter(it -> Modifier.isFinal(it.getModifiers())).map(Field::getName).toList();
        if (!names.isEmpty() && ManagementFactory.getRuntimeMXBean()
                .getInputArguments()
                .stream()
                .noneMatch(option -> option.startsWith(FINAL_OPTION))) {
            LoggerFactory.getLogger(ValueClass.class)
                    .warn("kay copies a {} by writing its final fields {} through reflection. JDK 26 warns of that, and"
                            + " a later JDK will refuse it. Make the class a record, remove final, or from JDK 26 on"
                            + " start the JVM with {}={}", type.getName(), names, FINAL_OPTION,
                            Objects.requireNonNullElse(ValueClass.class.getModule().getName(), "ALL-UNNAMED"));
        }
    }

    /** The fields that are stored, those of superclasses first. */
    public static List<Field> fieldsOf(Class<?> type) {
        return Reflection.lineage(type)
                .toList()
                .reversed()
                .stream()
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                        && !field.isSynthetic())
                .toList();
    }

    /** Makes objects without running any code of their class, as deserialization does, and Spring for its proxies. */
    public static Constructor<?> bareConstructor(Class<?> type) {
        try {
            Class<?> factories = Class.forName("sun.reflect.ReflectionFactory");
            return (Constructor<?>) factories
                    .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                    .invoke(factories.getMethod("getReflectionFactory").invoke(null), type,
                            Object.class.getConstructor());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Objects of " + type.getName() + " need the JDK's module jdk.unsupported; add it to the runtime",
                    e);
        }
    }

    /** Makes an object of the name and the value of each field, in turns. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // generated code names the type
    public static <T> T create(Class<?> type, @Nullable Object... namesAndValues) {
        ValueClass known = OF_CLASSES.get(type);
        if (namesAndValues.length != 2 * known.fields.size()) {
            throw known.stale();
        }
        return (T) Reflection.call(() -> {
            Object made = known.constructor.newInstance();
            for (int i = 0; i < namesAndValues.length; i += 2) {
                known.field(namesAndValues[i]).set(made, namesAndValues[i + 1]);
            }
            return made;
        });
    }

    /** Reads a field of an object, which must have exactly the declared class. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // as above
    public static <T> @Nullable T get(Object value, Class<?> type, String field) {
        if (value.getClass() != type) {
            throw new IllegalArgumentException("A " + value.getClass().getName() + " stands where a "
                    + type.getSimpleName() + " is declared, and would come back as a plain " + type.getSimpleName()
                    + "; pass an object of exactly that class, or give it a converter by @ConvertedBy");
        }
        return (T) Reflection.<@Nullable Object>call(() -> OF_CLASSES.get(type).field(field).get(value));
    }

    private Field field(@Nullable Object name) {
        Field field = fields.get(name);
        if (field == null) {
            throw stale();
        }
        return field;
    }

    private IllegalStateException stale() {
        return new IllegalStateException(type.getName()
                + " has other fields than kay-processor has seen; compile the actor types that use it again");
    }
}
