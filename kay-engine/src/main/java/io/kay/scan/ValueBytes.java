package io.kay.scan;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.link.DomainCalls;
import io.kay.query.InvalidQueryException;
import io.kay.state.ValueCodec;

/** The bytes of values in plans and results: a letter for the class, then the content. */
final class ValueBytes {

    private ByteBuffer out = ByteBuffer.allocate(256);

    private ValueBytes() {}

    static byte[] of(List<?> values) {
        ValueBytes bytes = new ValueBytes();
        bytes.write(values);
        return Arrays.copyOf(bytes.out.array(), bytes.out.position());
    }

    static List<?> read(byte[] bytes) {
        return (List<?>) Objects.requireNonNull(read(ByteBuffer.wrap(bytes)));
    }

    private void write(@Nullable Object value) {
        switch (value) {
            case null -> begin('0');
            case Boolean flag -> begin(flag ? 't' : 'f');
            case Byte number -> begin('B').put(number);
            case Short number -> begin('S').putShort(number);
            case Character letter -> begin('C').putChar(letter);
            case Integer number -> begin('I').putInt(number);
            case Long number -> begin('J').putLong(number);
            case Float number -> begin('F').putFloat(number);
            case Double number -> begin('D').putDouble(number);
            case Id<?> id -> begin('#').putLong(id.bits());
            case LocalDate date -> begin('d').putLong(date.toEpochDay());
            case Instant time -> begin('i').putLong(time.getEpochSecond()).putInt(time.getNano());
            case Duration time -> begin('p').putLong(time.toSeconds()).putInt(time.toNanosPart());
            case UUID id -> begin('u').putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
            case byte[] bytes -> write('b', bytes);
            case String text -> write('s', ValueCodec.TEXT.encode(text));
            case BigDecimal number -> write('n', number.unscaledValue().toByteArray()).putInt(number.scale());
            case List<?> list -> {
                begin('[').putInt(list.size());
                list.forEach(this::write);
            }
            case Map<?, ?> map -> {
                begin(map instanceof SortedMap ? '<' : '{').putInt(map.size());
                map.forEach((key, entry) -> {
                    write(key);
                    write(entry);
                });
            }
            default -> throw new IllegalArgumentException("No field holds a " + value.getClass().getName());
        }
    }

    private ByteBuffer write(char tag, byte[] bytes) {
        reserve(bytes.length);
        return begin(tag).putInt(bytes.length).put(bytes);
    }

    private ByteBuffer begin(char tag) {
        reserve(0);
        return out.put((byte) tag);
    }

    /** Makes room for some bytes and for any value of fixed size. */
    private void reserve(int bytes) {
        int needed = out.position() + bytes + 1 + 2 * Long.BYTES;
        if (needed > DomainCalls.MAX_BYTES) {
            throw new InvalidQueryException("The part of one domain has more than " + DomainCalls.MAX_BYTES
                    + " bytes; select fewer fields or rows, or use a cursor without an order", null);
        }
        if (needed > out.capacity()) {
            out = ByteBuffer.allocate(Math.min(2 * needed, DomainCalls.MAX_BYTES)).put(out.flip());
        }
    }

    private static @Nullable Object read(ByteBuffer in) {
        byte tag = in.get();
        return switch (tag) {
            case '0' -> null;
            case 't', 'f' -> tag == 't';
            case 'B' -> in.get();
            case 'S' -> in.getShort();
            case 'C' -> in.getChar();
            case 'I' -> in.getInt();
            case 'J' -> in.getLong();
            case 'F' -> in.getFloat();
            case 'D' -> in.getDouble();
            case '#' -> new Id<>(in.getLong());
            case 'd' -> LocalDate.ofEpochDay(in.getLong());
            case 'i' -> Instant.ofEpochSecond(in.getLong(), in.getInt());
            case 'p' -> Duration.ofSeconds(in.getLong(), in.getInt());
            case 'u' -> new UUID(in.getLong(), in.getLong());
            case 'b' -> bytes(in);
            case 's' -> ValueCodec.TEXT.decode(bytes(in));
            case 'n' -> new BigDecimal(new BigInteger(bytes(in)), in.getInt());
            case '[' -> IntStream.range(0, size(in)).mapToObj(_ -> read(in)).toList();
            case '<', '{' -> {
                Map<@Nullable Object, @Nullable Object> map = tag == '<' ? new TreeMap<>() : new LinkedHashMap<>();
                for (int left = size(in); left > 0; left--) {
                    map.put(read(in), read(in));
                }
                yield map;
            }
            default -> throw new IllegalArgumentException("No value begins with the byte " + tag);
        };
    }

    private static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[size(in)];
        in.get(bytes);
        return bytes;
    }

    private static int size(ByteBuffer in) {
        return Objects.checkIndex(in.getInt(), in.remaining() + 1);
    }
}
