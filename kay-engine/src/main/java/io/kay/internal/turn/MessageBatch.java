package io.kay.internal.turn;

import io.kay.Id;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.RegisteredType;
import io.kay.message.Block;

/**
 * Consecutive messages in a block, each to a single instance, decoded before the first is handled. Their rows are
 * looked up together, so the processor waits for memory once and not for each message. Measured with random recipients:
 * half the time. Owner only.
 */
public final class MessageBatch {

    public static final int MAX = 64;
    /** Differs from every head, as no message has length 0. */
    private static final long NO_HEAD = 0;

    private final RegisteredType<?> type;
    private final InstanceStore store;
    private final NamedRecipients named;
    private final boolean[] readOnly;
    private final long[] recipients = new long[MAX];
    private final int[] handlers = new int[MAX];
    private final int[] offsets = new int[MAX];
    /** Offsets of the messages' payloads in the block. */
    public final int[] payloads = new int[MAX];
    /** The recipients' rows, {@link InstanceStore#NONE} for those not alive. */
    public final int[] rows = new int[MAX];
    /** Where the births begin, if each message is the follower in a {@link BirthPair}. */
    private final int[] births = new int[MAX];
    private boolean pairs;
    private boolean guarded;
    /** How many pairs are decoded at most. It shrinks while keys are new, as the rest of a batch is then decoded in vain. */
    private int pairsAhead = MAX;
    private int count;
    private int end;
    /** What {@link #sameHandler} has found last. Each death asks again, so it must not search again. */
    private int runEnd;

    public MessageBatch(RegisteredType<?> type, InstanceStore store, NamedRecipients named) {
        this.type = type;
        this.store = store;
        this.named = named;
        this.readOnly = new boolean[type.definition().handled().size()];
        boolean renewsIdleTime = type.definition().alarms().stream().anyMatch(AlarmDefinition::idle);
        for (int handler = 0; handler < readOnly.length; handler++) {
            readOnly[handler] = !renewsIdleTime && type.definition().readsOnly(handler);
        }
    }

    /** Whether the row of a single recipient must be touched for a handler. */
    public boolean writes(int handler) {
        return handler == RegisteredType.NO_HANDLER || !readOnly[handler];
    }

    /**
     * Decodes messages at and after an offset, up to the first that is not a message to one instance. Also ends after one
     * whose chunk is copied for a snapshot: handlers run between two copies, instead of waiting for up to {@value #MAX}.
     *
     * @return the number of messages decoded
     */
    public int decode(Block block, int offset, int atMost) {
        store.settle();
        runEnd = 0;
        count = 0;
        pairs = false;
        long head = Envelope.head(block, offset);
        guarded = Envelope.isGuarded(head);
        if (guarded) { // it is checked just before its handler, so it comes alone
            return isMessage(Envelope.kind(head)) ? decodeOne(block, offset, head) : 0;
        }
        if (!isMessage(Envelope.kind(head))) {
            return Envelope.kind(head) == Envelope.SPAWN && atMost > 1 && store.keys() != null
                    ? decodePairs(block, offset, Math.min(atMost / 2, pairsAhead))
                    : 0;
        }
        int next = offset + Envelope.length(head);
        return next == block.end() || !isMessage(Envelope.kind(block, next)) ? decodeOne(block, offset, head)
                : decodeMessages(block, offset, Math.min(atMost, MAX));
    }

    /** Decodes a message that ends its block or precedes another kind, without what it costs to enter the loops. */
    private int decodeOne(Block block, int offset, long head) {
        long recipient = Envelope.recipient(block, offset);
        if (Id.slot(recipient) == Id.ALL_SLOTS) {
            return 0;
        }
        set(0, offset, Envelope.size(Envelope.kind(head)), type.handler(Envelope.tag(head)), recipient);
        rows[0] = store.find(recipient);
        int row = rows[0] == InstanceStore.NONE ? found(0, named.rowByKey(block, offset)) : rows[0];
        if (row != InstanceStore.NONE && writes(handlers[0])) {
            store.touch(row);
        }
        count = 1;
        end = offset + Envelope.length(head);
        return 1;
    }

    private static boolean isMessage(byte kind) {
        return kind == Envelope.MESSAGE || kind == Envelope.TIMED;
    }

    private int decodeMessages(Block block, int offset, int most) {
        int found = 0;
        int at = offset;
        int behind = block.end();
        long head = NO_HEAD;
        int length = 0;
        int handler = 0;
        int envelope = 0;
        int lastRun = 0;
        while (found < most && at < behind) {
            long next = Envelope.head(block, at);
            if (next != head) { // rare: messages of one kind often come together
                byte kind = Envelope.kind(next);
                if (!isMessage(kind) || Envelope.isGuarded(next)) {
                    break;
                }
                head = next;
                lastRun = found;
                length = Envelope.length(head);
                handler = type.handler(Envelope.tag(head));
                envelope = Envelope.size(kind);
            }
            long recipient = Envelope.recipient(block, at);
            if (Id.slot(recipient) == Id.ALL_SLOTS) {
                break;
            }
            set(found++, at, envelope, handler, recipient);
            at += length;
        }
        if (found == 0) {
            return 0;
        }
        count = found;
        end = at;
        store.countWrite();
        if (!store.find(recipients, rows, found)) {
            prepareEach(block);
        } else if (lastRun == 0) {
            runEnd = found;
        }
        return count;
    }

    /**
     * Decodes the followers of births whose keys are taken, as most are that a class without a {@code @Spawn} method gets.
     * Such a birth has no effect but to {@linkplain #declineBirths give its id back}.
     */
    private int decodePairs(Block block, int offset, int most) {
        int found = 0;
        int at = offset;
        while (found < most && at < block.end() && BirthPair.isAt(block, at)) {
            int follower = at + Envelope.length(block, at);
            long head = Envelope.head(block, follower);
            if (Envelope.kind(head) != Envelope.MESSAGE || Envelope.isGuarded(head)
                    || !store.unborn(Envelope.recipient(block, at))) {
                break;
            }
            births[found] = at;
            set(found++, follower, Envelope.size(Envelope.MESSAGE), type.handler(Envelope.tag(head)),
                    Envelope.recipient(block, follower));
            at = follower + Envelope.length(head);
        }
        named.prefetch(block, offsets, found);
        store.countWrite();
        boolean copies = false;
        while (count < found && !copies && byKey(block, count) != InstanceStore.NONE) {
            if (writes(handlers[count])) {
                copies = store.willCopy(rows[count]);
                store.touchInBatch(rows[count]);
            }
            count++;
        }
        if (count < found || found == pairsAhead) {
            pairsAhead = Math.min(MAX, 2 * count + 1);
        }
        pairs = true;
        end = count < found ? births[count] : at;
        return count;
    }

    /** Gives back the ids of the births that precede some messages, and returns how many they are. */
    public int declineBirths(Block block, int first, int last) {
        if (!pairs) {
            return 0;
        }
        for (int i = first; i <= last; i++) {
            store.decline(Envelope.recipient(block, births[i]));
        }
        return last - first + 1;
    }

    /** Finds the recipients that keys name, and announces the writes to all rows. */
    private void prepareEach(Block block) {
        named.prefetch(block, offsets, count);
        for (int i = 0; i < count; i++) {
            int row = rows[i] == InstanceStore.NONE ? byKey(block, i) : rows[i];
            if (row != InstanceStore.NONE && writes(handlers[i])) {
                if (store.willCopy(row) && i + 1 < count) {
                    count = i + 1;
                    end = offsets[count];
                }
                store.touchInBatch(row);
            }
        }
    }

    private void set(int message, int offset, int envelope, int handler, long recipient) {
        offsets[message] = offset;
        recipients[message] = recipient;
        handlers[message] = handler;
        payloads[message] = offset + envelope;
    }

    /** Finds the row of a recipient that no id names, after the prefetch, and returns it. */
    private int byKey(Block block, int message) {
        return found(message, named.prefetchedRow(block, offsets[message], message));
    }

    private int found(int message, int row) {
        if (row != InstanceStore.NONE) {
            recipients[message] = store.id(row);
            rows[message] = row;
        }
        return row;
    }

    /** Whether the batch is one {@linkplain Envelope#isGuarded(long) guarded} retry. */
    public boolean isGuarded() {
        return guarded;
    }

    /** Whether the last {@link #decode} found no message to one instance. */
    public boolean isEmpty() {
        return count == 0;
    }

    /** The offset at which a message begins in the block. */
    public int offset(int message) {
        return offsets[message];
    }

    /** The offset at which a message begins, or the birth that precedes it. */
    public int start(int message) {
        return pairs ? births[message] : offsets[message];
    }

    /** How many messages are decoded. A death may lower it. */
    public int count() {
        return count;
    }

    /** The offset at which a message ends in the block. */
    public int end(int message) {
        return message + 1 < count ? start(message + 1) : end;
    }

    public long recipient(int message) {
        return recipients[message];
    }

    public int handler(int message) {
        return handlers[message];
    }

    /** The first message after this one with another handler or no live recipient, or the end. Ask in rising order. */
    public int sameHandler(int message) {
        if (message < runEnd) {
            return runEnd;
        }
        int handler = handlers[message];
        int other = message + 1;
        while (other < count && handlers[other] == handler && rows[other] != InstanceStore.NONE) {
            other++;
        }
        runEnd = other;
        return other;
    }

    /** The recipient of a message has died, and the last row was moved into its row. */
    public void died(int message, int lastRow) {
        int row = rows[message];
        for (int i = message + 1; i < count; i++) {
            if (rows[i] == row && pairs) { // its key is free again, so this birth takes place
                end = births[i];
                count = i;
                runEnd = Math.min(runEnd, i);
            } else if (rows[i] == row) {
                rows[i] = InstanceStore.NONE;
                runEnd = Math.min(runEnd, i);
            } else if (rows[i] == lastRow) {
                rows[i] = row;
            }
        }
    }
}
