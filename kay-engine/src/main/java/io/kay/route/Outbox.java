package io.kay.route;

import java.lang.foreign.MemorySegment;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.inbox.BlockPool;
import io.kay.inbox.BlockShelf;
import io.kay.inbox.Inbox;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.message.MessageCodec;
import io.kay.message.MessageType;
import io.kay.state.RowAccess;
import io.kay.store.SlotRange;

/**
 * The unpublished messages of one producer: an open block for each lane it sends to. Messages to one lane stay in the
 * order in which they were written. One thread at a time.
 */
public abstract class Outbox {

    /** The number or asker of message kinds that have none. */
    private static final int UNUSED = 0;

    protected final Registry registry;
    private final BlockPool pool;
    private final Operations operations;
    private final UnroutedMessages unrouted;
    private final BlockShelf blocks;
    private final MessageFinder finder;
    /** By lane. After the last lane: the block for a message to no partition or to several. */
    private final @Nullable Block[] open;
    /** Used instead of a lane for those messages, see {@link Registry#lane}. */
    private final int deferred;
    private @Nullable MessageType lastType;
    private final FreeIds free = new FreeIds();

    protected Outbox(Routing routing) {
        this.registry = routing.registry();
        this.pool = routing.blocks();
        this.operations = routing.operations();
        this.unrouted = routing.unrouted();
        this.blocks = new BlockShelf(pool);
        this.finder = registry.finder();
        this.deferred = registry.lanes();
        this.open = new Block[deferred + 1];
    }

    /** A block was opened for a lane, or for a message to no partition or to several. */
    protected void opened(int lane) {}

    /** A message was written to the open block of a lane. */
    protected abstract void written(int lane, boolean spawning);

    /** The open block of a lane is about to be published although the producer is not done. */
    protected abstract void beforePublishing();

    /** The time at which messages start to wait, for statistics only. May be the time at which the turn began. */
    protected abstract long now();

    /** Whether to give out only ids that are free in the newest snapshot too. */
    protected boolean onlySettledIds() {
        return false;
    }

    /**
     * A message was written and is added to its block next, unless this throws. Called once for a broadcast.
     */
    protected void writing(Block block, int start, int end) {}

    /** A message did not reach all its recipients: notifies listeners, which are user code. */
    protected void tell(Runnable telling) {
        telling.run();
    }

    /** A message was sent, a question asked or an instance spawned. */
    protected void sent(long to, Object message) {}

    /** As {@link #sent(long, Object)}, for a message of which only the bytes exist. */
    protected void sent(long to, EncodedMessage message) {}

    /**
     * Finds the type of a message about to be sent. HotSpot should inline it, and all of {@link #send(long,
     * MessageType, Object)}, into the code that creates the message. It then knows the message's class, so looking up
     * type and codec is free. The record is never allocated: its fields are written straight into the block. Both are
     * lost if the message escapes on any path.
     */
    public final MessageType find(Object message) {
        return finder.find(message.getClass());
    }

    /** Sends a message to all recipients of an address. */
    public final void send(long to, Object message) {
        send(to, typeOf(message), message);
    }

    /** Sends a message whose type is known. */
    public final void send(long to, MessageType type, Object message) {
        send(registry.lane(to, type), to, type, message);
    }

    /** Sends a message whose type and {@linkplain Registry#lane(long, MessageType) lane} are known. */
    public final void send(int lane, long to, MessageType type, Object message) {
        send(lane, to, type, Envelope.MESSAGE, UNUSED, message);
    }

    /** Tries the last type first: a producer often sends several messages of one class. */
    private MessageType typeOf(Object message) {
        MessageType type = lastType;
        if (type == null || type.codec().type() != message.getClass()) {
            type = registry.messages().of(message);
            lastType = type;
        }
        return type;
    }

    /** Sends an already encoded message. */
    public final void send(long to, EncodedMessage message) {
        send(to, Envelope.MESSAGE, UNUSED, message);
    }

    /** Sends the message of a repeating timer. */
    public final void sendTimed(long to, EncodedMessage message, long timer) {
        send(to, Envelope.TIMED, timer, message);
    }

    private void send(long to, byte kind, long number, EncodedMessage message) {
        int lane = registry.lane(to, message.type());
        // Only this domain knows its timers.
        write(lane, registry.leaves(lane) ? Envelope.MESSAGE : kind, to, number, UNUSED, message);
        if (lane == deferred) {
            sendToMany(to, message.type());
        }
        sent(to, message);
    }

    private void send(int lane, long to, MessageType type, byte kind, long number, Object message) {
        write(lane, type, kind, to, number, UNUSED, message);
        if (lane == deferred) {
            sendToMany(to, type);
        }
        sent(to, message);
    }

    private void write(int lane, byte kind, long recipient, long number, int asker, EncodedMessage message) {
        int envelope = Envelope.size(kind);
        Block block = room(lane, Math.addExact(envelope, message.size()));
        int start = block.end();
        int end = start + envelope + message.size();
        message.copyTo(block, start + envelope);
        Envelope.write(block, start, end - start, message.type().tag(), kind, recipient, number, asker);
        add(lane, block, start, end, Envelope.isSpawn(kind));
    }

    /**
     * Copies the message that belongs to no single lane to all recipients of its address. For types without a handler
     * it is a dead letter: only raw types or a forged id can cause that.
     */
    private void sendToMany(long to, MessageType type) {
        Block block = Objects.requireNonNull(open[deferred]);
        try {
            if (!registry.reaches(to, type)) {
                EncodedMessage message = EncodedMessage.at(type, block, 0);
                tell(() -> unrouted.unrouted(to, type, () -> message.shown(pool)));
                return;
            }
            RegisteredType<?>[] types = registry.types(to);
            int[] away = registry.lanesAway(to, type);
            reserve(types, away, type, block.end());
            reserve(types, away, type, block.end()); // making room for one may have published a block reserved before
            writing(block, 0, block.end());
            for (int lane : away) {
                copy(block, lane);
            }
            for (RegisteredType<?> recipient : types) {
                if (recipient.understands(type)) {
                    recipient.mailboxes().forEach(mailbox -> copy(block, registry.lane(mailbox, type)));
                } else {
                    EncodedMessage message = EncodedMessage.at(type, block, 0);
                    tell(() -> unrouted.unrouted(recipient, to, type, () -> message.shown(pool)));
                }
            }
        } finally {
            block.clear();
            open[deferred] = null;
            blocks.release(block); // a large block must not be kept
        }
    }

    /** Makes room in the blocks of all recipients: if memory runs out, none of them gets the message. */
    private void reserve(RegisteredType<?>[] recipients, int[] away, MessageType type, int bytes) {
        for (int lane : away) {
            room(lane, bytes);
        }
        for (RegisteredType<?> recipient : recipients) {
            recipient.mailboxes().forEach(mailbox -> room(registry.lane(mailbox, type), bytes));
        }
    }

    private void copy(Block message, int lane) {
        Block block = room(lane, message.end());
        int start = block.end();
        block.copyFrom(message, 0, start, message.end());
        append(block, start + message.end(), false);
        written(lane, false);
    }

    /** Spawns an instance and returns the bits of its id. */
    public final long spawn(Object spawning) {
        MessageType type = find(spawning);
        RegisteredType<?> born = registry.spawned(type);
        SlotRange range = free.of(born, onlySettledIds());
        long id = range.next();
        boolean written = false;
        try {
            write(registry.lane(born.mailbox(id), type), type, Envelope.SPAWN, id, UNUSED, UNUSED, spawning);
            sent(id, spawning);
            written = true;
        } finally {
            if (!written) {
                range.giveBack();
            }
        }
        return id;
    }

    /** As {@link #spawn(Object)}, for an already encoded message. */
    public final long spawn(EncodedMessage spawning) {
        return spawn(spawning, Envelope.SPAWN, UNUSED);
    }

    /**
     * Spawns an instance. If it has a key of another domain, that one chooses its id.
     *
     * @param kind one of those that create their recipient
     * @param number of the question from outside whose answer is what becomes of it
     * @return its id, or a recipient by key
     */
    public final long spawn(EncodedMessage spawning, byte kind, long number) {
        RegisteredType<?> born = registry.spawned(spawning.type());
        long recipient = registry.birthplace(spawning);
        if (!registry.isHere(recipient)) {
            ask(kind, registry.lane(recipient, spawning.type()), recipient, spawning, number,
                    Envelope.ASKED_FROM_OUTSIDE);
            return recipient;
        }
        SlotRange range = free.of(born, spawning, onlySettledIds());
        long id = range.next();
        try {
            write(registry.lane(born.mailbox(id), spawning.type()), kind, id, number, Envelope.ASKED_FROM_OUTSIDE,
                    spawning);
            sent(id, spawning);
            return id;
        } catch (Throwable notSent) { // any of them: the id was given to nobody, so the next birth gets it
            range.giveBack();
            throw notSent;
        }
    }

    /** An id of this domain for an instance that another one spawns by its key. */
    public final long idFor(RegisteredType<?> born, long keyHash) {
        return free.of(born, keyHash, onlySettledIds()).next();
    }

    /** Spawns an instance under an id, from an already encoded message. */
    public final void spawn(Mailbox mailbox, long id, EncodedMessage spawning) {
        write(registry.lane(mailbox, spawning.type()), Envelope.SPAWN, id, UNUSED, UNUSED, spawning);
        sent(id, spawning);
    }

    /** The ids of a type that this outbox may still give out. At a safepoint. */
    public final long[] unusedIds(RegisteredType<?> type) {
        return free.rest(type);
    }

    /** Sends a question to an instance whose type handles it. */
    public final void ask(long to, MessageType type, Object question, long number, int asker) {
        write(registry.lane(to, type), type, Envelope.QUESTION, to, number, asker, question);
        sent(to, question);
    }

    /** Sends an already encoded question. Its kind is that of a question or a birth, or one that only the engine uses. */
    public final void ask(byte kind, int lane, long to, EncodedMessage question, long number, int asker) {
        write(lane, kind, to, number, asker, question);
        if (kind == Envelope.QUESTION || Envelope.isSpawn(kind)) {
            sent(to, question);
        }
    }

    /** Writes one message to the open block of a lane. */
    private void write(int lane, MessageType type, byte kind, long recipient, long number, int asker, Object message) {
        MessageCodec<Object> codec = type.untyped();
        int envelope = Envelope.size(kind);
        int size = type.size();
        if (size == MessageCodec.VARIABLE && type.runsUserCode()) {
            writeViaCopy(lane, type, kind, recipient, number, asker, message);
            return;
        }
        Block block = room(lane, envelope + (size == MessageCodec.VARIABLE ? type.bound(message) : size));
        int start = block.end();
        int end = codec.write(message, block, start + envelope);
        Envelope.write(block, start, end - start, type.tag(), kind, recipient, number, asker);
        add(lane, block, start, end, kind == Envelope.SPAWN);
    }

    /** Keeps the open block out of reach of user code: a list that computes its elements may send meanwhile. */
    private void writeViaCopy(int lane, MessageType type, byte kind, long recipient, long number, int asker,
            Object message) {
        Block payload = blocks.acquire(type.bound(message));
        try {
            int envelope = Envelope.size(kind);
            int length = type.untyped().write(message, payload, 0);
            Block block = room(lane, envelope + length);
            int start = block.end();
            block.copyFrom(payload, 0, start + envelope, length);
            Envelope.write(block, start, envelope + length, type.tag(), kind, recipient, number, asker);
            add(lane, block, start, start + envelope + length, kind == Envelope.SPAWN);
        } finally {
            blocks.release(payload);
        }
    }

    /** Adds a sent message to its block. */
    private void add(int lane, Block block, int start, int end, boolean spawning) {
        if (lane == deferred) {
            byte kind = Envelope.kind(block, start);
            if (kind == Envelope.MESSAGE || kind == Envelope.TIMED) {
                block.append(end, spawning); // for all recipients of its address
            } else {
                discard();
            }
            return;
        }
        writing(block, start, end);
        append(block, end, spawning);
        written(lane, spawning);
    }

    /** Answers a question of a partition, or of another domain. */
    public final void answer(int asker, MessageType type, long number, Object answer) {
        int lane = registry.laneOf(asker, type.essential());
        if (type.question().isAnswerMutable()) {
            answerViaCopy(lane, asker, type, number, answer);
            return;
        }
        int envelope = Envelope.size(Envelope.ANSWER) + 1;
        Block block = room(lane, envelope + type.answerBound(answer));
        int start = beginAnswer(block, type.tag(), number, asker, Envelope.ANSWERED);
        int end = type.question().writeAnswer(answer, block, start + envelope);
        finish(block, start, end, lane, false);
    }

    /** As {@link #writeViaCopy}, for an answer. */
    private void answerViaCopy(int lane, int asker, MessageType type, long number, Object answer) {
        Block payload = blocks.acquire(type.answerBound(answer));
        try {
            int envelope = Envelope.size(Envelope.ANSWER) + 1;
            int length = type.question().writeAnswer(answer, payload, 0);
            Block block = room(lane, envelope + length);
            int start = beginAnswer(block, type.tag(), number, asker, Envelope.ANSWERED);
            block.copyFrom(payload, 0, start + envelope, length);
            finish(block, start, start + envelope + length, lane, false);
        } finally {
            blocks.release(payload);
        }
    }

    /** Tells the asker, a partition or another domain, why there is no answer. */
    public final void noAnswer(int asker, short tag, boolean essential, long number, byte reason, byte[] description) {
        int lane = registry.laneOf(asker, essential);
        int envelope = Envelope.size(Envelope.ANSWER) + 1;
        Block block = room(lane, envelope + description.length);
        int start = beginAnswer(block, tag, number, asker, reason);
        MemorySegment.copy(description, 0, block.bytes(), RowAccess.BYTE, start + envelope, description.length);
        finish(block, start, start + envelope + description.length, lane, false);
    }

    private static int beginAnswer(Block block, short tag, long number, int asker, byte outcome) {
        int start = block.end();
        Envelope.write(block, start, tag, Envelope.ANSWER, number, UNUSED, asker);
        block.putByte(start + Envelope.size(Envelope.ANSWER), outcome);
        return start;
    }

    /** The domain of the only recipient has ended. Whoever waits for an answer learns that in another way. */
    private void discard() {
        Block block = Objects.requireNonNull(open[deferred]);
        block.clear();
        open[deferred] = null;
        blocks.release(block);
    }

    /**
     * Passes on a message of another domain to many instances, or to none.
     *
     * @param source the block with the message
     * @param offset of its envelope
     * @param type the message class in this build
     * @param to the address of its recipients
     */
    public final void passToMany(Block source, int offset, MessageType type, long to) {
        pass(source, offset, Envelope.length(source, offset), 1, deferred);
        sendToMany(to, type);
    }

    /**
     * Passes on messages of another domain that follow one another and go to the same lane. They are already written as
     * messages of this domain.
     *
     * @param source the block with the messages
     * @param start offset of the first one
     * @param length of all together in bytes
     * @param count how many they are
     * @param lane where they go
     */
    public final void pass(Block source, int start, int length, int count, int lane) {
        Block block = room(lane, length);
        int end = block.end();
        block.copyFrom(source, start, end, length);
        if (block.messages() == 0) {
            block.fill(now());
        }
        block.appendAll(end + length, count);
        written(lane, false);
    }

    /** Sends an operation to a partition, ordered with messages. */
    public final void operation(Mailbox mailbox, boolean essential, Operation operation) {
        int lane = essential ? registry.essentialLane(mailbox) : mailbox.lane();
        int envelope = Envelope.size(Envelope.OPERATION);
        Block block = room(lane, envelope);
        int start = block.end();
        long number = operations.add(operation);
        Envelope.write(block, start, (short) 0, Envelope.OPERATION, number, UNUSED, UNUSED);
        finish(block, start, start + envelope, lane, false);
    }

    private void finish(Block block, int start, int end, int lane, boolean spawning) {
        if (lane == deferred) {
            discard();
            return;
        }
        Envelope.length(block, start, end - start);
        append(block, end, spawning);
        written(lane, spawning);
    }

    private void append(Block block, int end, boolean spawning) {
        if (block.messages() == 0) {
            block.fill(now());
        }
        block.append(end, spawning);
    }

    private Block room(int lane, int bytes) {
        Block block = open[lane];
        if (block != null && block.free() >= bytes) {
            return block;
        }
        if (block != null) {
            beforePublishing();
            publish(lane);
        }
        block = blocks.acquire(bytes);
        open[lane] = block;
        opened(lane);
        return block;
    }

    /** The open block of a lane; null if there is none. */
    protected final @Nullable Block open(int lane) {
        return open[lane];
    }

    /** The open block of a lane has gone to its recipient. */
    protected final void taken(int lane) {
        open[lane] = null;
    }

    /** Its empty blocks. Its thread may take others from there, and give back those that it has read. */
    public final BlockShelf shelf() {
        return blocks;
    }

    /** Publishes the open block of a lane and has its partition scheduled. */
    protected final void publish(int lane) {
        Block block = open[lane];
        if (block == null) {
            return;
        }
        open[lane] = null;
        if (block.messages() == 0) {
            blocks.release(block);
            return;
        }
        long since = block.filledSince();
        publish(block, blocks, registry.inbox(lane));
        if (registry.leaves(lane)) {
            registry.others().ready(registry.place(lane));
        } else {
            schedule(registry.mailbox(lane), since);
        }
    }

    /** Publishes a non-empty block. */
    protected void publish(Block block, BlockShelf shelf, Inbox inbox) {
        shelf.publish(block, inbox);
    }

    /** A block was published, and its partition must be scheduled. */
    protected void schedule(Mailbox mailbox, long since) {
        mailbox.schedule(since);
    }
}
