package io.kay.internal.route;

import java.lang.foreign.MemorySegment;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.BlockShelf;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.memory.SlotRange;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.form.TextBounds;
import io.kay.message.Block;
import io.kay.message.Moment;
import io.kay.message.Step;
import io.kay.message.TraceContext;

/**
 * The unpublished messages of one producer: an open block for each lane it sends to. A message is first written behind
 * the end of its block, where nobody sees it, and then appended. Messages to one lane stay in that order. One thread at
 * a time.
 */
public final class Outbox {

    /** The number or asker of message kinds that have none. */
    public static final int UNUSED = 0;

    private final Routing routing;
    private final Registry registry;
    private final Publisher publisher;
    private final SendProbe probe;
    private final FlowTap tap;
    private final BlockShelf blocks;
    private final MessageFinder finder;
    private final FreeIds free = new FreeIds();
    /** Used instead of a lane for a message to no partition or to several, see {@link Registry#lane}. */
    private final int many;
    /** By lane. */
    private final @Nullable Block[] open;
    /** By lane: the last epoch in which it was written to. */
    private final long[] written;
    /** Grows when the touched lanes are forgotten, and with each call that can be undone. */
    private long epoch = 1;
    private long lastWritten;
    /** The lanes that were written to since this epoch are touched. */
    private long touchedSince = 1;
    /** Null until a call can be undone. */
    private @Nullable OutboxSavepoint savepoint;
    private boolean inSavepoint;
    private boolean holding;
    private final int[] touched;
    private int touchedCount;
    private int uses;
    private int taken;
    private boolean births;
    private int origin;
    private @Nullable Moment moment;
    private @Nullable TraceContext trace;
    private @Nullable Step step;

    /** Takes the blocks to their inboxes: at the end of a turn, or as the recipients ask for them. */
    public interface Publisher {

        /** The time at which messages start to wait, for statistics only. */
        long now();

        /** The {@link Block#opened} of a block that is filled since a time. */
        long sequence(long now);

        /** Publishes the open block of a lane although the producer is not done. */
        void publishEarly(int lane);

        /** Reports a dead letter as soon as user code may run. */
        void report(Runnable deadLetter);
    }

    public Outbox(Routing routing, Publisher publisher, SendProbe probe) {
        this.routing = routing;
        this.registry = routing.registry();
        this.publisher = publisher;
        this.probe = probe;
        this.tap = new FlowTap(registry, routing.sampling());
        this.blocks = new BlockShelf(routing.blocks());
        this.finder = registry.finder();
        this.many = registry.lanes();
        this.open = new Block[many + 1];
        this.written = new long[many + 1];
        this.touched = new int[many + 1];
    }

    /** The {@linkplain Block#moment() moment} of what is written; null outside a replay. */
    public @Nullable Moment moment() {
        return moment;
    }

    /** Sets the moment of what is written next. A block has only one, so the touched lanes are published first. */
    public void moment(Moment next) {
        if (!next.equals(moment)) {
            publishTouched();
            moment = next;
        }
    }

    /** The same for the {@linkplain Block#origin() origin}. */
    public void origin(int next) {
        if (next != origin) {
            publishTouched();
            origin = next;
        }
    }

    /** The same for the {@linkplain Block#trace() trace context}. */
    public void trace(@Nullable TraceContext next) {
        if (next != trace) {
            publishTouched();
            trace = next;
        }
    }

    /** The same for the {@linkplain Block#step() step}, which the caller holds meanwhile. */
    @SuppressWarnings("ReferenceEquality") // a step equals only itself
    public void step(@Nullable Step next) {
        if (next != step) {
            publishTouched();
            step = next;
        }
    }

    /** The trace context of what is written. */
    public @Nullable TraceContext trace() {
        return trace;
    }

    private void publishTouched() {
        for (int i = 0; i < touchedCount; i++) {
            publisher.publishEarly(touched[i]);
        }
        forgetTouched();
    }

    /** Sees each block that is {@linkplain #take taken}. Its producer shows it those that it fills elsewhere. */
    public FlowTap tap() {
        return tap;
    }

    /**
     * Finds the type of a message about to be sent, and checks the bounds of its texts.
     *
     * <p>HotSpot should inline it, and all of {@link #send(long, MessageType, Object)}, into the code that creates the
     * message. It then knows the message's class, so looking up type and codec is free. The record is never allocated:
     * its fields are written straight into the block. Both are lost if the message escapes on any path.
     */
    public MessageType find(Object message) {
        MessageType type = finder.find(message.getClass());
        type.requireRequestId(message);
        if (type.hasBounds()) {
            var _ = TextBounds.checked(message);
        }
        return type;
    }

    /** Sends a message to all recipients of an address. */
    public void send(long to, MessageType type, Object message) {
        send(registry.lane(to, type), to, type, message);
    }

    /** Sends a message whose {@linkplain Registry#lane(long, MessageType) lane} is known. */
    public void send(int lane, long to, MessageType type, Object message) {
        send(lane, Envelope.MESSAGE, to, UNUSED, UNUSED, type, message);
    }

    private void send(int lane, byte kind, long to, long number, int asker, MessageType type, Object message) {
        if (type.size() == MessageCodec.VARIABLE && type.runsUserCode()) {
            append(lane, writeViaCopy(lane, kind, to, number, asker, type, message), kind == Envelope.SPAWN);
        } else {
            int size = type.size() == MessageCodec.VARIABLE ? type.bound(message) : type.size();
            Block block = room(lane, Envelope.size(kind) + size);
            append(lane, block, write(block, kind, to, number, asker, type, message), kind == Envelope.SPAWN);
        }
        probe.sent(to, message);
    }

    /** Sends an already encoded message. */
    public void send(long to, EncodedMessage message) {
        put(Envelope.MESSAGE, registry.lane(to, message.type()), to, message, UNUSED, UNUSED);
    }

    /** Sends the message of a timer to one instance; see {@link Envelope#isFromTimer}. */
    public void sendFromTimer(long to, EncodedMessage message) {
        int lane = registry.lane(to, message.type());
        int end = write(lane, Envelope.MESSAGE, to, UNUSED, UNUSED, message);
        Envelope.markFromTimer(block(lane), block(lane).end());
        append(lane, end, false);
        probe.sent(to, message);
    }

    /** Sends the message of a repeating timer. Only this domain knows its timers. */
    public void sendTimed(long to, EncodedMessage message, long timer) {
        int lane = registry.lane(to, message.type());
        put(registry.leaves(lane) ? Envelope.MESSAGE : Envelope.TIMED, lane, to, message, timer, UNUSED);
    }

    /** Sends a question to an instance whose type handles it. */
    public void ask(long to, MessageType type, Object question, long number, int asker) {
        send(registry.lane(to, type), Envelope.QUESTION, to, number, asker, type, question);
    }

    /** Sends an already encoded message of any kind. */
    public void put(byte kind, int lane, long to, EncodedMessage message, long number, int asker) {
        append(lane, write(lane, kind, to, number, asker, message), Envelope.isSpawn(kind));
        if (Envelope.isFromUser(kind) && kind != Envelope.FIND) {
            probe.sent(to, message);
        }
    }

    /** Spawns an instance and returns the bits of its id. */
    public long spawn(Object spawning) {
        MessageType type = find(spawning);
        RegisteredType<?> born = registry.spawned(type);
        SlotRange range = free.of(born);
        long id = range.next();
        try {
            send(registry.lane(born.mailbox(id), type), Envelope.SPAWN, id, UNUSED, UNUSED, type, spawning);
            return id;
        } catch (Throwable notSent) { // any of them: the id was given to nobody, so the next birth gets it
            range.giveBack();
            throw notSent;
        }
    }

    /**
     * Spawns an instance. If it has a key of another domain, that one chooses its id.
     *
     * @param kind one of those that create their recipient
     * @param number of the question from outside whose answer is what becomes of it
     */
    public void spawn(EncodedMessage spawning, byte kind, long number) {
        MessageType type = spawning.type();
        long to = registry.birthplace(spawning);
        if (!registry.isHere(to)) {
            put(kind, registry.lane(to, type), to, spawning, number, Envelope.ASKED_FROM_OUTSIDE);
            return;
        }
        RegisteredType<?> born = registry.spawned(type);
        SlotRange range = free.of(born, spawning);
        long id = range.next();
        try {
            put(kind, registry.lane(born.mailbox(id), type), id, spawning, number, Envelope.ASKED_FROM_OUTSIDE);
        } catch (Throwable notSent) { // as above
            range.giveBack();
            throw notSent;
        }
    }

    /** Spawns an instance unless one has its key. Returns the recipient of the follower, which the caller sends next. */
    public long spawnBefore(EncodedMessage birth, KeyedRecipient key, EncodedMessage follower) {
        reservePair(registry.lane(key.to(), follower.type()), BirthPair.bytes(birth, follower));
        spawn(birth.inLaneOf(follower.type()), Envelope.SPAWN, UNUSED);
        return key.afterBirth().to();
    }

    // Messages by key to a partition of this domain. They need no stamp, and writing them runs no user code.

    /** Sends a message to whichever instance has a key. */
    public void sendByKey(int lane, KeyedRecipient key, MessageType type, Object message) {
        Block block = room(lane, key.bound(type, message));
        complete(lane, block, key.write(type, message, block, block.end()), Envelope.MESSAGE, key.to(), type);
    }

    /** Sends a {@link BirthPair}. If either cannot be written, neither is sent. */
    public void sendByKey(int lane, KeyedRecipient key, MessageType birthType, Object birth, MessageType type,
            Object message) {
        Block block = room(lane, key.bound(birthType, birth) + key.bound(type, message));
        int middle = key.write(birthType, birth, block, block.end());
        int end = key.write(type, message, block, middle);
        long id = free.of(registry.spawned(birthType), KeySuffix.hash(block.bytes(), end)).next();
        probe.pairFollows();
        complete(lane, block, middle, Envelope.SPAWN, id, birthType);
        complete(lane, block, end, Envelope.MESSAGE, KeyedRecipient.marked(key.to()), type);
    }

    // Messages whose payload lies at the start of a block of the caller

    /** Sends a message to all recipients of an address. */
    public void sendPayload(long to, MessageType type, Block payload, int length) {
        int lane = registry.lane(to, type);
        Block block = room(lane, Envelope.size(Envelope.MESSAGE) + length);
        complete(lane, block, copyPayload(payload, length, block), Envelope.MESSAGE, to, type);
    }

    /** Spawns an instance without a key, and returns the bits of its id. */
    public long spawnPayload(MessageType type, Block payload, int length) {
        RegisteredType<?> born = registry.spawned(type);
        SlotRange range = free.of(born);
        long id = range.next();
        try {
            int lane = registry.lane(born.mailbox(id), type);
            Block block = room(lane, Envelope.size(Envelope.SPAWN) + length);
            complete(lane, block, copyPayload(payload, length, block), Envelope.SPAWN, id, type);
            return id;
        } catch (Throwable notSent) { // as in spawn
            range.giveBack();
            throw notSent;
        }
    }

    /**
     * Sends a message to whichever instance has a key that {@linkplain RegisteredType#isNumber is a number}.
     *
     * @param firstUse the birth that precedes the message in a {@link BirthPair}, if any; its payload is the key
     */
    public void sendPayload(RegisteredType<?> recipient, long key, @Nullable MessageType firstUse, MessageType type,
            Block payload, int length) {
        long hash = KeyFormat.hash(key);
        long to = recipient.keyedByNumber(hash);
        int lane = registry.lane(to, type);
        int bytes = Envelope.size(Envelope.MESSAGE) + length + KeySuffix.OF_NUMBER;
        if (firstUse != null) {
            int birthBytes = Envelope.size(Envelope.SPAWN) + firstUse.size() + KeySuffix.OF_NUMBER;
            reservePair(lane, birthBytes + bytes);
            Block block = room(lane, birthBytes);
            long id = registry.isHere(to) ? free.of(recipient, hash).next() : to;
            int at = block.end() + Envelope.size(Envelope.SPAWN);
            if (firstUse.size() == Long.BYTES) {
                block.putLong(at, key);
            } else {
                block.putInt(at, (int) key);
            }
            complete(lane, block, KeySuffix.write(block, at + firstUse.size(), key, hash), Envelope.SPAWN, id,
                    firstUse);
            to = KeyedRecipient.marked(to);
        }
        Block block = room(lane, bytes);
        complete(lane, block, KeySuffix.write(block, copyPayload(payload, length, block), key, hash), Envelope.MESSAGE,
                to, type);
    }

    /** Copies a payload behind the place of the next envelope, and returns where it ends. */
    private static int copyPayload(Block payload, int length, Block block) {
        int at = block.end() + Envelope.size(Envelope.MESSAGE);
        block.copyFrom(payload, 0, at, length);
        return at + length;
    }

    /** Gives its envelope to the payload that was just written, and appends the message. */
    private void complete(int lane, Block block, int end, byte kind, long to, MessageType type) {
        int start = block.end();
        Envelope.write(block, start, end - start, type.tag(), kind, to, UNUSED, UNUSED);
        EncodedMessage seen = probe.looks() ? EncodedMessage.at(type, block, start) : null;
        append(lane, block, end, kind == Envelope.SPAWN);
        if (seen != null) {
            probe.sent(to, seen);
        }
    }

    // Other entries

    /** Answers a question of a partition, or of another domain. */
    public void answer(int asker, MessageType type, long number, Object answer) {
        int lane = registry.laneOf(asker, type.essential());
        int envelope = Envelope.size(Envelope.ANSWER) + 1;
        int end;
        if (type.question().isAnswerMutable()) { // as in writeViaCopy
            Block payload = blocks.acquire(type.answerBound(answer));
            try {
                end = copy(payload, 0, type.question().writeAnswer(answer, payload, 0), lane, envelope);
            } finally {
                blocks.release(payload);
            }
        } else {
            Block block = room(lane, envelope + type.answerBound(answer));
            end = type.question().writeAnswer(answer, block, block.end() + envelope);
        }
        appendAnswer(lane, end, type.tag(), number, asker, Envelope.ANSWERED);
    }

    /** Tells the asker, a partition or another domain, why there is no answer. */
    public void noAnswer(int asker, short tag, boolean essential, long number, byte reason, byte[] description) {
        int lane = registry.laneOf(asker, essential);
        int envelope = Envelope.size(Envelope.ANSWER) + 1;
        Block block = room(lane, envelope + description.length);
        MemorySegment.copy(description, 0, block.bytes(), RowAccess.BYTE, block.end() + envelope, description.length);
        appendAnswer(lane, block.end() + envelope + description.length, tag, number, asker, reason);
    }

    private void appendAnswer(int lane, int end, short tag, long number, int asker, byte outcome) {
        Block block = block(lane);
        Envelope.write(block, block.end(), end - block.end(), tag, Envelope.ANSWER, number, UNUSED, asker);
        block.putByte(block.end() + Envelope.size(Envelope.ANSWER), outcome);
        append(lane, end, false);
    }

    /** Sends an operation to a partition, ordered with messages. */
    public void operation(Mailbox mailbox, boolean essential, Operation operation) {
        int lane = essential ? registry.essentialLane(mailbox) : mailbox.lane();
        int envelope = Envelope.size(Envelope.OPERATION);
        Block block = room(lane, envelope);
        long number = routing.operations().add(operation);
        Envelope.write(block, block.end(), envelope, (short) 0, Envelope.OPERATION, number, UNUSED, UNUSED);
        append(lane, block.end() + envelope, false);
    }

    /** Passes on messages that follow one another in a block and go to the same lane; or one that has no lane. */
    public void pass(Block source, int start, int length, int count, int lane) {
        int end = copy(source, start, length, lane, 0);
        if (lane == many) {
            distribute(end);
        } else {
            block(lane).appendAll(end, count);
            probe.appended(lane);
        }
    }

    // The two steps of each message

    /** Writes a message without user code behind the end of the open block of a lane, and returns where it ends. */
    public int write(int lane, byte kind, long to, long number, int asker, MessageType type, Object message) {
        int size = type.size() == MessageCodec.VARIABLE ? type.bound(message) : type.size();
        return write(room(lane, Envelope.size(kind) + size), kind, to, number, asker, type, message);
    }

    private static int write(Block block, byte kind, long to, long number, int asker, MessageType type,
            Object message) {
        int start = block.end();
        int end = type.untyped().write(message, block, start + Envelope.size(kind));
        Envelope.write(block, start, end - start, type.tag(), kind, to, number, asker);
        return end;
    }

    /** The same for an already encoded message. */
    public int write(int lane, byte kind, long to, long number, int asker, EncodedMessage message) {
        int length = Math.addExact(Envelope.size(kind), message.size());
        Block block = room(lane, length);
        message.copyTo(block, block.end() + Envelope.size(kind));
        Envelope.write(block, block.end(), length, message.type().tag(), kind, to, number, asker);
        return block.end() + length;
    }

    /** Keeps the open block out of reach of user code: a list that computes its elements may send meanwhile. */
    private int writeViaCopy(int lane, byte kind, long to, long number, int asker, MessageType type, Object message) {
        Block payload = blocks.acquire(type.bound(message));
        try {
            int end = copy(payload, 0, type.untyped().write(message, payload, 0), lane, Envelope.size(kind));
            Block block = block(lane);
            Envelope.write(block, block.end(), end - block.end(), type.tag(), kind, to, number, asker);
            return end;
        } finally {
            blocks.release(payload);
        }
    }

    private int copy(Block source, int start, int length, int lane, int gap) {
        Block block = room(lane, gap + length);
        block.copyFrom(source, start, block.end() + gap, length);
        return block.end() + gap + length;
    }

    /** Appends the message that was just written for a lane. */
    public void append(int lane, int end, boolean birth) {
        append(lane, block(lane), end, birth);
    }

    private void append(int lane, Block block, int end, boolean birth) {
        if (lane == many) {
            distribute(end);
            return;
        }
        block.append(end, birth);
        if (birth) {
            births = true;
        }
        probe.appended(lane);
    }

    /**
     * Copies the message that belongs to no single lane to all recipients of its address. For types without a handler
     * it is a dead letter: only raw types or a forged id can cause that.
     */
    private void distribute(int length) {
        Block block = block(many);
        open[many] = null;
        try {
            if (Envelope.kind(block, 0) != Envelope.MESSAGE) {
                return; // the domain of its only recipient has ended, which an asker learns in another way
            }
            long to = Envelope.recipient(block, 0);
            MessageType type = registry.messages().of(Envelope.tag(block, 0));
            if (!reserve(to, type, length)) {
                EncodedMessage message = EncodedMessage.at(type, block, 0);
                Step ofSender = step;
                publisher.report(() -> {
                    routing.unrouted().unrouted(to, type, () -> message.shown(routing.blocks()));
                    routing.unrouted().tellStep(ofSender, to, type);
                });
                return;
            }
            for (int lane : registry.lanesAway(to, type)) {
                pass(block, 0, length, 1, lane);
            }
            for (RegisteredType<?> recipient : registry.types(to)) {
                if (recipient.understands(type)) {
                    recipient.mailboxes().forEach(mailbox -> pass(block, 0, length, 1, registry.lane(mailbox, type)));
                } else {
                    EncodedMessage message = EncodedMessage.at(type, block, 0);
                    publisher.report(() -> routing.unrouted()
                            .unrouted(recipient, to, type, () -> message.shown(routing.blocks())));
                }
            }
        } finally {
            blocks.release(block); // a large block must not be kept
        }
    }

    /**
     * Makes room in the blocks of all recipients of an address: if memory runs out, none of them gets the message.
     *
     * @return false if it has no recipients
     */
    public boolean reserve(long to, MessageType type, int bytes) {
        if (!registry.reaches(to, type)) {
            return false;
        }
        int[] away = registry.lanesAway(to, type);
        for (int round = 0; round < 2; round++) { // making room for one may publish a block reserved before
            for (int lane : away) {
                room(lane, bytes);
            }
            for (RegisteredType<?> recipient : registry.types(to)) {
                recipient.mailboxes().forEach(mailbox -> room(registry.lane(mailbox, type), bytes));
            }
        }
        return true;
    }

    /** Makes room for a {@link BirthPair} in one block, unless no block is that large. */
    public void reservePair(int lane, int bytes) {
        if (lane != many && bytes <= BlockPool.MAX_MESSAGE_BYTES) {
            room(lane, bytes);
            probe.pairFollows();
        }
    }

    /** Most calls send once, so the first write of a call must be as cheap as a later one: only {@link #touch} is rare. */
    private Block room(int lane, int bytes) {
        Block block = open[lane];
        long last = written[lane];
        if (block == null || block.free() < bytes || last < touchedSince) {
            return touch(lane, bytes);
        }
        if (last != epoch) {
            noteFirstWrite(lane, block);
        }
        return block;
    }

    private Block touch(int lane, int bytes) {
        Block block = open[lane];
        if (block == null || block.free() < bytes) {
            if (block != null) {
                publisher.publishEarly(lane);
            }
            block = blocks.acquire(bytes);
            block.fill(publisher.now());
            block.opened(publisher.sequence(block.filledSince()));
            block.moment(moment);
            block.origin(origin);
            block.trace(trace);
            block.step(step);
            open[lane] = block;
        }
        if (written[lane] < touchedSince) {
            touched[touchedCount++] = lane;
            uses++;
        }
        noteFirstWrite(lane, block);
        return block;
    }

    private void noteFirstWrite(int lane, Block block) {
        OutboxSavepoint undoable = savepoint;
        if (undoable != null) {
            undoable.noteStart(lane, block);
        }
        written[lane] = epoch;
        lastWritten = epoch;
    }

    /** The open block of a lane that has one. */
    public Block block(int lane) {
        return Objects.requireNonNull(open[lane]);
    }

    /** Its empty blocks. Its thread may take others from there, and give back those that it has read. */
    public BlockShelf shelf() {
        return blocks;
    }

    /** The ids that its producer may give to new instances. */
    public FreeIds ids() {
        return free;
    }

    // Calls that can be undone

    /** What is written from here on can be {@linkplain #truncate taken back}, and blocks are held instead of published. */
    public void beginSavepoint() {
        if (savepoint == null) {
            savepoint = new OutboxSavepoint(many + 1);
        }
        inSavepoint = true;
        epoch++;
    }

    /** Keeps what was written since {@link #beginSavepoint}, and begins the next one. No block is held. */
    public void nextSavepoint() {
        epoch++;
    }

    private OutboxSavepoint savepoint() {
        return Objects.requireNonNull(savepoint);
    }

    /** Takes back all that was written since {@link #beginSavepoint}. */
    public void truncate(OutboxSavepoint.Withdrawn withdrawn) {
        savepoint().truncateHeld(withdrawn);
        for (int i = 0; i < touchedCount; i++) {
            Block block = open[touched[i]];
            if (block != null && written[touched[i]] == epoch) {
                savepoint().truncate(touched[i], block, withdrawn);
            }
        }
    }

    /** Shows all that was written since {@link #beginSavepoint}. */
    public void walkSavepoint(MessageVisitor visitor) {
        savepoint().walkHeld(visitor);
        for (int i = 0; i < touchedCount; i++) {
            Block block = open[touched[i]];
            if (block != null && written[touched[i]] == epoch) {
                savepoint().walk(touched[i], block, visitor);
            }
        }
    }

    /** Whether anything may have been written since {@link #beginSavepoint}. */
    public boolean hasWritten() {
        return holding || lastWritten == epoch;
    }

    /** Appends {@link HeldMessages} that belong into one block. {@link #appended} follows the last of them. */
    void putBack(int lane, byte[] messages) {
        Block block = room(lane, messages.length);
        MemorySegment.copy(messages, 0, block.bytes(), RowAccess.BYTE, block.end(), messages.length);
        for (int end = block.end() + messages.length; block.end() < end;) {
            boolean birth = Envelope.isSpawn(Envelope.kind(block, block.end()));
            block.append(block.end() + Envelope.length(block, block.end()), birth);
            births |= birth;
        }
    }

    void appended(int lane) {
        probe.appended(lane);
    }

    /** Holds no further blocks. The caller publishes those that {@link #nextHeld} gives it. */
    public void endSavepoint() {
        inSavepoint = false;
    }

    public boolean isHolding() {
        return holding;
    }

    /** What the open call has written into blocks that are full. */
    public long heldBytes() {
        return holding ? savepoint().heldBytes() : 0;
    }

    /** Takes the first of the held blocks, which may be empty; null if there is none. */
    public OutboxSavepoint.@Nullable Held nextHeld() {
        OutboxSavepoint.Held next = savepoint().nextHeld();
        holding = next != null;
        return next;
    }

    // For its publisher

    /** How many messages the open block of a lane holds. */
    public int messages(int lane) {
        Block block = open[lane];
        return block == null ? 0 : block.messages();
    }

    /** Whether the open block of a lane holds a birth. */
    public boolean hasBirths(int lane) {
        return messages(lane) > 0 && block(lane).spawns();
    }

    /** Whether a birth may be unpublished. */
    public boolean mayHaveBirths() {
        return births;
    }

    /** Whether a birth was appended since the last call. */
    public boolean takeBirths() {
        boolean any = births;
        births = false;
        return any;
    }

    /** How many lanes were written to since {@link #forgetTouched}. */
    public int touchedCount() {
        return touchedCount;
    }

    /** Changes whenever {@link #touchedCount} grows, so it tells of messages that are published already. */
    public int uses() {
        return uses;
    }

    /** Changes whenever an open block is given away. While it stays the same, those blocks have all that was written. */
    public int taken() {
        return taken;
    }

    /** One of those lanes, in the order of their first messages. */
    public int touched(int index) {
        return touched[index];
    }

    /** The publisher has seen to all lanes that were written to. */
    public void forgetTouched() {
        touchedCount = 0;
        touchedSince = ++epoch;
    }

    /** Takes the open block of a lane away; null if it has no message, or must wait for the end of a call. */
    public @Nullable Block take(int lane) {
        Block block = open[lane];
        taken++;
        if (inSavepoint && block != null) {
            hold(lane, block);
            return null;
        }
        open[lane] = null;
        if (block != null && block.messages() == 0) {
            blocks.release(block);
            return null;
        }
        if (block != null) {
            tap.publishes(lane, block);
        }
        return block;
    }

    private void hold(int lane, Block block) {
        savepoint().hold(lane, block, written[lane] == epoch);
        holding = true;
        open[lane] = null;
        if (block.messages() > 0) {
            tap.publishes(lane, block); // now, as a watch records only while its call runs
        }
    }
}
