package io.kay.internal.storage.migration;

import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.KeyAddress;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.schema.DeepValues;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.FormerConstants;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.upgrade.Backfill;

/**
 * Makes the argument of a migration from a value as {@link StateReader} gives it. Stored layouts do not name classes, so
 * any class with the right shape will do. Runs code of the user.
 */
final class FormerValues {

    /** The type of the key, by actor class. */
    private static final ClassValue<ValueType> KEYS = new ClassValue<>() {
        @Override
        protected ValueType computeValue(Class<?> actor) {
            return ValueTypes.of(Objects.requireNonNull(ActorTypeDefinitions.of(actor).key()).type());
        }
    };

    /** A value does not have the shape of a type. Any other exception comes from a constructor or a converter. */
    private static final class Misfit extends IllegalArgumentException {

        private static final long serialVersionUID = 1;

        Misfit(String message) {
            super(message);
        }
    }

    private FormerValues() {}

    /** Whether a type contains a record or a converter, whose code may reject a stored value, or narrow keys. */
    static boolean mayReject(ValueType type, Set<ValueType> seen) {
        return switch (type.present()) {
            case ValueType.Sequence all -> mayReject(all.element(), seen);
            case ValueType.Mapping map -> map.key().type() == Integer.class || mayReject(map.value(), seen);
            case ValueType.Converted converted -> !converted.form().isOfJdk();
            case ValueType.Composite whole -> whole.type().isRecord() || (seen.add(whole)
                    && whole.components().stream().anyMatch(part -> mayReject(part.type(), seen)));
            default -> false;
        };
    }

    /** Whether a constructor or converter of a type throws when it is given a value. */
    static boolean rejects(ValueType type, @Nullable Object shown) {
        Throwable thrown = attempt("", type, shown).failure();
        return thrown != null && !(thrown instanceof Misfit);
    }

    /** As {@link #of}, but only a lack of memory is thrown. */
    static UserCode.Outcome<Object> attempt(String path, ValueType type, @Nullable Object shown) {
        UserCode.Outcome<Object> outcome = UserCode.call(() -> ofAnyDepth(path, type, shown));
        if (outcome.failure() instanceof OutOfMemoryError full) {
            throw full;
        }
        return outcome;
    }

    /** As {@link #of}, for an outermost value. */
    static @Nullable Object ofAnyDepth(String path, ValueType type, @Nullable Object shown) {
        return DeepValues.<@Nullable Object>call(() -> of(path, type, shown));
    }

    /** Throws an {@link IllegalArgumentException} that names the path if the type cannot hold the value. */
    static @Nullable Object of(String path, ValueType type, @Nullable Object shown) {
        if (type instanceof ValueType.Option option) {
            return option.wrap(shown == null ? null : of(path, option.element(), shown));
        } else if (shown == null) {
            throw new Misfit("The stored " + path + " is absent; declare it as @Nullable");
        }
        return switch (type) {
            case ValueType.Simple simple -> simple(path, simple, shown);
            case ValueType.Converted converted when converted.form().isShownAsItself() -> simple(path,
                    new ValueType.Simple(type.type(), type.type()), shown);
            case ValueType.Converted converted -> {
                Form form = converted.form();
                Object value = form.fromStored(Objects.requireNonNull(of(path, converted.stored(), shown)));
                if (shown instanceof Instant && form.isOfJdk() && !form.toStored(value).equals(shown)) {
                    throw mismatch(path, type, shown); // a Date would lose the nanoseconds
                }
                yield value;
            }
            case ValueType.Sequence all when shown instanceof List || shown instanceof byte[] -> all.create(
                    all.elements(shown).stream().map(each -> of(path + "[]", all.element(), each)).toList());
            case ValueType.Mapping map when shown instanceof Map<?, ?> entries -> {
                Map<@Nullable Object, @Nullable Object> result = new LinkedHashMap<>();
                entries.forEach((key, value) -> result.put(
                        key instanceof String text ? key(path, map.key(), text) : of(path + ".key", map.key(), key),
                        of(path + ".value", map.value(), value)));
                if (map.key().type().isEnum() && result.size() < entries.size()) {
                    throw new Misfit("The stored " + path + " has two keys that become the same constant; take an enum"
                            + " that has a constant for each");
                }
                yield result;
            }
            case ValueType.Composite whole when shown instanceof Map<?, ?> parts -> composite(path, whole, parts);
            default -> throw mismatch(path, type, shown);
        };
    }

    /** The JDK's parsers would also read the text 07 as the number 7. */
    private static @Nullable Object key(String path, ValueType type, String text) {
        if (type.type().isEnum() && type instanceof ValueType.Simple constant) {
            return simple(path, constant, text);
        }
        Object key = parse(type, text);
        if (type instanceof ValueType.Simple && key instanceof Number && !key.toString().equals(text)
                && !(key instanceof BigDecimal)) {
            throw mismatch(path + ".key", type, text);
        }
        return key;
    }

    /** The value of a {@code @Backfill}, or of a map's key that is stored as a text. */
    static @Nullable Object parse(ValueType type, String text) {
        return switch (type) {
            case ValueType.Option option -> option.wrap(parse(option.element(), text));
            case ValueType.Converted converted when !converted.form().isOfJdk() ->
                converted.form().fromStored(Objects.requireNonNull(parse(converted.stored(), text)));
            default -> type.type() == Duration.class ? BackfillValue.duration(text) : ValueTexts.parse(box(type), text);
        };
    }

    private static Object composite(String path, ValueType.Composite whole, Map<?, ?> parts) {
        Set<Object> unused = new HashSet<>(parts.keySet());
        List<@Nullable Object> values = new ArrayList<>();
        for (ValueType.Component part : whole.components()) {
            String name = FormerFields.names(part.field()).filter(parts::containsKey).findFirst().orElse(part.name());
            Backfill backfill = part.field().getAnnotation(Backfill.class);
            Object initial = backfill != null || parts.containsKey(name) || whole.type().isRecord() ? null
                    : Backfills.ofValue(whole).initial(part.name());
            boolean lacking =
                    !unused.remove(name) || (parts.get(name) == null && !(part.type() instanceof ValueType.Option));
            values.add(initial != null ? ValueTrees.create(part.type(), initial)
                    : lacking && backfill != null ? parse(part.type(), backfill.value())
                            : of(path + "." + name, part.type(), parts.get(name)));
        }
        if (!unused.isEmpty()) {
            throw new Misfit("The stored " + path + " has " + unused + ", which "
                    + whole.type().getSimpleName() + " lacks; take a record with the components " + parts.keySet());
        }
        return whole.create(values);
    }

    private static Object simple(String path, ValueType.Simple type, Object shown) {
        Class<?> wanted = box(type);
        if (wanted.isInstance(shown)) {
            return shown;
        } else if (wanted.isEnum() && shown instanceof String name) {
            return ValueTexts.parse(wanted, FormerConstants.of(wanted).getOrDefault(name, name));
        } else if (wanted == Double.class && shown instanceof Float number) {
            return number.doubleValue();
        } else if (wanted == Float.class && (shown instanceof Byte || shown instanceof Short)) {
            return ((Number) shown).floatValue();
        } else if (wanted == KeyAddress.class && type.generic() instanceof ParameterizedType generic) {
            Class<?> actor = (Class<?>) generic.getActualTypeArguments()[0];
            return new KeyAddress<>(actor, Objects.requireNonNull(of(path, KEYS.get(actor), shown)));
        }
        // The layout may have a wider or a narrower whole number, as for the keys of a Map<Integer, ?>.
        boolean small = shown instanceof Byte || shown instanceof Short || shown instanceof Integer;
        if ((small || shown instanceof Long) && (wanted == Long.class || wanted == Integer.class
                || wanted == Short.class || wanted == BigDecimal.class || (small && wanted == Double.class))) {
            return ValueTexts.parse(wanted, shown.toString());
        }
        throw mismatch(path, type, shown);
    }

    private static Class<?> box(ValueType type) {
        return type.type().isPrimitive() ? MethodType.methodType(type.type()).wrap().returnType() : type.type();
    }

    private static IllegalArgumentException mismatch(String path, ValueType type, Object shown) {
        String stored = shown instanceof List ? "List"
                : shown instanceof Map ? "Map or record" : shown.getClass().getSimpleName();
        return new Misfit("The stored " + path + " has the type " + stored + ", not "
                + type.type().getSimpleName() + "; give the parameter the type that the field had");
    }
}
