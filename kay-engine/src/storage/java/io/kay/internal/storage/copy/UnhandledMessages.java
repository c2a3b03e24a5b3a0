package io.kay.internal.storage.copy;

import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.storage.parking.ParkingLot;
import io.kay.internal.turn.run.BroadcastPassImage;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.message.Block;

/** Decodes the stored messages of one domain for a writer, and finds their recipients. */
record UnhandledMessages(Partitions partitions, StateWriter writer, boolean failed) {

    /** A message that has not reached an inbox. Returns true, as a visitor that wants to go on. */
    boolean sent(Block block, int offset) {
        if (isForHandler(block, offset)) {
            long to = Envelope.recipient(block, offset);
            EncodedMessage message = at(block, offset);
            ParkingLot.letterIn(message).ifPresent(letter -> {
                MessageVisitor parked = new UnhandledMessages(partitions, writer, true)::sent;
                parked.visitAll(letter);
            });
            RegisteredType<?> type = partitions.registry().typeAnywhere(to);
            KeyFormat keys = type == null ? null : type.keyFormat();
            if (keys != null && (Envelope.isSpawn(Envelope.kind(block, offset)) || KeySuffix.isNamedBy(to))) {
                add(type, null, keys.show(message.key()), message);
            } else {
                addById(to, message);
            }
        }
        return true;
    }

    /** A message in an inbox. Each partition has its own copy of a broadcast. */
    boolean queued(Partition partition, Block block, int offset) {
        if (isForHandler(block, offset) && Id.slot(Envelope.recipient(block, offset)) == Id.ALL_SLOTS) {
            unfinished(partition, new BroadcastPassImage(at(block, offset), false, 0, null));
            return true;
        }
        return sent(block, offset);
    }

    /** A broadcast counts once for each instance that it has not reached. */
    void unfinished(Partition partition, BroadcastPassImage pass) {
        LongStream ids = pass.ids() != null ? LongStream.of(pass.ids())
                : IntStream.range(0, partition.store().count()).mapToLong(partition.store()::id);
        ids.skip(pass.row()).forEach(id -> addById(id, pass.message()));
    }

    void addById(long id, EncodedMessage message) {
        Partition home = Id.slot(id) == Id.ALL_SLOTS ? null : partitions.of(id);
        KeyedRows keys = home == null ? null : home.store().keys();
        int row = home == null ? InstanceStore.NONE : home.store().find(id);
        add(partitions.registry().typeAnywhere(id), new Id<>(id),
                keys == null || row == InstanceStore.NONE ? null : keys.showKeyOf(row), message);
    }

    /** A broadcast to a trait has no type. */
    private void add(@Nullable RegisteredType<?> type, @Nullable Id<?> id, @Nullable String key,
            EncodedMessage message) {
        Class<?> messageClass = message.type().codec().type();
        if (messageClass != LateAnswer.class && (type == null || !CopiedDomain.isBuiltIn(type.definition()))) {
            writer.message(new StateWriter.Unhandled(type == null ? "" : type.name(), id, key, messageClass,
                    EncodedMessage.shown(message.type(), EncodedMessage.open(message.payload()), 0), failed));
        }
    }

    private static boolean isForHandler(Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        return Envelope.isFromUser(kind) && kind != Envelope.FIND;
    }

    private EncodedMessage at(Block block, int offset) {
        return EncodedMessage.at(partitions.registry().messages().of(Envelope.tag(block, offset)), block, offset);
    }
}
