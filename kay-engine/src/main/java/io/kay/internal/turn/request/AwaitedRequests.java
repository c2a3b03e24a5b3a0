package io.kay.internal.turn.request;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Id;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.reply.KeptOutcome;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.RequestTable.Request;
import io.kay.internal.row.RequestTable.Waiter;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/**
 * Leads from the handle of a request to its record in one partition. Owner only.
 *
 * <p>Such a handle follows from the request and the instance's key alone. So a replay makes the same one, even if it gives
 * the instance another id, and an answer from another domain to the handle of before the crash still arrives.
 */
public final class AwaitedRequests {

    private static final int PARTITION_BITS = 6;
    private static final int PARTITIONS = (1 << PARTITION_BITS) - 1;
    private static final int VERSION_BITS = Integer.bitCount(Id.MAX_VERSION);

    private final TurnState turn;
    private final InstanceStore store;
    private final RequestTables tables;
    private final HandleAnswers answers;
    private final @Nullable DeadRequests dead;

    private record Ticket(long instance, int number) {}

    AwaitedRequests(TurnState turn, RequestTables tables, @Nullable DeadRequests dead, HandleAnswers answers) {
        this.turn = turn;
        this.store = turn.store();
        this.tables = tables;
        this.dead = dead;
        this.answers = answers;
    }

    /** The address of a {@link LateAnswer}: the last id of its partition, so that no instance takes it as a message. */
    static long recipient(Answer<?> handle) {
        long instance = handle.high();
        int slot = (Id.ALL_SLOTS - 2 * PARTITIONS - 1) | (Id.slot(instance) & PARTITIONS);
        return Id.bits(Id.domain(instance), Id.type(instance), slot, Id.MAX_VERSION);
    }

    /**
     * The handle for a new request.
     *
     * @param content its hash {@linkplain RequestHash#asWritten as written}
     */
    Answer<?> handle(int row, Request request, long content) {
        KeyedRows keys = store.keys();
        long keyHash = keys == null ? 0 : keys.keyHash(row);
        long name = keys == null ? store.id(row) : name(turn, store.id(row), keyHash);
        int ticket = ((int) RequestHash.then(content, keyHash) ^ request.question()) & Integer.MAX_VALUE;
        while (tables.of(row).hasTicket(ticket) || isOfDead(new Ticket(name, ticket))) {
            ticket = (ticket + 1) & Integer.MAX_VALUE;
        }
        return AnswerHandles.toRecord(request.question(), name, ticket);
    }

    private boolean isOfDead(Ticket ticket) {
        if (dead != null) {
            for (int row : dead.named(ticket.instance)) {
                if (dead.tables().of(row).hasTicket(ticket.number)) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * What names an instance with a key: an id with the partition and the upper half of the key's hash for slot and
     * version.
     *
     * @param address has the domain and the type
     */
    static long name(TurnState turn, long address, long keyHash) {
        int hash = (int) (keyHash >>> Integer.SIZE);
        return Id.bits(Id.domain(address), Id.type(address),
                ((hash >>> VERSION_BITS) << PARTITION_BITS) | turn.mailbox().index(), hash & Id.MAX_VERSION);
    }

    /** A hash with the upper half of the one from which a {@link #name} was made. */
    static long keyHashIn(long name) {
        return (long) ((Id.slot(name) >>> PARTITION_BITS) << VERSION_BITS | Id.version(name)) << Integer.SIZE;
    }

    /** The row that takes an outcome; {@link InstanceStore#NONE} if it has a better one, has forgotten, or is dead. */
    private int row(Ticket ticket, KeptOutcome outcome) {
        KeyedRows keys = store.keys();
        long name = ticket.instance;
        List<Integer> rows = keys == null ? List.of(store.find(name))
                : keys.candidates(((Id.slot(name) >>> PARTITION_BITS) << VERSION_BITS) | Id.version(name));
        for (int row : rows) {
            if (row != InstanceStore.NONE && takes(tables.of(row), ticket, outcome)) {
                return row;
            }
        }
        return InstanceStore.NONE;
    }

    private static boolean takes(RequestTable table, Ticket ticket, KeptOutcome outcome) {
        if (table.isAwaited(ticket.number)) {
            return true;
        }
        byte[] earlier = table.outcome(ticket.number);
        return earlier != null && outcome.replaces(KeptOutcome.read(earlier));
    }

    /** Handles a {@link LateAnswer}. */
    public void settle(Block block, int offset) {
        LateAnswer late = LateAnswer.CODEC.read(block, offset + Envelope.size(Envelope.MESSAGE)).revealed();
        Ticket ticket = new Ticket(late.handle().high(), AnswerHandles.ticket(late.handle()));
        KeptOutcome outcome = KeptOutcome.read(late.outcome());
        int row = row(ticket, outcome);
        if (row != InstanceStore.NONE) {
            if (turn.paused().reason(store.id(row)) != null) { // a retry would roll the outcome back
                turn.deferred().add(store.id(row), block, offset);
                return;
            }
            if (!turn.queueIfLocked(row, block, offset)) {
                settle(tables, row, ticket, outcome);
            }
        } else if (dead != null) {
            for (int tombstone : dead.named(ticket.instance)) {
                if (takes(dead.tables().of(tombstone), ticket, outcome)) {
                    settle(dead.tables(), tombstone, ticket, outcome);
                }
            }
        }
    }

    private void settle(RequestTables in, int row, Ticket ticket, KeptOutcome outcome) {
        in.beginChange(row);
        RequestTable table = in.of(row);
        if (!table.isAwaited(ticket.number)) {
            table.replace(ticket.number, outcome.bytes());
            return;
        }
        for (Waiter waiter : table.settle(ticket.number, outcome.bytes()).reversed()) {
            answers.tell(waiter.asker(), outcome);
        }
    }
}
