package io.kay.internal.storage.former.replay;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.Routing;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.ListWords;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.message.Block;
import io.kay.message.Moment;

/** Tells apart the calls of one handler that have the same instance and cause, such as those of a burst of messages. */
final class Checksums {

    private Checksums() {}

    /** What the checksums of a call depend on. A build that has all of it computes the same. */
    static List<Integer> schemas(StateLayout layout, MessageCodec<?> message) {
        List<Integer> schemas = new ArrayList<>(List.of(message.schema().hashCode()));
        layout.fields().forEach(field -> schemas.add(Objects.hash(field.name(), FieldValue.shapeIfPresent(field))));
        return schemas;
    }

    /** The checksum of a message's payload, without its key or stamp. It is zero if user code throws. */
    static int of(Routing routing, Object message) {
        Integer sum = UserCode.call(() -> {
            MessageType type = routing.registry().messages().of(message);
            byte[] letter = EncodedMessage.of(routing.blocks(), type, message).letter(Envelope.MESSAGE, 0);
            return of(letter, Envelope.size(Envelope.MESSAGE), letter.length);
        }).value();
        return sum == null ? 0 : sum;
    }

    /** The checksum of the payload of the message whose envelope is at an offset. */
    static int of(Block block, int offset) {
        int from = offset + Envelope.size(Envelope.kind(block, offset));
        int end = offset + Envelope.length(block, offset);
        byte[] payload = new byte[(hasKey(block, offset) ? (int) KeySuffix.start(block.bytes(), end) : end) - from];
        block.copyTo(from, payload, 0, payload.length);
        return of(payload, 0, payload.length);
    }

    /** Whether a key behind its payload names the recipient of a message. */
    static boolean hasKey(Block block, int offset) {
        return KeySuffix.isNamedBy(Envelope.recipient(block, offset)) && KeySuffix.isAt(block.bytes(),
                offset + Envelope.size(Envelope.kind(block, offset)), offset + Envelope.length(block, offset));
    }

    /** The checksum of the call that asked for a reply. It is never zero, as zero matches any checksum. */
    static int of(Event.Replied reply) {
        Moment cause = reply.call().cause();
        return 2 * Objects.hash(cause.now(), cause.uptime(), reply.ordinal()) + 1;
    }

    /**
     * The checksum of the plain values of an instance and the sizes of its growing ones. It leaves out what a replay may choose
     * otherwise, and what a new build may add: the order of the fields, those that are zero, and flags.
     *
     * @param before an earlier state of the row; null for its present one
     */
    static int of(InstanceStore store, int row, StateBefore.@Nullable Image before) {
        byte[] bytes = before == null ? store.layout().copy(store.chunk(row), store.offset(row)) : before.row();
        Iterator<StateBefore.@Nullable Content> tails = before == null ? null : before.contents().iterator();
        int sum = 0;
        for (StateField field : store.layout().fields()) {
            int value;
            if (field.hasTail()) {
                StateBefore.Content changed = tails == null ? null : tails.next();
                value = changed != null ? changed.used()
                        : (int) InstanceBytes.value(store.chunk(row), store.offset(row), field, store.tails())
                                .byteSize();
            } else if (field.isFlag()) {
                value = 0;
            } else if (field.isBoundedList()) {
                value = ListWords.content(MemorySegment.ofArray(bytes), field).length;
            } else {
                value = switch (field.kind()) {
                    case ID, UUID, INSTANT, ALARM, ANSWER, EXTERNAL -> 0;
                    default -> of(bytes, field.offset(), field.offset() + field.size())
                            ^ of(new byte[field.size()], 0, field.size());
                };
            }
            sum += value * (2 * field.name().hashCode() + 1);
        }
        return sum;
    }

    private static int of(byte[] bytes, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, to - from);
        return (int) crc.getValue();
    }
}
