package io.kay.internal.turn.run;

import java.lang.foreign.MemorySegment;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.PanickedException;
import io.kay.QueuedBehindPanicException;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.memory.SpentKeys;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.panic.Panics;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RowImage;
import io.kay.internal.row.RowView;
import io.kay.internal.turn.Answers;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.NamedRecipients;
import io.kay.internal.turn.Parking.Miss;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.Way;
import io.kay.internal.turn.request.Requests;
import io.kay.message.Block;
import io.kay.message.MessageKind;

/**
 * Creates the instances of one partition, unless their key is taken. Owner only.
 */
final class Births {

    private final TurnState turn;
    private final InstanceStore store;
    private final @Nullable KeyedRows keys;
    private final @Nullable SpentKeys spentKeys;
    private final BirthWaitlist waitlist;
    private final Answers answers;
    private final KeyForwarder forwarder;
    private final MessageTypes messages;
    private final Undelivered undelivered;
    private final Panics panics;
    private final Requests requests;
    private final FirstUse firstUse;
    private int begun;

    Births(TurnState turn, BirthWaitlist waitlist, Answers answers, KeyForwarder forwarder,
            Passes passes, FirstUse firstUse, Undelivered undelivered, PartitionServices services) {
        this.turn = turn;
        this.store = turn.store();
        this.keys = store.keys();
        this.spentKeys = turn.type().spentKeys();
        this.waitlist = waitlist;
        this.answers = answers;
        this.forwarder = forwarder;
        this.messages = services.routing().registry().messages();
        this.undelivered = undelivered;
        this.panics = services.panics();
        this.requests = passes.requests();
        this.firstUse = firstUse;
    }

    /** Creates the recipient of the message at an offset. */
    void spawn(Block block, int offset) {
        if (begun++ % InstanceStore.SLOTS_AHEAD == 0) {
            prefetchSlots(block, offset);
        }
        long id = Envelope.recipient(block, offset);
        long head = Envelope.head(block, offset);
        byte kind = Envelope.kind(head);
        boolean unborn = store.unborn(id);
        int row = unborn ? InstanceStore.NONE : store.find(id);
        if (row != InstanceStore.NONE) { // a retry after a panic: the row was left for essential messages
            RowView left = turn.watches().before(id);
            store.touchForRollback(row);
            RowImage.blank(store.layout()).restore(store.chunk(row), store.offset(row), store.tails());
            turn.watches().changed(id, "the retry of its birth", left, false);
        } else if (!unborn) { // a retry, but an essential message has ended the instance
            undelivered.birth(Miss.DEAD_ID, block, offset);
            return;
        } else if (keys != null && defer(keys, block, offset)) {
            return;
        } else if (keys != null
                && (isTaken(keys, block, offset) || isRepeated(block, offset) || forwarder.pass(block, offset))) {
            store.decline(id);
            return;
        }
        if (spentKeys != null) {
            spentKeys.chosen(KeyFormat.number(key(block, offset)));
        }
        row = place(row, id, block, offset);
        if (keys != null) {
            if (resumes(row, block, offset)) {
                return;
            }
            firstUse.bears(block, offset);
        }
        int handler = turn.type().handler(Envelope.tag(head));
        turn.run().begin(Way.BIRTH, row, block, offset);
        turn.dispatcher().spawn(handler, block, offset + Envelope.size(kind), turn.world());
        turn.run().returned(row, false);
        if (keys != null) {
            firstUse.born(block, offset);
            count(block, offset);
            // The follower of a retried birth counts as the retry, and that of a first use may take the birth back.
            if (Envelope.attempts(block, offset) == 0 && !firstUse.awaitsCall()) {
                turn.overtakeRetries(row);
            }
        }
        turn.run().keep(row, false);
        waitlist.born(id);
        if (keys != null) {
            waitlist.born(turn.type().keyedIn(Id.domain(id), hash(block, offset)));
        }
        if (Envelope.isAwaitedSpawn(kind)) {
            answers.instance(type(block, offset), Envelope.asker(block, offset), Envelope.number(block, offset), id);
        }
    }

    /** For the births that follow each other from an offset on. */
    private void prefetchSlots(Block block, int offset) {
        int at = offset;
        for (int i = 0; i < InstanceStore.SLOTS_AHEAD && at < block.end(); i++) {
            long head = Envelope.head(block, at);
            if (!Envelope.isSpawn(Envelope.kind(head))) {
                return;
            }
            store.prefetchSlot(Envelope.recipient(block, at));
            at += Envelope.length(head);
        }
    }

    /** A birth that came with a message is known to be one only now. That of a first use is a part of its call. */
    private void count(Block block, int offset) {
        if (firstUse.isAt(block, offset)) {
            turn.counters().uncounted++;
            turn.probe().leaveOut();
        } else if (turn.probe().isOn() && BirthPair.isAt(block, offset)) {
            turn.probe().receives(MessageKind.SPAWNING, Envelope.tag(block, offset), Envelope.length(block, offset));
        }
    }

    /**
     * Has a birth wait behind the messages of a paused instance that has its key: they may end that instance. If there are
     * none, an asker learns at once who has the key.
     */
    private boolean defer(KeyedRows known, Block block, int offset) {
        if (turn.paused().isEmpty() || BirthPair.laneType(messages, block, offset).essential()) {
            return false;
        }
        int row = NamedRecipients.owner(known, block, offset);
        PanickedException paused = row == InstanceStore.NONE ? null : turn.paused().reason(store.id(row));
        if (paused == null) {
            return false;
        }
        long owner = store.id(row);
        if (turn.undoes() && BirthPair.isAsked(block, offset) && !turn.paused().isBeingResumed(owner, panics)) {
            return false; // its question fails at once, and is not queued
        }
        if (Envelope.isAwaitedSpawn(Envelope.kind(block, offset)) && !turn.paused().isBeingResumed(owner, panics)) {
            if (turn.deferred().count(owner) == 0) {
                return false;
            }
            answers.panicked(type(block, offset), Envelope.asker(block, offset), Envelope.number(block, offset), false,
                    new QueuedBehindPanicException(paused.panic()));
        }
        turn.deferred().add(owner, block, offset);
        return true;
    }

    /** Gives an instance its row, unless it has one, and its key. Without memory, the birth fails as if its handler had. */
    private int place(int known, long id, Block block, int offset) {
        int row = known;
        try {
            if (row == InstanceStore.NONE) {
                row = store.spawn(id);
            }
            if (keys != null) {
                keys.put(row, key(block, offset), hash(block, offset));
            }
            return row;
        } catch (OutOfMemoryError e) {
            if (row != InstanceStore.NONE) { // or the rollback would bring the state from before the previous call
                turn.dispatcher().at(store.chunk(row), store.offset(row));
            }
            turn.run().savepoint();
            throw e;
        }
    }

    /** Repeats a birth that its suspended first call has taken back. Without memory, it fails as in {@link #place}. */
    private boolean resumes(int row, Block block, int offset) {
        try {
            return firstUse.resumes(row, block, offset);
        } catch (OutOfMemoryError e) {
            turn.run().savepoint();
            throw e;
        }
    }

    /** Whether an instance has the key already. If so, tells the asker. */
    private boolean isTaken(KeyedRows known, Block block, int offset) {
        int row = NamedRecipients.owner(known, block, offset);
        if (row == InstanceStore.NONE) {
            return false;
        }
        byte kind = Envelope.kind(block, offset);
        if (BirthPair.isAt(block, offset)) {
            turn.counters().birthsInVain(1);
        } else if (kind == Envelope.SPAWN && !firstUse.isImplicit(block, offset)) {
            undelivered.birth(Miss.TAKEN_KEY, block, offset);
        } else {
            turn.counters().handled++;
        }
        if (kind == Envelope.FIND_OR_SPAWN) {
            answers.instance(type(block, offset), Envelope.asker(block, offset), Envelope.number(block, offset),
                    store.id(row));
        } else if (kind == Envelope.TRY_SPAWN) {
            answers.taken(type(block, offset), Envelope.asker(block, offset), Envelope.number(block, offset),
                    store.id(row));
        }
        return true;
    }

    /** Whether a birth comes with a request that a dead instance with its key has had. Then it has taken place too. */
    private boolean isRepeated(Block block, int offset) {
        boolean repeated = requests.tombstones() != null && BirthPair.isAt(block, offset)
                && requests.isKnownToDead(block, offset + Envelope.length(block, offset));
        if (repeated) {
            turn.counters().birthsInVain(1);
        }
        return repeated;
    }

    private MessageType type(Block block, int offset) {
        return messages.of(Envelope.tag(block, offset));
    }

    private static byte[] key(Block block, int offset) {
        return KeySuffix.key(block.bytes(), offset + Envelope.length(block, offset));
    }

    private static long hash(Block block, int offset) {
        MemorySegment bytes = block.bytes();
        return KeySuffix.hash(bytes, offset + Envelope.length(block, offset));
    }

}
