package io.kay.turn;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

import io.kay.Answer;
import io.kay.Id;
import io.kay.message.AnswerHandles;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.message.LateAnswer;
import io.kay.reply.KeptOutcome;
import io.kay.state.RequestTable.Request;
import io.kay.state.RequestTable.Waiter;
import io.kay.store.InstanceStore;
import io.kay.store.KeyedRows;

/**
 * Leads from the handle of a request to its record in one partition. Owner only.
 *
 * <p>Such a handle follows from the request and the instance's key alone. So a replay makes the same one, even if it gives
 * the instance another id, and an answer from another domain to the handle of before the crash still arrives.
 */
final class AwaitedRequests {

    private static final int PARTITION_BITS = 6;
    private static final int PARTITIONS = (1 << PARTITION_BITS) - 1;
    private static final int VERSION_BITS = Integer.bitCount(Id.MAX_VERSION);
    private static final int MAX_ORPHANS = 1 << 16;

    private final TurnState turn;
    private final InstanceStore store;
    private final RequestTables tables;
    private final HandleAnswers answers;
    /** Who waited when the instance died, oldest first. It may have answered or passed the handle on just before. */
    private final SequencedMap<Ticket, List<Waiter>> orphans = new LinkedHashMap<>();

    private record Ticket(long instance, int number) {}

    AwaitedRequests(TurnState turn, RequestTables tables, HandleAnswers answers) {
        this.turn = turn;
        this.store = turn.store();
        this.tables = tables;
        this.answers = answers;
    }

    /** The address of a {@link LateAnswer}: the last id of its partition, so that no instance takes it as a message. */
    static long recipient(Answer<?> handle) {
        long instance = handle.high();
        int slot = (Id.ALL_SLOTS - 2 * PARTITIONS - 1) | (Id.slot(instance) & PARTITIONS);
        return Id.bits(Id.domain(instance), Id.type(instance), slot, Id.MAX_VERSION);
    }

    /** The handle for a new request. */
    Answer<?> handle(int row, Request request) {
        KeyedRows keys = store.keys();
        int seed = (int) RequestHash.then(request.content(), keys == null ? 0 : keys.keyHash(row));
        return AnswerHandles.toRecord(request.question(), name(row),
                tables.of(row).freeTicket(seed ^ request.question()));
    }

    /** The id, or the same form with the partition and the upper half of the key's hash for slot and version. */
    private long name(int row) {
        long id = store.id(row);
        KeyedRows keys = store.keys();
        if (keys == null) {
            return id;
        }
        int hash = (int) (keys.keyHash(row) >>> Integer.SIZE);
        return Id.bits(Id.domain(id), Id.type(id), ((hash >>> VERSION_BITS) << PARTITION_BITS) | turn.mailbox().index(),
                hash & Id.MAX_VERSION);
    }

    /** The row that waits for an answer; {@link InstanceStore#NONE} if it has one, has forgotten, or is dead. */
    private int row(Ticket ticket) {
        KeyedRows keys = store.keys();
        long name = ticket.instance;
        List<Integer> rows = keys == null ? List.of(store.find(name))
                : keys.candidates(((Id.slot(name) >>> PARTITION_BITS) << VERSION_BITS) | Id.version(name));
        for (int row : rows) {
            if (row != InstanceStore.NONE && tables.of(row).isAwaited(ticket.number)) {
                return row;
            }
        }
        return InstanceStore.NONE;
    }

    /** Handles a {@link LateAnswer}. */
    void settle(Block block, int offset) {
        LateAnswer late = LateAnswer.CODEC.read(block, offset + Envelope.size(Envelope.MESSAGE));
        KeptOutcome outcome = KeptOutcome.read(late.outcome());
        Ticket ticket = new Ticket(late.handle().high(), AnswerHandles.ticket(late.handle()));
        int row = row(ticket);
        if (row != InstanceStore.NONE) {
            if (turn.paused().reason(store.id(row)) != null) { // a retry would roll the outcome back
                turn.deferred().add(store.id(row), block, offset);
                return;
            }
            tables.beginChange(row);
            tell(tables.of(row).settle(ticket.number, late.outcome()).reversed(), outcome);
        }
        List<Waiter> orphaned = orphans.remove(ticket);
        if (orphaned != null) {
            tell(orphaned, outcome);
        }
    }

    private void tell(List<Waiter> waiters, KeptOutcome outcome) {
        for (Waiter waiter : waiters) {
            answers.tell(waiter.asker(), outcome);
        }
    }

    /** The instance in a row is about to be removed. */
    void dies(int row) {
        for (Waiter waiter : tables.of(row).waiters()) {
            if (!AnswerHandles.leadsNowhere(waiter.asker())) {
                orphans.computeIfAbsent(new Ticket(name(row), waiter.ticket()), _ -> new ArrayList<>()).add(waiter);
            }
        }
        while (orphans.size() > MAX_ORPHANS
                || (!orphans.isEmpty() && orphans.firstEntry().getValue().getLast().expiry() <= tables.now())) {
            orphans.pollFirstEntry();
        }
    }
}
