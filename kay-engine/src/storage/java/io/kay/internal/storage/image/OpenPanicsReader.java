package io.kay.internal.storage.image;

import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.Panic;
import io.kay.SnapshotException;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.StateBefore;
import io.kay.internal.storage.migration.InstanceConversion;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.storage.migration.TypeMigration;
import io.kay.internal.turn.run.Partition;

/**
 * Opens the committed panics of one actor type again. Nothing is rolled back or handled again: that is the decision of an
 * operator. One thread.
 */
final class OpenPanicsReader {

    private final List<StoredPanic> panics;
    private final TypeMigration conversion;
    private final LongFunction<MemorySegment> memory;
    /** By number of the panic. */
    private final Map<Long, InstanceConversion.Rollback> rollbacks = new HashMap<>();

    /** A reader that gets memory outside the heap, which lasts until the panics are open, from a function. */
    OpenPanicsReader(List<StoredPanic> panics, TypeMigration conversion, LongFunction<MemorySegment> memory) {
        this.panics = panics;
        this.conversion = conversion;
        this.memory = memory;
    }

    /** How the instances of the panic's actor type are converted. */
    TypeMigration conversion() {
        return conversion;
    }

    /** Refuses a new key if a retry might change its field under the index. */
    void refuseNewKey() {
        for (StoredPanic stored : panics) {
            if (stored.before() != null) {
                throw new SnapshotException("Panic " + stored.panic().number() + " of " + stored.panic().type()
                        + " is unresolved. Start the version that wrote the snapshot, resume the panic, then upgrade");
            }
        }
    }

    /** Reads the state for a retry, which is relative to the instances in their stored layout. */
    void readState(List<InstanceStore> stores) {
        for (StoredPanic stored : panics) {
            InstanceStore store = stores.get(stored.panic().partition());
            int row = store.find(stored.panic().id().bits());
            StateBefore.Image before = stored.before();
            if (before != null && row != InstanceStore.NONE && stored.kind() != PanicEvidence.Kind.BIRTH) {
                rollbacks.put(stored.panic().number(), conversion.rollback(store, row, before, memory));
            }
        }
    }

    /** The ids of births that may be retried. */
    LongStream births() {
        return panics.stream()
                .filter(stored -> stored.kind() == PanicEvidence.Kind.BIRTH)
                .mapToLong(stored -> stored.panic().id().bits());
    }

    /** Opens the panics of a partition whose instances are converted, and adds a line for each to a report. */
    void open(Partition partition, StoredMessages messages, BlockPool blocks, List<String> report) {
        for (StoredPanic stored : panics) {
            Panic was = stored.panic();
            if (was.partition() != partition.mailbox().index()) {
                continue;
            }
            StoredMessages.Letter letter = stored.letter().length == 0 ? null
                    : messages.readFor(partition.type(), EncodedMessage.open(stored.letter()), 0,
                            "an unresolved panic of " + was.type());
            EncodedMessage encoded = letter == null ? null : letter.message();
            Object message = encoded == null ? was.subject() : encoded.shown(blocks);
            Panic panic = new Panic(was.number(), was.time(), was.scope(), partition.type().name(), was.id(), message,
                    was.before(), was.after(), was.cause(), was.partition(), was.turn(), was.worker());
            partition.panics()
                    .restore(panic, new PanicEvidence(was.cause(), was.id(), message, encoded, stored.kind(),
                            state(stored, partition.store()), null, null));
            report.add(panic.type() + ": panic " + panic.number() + " stays open");
        }
    }

    private @Nullable StateBefore state(StoredPanic stored, InstanceStore store) {
        int row = store.find(stored.panic().id().bits());
        if (stored.before() == null || row == InstanceStore.NONE) {
            return null;
        }
        InstanceConversion.Rollback rollback = rollbacks.get(stored.panic().number());
        // A birth has none: it starts afresh, and its blank state might have no conversion.
        return rollback == null ? store.tails().kept().keep(store.chunk(row), store.offset(row))
                : InstanceBytes.keep(rollback.row(), rollback.values(), store.chunk(row), store.offset(row),
                        store.tails());
    }
}
