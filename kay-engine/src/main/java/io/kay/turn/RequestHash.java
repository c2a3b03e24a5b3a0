package io.kay.turn;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Id;
import io.kay.message.MessageCodec;
import io.kay.state.KeyFormat;
import io.kay.state.RequestTable.Request;

/**
 * Reduces a message to its request id and a hash of its content. Both are stored, so they are the same in each process
 * and never change. The message's bytes would not do: a repetition may bring a map in another order, or another handle.
 */
final class RequestHash {

    private static final long SEED = 0x9E3779B97F4A7C15L;

    private RequestHash() {}

    /** The request in a message; null if it has no id. */
    static @Nullable Request of(MessageCodec<Object> codec, Object message) {
        UUID id = codec.requestIdName() == null ? null : switch (codec.requestId(message)) {
            case Long number -> new UUID(0, number);
            case String text -> text.isEmpty() ? null : digest(text);
            case Object uuid -> (UUID) uuid;
        };
        return id == null ? null
                : new Request(id.getMostSignificantBits(), id.getLeastSignificantBits(), codec.nameHash(),
                        codec.schema().hashCode(), hash(codec, message));
    }

    private static UUID digest(String text) {
        ByteBuffer chars = ByteBuffer.allocate(Character.BYTES * text.length());
        chars.asCharBuffer().put(text); // a charset would replace lone surrogates
        try {
            ByteBuffer digest = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(chars.array()));
            return new UUID(digest.getLong(), digest.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    private static long hash(MessageCodec<?> codec, Object value) {
        Object[] components = codec.components(value);
        return components != null ? ofList(codec, Arrays.asList(components)) : switch (value) {
            case Answer<?> _ -> 0;
            case Double number -> Double.doubleToLongBits(number);
            case Float number -> Float.floatToIntBits(number);
            case BigDecimal number -> ofText(number.toString());
            case Number whole -> whole.longValue();
            case UUID uuid -> then(then(0, uuid.getMostSignificantBits()), uuid.getLeastSignificantBits());
            case Id<?> id -> id.bits();
            case Enum<?> constant -> ofText(constant.name());
            case Optional<?> option -> ofList(codec, option.stream().toList());
            case List<?> list -> ofList(codec, list);
            case Map<?, ?> map -> ofMap(codec, map);
            case byte[] bytes -> KeyFormat.hash(bytes);
            default -> value.getClass().isArray() ? ofArray(codec, value) : ofText(value.toString());
        };
    }

    private static long ofList(MessageCodec<?> codec, List<?> values) {
        long hash = 0;
        for (Object value : values) {
            hash = then(hash, hash(codec, value));
        }
        return hash;
    }

    private static long ofArray(MessageCodec<?> codec, Object array) {
        long hash = 0;
        for (int i = 0, length = Array.getLength(array); i < length; i++) {
            hash = then(hash, hash(codec, Array.get(array, i)));
        }
        return hash;
    }

    private static long ofMap(MessageCodec<?> codec, Map<?, ?> map) {
        long sum = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            sum += ofList(codec, List.of(entry.getKey(), entry.getValue()));
        }
        return sum;
    }

    private static long ofText(String text) {
        long hash = 0;
        for (int i = 0; i < text.length(); i++) {
            hash = then(hash, text.charAt(i));
        }
        return hash;
    }

    /** The hash of a sequence with one more value. */
    static long then(long hash, long value) {
        return KeyFormat.mixed((hash + 1) * SEED + value);
    }
}
