package io.kay.internal.transaction;

import java.lang.foreign.MemorySegment;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

import io.kay.internal.inbox.Inbox;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.RowAccess;
import io.kay.internal.turn.CallContext;
import io.kay.internal.turn.Job;
import io.kay.internal.turn.NamedRecipients;
import io.kay.internal.turn.Parking;
import io.kay.message.Block;

/** The messages of one partition that are jobs. They count as unread and are stored, so a crash only begins their transactions again. Owner only. */
public final class WaitingMessages {

    /** What a job takes on the heap besides its letter: itself, its context, its stored entry and its place at a lock. */
    private static final int JOB_BYTES = 320;

    private final Site site;
    private final Inbox inbox;
    private final Consumer<Block> loop;
    private long count;
    private long bytes;

    WaitingMessages(Site site, Consumer<Block> loop) {
        this.site = site;
        this.inbox = site.turn.user().inbox;
        this.loop = loop;
    }

    public long count() {
        return count;
    }

    public long bytes() {
        return bytes;
    }

    /** Copies the message at an offset, with its follower if it is the birth of a pair. */
    public Waiting add(Block block, int offset) {
        return new Waiting(block, offset);
    }

    public final class Waiting implements Job {

        private final long since;
        private final long opened;
        private final long published;
        /** That of the message, or of the follower of a birth. */
        private final int handler;
        private final CallContext context;
        private final StoredEntries.Entry entry;
        private byte[] letter;
        private int messages;
        private boolean asked;

        private Waiting(Block block, int offset) {
            since = block.filledSince() == 0 ? site.services.time().nanoTime() : block.filledSince();
            opened = block.opened();
            published = block.published();
            handler = site.turn.type()
                    .handler(BirthPair.laneType(site.routing.registry().messages(), block, offset).tag());
            context = site.turn.probe().postpone();
            letter = Parking.letter(block, offset);
            enter(block, offset);
            site.turn.emissions().waitsAtLock(block, offset, true);
            KeyedRows keys = site.store.keys();
            entry = store(Envelope.isSpawn(Envelope.kind(block, offset))
                    && (keys == null || NamedRecipients.owner(keys, block, offset) == InstanceStore.NONE));
        }

        private StoredEntries.Entry store(boolean birth) {
            return site.stored.addMessage(birth, out -> {
                out.writeByte(StoredEntries.MESSAGE);
                out.write(letter);
            });
        }

        private void enter(Block block, int offset) {
            byte kind = Envelope.kind(block, offset);
            asked = kind == Envelope.QUESTION || Envelope.isAwaitedSpawn(kind) || BirthPair.isAsked(block, offset);
            messages = BirthPair.isAt(block, offset) ? 2 : 1;
            count(1);
        }

        private void count(int sign) {
            count += sign * (long) messages;
            bytes += sign * (long) letter.length;
            inbox.handled(-sign * messages, -sign * letter.length);
            inbox.chargeHeap(sign * ((long) letter.length + JOB_BYTES));
            site.turn.watermark().raise();
        }

        /** Its run has reached an offset. A birth before that has taken place, and must not be repeated. */
        public void continueAt(Block block, int offset) {
            if (offset > 0) {
                count(-1);
                letter = Parking.letter(block, offset);
                enter(block, offset);
                site.stored.rewrite(entry);
            }
        }

        @Override
        public boolean isAsked() {
            return asked;
        }

        @Override
        public long sentAfter() {
            return opened;
        }

        /** All blocks of one turn are opened with one number. So a handler's message follows its earlier ones. */
        @Override
        public long sentBefore() {
            return published != Block.UNKNOWN || asked ? published : opened;
        }

        @Override
        public boolean mayCall(IntPredicate handlerCalls) {
            return handler != RegisteredType.NO_HANDLER && handlerCalls.test(handler);
        }

        @Override
        public void run() {
            Block block;
            try {
                block = site.blocks().acquire(letter.length);
            } catch (OutOfMemoryError _) {
                block = site.routing.blocks().onHeap(letter.length);
            }
            site.turn.probe().resume(context);
            loop.accept(fill(block));
        }

        /** A copy for those who look at it. */
        public Block shown() {
            return fill(EncodedMessage.open(new byte[letter.length]));
        }

        private Block fill(Block block) {
            MemorySegment.copy(letter, 0, block.bytes(), RowAccess.BYTE, 0, letter.length);
            block.fill(since);
            block.origin(context.sender());
            block.trace(context.trace());
            block.appendAll(letter.length, messages);
            return block;
        }

        @Override
        public CallContext context() {
            return context;
        }

        @Override
        public void end() {
            context.end(null);
            if (site.turn.emissions().hasSubscriptionsAtLocks()) {
                site.turn.emissions().waitsAtLock(EncodedMessage.open(letter), 0, false);
            }
            count(-1);
            site.stored.remove(entry);
        }
    }
}
