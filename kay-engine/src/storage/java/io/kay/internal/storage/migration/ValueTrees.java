package io.kay.internal.storage.migration;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.SnapshotException;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.guard.UserCode;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/**
 * Describes a value by what is stored of it, so that an initializer and the text of a {@code @Backfill} look alike.
 * Such a <em>tree</em> is a text for a simple value, a map by name for a record or class, and a list for a collection,
 * where each entry of a map is a list of two. Null is what a new row has: absent if possible, or else zero. Runs code
 * of the user.
 */
final class ValueTrees {

    /** A value that is present, and zero or empty. */
    static final Object ZERO = Map.of();

    private static final List<Object> ZEROS = List.of("", BigDecimal.ZERO, Instant.EPOCH, Duration.ZERO,
            LocalDate.EPOCH, new UUID(0, 0), Id.none(), Answer.ofBits(0, 0));

    /** The tree of some bytes, which takes no object for each. */
    static final class Bytes extends AbstractList<String> {

        private final byte[] bytes;

        Bytes(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public String get(int index) { return Byte.toString(bytes[index]); }

        @Override
        public int size() { return bytes.length; }
    }

    private ValueTrees() {}

    static @Nullable Object of(ValueType type, @Nullable Object value) {
        return value == null ? null : switch (type) {
            case ValueType.Option option -> of(option.element(), option.unwrap(value));
            case ValueType.Converted converted -> of(converted.stored(), converted.form().toStored(value));
            case ValueType.Sequence all -> all.elements(value).stream().map(each -> of(all.element(), each)).toList();
            case ValueType.Mapping map -> ((Map<?, ?>) value).entrySet()
                    .stream()
                    .map(entry -> Arrays.asList(of(map.key(), entry.getKey()), of(map.value(), entry.getValue())))
                    .toList();
            case ValueType.Composite whole -> {
                Map<String, @Nullable Object> parts = new HashMap<>();
                whole.components().forEach(part -> parts.put(part.name(), of(part.type(), whole.get(value, part))));
                yield parts;
            }
            case ValueType.Unsupported _ -> null;
            case ValueType.Simple _ -> ofSimple(value);
        };
    }

    private static @Nullable Object ofSimple(Object value) {
        return switch (value) {
            case KeyAddress<?> address -> of(ValueTypes.of(address.key() instanceof Enum<?> constant
                    ? constant.getDeclaringClass()
                    : address.key().getClass()), address.key());
            case byte[] bytes -> new Bytes(bytes);
            case Id<?> _,Answer<?> _ -> ZERO;
            default -> ValueTexts.of(value);
        };
    }

    static @Nullable Object part(@Nullable Object tree, String name) {
        return tree instanceof Map<?, ?> parts ? parts.get(name) : null;
    }

    static List<?> elements(@Nullable Object tree) {
        return tree instanceof List<?> elements ? elements : List.of();
    }

    /** Whether the constructors and converters of a type accept a tree. */
    static boolean isAccepted(ValueType type, @Nullable Object tree) {
        return UserCode.attempt(() -> create(type, tree)) == null;
    }

    /**
     * Refuses a stored value that its new converter cannot read. The exception is only named, as it may quote the
     * value.
     */
    static void requireAccepted(String name, Form converter, Object stored) {
        Class<?> type = converter.storedClass();
        Throwable thrown = UserCode
                .attempt(() -> converter.fromStored(type.isEnum() ? ValueTexts.parse(type, (String) stored) : stored));
        if (thrown != null) {
            throw new SnapshotException(name + " has a value that " + converter.converter().getSimpleName()
                    + ".fromStored rejects with " + thrown.getClass().getName()
                    + ". Let the converter accept it, or change such values before the upgrade");
        }
    }

    /** The object that a tree describes. Throws what its constructors and converters throw. */
    static @Nullable Object create(ValueType type, @Nullable Object tree) {
        return switch (type) {
            case ValueType.Option option -> option.wrap(tree == null ? null : create(option.element(), tree));
            case ValueType.Converted converted ->
                converted.form().fromStored(Objects.requireNonNull(create(converted.stored(), tree)));
            case ValueType.Sequence all ->
                all.create(elements(tree).stream().map(each -> create(all.element(), each)).toList());
            case ValueType.Mapping map -> {
                Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
                elements(tree).forEach(entry -> entries.put(create(map.key(), elements(entry).getFirst()),
                        create(map.value(), elements(entry).getLast())));
                yield entries;
            }
            case ValueType.Composite whole -> whole
                    .create(whole.components().stream().map(it -> create(it.type(), part(tree, it.name()))).toList());
            case ValueType.Unsupported _ -> null;
            case ValueType.Simple address when address.type() == KeyAddress.class -> {
                Class<?> actor = (Class<?>) ((ParameterizedType) address.generic()).getActualTypeArguments()[0];
                ValueType key = ValueTypes.of(Objects.requireNonNull(ActorTypeDefinitions.of(actor).key()).type());
                yield new KeyAddress<>(actor, Objects.requireNonNull(create(key, tree)));
            }
            case ValueType.Simple _ -> createSimple(MethodType.methodType(type.type()), tree);
        };
    }

    private static @Nullable Object createSimple(MethodType returning, @Nullable Object tree) {
        Class<?> type = returning.unwrap().returnType();
        if (tree instanceof String text) {
            return type == Duration.class ? BackfillValue.duration(text)
                    : ValueTexts.parse(returning.wrap().returnType(), text);
        } else if (tree instanceof HandleBits(long first, long second)) {
            return type == Id.class ? new Id<>(first) : Answer.ofBits(first, second);
        } else if (type == byte[].class) {
            return tree instanceof Bytes stored ? stored.bytes.clone()
                    : create(new ValueType.Sequence(type, ValueTypes.of(byte.class)), tree);
        } else if (type.isPrimitive()) {
            return Array.get(Array.newInstance(type, 1), 0);
        }
        return type.isEnum() ? type.getEnumConstants()[0]
                : ZEROS.stream().filter(type::isInstance).findFirst().orElse(null);
    }
}
