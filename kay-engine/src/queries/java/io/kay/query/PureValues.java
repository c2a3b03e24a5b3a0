package io.kay.query;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.util.Collection;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.api.Internal;

/**
 * For kay: knows the results that nobody can change, and whose {@code equals} compares all that they show. It looks at
 * the objects, as the constructor of a record may put any list into a {@code List}. What it does not know is not pure.
 */
@Internal
public final class PureValues {

    private static final Set<Class<?>> SIMPLE = Set.of(String.class, Boolean.class, Character.class, Byte.class,
            Short.class, Integer.class, Long.class, Float.class, Double.class, BigDecimal.class, BigInteger.class,
            UUID.class, Currency.class, Locale.class, URI.class, Class.class, Id.class);

    /** Empty if a record is closed to reflection, or has its own {@code equals}. That of the compiler is final. */
    private static final ClassValue<Optional<List<Field>>> COMPONENTS = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> record) {
            List<Field> fields = Stream.of(record.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
            boolean hasOwnEquals = Stream.of(record.getDeclaredMethods())
                    .anyMatch(method -> method.getName().equals("equals") && !Modifier.isFinal(method.getModifiers()));
            return hasOwnEquals || !fields.stream().allMatch(Field::trySetAccessible) ? Optional.empty()
                    : Optional.of(fields);
        }
    };

    private PureValues() {}

    /**
     * {@return whether a value and all that it contains are pure}
     *
     * @param value a result of a query
     */
    public static boolean isPure(@Nullable Object value) {
        if (value == null || SIMPLE.contains(value.getClass()) || value.getClass().getName().startsWith("java.time.")) {
            return true;
        }
        return switch (value) {
            case Enum<?> _ -> true;
            case Optional<?> optional -> isPure(optional.orElse(null));
            case Collection<?> all -> isUnmodifiable(all) && arePure(all);
            case Map<?, ?> map -> isUnmodifiable(map) && arePure(map.keySet()) && arePure(map.values());
            case Proxy proxy when Proxy.getInvocationHandler(proxy) instanceof Getters getters ->
                arePure(getters.values().values());
            case Record record -> COMPONENTS.get(record.getClass())
                    .filter(fields -> fields.stream().allMatch(field -> isPure(read(field, record))))
                    .isPresent();
            default -> false;
        };
    }

    private static boolean arePure(Collection<?> values) {
        return values.stream().allMatch(PureValues::isPure);
    }

    private static boolean isUnmodifiable(Object collection) {
        String name = collection.getClass().getName();
        return name.startsWith("java.util.ImmutableCollections$")
                || name.startsWith("java.util.Collections$Unmodifiable");
    }

    private static @Nullable Object read(Field field, Record record) {
        try {
            return field.get(record);
        } catch (IllegalAccessException e) {
            throw new LinkageError("The field was made accessible", e);
        }
    }
}
