package io.kay.internal.storage.parking;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.NoRoom;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.turn.Ending;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.run.Partition;
import io.kay.message.TraceContext;

/**
 * The handlers of {@link Parked}. A retry sends the message and ends its instance in one step. Nothing is retried
 * automatically for a type that does not undo failed calls, as it would end in a panic. Owner only.
 */
final class Retries {

    private static final long POSTPONED = 10_000_000;
    private static final int FLOOD = 1000;
    /** How long, and for how many retries, the first failure is remembered. Nothing tells that a retry has succeeded. */
    private static final long REMEMBERED_MICROS = 600_000_000;
    private static final int REMEMBERED = Occupancy.LIMIT;

    private final Partition partition;
    private final TurnState turn;
    private final ParkedRows rows;
    private final Registry registry;
    private final SetAside setAside;
    private final RetryTickets tickets;
    private final boolean traced;
    /** The retries under way, oldest first, by the hash of their letter. Equal letters take the following hashes. */
    private final SequencedMap<Long, Sent> sent = new LinkedHashMap<>();

    private record Sent(long number, long micros) {}

    Retries(Partition partition, ParkedRows rows, Routing routing, SetAside setAside, RetryTickets tickets) {
        this.tickets = tickets;
        this.setAside = setAside;
        this.partition = partition;
        this.turn = partition.turn();
        this.rows = rows;
        this.registry = routing.registry();
        this.traced = routing.tracing() != null;
    }

    /** Keeps a message. Returns when it is to be retried, or {@link RowAlarm#UNSET}. */
    long born(long id, ParkedBirth birth) {
        Letter letter = Letter.read(birth.letter(), registry.messages());
        Evidence evidence = Evidence.read(birth.evidence());
        long failed = evidence.micros();
        Sent earlier = birth.attempts() > 1 ? earlier(letter, birth.attempts() - 1) : null;
        rows.fill(rows.find(id), earlier == null ? Math.max(failed, rows.newest() + 1) : earlier.number, letter, birth);
        boolean noRoom = NoRoom.is(evidence.causeClass(), evidence.causeMessage());
        return noRoom || (birth.automatic() && letter.recipientType(registry).undoes())
                ? Ending.pause(birth.attempts(), noRoom)
                        .map(pause -> failed + pause.toNanos() / 1000)
                        .orElse(RowAlarm.UNSET)
                : RowAlarm.UNSET;
    }

    /** Takes the last of equal letters, so that their hashes stay without gaps. */
    private @Nullable Sent earlier(Letter letter, int attempts) {
        long first = letter.fingerprint(attempts);
        long free = freeHash(first);
        return free == first ? null : sent.remove(free - 1);
    }

    /** A hash that is not taken and follows one that is, unless it is the first. By bisection, as all may be equal. */
    private long freeHash(long first) {
        long taken = -1;
        long free = 0;
        for (; sent.containsKey(first + free); free = 2 * free + 1) {
            taken = free;
        }
        while (free - taken > 1) {
            long middle = (taken + free) / 2;
            if (sent.containsKey(first + middle)) {
                taken = middle;
            } else {
                free = middle;
            }
        }
        return first + free;
    }

    /**
     * The backoff of a message is over. Behind a panic or a flood it would be out of reach of a drop, so it stays
     * parked then.
     *
     * @return {@link RowAlarm#NEVER} if it was sent, and its instance must die; else the new value of its alarm
     */
    long due(long id) {
        int row = rows.find(id);
        Letter letter = rows.letter(row);
        RegisteredType<?> type = letter.recipientType(registry);
        if (!type.undoes()) {
            return RowAlarm.UNSET;
        }
        if (type.isPaused() || isFlooded(letter)) {
            return turn.time().micros() + POSTPONED;
        }
        sendAutomatically(row, letter);
        return RowAlarm.NEVER;
    }

    /** A later call has overtaken the message in a row, so it waits for an operator. */
    void overtaken(int row) {
        rows.endAutomaticRetries(row);
    }

    /** Retries that joined a long inbox of failing messages would fail in circles, and never reach the limit. */
    private boolean isFlooded(Letter letter) {
        Mailbox inbox = registry.mailboxOf(letter.last().to());
        return rows.count() > FLOOD && inbox != null && inbox.user().messages() > FLOOD;
    }

    /** Gives tickets to the messages of an earlier process that nothing has overtaken. Before the first turn. */
    void restored() {
        Set<Long> overtaken = new HashSet<>();
        Map<Long, ParkedBirth> unborn = new LinkedHashMap<>();
        turn.user().walk((block, offset) -> {
            Class<?> unread = registry.messages().of(Envelope.tag(block, offset)).codec().type();
            if (unread == Overtaken.class) {
                overtaken.add(Envelope.recipient(block, offset));
            } else if (unread == ParkedBirth.class) {
                unborn.put(Envelope.recipient(block, offset),
                        ParkedBirth.CODEC.read(block, offset + Envelope.size(Envelope.SPAWN)));
            }
            return true;
        });
        inOrder(row -> rows.isAutomatic(row) && !overtaken.contains(rows.id(row)))
                .forEach(id -> tickets.restore(rows.letter(rows.find(id)), rows.attempts(rows.find(id)), id));
        unborn.forEach((id, birth) -> {
            // After a second failure, only the earlier process knew the message's place among the others.
            if (birth.automatic() && birth.attempts() == 1 && !overtaken.contains(id)) {
                tickets.restore(Letter.read(birth.letter(), registry.messages()), 1, id);
            }
        });
    }

    /** Retries the messages whose backoff an earlier process has used up. */
    void started() {
        var _ = end(inOrder(row -> {
            RegisteredType<?> type = rows.letter(row).recipientType(registry);
            return rows.isAutomatic(row) && rows.nextRetry(row) == RowAlarm.UNSET && type.undoes()
                    && !type.isPaused();
        }), this::sendAutomatically);
    }

    /** Sends the messages with some ids again on request, and returns their number. Between two handlers. */
    int retry(List<Long> ids) {
        return end(ids, (row, letter) -> {
            letter.parts().forEach(part -> setAside.retried(part.message().type().codec().type()));
            send(row, letter, false);
        });
    }

    /** Gives the messages with some ids up, and returns their number. Between two handlers. */
    int drop(List<Long> ids) {
        Map<Long, Long> dropped = new LinkedHashMap<>();
        int count = end(ids, (row, letter) -> {
            rows.handOnStackTrace(row);
            dropped.put(rows.id(row), letter.last().to());
            letter.parts().forEach(part -> partition.requests().handles().dropped(part.to(), part.message(), null));
            rows.exclude(row, letter);
        });
        tickets.revoke(dropped);
        return count;
    }

    private List<Long> inOrder(IntPredicate which) {
        return IntStream.range(0, rows.count())
                .filter(rows::isFilled)
                .filter(which)
                .boxed()
                .sorted(Comparator.comparingLong(rows::number))
                .map(rows::id)
                .toList();
    }

    private int end(List<Long> ids, BiConsumer<Integer, Letter> ending) {
        for (long id : ids) {
            int row = rows.find(id);
            ending.accept(row, rows.letter(row));
            rows.remove(row);
        }
        return ids.size();
    }

    private void sendAutomatically(int row, Letter letter) {
        send(row, letter, RetryTickets.areNeeded(letter.recipientType(registry)));
    }

    private void send(int row, Letter letter, boolean guarded) {
        rows.handOnStackTrace(row);
        remember(row, letter);
        Outbox outbox = turn.runner().outbox();
        TraceContext before = outbox.trace();
        outbox.trace(traced ? Evidence.read(rows.evidence(row)).context() : before);
        try {
            letter.send(outbox, registry, rows.attempts(row), guarded);
        } finally {
            outbox.trace(before);
        }
        rows.exclude(row, letter);
    }

    private void remember(int row, Letter letter) {
        long now = turn.time().micros();
        while (sent.size() >= REMEMBERED
                || (!sent.isEmpty() && now - sent.firstEntry().getValue().micros > REMEMBERED_MICROS)) {
            sent.pollFirstEntry();
        }
        sent.put(freeHash(letter.fingerprint(rows.attempts(row))), new Sent(rows.number(row), now));
    }
}
