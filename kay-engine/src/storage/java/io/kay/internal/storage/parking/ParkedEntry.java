package io.kay.internal.storage.parking;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.kay.Id;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.turn.Bytes;

/**
 * A parked message as it travels to whoever lists it. Classes go by name, as the other machine may have another build.
 *
 * @param number when it failed first, in microseconds since 1970
 * @param nextRetry in the same unit, {@link RowAlarm#UNSET} if there is none
 * @param recipient the bits of an id, those of none if a key names it
 * @param key empty if an id names the recipient
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record ParkedEntry(long number, long nextRetry, int attempts, boolean automatic, String type, long recipient,
        Optional<String> key, List<Content> contents, byte[] evidence, long digest) {

    private static final int SHOWN_BYTES = 1 << 20;

    /**
     * A message or a birth.
     *
     * @param schema empty if the payload is left out
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Content(String className, String schema, byte[] payload) {}

    static ParkedEntry of(ParkedRows rows, int row, Registry registry) {
        Letter letter = rows.letter(row);
        RegisteredType<?> type = letter.recipientType(registry);
        Letter.Part last = letter.last();
        boolean hasId = !last.isBirth() && !KeySuffix.isNamedBy(last.to());
        Optional<String> key =
                Optional.ofNullable(hasId ? null : type.keyFormat()).map(format -> format.show(last.message().key()));
        return new ParkedEntry(rows.number(row), rows.nextRetry(row), rows.attempts(row), rows.isAutomatic(row),
                type.name(), hasId ? last.to() : Id.none().bits(), key,
                letter.parts().stream().map(part -> content(part.message())).toList(), rows.evidence(row),
                rows.digest(row));
    }

    private static Content content(EncodedMessage message) {
        MessageCodec<?> codec = message.type().codec();
        return message.size() > SHOWN_BYTES ? new Content(codec.name(), "", new byte[0])
                : new Content(codec.name(), codec.schema(), message.payload());
    }

    void write(DataOutputStream out) throws IOException {
        out.writeLong(number);
        out.writeLong(nextRetry);
        out.writeInt(attempts);
        out.writeBoolean(automatic);
        out.writeUTF(type);
        out.writeLong(recipient);
        out.writeBoolean(key.isPresent());
        if (key.isPresent()) {
            out.writeUTF(key.get());
        }
        out.writeByte(contents.size());
        for (Content content : contents) {
            out.writeUTF(content.className);
            Bytes.write(out, content.schema.getBytes(StandardCharsets.UTF_8));
            Bytes.write(out, content.payload);
        }
        Bytes.write(out, evidence);
        out.writeLong(digest);
    }

    static ParkedEntry read(DataInputStream in) throws IOException {
        return new ParkedEntry(in.readLong(), in.readLong(), in.readInt(), in.readBoolean(), in.readUTF(),
                in.readLong(), in.readBoolean() ? Optional.of(in.readUTF()) : Optional.empty(), contents(in),
                Bytes.read(in), in.readLong());
    }

    private static List<Content> contents(DataInputStream in) throws IOException {
        List<Content> contents = new ArrayList<>(2);
        for (int left = in.readByte(); left > 0; left--) {
            contents.add(new Content(in.readUTF(), new String(Bytes.read(in), StandardCharsets.UTF_8),
                    Bytes.read(in)));
        }
        return contents;
    }
}
