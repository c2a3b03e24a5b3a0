package io.kay.internal.turn;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;

/**
 * The parked messages of one partition that kay may still retry by itself. A retry of an old address must not overwrite
 * a newer one. So a message loses its ticket once a later call that may write has succeeded on its instance, even if
 * that call has only set a value again. An automatic retry that arrives without a ticket is not handled.
 *
 * <p>A partition has this object only while it has tickets, so that others pay one check for each batch. Owner only.
 */
public final class WaitingRetries {

    private final InstanceStore store;
    private final Supplier<UndoableCall> call;
    private final LongConsumer overtaken;
    /** The tickets of each instance, in the order of their first failures. */
    private final Map<Long, ArrayDeque<Ticket>> byRecipient = new HashMap<>();
    /** Equal messages to one instance have the same fingerprint. They are retried in their order. */
    private final Map<Long, ArrayDeque<Ticket>> byFingerprint = new HashMap<>();
    private final Map<Long, Ticket> byKeeper = new HashMap<>();

    private static final class Ticket {
        final long recipient;
        long fingerprint;
        /** The id of the instance that keeps the message. */
        long keeper;

        Ticket(long recipient) {
            this.recipient = recipient;
        }
    }

    WaitingRetries(InstanceStore store, Supplier<UndoableCall> call, LongConsumer overtaken) {
        this.store = store;
        this.call = call;
        this.overtaken = overtaken;
    }

    boolean isEmpty() {
        return byRecipient.isEmpty();
    }

    /** Names an instance by the hash of its key, which also fits a message that waits with a birth, or else by its id. */
    public long recipient(int row) {
        KeyedRows keys = store.keys();
        return keys == null ? store.id(row) : keys.keyHash(row);
    }

    /**
     * Gives a parked message a ticket. One that has failed again keeps its place before later ones.
     *
     * @param before its fingerprint in the attempt that has failed
     * @param fingerprint the one that its retry will have
     */
    public void add(long recipient, long before, long fingerprint, long keeper) {
        Ticket ticket = find(before);
        if (ticket == null) {
            ticket = new Ticket(recipient);
            byRecipient.computeIfAbsent(recipient, _ -> new ArrayDeque<>(1)).add(ticket);
        } else {
            remove(byFingerprint, before, ticket);
            byKeeper.remove(ticket.keeper, ticket);
        }
        ticket.fingerprint = fingerprint;
        ticket.keeper = keeper;
        byKeeper.put(keeper, ticket);
        byFingerprint.computeIfAbsent(fingerprint, _ -> new ArrayDeque<>(1)).add(ticket);
    }

    public boolean hasTicket(long fingerprint) {
        return byFingerprint.containsKey(fingerprint);
    }

    private @Nullable Ticket find(long fingerprint) {
        ArrayDeque<Ticket> equal = byFingerprint.get(fingerprint);
        return equal == null ? null : equal.peek();
    }

    /** Whether the instance in a row has a ticket. Its handlers must then run alone, and be {@linkplain #wrote reported}. */
    public boolean concerns(int row) {
        return byRecipient.containsKey(recipient(row));
    }

    /** A handler that may write has returned. If its call is kept, it overtakes all that is parked for its instance. */
    public void wrote(long recipient) {
        if (byRecipient.containsKey(recipient)) {
            call.get().whenKept(() -> overtake(recipient, null));
        }
    }

    /** The same for a retry. It overtakes only the messages that have failed before it. */
    public void retried(int row, long fingerprint, boolean writes) {
        Ticket own = find(fingerprint);
        long recipient = recipient(row);
        if (own != null) {
            call.get().whenKept(() -> {
                if (writes) {
                    overtake(recipient, own);
                }
                end(own);
            });
        } else if (writes) {
            wrote(recipient);
        }
    }

    private void overtake(long recipient, @Nullable Ticket until) {
        for (ArrayDeque<Ticket> waiting; (waiting = byRecipient.get(recipient)) != null;) {
            Ticket oldest = Objects.requireNonNull(waiting.peek());
            if (oldest.equals(until)) {
                return;
            }
            end(oldest);
            overtaken.accept(oldest.keeper);
        }
    }

    /** A retry has failed in a way that kay does not retry. */
    public void forget(long fingerprint) {
        Ticket ticket = find(fingerprint);
        if (ticket != null) {
            end(ticket);
        }
    }

    /** The messages of some keepers are dropped. The oldest should come first, as they head their queues. */
    public void forget(List<Long> keepers) {
        for (long keeper : keepers) {
            Ticket ticket = byKeeper.get(keeper);
            if (ticket != null) {
                end(ticket);
            }
        }
    }

    private void end(Ticket ticket) {
        remove(byRecipient, ticket.recipient, ticket);
        remove(byFingerprint, ticket.fingerprint, ticket);
        byKeeper.remove(ticket.keeper, ticket);
    }

    private static void remove(Map<Long, ArrayDeque<Ticket>> tickets, long key, Ticket ticket) {
        ArrayDeque<Ticket> queue = tickets.get(key);
        if (queue != null && queue.remove(ticket) && queue.isEmpty()) {
            tickets.remove(key);
        }
    }
}
