package io.kay.persistence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.Panic;
import io.kay.SnapshotException;
import io.kay.inbox.BlockPool;
import io.kay.panic.PanicEvidence;
import io.kay.route.EncodedMessage;
import io.kay.snapshot.LayoutMigration;
import io.kay.state.RowImage;
import io.kay.state.StateBefore;
import io.kay.state.StateTransition;
import io.kay.store.InstanceStore;
import io.kay.turn.Partition;

/**
 * Opens the committed panics of one actor type again. Nothing is rolled back or handled again: that would repeat what the
 * handler sent before it threw, and undo the essential messages since. One thread.
 */
final class OpenPanicsReader {

    private final List<StoredPanic> panics;
    private final LayoutMigration migration;
    /** By number of the panic, in the current layout. */
    private final Map<Long, StateTransition> rollbacks = new HashMap<>();

    OpenPanicsReader(List<StoredPanic> panics, LayoutMigration migration) {
        this.panics = panics;
        this.migration = migration;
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
            long id = stored.panic().id().bits();
            int row = store.find(id);
            StateBefore.Image before = stored.before();
            if (before != null && row != InstanceStore.NONE) {
                RowImage after = RowImage.of(store.layout(), store.chunk(row), store.offset(row), store.tails());
                // A birth starts afresh, and its blank state might have no conversion.
                RowImage earlier = stored.kind() == PanicEvidence.Kind.BIRTH ? after
                        : StateTransition.of(store.layout(), before, after).before();
                rollbacks.put(stored.panic().number(),
                        new StateTransition(converted(id, earlier), converted(id, after)));
            }
        }
    }

    private RowImage converted(long id, RowImage stored) {
        return migration.isIdentity() ? stored : migration.convert(id, stored);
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
                            state(was, partition.store()), null, null));
            report.add(panic.type() + ": panic " + panic.number() + " stays open");
        }
    }

    private @Nullable StateBefore state(Panic panic, InstanceStore store) {
        StateTransition rollback = rollbacks.get(panic.number());
        int row = store.find(panic.id().bits());
        return rollback == null ? null
                : rollback.keep(store.layout(), store.chunk(row), store.offset(row), store.tails());
    }
}
