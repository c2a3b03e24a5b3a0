package io.kay.internal.turn.request;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.RefusedException;
import io.kay.annotation.RequestId;
import io.kay.internal.guard.Text;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.memory.AlarmIndex;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.Tombstones;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.turn.NamedRecipients;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/**
 * Keeps the requests of the dead instances of one partition until they expire. A new instance with the same key does not
 * inherit them, but looks here too: so a birth copies nothing, and one that is refused loses nothing. Owner only.
 */
final class DeadRequests {

    private static final Logger LOG = LoggerFactory.getLogger(RequestId.class);
    private static final LogLimit.Rule FORGOTTEN = new LogLimit.Rule(1, Duration.ofSeconds(1), LOG::error);

    /** Groups of rows that one part of a tick looks at. */
    private static final int GROUPS_AT_ONCE = 4;
    /** A death goes through a table several times, to find its last expiry, to copy it and to compact it. */
    private static final int PASSES_OF_DEATH = 4;
    /** An instance with a key leaves a table and a link. */
    private static final int ROWS_PER_DEATH = 2;

    private final TurnState turn;
    private final RequestTables living;
    private final Tombstones tombstones;
    private final InstanceStore store;
    private final RequestTables tables;
    private final NamedRecipients named;
    private final LogLimit logLimit;
    /** The wall clock minus the time by which tables expire, when both were last read. */
    private long lag;
    /** The rows that the unfinished tick has compacted. */
    private long compacted;

    DeadRequests(TurnState turn, RequestTables living, PartitionServices services) {
        this.turn = turn;
        this.living = living;
        this.tombstones = new Tombstones(services.storage());
        this.store = tombstones.store();
        this.tables = new RequestTables(turn, store);
        this.named = new NamedRecipients(turn.store());
        this.logLimit = services.routing().logLimit();
    }

    Tombstones tombstones() {
        return tombstones;
    }

    /** The tables in the rows that this class returns. */
    RequestTables tables() {
        return tables;
    }

    /** The instance in a row is about to be removed. Its death goes on even if there is no room for a tombstone. */
    void dies(int row) {
        if (living.isEmpty(row)) {
            return;
        }
        RequestTable table = living.of(row);
        turn.spend(PASSES_OF_DEATH * table.entries());
        long last = table.lastExpiry();
        if (last == RequestTable.NOTHING_LEFT) {
            return;
        }
        try {
            bury(row, table, last);
        } catch (OutOfMemoryError | RefusedException | IllegalStateException e) {
            logLimit.write(FORGOTTEN,
                    "The request ids of {} more dead instances of " + turn.type().name() + " are lost",
                    () -> LOG.error(
                            "{} {} has died and its request ids are forgotten. A repetition may take"
                                    + " effect again. {}",
                            turn.type().name(), new Id<>(turn.store().id(row)), Text.message(e)));
        }
    }

    private void bury(int row, RequestTable table, long last) {
        lag = turn.time().micros() - tables.now();
        InstanceStore instances = turn.store();
        KeyFormat format = turn.type().keyFormat();
        long id = instances.id(row);
        long name = id;
        UUID digest = Tombstones.NO_KEY;
        if (format != null) {
            byte[] key = format.read(instances.chunk(row), instances.offset(row), instances.tails());
            name = AwaitedRequests.name(turn, id, KeyFormat.hash(key));
            digest = RequestHash.digest(key);
            tables.expect(tombstones.link(id, name, digest), last);
        }
        int found = tombstones.find(name, digest);
        int tombstone = found == InstanceStore.NONE ? tombstones.add(name, digest) : found;
        tables.beginChange(tombstone);
        tables.expect(tombstone, table.firstExpiry());
        tables.of(tombstone).addAll(table);
        if (tables.of(tombstone).isCrowded()) {
            var _ = tables.compact(tombstone);
        }
    }

    /** The row for those who had the key of a live instance before it; {@link InstanceStore#NONE} if there is none. */
    int predecessors(int row) {
        KeyFormat format = turn.type().keyFormat();
        InstanceStore instances = turn.store();
        return store.count() == 0 || format == null ? InstanceStore.NONE
                : ofKey(instances.id(row), format.read(instances.chunk(row), instances.offset(row), instances.tails()));
    }

    /** The row for the recipient of the message at an offset; {@link InstanceStore#NONE} if there is none. */
    int recipient(Block block, int offset) {
        if (store.count() == 0) {
            return InstanceStore.NONE;
        }
        long to = Envelope.recipient(block, offset);
        return named.isByKey(block, offset)
                ? ofKey(to, KeySuffix.key(block.bytes(), offset + Envelope.length(block, offset)))
                : tombstones.find(to);
    }

    private int ofKey(long address, byte[] key) {
        long name = AwaitedRequests.name(turn, address, KeyFormat.hash(key));
        return tombstones.tables(name).isEmpty() ? InstanceStore.NONE // spares most messages the digest
                : tombstones.find(name, RequestHash.digest(key));
    }

    /** The rows that a handle with this name of an instance may lead to. */
    List<Integer> named(long name) {
        return store.count() == 0 ? List.of() : tombstones.tables(name);
    }

    /** Drops the expired requests of a row, and the row if that were all. Returns whether it is still there. */
    boolean compact(int row) {
        boolean remains = tables.compact(row);
        if (!remains) {
            tombstones.remove(row);
        }
        return remains;
    }

    /** When {@link #forget} has work, in microseconds since 1970. */
    long nextDue() {
        long due = store.alarms().bound();
        return due == RowAlarm.NEVER ? due : due + lag;
    }

    /**
     * Does a short part of what is due at a tick. Returns whether the rest can be left to the next tick, which lets the
     * waiting messages go first. Nobody finds an expired request anyway. But each of those messages may end an instance,
     * so a tick compacts as many rows as they could leave.
     *
     * @param all whether nothing may be left
     */
    boolean forget(boolean all) {
        long now = tables.now();
        lag = turn.time().micros() - now;
        AlarmIndex alarms = store.alarms();
        boolean spent = false; // even a turn that is spent already compacts one row, so that the tick advances
        for (int groups = 0; !spent && groups < GROUPS_AT_ONCE && alarms.bound() <= now; groups++) {
            int first = alarms.next(0, now);
            int row = Math.min(first + AlarmIndex.ROWS, store.count());
            while (!spent && --row >= first) { // downwards, as a removal moves the last row
                if (alarms.earliest(row) <= now) {
                    var _ = compact(row);
                    compacted++;
                    spent = turn.isSpent();
                }
            }
            tombstones.reindex(first);
        }
        boolean enough = alarms.bound() > now || (!all && compacted >= ROWS_PER_DEATH * turn.mailbox().messages());
        compacted = enough ? 0 : compacted;
        return enough;
    }
}
