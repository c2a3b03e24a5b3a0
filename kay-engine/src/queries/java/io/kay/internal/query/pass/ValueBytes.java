package io.kay.internal.query.pass;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.row.ValueCodec;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueTexts;

/** The bytes of values in plans and results: a letter for the class, then the content. */
public final class ValueBytes {

    private ByteBuffer out = ByteBuffer.allocate(256);

    private final int most;
    private final @Nullable HeapAccount heap;

    /** Writes up to a number of bytes, and counts its buffers if it has an account. */
    public ValueBytes(int most, @Nullable HeapAccount heap) {
        this.most = most;
        this.heap = heap;
    }

    public static byte[] of(List<?> values) {
        ValueBytes bytes = new ValueBytes(DomainCalls.MAX_BYTES, null);
        bytes.write(values);
        return bytes.toArray();
    }

    byte[] toArray() {
        count(out.position());
        return Arrays.copyOf(out.array(), out.position());
    }

    private void count(int bytes) {
        if (heap != null) {
            heap.take(bytes);
        }
    }

    /** Its elements are written next. */
    void beginList(int size) {
        begin('[').putInt(size);
    }

    /** Reads the beginning of a list, and returns the number of elements that follow. */
    static int enterList(ByteBuffer in) {
        if (in.get() != '[') {
            throw new IllegalArgumentException("A list is missing at byte " + in.position());
        }
        return size(in);
    }

    public static List<?> read(byte[] bytes) {
        return (List<?>) Objects.requireNonNull(read(ByteBuffer.wrap(bytes)));
    }

    void write(@Nullable Object value) {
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
                beginList(list.size());
                list.forEach(this::write);
            }
            case Map<?, ?> map -> {
                begin(map instanceof SortedMap ? '<' : '{').putInt(map.size());
                map.forEach((key, entry) -> {
                    write(key);
                    write(entry);
                });
            }
            default -> {
                Form form = Form.ofJdk(value.getClass())
                        .orElseThrow(
                                () -> new IllegalArgumentException("No field holds a " + value.getClass().getName()));
                begin('v');
                write(form.name());
                write(ValueTexts.of(value));
            }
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
        if (needed > most) {
            throw Shortage.tooLarge("it would send more than " + most + " bytes from one domain to another");
        }
        if (needed > out.capacity()) {
            int capacity = Math.min(2 * needed, most);
            count(capacity - out.capacity());
            out = ByteBuffer.allocate(capacity).put(out.flip());
        }
    }

    static @Nullable Object read(ByteBuffer in) {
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
            case 'v' -> ValueTexts.parse(new FieldForms.Converted(text(in)).ofJdk().orElseThrow().type(), text(in));
            case '[' -> { // a stream would take too much stack for a value with all its levels
                List<@Nullable Object> list = new ArrayList<>();
                for (int left = size(in); left > 0; left--) {
                    list.add(read(in));
                }
                yield Collections.unmodifiableList(list);
            }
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

    private static String text(ByteBuffer in) {
        return (String) Objects.requireNonNull(read(in));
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
