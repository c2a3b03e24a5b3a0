package io.kay.scroll;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32;

import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.KeysetScrollPosition;
import org.springframework.data.domain.ScrollPosition;

import io.kay.internal.row.form.ValueTexts;

/**
 * Writes the keyset positions of kay's repositories as texts that are safe in URLs, and reads them. Any thread.
 *
 * <p>A token is neither encrypted nor signed: a client can read the sort keys and the id in it, and can forge one that
 * starts elsewhere among the rows of the same query. So only an order by fields of the query's result has tokens.
 */
public final class PositionTokens {

    // Base64url of:  version | backward | (name, has a value, value)... | CRC-32 of all before
    // Names and values are modified UTF-8, which keeps a lone surrogate. Each kind of field prints its values exactly,
    // and the repository parses them by the field, so a client's bytes never choose a class.
    private static final int VERSION = 1;

    private PositionTokens() {}

    /**
     * {@return the token of a position}
     *
     * @param position a keyset position
     * @throws InvalidPositionException if the result of its query leaves out a sort key
     * @throws IllegalArgumentException if it is an offset, or a sort key takes more than 65,535 bytes
     */
    public static String format(ScrollPosition position) {
        if (!(position instanceof KeysetScrollPosition keyset)) {
            throw new IllegalArgumentException(position + " has no token; start at ScrollPosition.keyset()");
        }
        requireShown(keyset);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            out.writeBoolean(keyset.scrollsBackward());
            for (Map.Entry<String, ?> key : keyset.getKeys().entrySet()) {
                if (key.getKey().equals(PositionMarks.FROM_TOKEN)) {
                    continue;
                }
                Object value = key.getValue();
                out.writeUTF(key.getKey());
                out.writeBoolean(value != null);
                if (value != null) {
                    out.writeUTF(ValueTexts.of(value));
                }
            }
            out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
        } catch (IOException _) { // its message would show the value
            throw new IllegalArgumentException("One of the keys " + keyset.getKeys().keySet() + " takes more than"
                    + " 65,535 bytes, which is too long for a token; order by a shorter field");
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
    }

    static void requireShown(ScrollPosition position) {
        if (position instanceof KeysetScrollPosition keyset
                && keyset.getKeys().get(PositionMarks.LEFT_OUT) instanceof String field) {
            throw PositionMarks.leftOut(field);
        }
    }

    /**
     * {@return the position of a token} Its keys are texts, which a repository converts and checks against its order.
     *
     * @param token from {@link #format}; null or empty for the first window
     * @throws InvalidPositionException if it is damaged or no token
     */
    public static KeysetScrollPosition parse(@Nullable String token) {
        if (token == null || token.isEmpty()) {
            return ScrollPosition.keyset();
        }
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(token);
            int length = bytes.length - Integer.BYTES;
            if (length > 0 && bytes[0] == VERSION && ByteBuffer.wrap(bytes).getInt(length) == checksum(bytes, length)) {
                return read(new DataInputStream(new ByteArrayInputStream(bytes, 1, length - 1)));
            }
        } catch (IllegalArgumentException | IOException _) {
            throw damaged();
        }
        throw damaged();
    }

    @SuppressWarnings("NullAway") // an absent value is null, which Spring Data takes but does not declare
    private static KeysetScrollPosition read(DataInputStream in) throws IOException {
        boolean backward = in.readBoolean();
        Map<String, @Nullable Object> keys = new LinkedHashMap<>();
        while (in.available() > 0) {
            keys.put(in.readUTF(), in.readBoolean() ? in.readUTF() : null);
        }
        if (!keys.isEmpty()) { // without keys it is the initial position
            keys.put(PositionMarks.FROM_TOKEN, "");
        }
        return backward ? ScrollPosition.backward(keys) : ScrollPosition.forward(keys);
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    private static InvalidPositionException damaged() {
        return new InvalidPositionException("The position is damaged, or is not a token of this application; send the"
                + " token unchanged, or none to start at the beginning");
    }
}
