package io.kay.internal.storage.image;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Excerpt;
import io.kay.Id;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueTexts;

/**
 * Stores the state that a panic or a parked message shows to people, without a layout: it must outlive any number of new versions. Each value
 * begins with a letter for its class.
 */
public final class ShownValues {

    private ShownValues() {}

    public static void write(DataOutputStream out, @Nullable Object value) throws IOException {
        switch (value) {
            case Map<?, ?> map -> {
                out.write(map instanceof SortedMap ? 'T' : 'M');
                out.writeInt(map.size());
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    write(out, entry.getKey());
                    write(out, entry.getValue());
                }
            }
            case List<?> list -> {
                out.write('L');
                out.writeInt(list.size());
                for (Object element : list) {
                    write(out, element);
                }
            }
            case Excerpt excerpt -> {
                out.write('E');
                write(out, excerpt.first());
                out.writeInt(excerpt.shown());
                out.writeLong(excerpt.size());
            }
            case byte[] bytes -> {
                out.write('A');
                out.writeInt(bytes.length);
                out.write(bytes);
            }
            case Id<?> id -> {
                out.write('#');
                out.writeLong(id.bits());
            }
            case null, default -> {
                Form form = value == null ? null : Form.ofJdkValue(value).filter(Form::isShownAsItself).orElse(null);
                out.write(form == null ? letter(value) : 'j');
                writeText(out, (form == null ? "" : form.name() + " ") + String.valueOf(value));
            }
        }
    }

    private static char letter(@Nullable Object value) {
        return switch (value) {
            case Boolean _ -> 'z';
            case Byte _ -> 'b';
            case Short _ -> 's';
            case Character _ -> 'c';
            case Integer _ -> 'i';
            case Long _ -> 'l';
            case Float _ -> 'f';
            case Double _ -> 'd';
            case BigDecimal _ -> 'n';
            case Instant _ -> 't';
            case Duration _ -> 'p';
            case LocalDate _ -> 'y';
            case UUID _ -> 'u';
            case null -> '0';
            default -> 'x';
        };
    }

    public static Object read(DataInputStream in) throws IOException {
        int letter = in.readByte();
        return switch (letter) {
            case 'T' -> entries(in, new TreeMap<>());
            case 'M' -> entries(in, new LinkedHashMap<>());
            case 'L' -> {
                List<Object> list = new ArrayList<>();
                for (int left = in.readInt(); left > 0; left--) {
                    list.add(read(in));
                }
                yield list;
            }
            case 'E' -> new Excerpt(read(in), in.readInt(), in.readLong());
            case 'A' -> in.readNBytes(in.readInt());
            case '#' -> new Id<>(in.readLong());
            default -> parse(letter, readText(in));
        };
    }

    private static Map<Object, Object> entries(DataInputStream in, Map<Object, Object> map) throws IOException {
        for (int left = in.readInt(); left > 0; left--) {
            map.put(read(in), read(in));
        }
        return map;
    }

    @SuppressWarnings("NullAway") // an absent value is null, and always lies inside a map or list
    private static Object parse(int letter, String text) {
        return switch (letter) {
            case 'z' -> Boolean.valueOf(text);
            case 'b' -> Byte.valueOf(text);
            case 's' -> Short.valueOf(text);
            case 'c' -> text.charAt(0);
            case 'i' -> Integer.valueOf(text);
            case 'l' -> Long.valueOf(text);
            case 'f' -> Float.valueOf(text);
            case 'd' -> Double.valueOf(text);
            case 'n' -> new BigDecimal(text);
            case 't' -> Instant.parse(text);
            case 'p' -> Duration.parse(text);
            case 'y' -> LocalDate.parse(text);
            case 'u' -> UUID.fromString(text);
            case '0' -> null;
            case 'j' -> ofForm(text.split(" ", 2));
            default -> text;
        };
    }

    private static Object ofForm(String[] nameAndText) {
        return Form.named(nameAndText[0])
                .<Object>map(form -> ValueTexts.parse(form.type(), nameAndText[1]))
                .orElse(nameAndText[1]);
    }

    /** Unlike {@code writeUTF}, for any length. */
    static void writeText(DataOutputStream out, String text) throws IOException {
        out.writeInt(text.length());
        out.writeChars(text);
    }

    static String readText(DataInputStream in) throws IOException {
        return ByteBuffer.wrap(in.readNBytes(in.readInt() * Character.BYTES)).asCharBuffer().toString();
    }
}
