package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.LimitExceededException;

/**
 * The keys of one actor type as bytes. They do not depend on how a row stores the key, so they stay the same when the
 * layout changes. Two keys are equal if their bytes are. Immutable; any thread, except where a row is involved.
 *
 * <p>A number becomes a long, an enum constant the text of its name, and a text is encoded as in a tail. If a key has
 * several parts, each follows its length as an int.
 */
public final class KeyFormat {

    /** Maximum size of a key. */
    public static final int MAX_BYTES = 1 << 12;

    /** The multipliers of MurmurHash3's final mix (Austin Appleby, public domain). */
    private static final long MIX_1 = 0xFF51AFD7ED558CCDL;
    private static final long MIX_2 = 0xC4CEB9FE1A85EC53L;

    private final String type;
    private final List<StateField> fields;
    /** The only field of a key without parts. */
    private final @Nullable StateField only;
    private final boolean isNumber;
    private final StateLayout layout;
    private final long lastByte;

    /**
     * The format of one actor type.
     *
     * @param type name of the actor type, for errors
     * @param key name of the getter
     */
    public KeyFormat(String type, String key, StateLayout layout) {
        this.type = type;
        this.fields = fields(layout, key);
        this.only = fields.size() == 1 ? fields.getFirst() : null;
        this.isNumber = only != null && (only.kind() == FieldKind.LONG || only.kind() == FieldKind.INT);
        this.layout = layout;
        this.lastByte = layout.distance(fields.getLast().offset() + fields.getLast().size() - 1);
    }

    /** The fields that hold the value of a getter. */
    public static List<StateField> fields(StateLayout layout, String getter) {
        return layout.fields()
                .stream()
                .filter(field -> field.name().equals(getter) || field.name().startsWith(getter + "."))
                .toList();
    }

    /**
     * The bytes of a key.
     *
     * @param parts the values it consists of, in the order of the fields
     * @throws LimitExceededException if it is too long
     */
    public byte[] encode(Object[] parts) {
        byte[][] encoded = new byte[parts.length][];
        for (int i = 0; i < parts.length; i++) {
            Object part = parts[i];
            if (part == null) { // not requireNonNull, as its text would be made for every key
                throw new NullPointerException(type + "." + fields.get(i).name() + " of a key");
            }
            encoded[i] = bytes(part);
            requireRoom(fields.get(i), part);
        }
        byte[] key = joined(encoded);
        if (key.length > MAX_BYTES) {
            throw new LimitExceededException("A key of " + type + " would take " + key.length + " bytes; at most "
                    + MAX_BYTES + " are possible");
        }
        return key;
    }

    private void requireRoom(StateField field, Object part) {
        int most = (field.size() - FieldKind.TEXT.size()) / Character.BYTES;
        if (field.kind() == FieldKind.TEXT && part instanceof String text && text.length() > most) {
            throw new LimitExceededException(type + "." + field.name() + ": a key of " + text.length()
                    + " chars, but @MaxLength declares " + most + "; raise it or use shorter keys");
        }
    }

    private static byte[] bytes(Object part) {
        return switch (part) {
            case String text -> TextBytes.encode(text);
            case Enum<?> constant -> TextBytes.encode(constant.name());
            case UUID uuid -> longs(uuid.getMostSignificantBits(), uuid.getLeastSignificantBits());
            case Number number -> longs(number.longValue());
            default -> throw new IllegalArgumentException("No key consists of " + part.getClass().getName());
        };
    }

    private static byte[] longs(long... values) {
        byte[] bytes = new byte[Long.BYTES * values.length];
        for (int i = 0; i < values.length; i++) {
            MemorySegment.ofArray(bytes).set(RowAccess.LONG, (long) i * Long.BYTES, values[i]);
        }
        return bytes;
    }

    /** The value of a key that is one number. */
    public static long number(byte[] key) {
        return MemorySegment.ofArray(key).get(RowAccess.LONG, 0);
    }

    private static byte[] joined(byte[][] parts) {
        if (parts.length == 1) {
            return parts[0];
        }
        int length = 0;
        for (byte[] part : parts) {
            length += Integer.BYTES + part.length;
        }
        byte[] key = new byte[length];
        int at = 0;
        for (byte[] part : parts) {
            MemorySegment.ofArray(key).set(RowAccess.INT, at, part.length);
            System.arraycopy(part, 0, key, at + Integer.BYTES, part.length);
            at += Integer.BYTES + part.length;
        }
        return key;
    }

    /** A number that equal keys share. It is in snapshots and journals, so it must never change. */
    public static long hash(byte[] key) {
        MemorySegment bytes = MemorySegment.ofArray(key);
        long hash = key.length;
        int at = 0;
        for (; at + Long.BYTES <= key.length; at += Long.BYTES) {
            hash = mixed(hash ^ bytes.get(RowAccess.LONG, at));
        }
        long rest = 0;
        for (; at < key.length; at++) {
            rest = rest << Byte.SIZE | (key[at] & 0xFF);
        }
        return mixed(hash ^ rest);
    }

    /** The same for a key that is one number, without its bytes. */
    public static long hash(long number) {
        return mixed(mixed(Long.BYTES ^ number));
    }

    /** The hash of a key that consists of one value. */
    public static long hashOfValue(Object value) {
        return hash(bytes(value));
    }

    /** The hash that one of the several parts of the key at an offset would have if it were a key by itself. */
    public static long hashOfPart(MemorySegment bytes, long key, int part) {
        long at = key;
        for (int i = 0; i < part; i++) {
            at += Integer.BYTES + bytes.get(RowAccess.INT, at);
        }
        byte[] value = new byte[bytes.get(RowAccess.INT, at)];
        MemorySegment.copy(bytes, RowAccess.BYTE, at + Integer.BYTES, value, 0, value.length);
        return hash(value);
    }

    /** Makes each bit of the result depend on all bits of a value. Results are stored, so it never changes. */
    public static long mixed(long value) {
        long hash = (value ^ value >>> 33) * MIX_1;
        hash = (hash ^ hash >>> 33) * MIX_2;
        return hash ^ hash >>> 33;
    }

    // Rows

    /** The distance from the start of a row to the last byte of the key's fields. */
    public long lastByte() {
        return lastByte;
    }

    /** Reads ahead for {@link #matches}, if the key is one text outside the row. Otherwise 0. */
    public byte firstByteInTail(MemorySegment chunk, long row, Tails tails) {
        StateField field = only;
        if (field == null || field.kind() != FieldKind.STRING || tails.size(chunk, row, field.offset()) == 0) {
            return 0;
        }
        int ref = tails.ref(chunk, row, field.offset());
        return tails.chunk(ref).get(RowAccess.BYTE, tails.offset(ref));
    }

    /** The key in a row. */
    public byte[] read(MemorySegment chunk, long row, Tails tails) {
        if (isNumber) {
            return longs(numberIn(chunk, row));
        }
        byte[][] parts = new byte[fields.size()][];
        for (int i = 0; i < parts.length; i++) {
            StateField field = fields.get(i);
            parts[i] = switch (field.kind()) {
                case STRING -> tails.content(chunk, row, field);
                case TEXT -> TextBytes.encode(layout.columnar() ? Columns.getText(chunk, row, field.offset())
                        : RowAccess.getText(chunk, row + field.offset()));
                default -> bytes(StateReader.value(field, chunk, row + layout.distance(field.offset()),
                        row + layout.distance(field.offset() + Long.BYTES)));
            };
        }
        return joined(parts);
    }

    /** The hash of the key in a row. */
    public long hashIn(MemorySegment chunk, long row, Tails tails) {
        return isNumber ? hash(numberIn(chunk, row)) : hash(read(chunk, row, tails));
    }

    private long numberIn(MemorySegment chunk, long row) {
        StateField field = Objects.requireNonNull(only);
        long at = row + layout.distance(field.offset());
        return field.kind() == FieldKind.LONG ? chunk.get(RowAccess.LONG, at) : chunk.get(RowAccess.INT, at);
    }

    /** Whether a row has the key whose bytes lie at an offset of other memory. */
    public boolean matches(MemorySegment chunk, long row, Tails tails, MemorySegment bytes, long at, int length) {
        StateField field = only;
        if (field != null && field.kind() == FieldKind.STRING) {
            return isContent(chunk, row, tails, field.offset(), bytes, at, length);
        }
        if (field != null && field.kind() == FieldKind.TEXT) {
            return isText(chunk, row, field.offset(), bytes, at, length);
        }
        if (isNumber) {
            return length == Long.BYTES && numberIn(chunk, row) == bytes.get(RowAccess.LONG, at);
        }
        byte[] key = read(chunk, row, tails);
        return MemorySegment.mismatch(MemorySegment.ofArray(key), 0, key.length, bytes, at, at + length) < 0;
    }

    private static boolean isContent(MemorySegment chunk, long row, Tails tails, int offset, MemorySegment bytes,
            long at, int length) {
        if (tails.size(chunk, row, offset) != length) {
            return false;
        }
        int ref = tails.ref(chunk, row, offset);
        return length == 0 || MemorySegment.mismatch(tails.chunk(ref), tails.offset(ref), tails.offset(ref) + length,
                bytes, at, at + length) < 0;
    }

    /** Whether the text at an offset of a row equals one that is encoded as in a tail. */
    private boolean isText(MemorySegment chunk, long row, int offset, MemorySegment bytes, long at, int length) {
        int chars = chunk.get(RowAccess.INT, row + layout.distance(offset));
        if (length == 0 || chars == 0) {
            return length == chars;
        }
        int charBytes = TextBytes.charBytes(bytes.get(RowAccess.BYTE, at));
        if (1 + chars * charBytes != length) {
            return false;
        }
        for (int i = 0; i < chars; i++) {
            long next = at + 1 + (long) i * charBytes;
            int expected = charBytes == 1 ? bytes.get(RowAccess.BYTE, next) & 0xFF
                    : (bytes.get(RowAccess.BYTE, next) & 0xFF) << Byte.SIZE
                            | (bytes.get(RowAccess.BYTE, next + 1) & 0xFF);
            if (chunk.get(RowAccess.CHAR, row + layout.distance(offset + Integer.BYTES + i * Character.BYTES))
                    != expected) {
                return false;
            }
        }
        return true;
    }

    /** Writes a key into the row of an instance that is being born. */
    public void write(byte[] key, MemorySegment chunk, long row, Tails tails) {
        if (only != null) {
            write(only, key, chunk, row, tails);
        } else {
            forEachPart(key, (field, part) -> write(field, part, chunk, row, tails));
        }
    }

    private void write(StateField field, byte[] part, MemorySegment chunk, long row, Tails tails) {
        long at = row + layout.distance(field.offset());
        switch (field.kind()) {
            case STRING -> tails.content(chunk, row, field, part);
            case TEXT -> writeText(field, TextBytes.decode(part), chunk, row);
            case ENUM -> chunk.set(RowAccess.SHORT, at, (short) field.constants().indexOf(TextBytes.decode(part)));
            case INT -> chunk.set(RowAccess.INT, at, (int) MemorySegment.ofArray(part).get(RowAccess.LONG, 0));
            default -> layout.write(part, 0, chunk, row, field); // a long or a UUID
        }
    }

    private void writeText(StateField field, String text, MemorySegment chunk, long row) {
        if (layout.columnar()) {
            Columns.setText(chunk, row, field.offset(), text, Integer.MAX_VALUE, field.name());
        } else {
            RowAccess.setText(chunk, row + field.offset(), text, Integer.MAX_VALUE, field.name());
        }
    }

    /** Whether bytes that another process sent can be a key. */
    public boolean isKey(byte[] bytes) {
        int at = 0;
        for (StateField field : fields) {
            int length = bytes.length;
            if (only == null) {
                if (bytes.length - at < Integer.BYTES) {
                    return false;
                }
                length = MemorySegment.ofArray(bytes).get(RowAccess.INT, at);
                at += Integer.BYTES;
            }
            if (length < 0 || length > bytes.length - at
                    || !isPart(field, Arrays.copyOfRange(bytes, at, at + length))) {
                return false;
            }
            at += length;
        }
        return at == bytes.length && at <= MAX_BYTES;
    }

    private static boolean isPart(StateField field, byte[] part) {
        return switch (field.kind()) {
            case STRING, ENUM -> isText(part);
            case TEXT -> isText(part)
                    && FieldKind.TEXT.size() + Character.BYTES * TextBytes.decode(part).length() <= field.size();
            case UUID -> part.length == 2 * Long.BYTES;
            default -> part.length == Long.BYTES;
        };
    }

    /** A text has only one encoding, as keys are compared by their bytes. */
    private static boolean isText(byte[] part) {
        boolean complete = part.length == 0 || TextBytes.charBytes(part) == 1 || part.length % Character.BYTES == 1;
        return complete && Arrays.equals(part, TextBytes.encode(TextBytes.decode(part)));
    }

    /** A key as people write it. */
    public String show(byte[] key) {
        List<String> parts = new ArrayList<>();
        forEachPart(key, (field, part) -> parts.add(switch (field.kind()) {
            case INT, LONG -> Long.toString(MemorySegment.ofArray(part).get(RowAccess.LONG, 0));
            case UUID -> new UUID(MemorySegment.ofArray(part).get(RowAccess.LONG, 0),
                    MemorySegment.ofArray(part).get(RowAccess.LONG, Long.BYTES)).toString();
            default -> TextBytes.decode(part);
        }));
        return String.join(" ", parts);
    }

    private void forEachPart(byte[] key, BiConsumer<StateField, byte[]> action) {
        MemorySegment bytes = MemorySegment.ofArray(key);
        int at = 0;
        for (StateField field : fields) {
            int length = key.length;
            if (only == null) {
                length = bytes.get(RowAccess.INT, at);
                at += Integer.BYTES;
            }
            action.accept(field, Arrays.copyOfRange(key, at, at + length));
            at += length;
        }
    }

    /** The name of the actor type. */
    public String type() {
        return type;
    }
}
