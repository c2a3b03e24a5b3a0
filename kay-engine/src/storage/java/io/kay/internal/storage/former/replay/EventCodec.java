package io.kay.internal.storage.former.replay;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.kay.JournalException;
import io.kay.ResumeAction;
import io.kay.internal.message.Envelope;
import io.kay.internal.storage.former.replay.Event.Failure;
import io.kay.internal.storage.former.replay.Event.Position;
import io.kay.internal.storage.former.replay.Event.Replied;
import io.kay.internal.storage.former.replay.Event.Resolved;
import io.kay.internal.storage.former.replay.Event.Ticked;
import io.kay.message.Block;
import io.kay.message.Moment;

/**
 * An {@link Event} as a record of the journal: an envelope of kind {@link Envelope#EVENT}, a byte for its class, then its
 * components in their order, as {@link java.io.DataOutputStream} writes them. Lists and arrays begin with their length.
 * The position of a failure is stored as the value of a hidden field, which a reader that does not know it passes over.
 * From journal format 5 on, the record of a tick ends with its grace period, if it has one.
 */
final class EventCodec {

    private static final int BODY = Envelope.size(Envelope.EVENT);
    private static final int TICKED = 1;
    private static final int REPLIED = 2;
    private static final int RESOLVED = 3;
    private static final String POSITION = "#position";

    private EventCodec() {}

    static boolean isResolved(Block record) {
        return record.getByte(BODY) == RESOLVED;
    }

    /** Reads an event, and gives the present names to message classes that had others. */
    static Event read(Block record, Map<String, String> renamed) {
        byte[] body = new byte[Envelope.length(record, 0) - BODY];
        record.copyTo(BODY, body, 0, body.length);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(body))) {
            return switch (in.readByte()) {
                case TICKED -> new Ticked(in.readInt(), in.readInt(), in.readInt(), in.readBoolean(), in.readBoolean(),
                        in.available() >= Long.BYTES ? in.readLong() : 0);
                case REPLIED -> new Replied(call(in, renamed), in.readInt(), in.readBoolean());
                case RESOLVED -> new Resolved(failure(in, renamed), ResumeAction.valueOf(in.readUTF()));
                default -> throw new IOException("its class " + body[0] + " is unknown");
            };
        } catch (IOException e) {
            throw new JournalException("A record of the journal cannot be read: " + e
                    + ". Start the version of kay that wrote it", e);
        }
    }

    private static Failure failure(DataInputStream in, Map<String, String> renamed) throws IOException {
        Call call = call(in, renamed);
        boolean first = in.readBoolean();
        int message = in.readInt();
        int state = in.readInt();
        List<Integer> schemas = ints(in);
        List<FieldValue> values = values(in);
        Position position = null;
        if (!values.isEmpty() && values.getLast().name().equals(POSITION)) {
            ByteBuffer bytes = ByteBuffer.wrap(values.removeLast().bytes());
            position = new Position(bytes.getInt(), bytes.getInt());
        }
        return new Failure(call, first, message, state, schemas, values, position);
    }

    private static Call call(DataInputStream in, Map<String, String> renamed) throws IOException {
        int type = in.readInt();
        long instance = in.readLong();
        String subject = in.readUTF();
        return new Call(type, instance, renamed.getOrDefault(subject, subject),
                new Moment(in.readLong(), in.readLong()));
    }

    private static List<Integer> ints(DataInputStream in) throws IOException {
        List<Integer> ints = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            ints.add(in.readInt());
        }
        return ints;
    }

    private static List<FieldValue> values(DataInputStream in) throws IOException {
        List<FieldValue> values = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            FieldValue value = new FieldValue(in.readUTF(), in.readInt(), new byte[in.readInt()]);
            in.readFully(value.bytes()); // readNBytes would need the memory of a large list twice
            values.add(value);
        }
        return values;
    }
}
