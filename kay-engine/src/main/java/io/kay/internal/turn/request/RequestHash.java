package io.kay.internal.turn.request;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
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
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.schema.MessageValues;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RequestTable.Request;
import io.kay.internal.row.form.ConverterTrial;
import io.kay.message.Block;

/**
 * Reduces a message to its request id and a hash of its content. Both are stored, so they are the same in each process
 * and never change. The message's bytes would not do: a repetition may bring a map in another order, or another handle.
 *
 * <p>The content counts by value: 10.50 is 10.5, and -0.0 is 0.0. Tables may also have hashes of the content as it was
 * written, which the release Cedar stored.
 */
public final class RequestHash {

    private static final long SEED = 0x9E3779B97F4A7C15L;

    /** In the place of the scale to which decimals are brought. */
    private static final int BY_VALUE = -1;
    private static final int AS_WRITTEN = -2;
    /** The largest scale that is tried for a hash as written. Amounts of money have fewer digits. */
    private static final int MAX_GUESSED_SCALE = 8;
    /** Whole numbers with more zeros are hashed with an exponent. */
    private static final int MAX_ZEROS = 18;

    private final MessageCodec<?> codec;
    private final int scale;

    private RequestHash(MessageCodec<?> codec, int scale) {
        this.codec = codec;
        this.scale = scale;
    }

    /** The request in a message; null if it has no id. */
    public static @Nullable Request of(MessageCodec<Object> codec, Object message) {
        UUID id = codec.requestIdName() == null ? null : switch (codec.requestId(message)) {
            case Long number -> new UUID(0, number);
            case String text -> text.isEmpty() ? null : digest(text);
            case Object uuid -> (UUID) uuid;
        };
        return id == null ? null
                : new Request(id.getMostSignificantBits(), id.getLeastSignificantBits(), codec.nameHash(),
                        codec.schema().hashCode(), new RequestHash(codec, BY_VALUE).hash(message));
    }

    /** The hash of a message's content, as a request has it. */
    public static long byValue(MessageCodec<?> codec, Object message) {
        return new RequestHash(codec, BY_VALUE).hash(message);
    }

    /** The hash that tells 10.50 from 10.5. Stored answer handles follow from it. */
    public static long asWritten(MessageCodec<?> codec, Object message) {
        return new RequestHash(codec, AS_WRITTEN).hash(message);
    }

    /** Whether the lower half of a hash is that of a message as it is written, or with all its decimals at a usual scale. */
    public static boolean isOfSpelling(long content, MessageCodec<?> codec, Object message) {
        boolean found = (int) content == (int) asWritten(codec, message);
        for (int scale = 0; !found && scale <= MAX_GUESSED_SCALE; scale++) {
            found = (int) content == (int) new RequestHash(codec, scale).hash(message);
        }
        return found;
    }

    public static UUID digest(String text) {
        ByteBuffer chars = ByteBuffer.allocate(Character.BYTES * text.length());
        chars.asCharBuffer().put(text); // a charset would replace lone surrogates
        return digest(chars.array());
    }

    /** 128 bits that no other bytes have, and from which these cannot be read. */
    public static UUID digest(byte[] bytes) {
        try {
            ByteBuffer digest = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(bytes));
            return new UUID(digest.getLong(), digest.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    private long hash(@Nullable Object value) {
        if (value == null) {
            return SEED; // zero is the hash of 0 and of an empty text
        }
        Object[] components = codec.components(value);
        return components != null ? ofList(Arrays.asList(components)) : switch (value) {
            case Answer<?> _ -> 0;
            case Record message when codec.type().isInstance(message) -> hash(storedValues(message));
            case ByteBuffer bytes -> KeyFormat.hash(MemorySegment.ofBuffer(bytes).toArray(ValueLayout.JAVA_BYTE));
            case Double number -> number == 0 && scale == BY_VALUE ? 0 : Double.doubleToLongBits(number);
            case Float number -> number == 0 && scale == BY_VALUE ? 0 : Float.floatToIntBits(number);
            case BigDecimal number -> ofText(scaled(number).toString());
            case Number whole -> whole.longValue();
            case UUID uuid -> then(then(0, uuid.getMostSignificantBits()), uuid.getLeastSignificantBits());
            case Id<?> id -> id.bits();
            case Enum<?> constant -> ofText(constant.name());
            case Optional<?> option -> ofList(option.stream().toList());
            case List<?> list -> ofList(list);
            case Map<?, ?> map -> ofMap(map);
            case byte[] bytes -> KeyFormat.hash(bytes);
            default -> value.getClass().isArray() ? ofArray(value) : ofText(value.toString());
        };
    }

    /** The codec gives no components of a message with classes, converters or sets, as only their bytes tell their values. */
    private Object storedValues(Object message) {
        byte[] bytes = written(message);
        // A schema marks the converters of users with a dollar sign.
        if (codec.declaredSchema().contains("$") && !Arrays.equals(bytes, written(message))) {
            throw ConverterTrial.refusal("A converter of a value in " + codec.name(), "a repeated request");
        }
        return MessageValues.of(codec.declaredSchema(), bytes);
    }

    @SuppressWarnings("unchecked") // the caller has checked the class
    private byte[] written(Object message) {
        MessageCodec<Object> untyped = (MessageCodec<Object>) codec;
        byte[] bytes = new byte[untyped.bound(message)];
        untyped.write(message, new Block(MemorySegment.ofArray(bytes)), 0);
        return bytes;
    }

    private BigDecimal scaled(BigDecimal number) {
        if (scale == AS_WRITTEN) {
            return number;
        }
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < -MAX_ZEROS ? stripped
                : stripped.setScale(Math.max(stripped.scale(), scale == BY_VALUE ? 0 : scale));
    }

    private long ofList(List<?> values) {
        long hash = 0;
        for (Object value : values) {
            hash = then(hash, hash(value));
        }
        return hash;
    }

    private long ofArray(Object array) {
        long hash = 0;
        for (int i = 0, length = Array.getLength(array); i < length; i++) {
            hash = then(hash, hash(Array.get(array, i)));
        }
        return hash;
    }

    private long ofMap(Map<?, ?> map) {
        long sum = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            sum += ofList(Arrays.asList(entry.getKey(), entry.getValue()));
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
