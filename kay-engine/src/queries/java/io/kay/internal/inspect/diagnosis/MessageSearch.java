package io.kay.internal.inspect.diagnosis;

import java.lang.foreign.MemorySegment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.extension.Listing;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.inspect.diagnosis.InstanceView.Waiting;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.MessageSample;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.turn.run.QueuedMessages;
import io.kay.message.Block;
import io.kay.message.MessageKind;

/** Finds the messages that wait for one instance among all of its partition. Owner only; for one search. */
final class MessageSearch {

    /** Of each inbox. Looking at these takes about 1 ms. */
    private static final int MAX_EXAMINED = 100_000;

    private final QueuedMessages queued;
    private final long id;
    private final byte @Nullable [] key;
    private final long hash;
    private final boolean alive;
    private final Instant now;
    private final long nanoTime;
    private final List<Waiting> first = new ArrayList<>();
    private long total;
    private long notExamined;
    private boolean hasBirth;

    /**
     * Prepares a search.
     *
     * @param key as in {@link KeyFormat}; null if there is none
     */
    MessageSearch(QueuedMessages queued, long id, byte @Nullable [] key, boolean alive, TimeSource time) {
        this.queued = queued;
        this.id = id;
        this.key = key;
        this.hash = key == null ? 0 : KeyFormat.hash(key);
        this.alive = alive;
        this.now = time.now();
        this.nanoTime = time.nanoTime();
    }

    Listing<Waiting> run() {
        searchDeferred();
        search(false);
        search(true);
        first.sort(Comparator.comparing(Waiting::since));
        return new Listing<>(total, first, notExamined == 0 ? null
                : notExamined + " further messages in the inbox of its partition were not examined");
    }

    /** Whether the search has found a message that spawns it. */
    boolean hasBirth() {
        return hasBirth;
    }

    /** Their number is known, so none of them counts as not examined. */
    private void searchDeferred() {
        Examiner examiner = new Examiner(true);
        long all = queued.walkDeferred(id, examiner);
        total += all - examiner.examined;
    }

    private void search(boolean essential) {
        Examiner examiner = new Examiner(false);
        long all = queued.walkUndeferred(essential, examiner);
        if (examiner.stopped) {
            notExamined += Math.max(1, all - examiner.examined);
        }
    }

    private final class Examiner implements MessageVisitor {

        private final boolean deferred;
        private int examined;
        private int found;
        private boolean stopped;

        Examiner(boolean deferred) {
            this.deferred = deferred;
        }

        @Override
        public boolean visit(Block block, int offset) {
            stopped = examined == MAX_EXAMINED;
            if (stopped) {
                return false;
            }
            examined++;
            // A birth that was sent with a message does nothing to an instance that lives.
            if (!(deferred || concerns(block, offset)) || (alive && BirthPair.isAt(block, offset))) {
                return true;
            }
            total++;
            hasBirth |= !deferred && Envelope.isSpawn(Envelope.kind(block, offset));
            return found++ >= Listing.MAX_ENTRIES || list(block, offset);
        }
    }

    private boolean concerns(Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        if (!Envelope.isFromUser(kind) || kind == Envelope.FIND) {
            return false;
        }
        long to = Envelope.recipient(block, offset);
        if (Envelope.isSpawn(kind) || KeySuffix.isNamedBy(to)) {
            return hasKey(block, offset) || (to == id && Id.version(to) != 0);
        }
        return to == id || (alive && Id.slot(to) == Id.ALL_SLOTS);
    }

    private boolean hasKey(Block block, int offset) {
        MemorySegment bytes = block.bytes();
        int end = offset + Envelope.length(block, offset);
        // A guest sends only to ids, so what follows its payload is no key.
        return key != null && !Envelope.isFromGuest(block, offset) && KeySuffix.hash(bytes, end) == hash
                && KeySuffix.isAt(bytes, offset, end) && Arrays.equals(KeySuffix.key(bytes, end), key);
    }

    private boolean list(Block block, int offset) {
        byte kind = Envelope.kind(block, offset);
        long to = Envelope.recipient(block, offset);
        MessageKind shown = Envelope.isSpawn(kind) ? MessageKind.SPAWNING
                : kind == Envelope.QUESTION ? MessageKind.QUESTION
                        : Id.slot(to) == Id.ALL_SLOTS ? MessageKind.BROADCAST : MessageKind.MESSAGE;
        long waited = block.filledSince() == 0 ? 0 : Math.max(0, nanoTime - block.filledSince());
        return first.add(new Waiting(shown, KeySuffix.isNamedBy(to), now.minusNanos(waited),
                MessageSample.at(queued.messageTypes().of(Envelope.tag(block, offset)), block, offset)));
    }
}
