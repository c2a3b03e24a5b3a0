package io.kay.internal.storage.migration;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySchema;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.timer.TimerCommand;
import io.kay.message.Block;

/** Refuses stored messages whose keys would name other instances than when they were sent. One thread. */
final class StoredKeyCheck {

    private final String where;
    private final StoredKeys keys;
    private final Set<RegisteredType<?>> changed;

    /**
     * Checks the messages of one file.
     *
     * @param where its name in errors
     */
    StoredKeyCheck(String where, StoredKeys keys) {
        this.where = where;
        this.keys = keys;
        this.changed = keys.registry()
                .types()
                .stream()
                .filter(type -> !keys.of(type).equals(KeySchema.NONE)
                        && !keys.of(type).meansSame(KeySchema.of(type.definition())))
                .collect(Collectors.toSet());
    }

    /**
     * Checks the message at an offset, if it has a key.
     *
     * @throws SnapshotException if that no longer means the same
     */
    void check(Block block, int offset, MessageType message) {
        byte kind = Envelope.kind(block, offset);
        long to = Envelope.recipient(block, offset);
        RegisteredType<?> type =
                Envelope.isFromUser(kind) || TimerCommand.is(kind) ? keys.registry().typeAnywhere(to) : null;
        boolean birth = Envelope.isSpawn(kind);
        if (type == null || (birth ? type.keyFormat() == null : !KeySuffix.isNamedBy(to))) {
            return;
        }
        int payload = offset + Envelope.size(kind);
        int end = offset + Envelope.length(block, offset);
        if (!KeySuffix.isAt(block.bytes(), payload, end)) {
            return; // sent to an invalid id
        }
        if (changed.contains(type)) {
            throw refusal(message, type, "was " + keys.of(type) + " and is now " + KeySchema.of(type.definition()));
        }
        KeyFormat format = type.keyFormat();
        boolean doubtful = !keys.isListed(type) && !Envelope.isFromGuest(block, offset);
        if (((birth || doubtful) && (format == null || !format.isKey(KeySuffix.key(block.bytes(), end))))
                || (birth && doubtful && hasAnotherKey(type, message, block, payload, end))) {
            throw refusal(message, type, "has changed its field, type or @MaxLength, and is now "
                    + KeySchema.of(type.definition()));
        }
    }

    /** Whether this build finds another key in the components of a birth than the one that follows them. */
    private static boolean hasAnotherKey(RegisteredType<?> type, MessageType message, Block block, int payload,
            int end) {
        int suffix = (int) KeySuffix.start(block.bytes(), end);
        UserCode.Outcome<Boolean> differs = UserCode.call(() -> {
            Object birth = message.untyped().read(block, payload);
            if (Arrays.equals(type.keyOf(birth).suffix(), bytes(block, suffix, end))) {
                return false;
            }
            // A constructor that changes its components each time proves nothing, and neither does one that throws.
            Block again = EncodedMessage.open(new byte[message.bound(birth)]);
            int length = message.untyped().write(birth, again, 0);
            return Arrays.equals(bytes(again, 0, length), bytes(block, payload, suffix));
        });
        return Boolean.TRUE.equals(differs.value());
    }

    private static byte[] bytes(Block block, int from, int to) {
        byte[] bytes = new byte[to - from];
        block.copyTo(from, bytes, 0, bytes.length);
        return bytes;
    }

    /** Only a snapshot fixes the number of partitions, and an id belongs to the partition that its key had. */
    void requirePartition(Block block, int offset) {
        long id = Envelope.recipient(block, offset);
        RegisteredType<?> type =
                Envelope.isSpawn(Envelope.kind(block, offset)) ? keys.registry().typeAnywhere(id) : null;
        if (type == null || type.keyFormat() == null || KeySuffix.isNamedBy(id)) {
            return;
        }
        long hash = KeySuffix.hash(block.bytes(), offset + Envelope.length(block, offset));
        int partitions = type.mailboxes().size();
        if (((Id.slot(id) ^ hash) & (partitions - 1)) != 0) {
            throw new SnapshotException("The " + where + " contains births of " + type.name() + " for fewer than its "
                    + partitions + " partitions, so their keys would not find them. Start with kay.partitions"
                    + " (ActorSystemBuilder.partitions) as it was; the default follows the number of workers");
        }
    }

    private SnapshotException refusal(MessageType message, RegisteredType<?> type, String change) {
        return new SnapshotException("The " + where + " contains unread messages " + message.codec().name()
                + " by key, but the key of " + type.name() + " " + change + ". If it was only renamed, annotate it"
                + " with @Formerly");
    }
}
