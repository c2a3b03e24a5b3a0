package io.kay.internal.door;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.UnknownMessageException;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.LifeCycle.Phase;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.memory.NoRoom;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Operation;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.PendingOutboxes;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.route.Scheduler;
import io.kay.internal.route.Tracing;
import io.kay.message.Moment;
import io.kay.message.TraceContext;

/**
 * The door for all that is not a turn. A message passes it in five steps:
 *
 * <pre>
 * Input input = ingress.encode(kind, to, type, message);    // encode: user code runs here, under no lock
 * try (Entry entry = ingress.admit(policy, to, type)) {     // admit: room, the lock of an outbox, the phase
 *     entry.append(input, number, asker);                   // append: to an open block
 * }                                                         // publish, then acknowledge
 * </pre>
 *
 * <p>Each thread has one of a few outboxes. But if another has an open block for the same partition, the thread writes
 * there. So a message follows all whose send has returned, on whatever thread. What a sender waits for is up to the
 * {@link Durability} of the system. Any thread.
 */
public final class Ingress {

    private static final Logger LOG = LoggerFactory.getLogger(Ingress.class);

    private static final int MAX_OUTBOXES = 32;
    /** A larger message by key is encoded first, so that it takes a block of its size and not of its bound. */
    private static final int MAX_PLAIN_BYTES = 1024;

    final Backpressure backpressure;
    private final InboxRoom room;
    private final Overload overload;
    private final Routing routing;
    private final Registry registry;
    private final PendingOutboxes pending;
    /** The lanes below this one have open blocks. The others are published at once. */
    private final int userLanes;
    private final LifeCycle lifeCycle;
    private final IngressExecution execution;
    private final Scheduler workers;
    private final Durability durability;
    private final KeyOrder keys;
    private final Acknowledgements acknowledgements;
    private final OutputGate gate;
    private final @Nullable Tracing tracing;
    /**
     * Whether even a plain send needs an {@link Entry}. Not volatile: a sender that sees a change late only skips the
     * check of {@link #otherBuilds}, and its message waits in the stream.
     */
    private boolean needsEntry;
    /** Null while all domains have this build. Volatile: written by the links, read by any sender. */
    private volatile @Nullable OtherBuilds otherBuilds;
    /** One for each group of external threads, a power of two, then the one for the replay of a journal. */
    private final IngressOutbox[] outboxes;
    /** Whether messages from outside wait until the journal is replayed. Volatile: cleared by the thread that replays it. */
    private volatile boolean holding;

    /** The door of one {@linkplain io.kay.internal.link.Runs run} of a system. */
    public Ingress(Routing routing, LifeCycle lifeCycle, IngressExecution execution, Scheduler workers,
            Backpressure backpressure, OutputGate gate, Durability durability, long run) {
        this.routing = routing;
        this.registry = routing.registry();
        this.lifeCycle = lifeCycle;
        this.execution = execution;
        this.workers = workers;
        this.backpressure = backpressure;
        this.room = backpressure.room;
        this.overload = backpressure.overload;
        this.gate = gate;
        this.durability = durability;
        this.keys = new KeyOrder(registry, workers, run);
        this.acknowledgements = new Acknowledgements(durability);
        this.tracing = routing.tracing();
        this.needsEntry = !durability.allowsPlainSend() || tracing != null;
        int count = Math.min(MAX_OUTBOXES, Integer.highestOneBit(4 * Runtime.getRuntime().availableProcessors()));
        outboxes = new IngressOutbox[count + 1];
        for (int i = 0; i <= count; i++) {
            outboxes[i] = new IngressOutbox(routing, i, execution);
        }
        this.userLanes = registry.mailboxes().size();
        this.pending = registry.pending();
        pending.publishBy(this::publishOpen);
    }

    /** As {@link io.kay.internal.link.DomainEndpoint#otherBuilds}. */
    public void otherBuilds(Map<Integer, PeerMessages> byDomain) {
        otherBuilds = byDomain.isEmpty() ? null : new OtherBuilds(registry, byDomain);
        needsEntry = !durability.allowsPlainSend() || tracing != null || !byDomain.isEmpty();
    }

    /**
     * Why the caller must not send a message that a domain is to take; null if it may. A worker always may, as an
     * exception would fail its handler.
     */
    public @Nullable UnknownMessageException unreadable(int domain, long to, MessageType type, Object message) {
        OtherBuilds others = otherBuilds;
        return others == null || workers.isCurrent() ? null : others.refusal(domain, to, type, message, false);
    }

    /** Why another version could not take a question, or could give no readable answer; null if that is not known. */
    public @Nullable UnknownMessageException inconvertible(long to, MessageType type, Object question) {
        OtherBuilds others = otherBuilds;
        return others == null ? null : others.refusal(Id.domain(to), to, type, question, true);
    }

    /** Whether no machine is known whose build lacks a message, also none that runs only a front. */
    public boolean isReadEverywhere(MessageType type) {
        OtherBuilds others = otherBuilds;
        return others == null || others.allRead(type);
    }

    /** Waits or throws as the sending of a message would, for one that leaves by another way. */
    public void awaitRoom(long to, EncodedMessage message) {
        requireTaken(Policy.USER, to, message.type(), message);
        backpressure.awaitRoom(to, message.type());
    }

    private void requireTaken(Policy policy, long to, MessageType type, Object message) {
        UnknownMessageException refusal = policy.waits() ? unreadable(Id.domain(to), to, type, message) : null;
        if (refusal != null) {
            throw refusal;
        }
        if (policy.waits()) {
            backpressure.requireUnblocked(type);
        }
    }

    /** A message to an address as an input. Throws whatever its user code throws. */
    public Input encode(byte kind, long to, MessageType type, Object message) {
        return new Input(kind, to, type, type.runsUserCode() ? encoded(type, message) : message, null, false);
    }

    /** The same for a message to whichever instance has a key. */
    public Input encode(byte kind, KeyedRecipient to, MessageType type, Object message) {
        return new Input(kind, to.to(), type, type.runsUserCode() ? encoded(type, message) : message, to, false);
    }

    /** The same for a birth. */
    public Input encode(byte kind, Object spawning) {
        MessageType type = registry.finder().find(spawning.getClass());
        RegisteredType<?> born = registry.spawned(type);
        return born.keyFormat() == null ? encode(kind, Id.bits(Id.HERE, born.number(), Id.ALL_SLOTS, 0), type, spawning)
                : encode(kind, born.keyOf(spawning), type, spawning);
    }

    /** The same for the follower of a birth by key; see {@link BirthPair}. */
    public Input encode(byte kind, Input birth, Object follower) {
        return encode(kind, Objects.requireNonNull(birth.key()).afterBirth(),
                registry.finder().find(follower.getClass()), follower);
    }

    /** The bytes of a message as it is now. Throws whatever its user code throws. */
    public EncodedMessage encoded(MessageType type, Object message) {
        try {
            return lifeCycle.whileRunning(() -> EncodedMessage.kept(routing.blocks(), type, message));
        } catch (OutOfMemoryError e) {
            throw notSent(e);
        }
    }

    /**
     * Admits the calling thread; if the policy waits, once the inboxes of an address have room.
     *
     * @throws io.kay.InboxFullException if one stays full
     * @throws ActorSystemStoppedException if the system has reached the phase that the policy names
     */
    public Entry admit(Policy policy, long to, MessageType type) {
        if (!policy.waits()) {
            return admit(policy);
        }
        if (policy.asks()) {
            backpressure.awaitAnswers(to, type);
        }
        backpressure.awaitRoom(to, type);
        return admit(policy, behindEarlier(policy, to, type), to, type);
    }

    /** Waits or throws as a question would while too many answers of its type are awaited, for one that needs no inbox. */
    public void awaitAnswers(long to, MessageType type) {
        backpressure.awaitAnswers(to, type);
    }

    /** Admits the calling thread, whatever the inboxes hold. */
    public Entry admit(Policy policy) {
        return admit(policy, outbox(policy));
    }

    /** Admits a producer with a number of its own, whose messages stay in order although its thread changes. */
    public Entry admit(Policy policy, int producer) {
        return admit(policy, outboxOf(producer));
    }

    Entry admit(Policy policy, IngressOutbox outbox) {
        return admit(policy, outbox, Outbox.UNUSED, null);
    }

    /** With a type, the caller has found room for a message to the address. */
    private Entry admit(Policy policy, IngressOutbox outbox, long to, @Nullable MessageType type) {
        // Only the application waits. The engine also writes for others than the thread that it runs on.
        TraceContext context = tracing != null && policy.waits() ? tracing.capture() : null;
        Entry entry = new Entry(outbox, durability, keys, acknowledgements, policy);
        outbox.lock.lock();
        try {
            if (type != null && backpressure.isTakenMeanwhile(to, type)) {
                awaitRoomUnlocked(outbox, to, type);
            }
            lifeCycle.requireBefore(policy.until());
            if (policy.waits()) {
                durability.requireWritable();
                if (holding && !policy.asks() && lifeCycle.phase() == Phase.NEW) {
                    durability.sendBeforeReplay();
                }
            }
            if (tracing != null) {
                outbox.trace(context);
            }
            return entry;
        } catch (Throwable refused) { // nobody will close the entry
            outbox.unlock();
            throw refused;
        }
    }

    /** Publishes what the replay has sent, and sets the recorded time of what it sends next. */
    public void replayAt(Moment moment) {
        try (Entry _ = admit(Policy.REPLAY)) {
            outboxes[outboxes.length - 1].begin(moment);
        }
    }

    /** The outbox of the calling thread. */
    IngressOutbox outbox(Policy policy) {
        return holding && (!policy.held() || workers.isRepeated()) ? outboxes[outboxes.length - 1]
                : outboxOf(execution.sender());
    }

    /** The outbox in which a message to a lane follows all whose send has returned. */
    private IngressOutbox behindEarlier(Policy policy, int lane) {
        long open = lane < userLanes && !holding ? pending.open(lane) : 0;
        if (open == 0) {
            return outbox(policy);
        }
        long others = open & (open - 1);
        if (others != 0) {
            publishOpen(lane, others);
        }
        return outboxes[Long.numberOfTrailingZeros(open)];
    }

    /** The same for any address. Nothing precedes a birth without a key. */
    private IngressOutbox behindEarlier(Policy policy, long to, MessageType type) {
        int lane = registry.lane(to, type);
        if (lane != registry.lanes() || type.codec().kind() == MessageCodec.Kind.SPAWNING) {
            return behindEarlier(policy, lane);
        }
        IngressOutbox own = outbox(policy);
        for (RegisteredType<?> recipient : registry.types(to)) {
            for (Mailbox mailbox : recipient.mailboxes()) {
                publishOthers(mailbox.lane(), own);
            }
        }
        return own;
    }

    /** Precedes a write to a lane that must take place in a certain outbox. The caller holds no lock. */
    void publishOthers(int lane, IngressOutbox own) {
        if (lane < userLanes) {
            publishOpen(lane, pending.open(lane) & ~own.bit());
        }
    }

    private void publishOpen(int lane, long open) {
        publish(registry.mailbox(lane), open, true);
    }

    private IngressOutbox outboxOf(long sender) {
        return outboxes[(int) (sender & (outboxes.length - 2))];
    }

    /** All steps after encoding, for an input whose answer nobody awaits. Returns what {@link Entry#append} does. */
    public long submit(Policy policy, Input input) {
        requireTaken(policy, input.to(), input.type(), input.message());
        try (Entry entry = admit(policy, input.to(), input.type())) {
            return entry.append(input, Outbox.UNUSED, Envelope.ASKED_FROM_OUTSIDE);
        } catch (OutOfMemoryError e) {
            throw notSent(policy, e);
        }
    }

    private RuntimeException notSent(Policy policy, OutOfMemoryError e) {
        if (!policy.waits()) {
            throw e;
        }
        return notSent(e);
    }

    /** The same for a {@link BirthPair}. */
    public void submit(Policy policy, Input birth, Input follower) {
        requireTaken(policy, birth.to(), birth.type(), birth.message());
        requireTaken(policy, birth.to(), follower.type(), follower.message());
        try (Entry entry = admit(policy, follower.to(), follower.typeAfter(birth))) {
            entry.append(birth, follower, Outbox.UNUSED);
        } catch (OutOfMemoryError e) {
            throw notSent(policy, e);
        }
    }

    /** Sends a user's message. A plain send runs no user code and needs no entry, nor any object; see {@link Outbox#find}. */
    public void send(long to, MessageType type, Object message) {
        if (!isPlain(type)) {
            submit(Policy.USER, encode(Envelope.MESSAGE, to, type, message));
            return;
        }
        int lane = registry.lane(to, type);
        IngressOutbox shared =
                lane == registry.lanes() ? behindEarlier(Policy.USER, to, type) : behindEarlier(Policy.USER, lane);
        shared.lock.lock();
        try {
            admitPlain(shared, lane, to, type);
            shared.outbox.send(lane, to, type, message);
            if (lane == registry.lanes()) {
                shared.announceAll();
            } else {
                shared.announce(lane);
            }
        } catch (OutOfMemoryError e) {
            throw notSent(e);
        } finally {
            shared.unlock();
        }
    }

    /** The same by key. */
    public void sendByKey(KeyedRecipient key, MessageType type, Object message) {
        int lane = registry.lane(key.to(), type);
        if (!isPlainByKey(lane, key, type, message)) {
            submit(Policy.USER, encode(Envelope.MESSAGE, key, type, message));
            return;
        }
        IngressOutbox shared = behindEarlier(Policy.USER, lane);
        shared.lock.lock();
        try {
            admitPlain(shared, lane, key.to(), type);
            shared.outbox.sendByKey(lane, key, type, message);
            shared.announce(lane);
        } catch (OutOfMemoryError e) {
            throw notSent(e);
        } finally {
            shared.unlock();
        }
    }

    /** The same for a {@link BirthPair}. */
    public void sendByKey(MessageType birthType, Object birth, MessageType type, Object message) {
        KeyedRecipient key = registry.spawned(birthType).keyOf(birth);
        int lane = registry.lane(key.to(), type);
        if (!isPlainByKey(lane, key, birthType, birth) || !isPlainByKey(lane, key, type, message)) {
            submit(Policy.USER, encode(Envelope.SPAWN, key, birthType, birth),
                    encode(Envelope.MESSAGE, key.afterBirth(), type, message));
            return;
        }
        IngressOutbox shared = behindEarlier(Policy.USER, lane);
        shared.lock.lock();
        try {
            admitPlain(shared, lane, key.to(), type);
            shared.outbox.sendByKey(lane, key, birthType, birth, type, message);
            shared.announce(lane);
        } catch (OutOfMemoryError e) {
            throw notSent(e);
        } finally {
            shared.unlock();
        }
    }

    private boolean isPlain(MessageType type) {
        return !type.runsUserCode() && !needsEntry && !overload.isActive();
    }

    /** In a cluster a message by key may need a stamp, which only an entry gives. */
    private boolean isPlainByKey(int lane, KeyedRecipient key, MessageType type, Object message) {
        return isPlain(type) && registry.isAlone() && lane != registry.lanes()
                && key.bound(type, message) <= MAX_PLAIN_BYTES;
    }

    /**
     * Admits a plain send, which has the lock. Room is checked only at the start of a block. The inbox counts whole
     * blocks, so nothing changes in between, and its counters lie in the cache of the processor that empties it.
     */
    private void admitPlain(IngressOutbox shared, int lane, long to, MessageType type) {
        if (!shared.isFilling(lane) && !room.isFor(type, lane)) {
            awaitRoomUnlocked(shared, to, type);
        }
        lifeCycle.requireBefore(Phase.STOPPING);
    }

    /** Looks again under the lock, or all threads that have waited for one place would take it. */
    private void awaitRoomUnlocked(IngressOutbox outbox, long to, MessageType type) {
        long since = execution.nanoTime();
        do {
            outbox.release();
            try {
                backpressure.awaitRoom(to, type);
            } finally {
                outbox.lock.lock();
            }
        } while (backpressure.isTakenMeanwhile(to, type)
                && execution.nanoTime() - since < Durations.nanos(backpressure.patience));
    }

    /** What a caller gets whose message has found no memory. A handler keeps the error, and is undone and retried. */
    public InboxFullException notSent(OutOfMemoryError e) {
        if (!NoRoom.is(e) || workers.isCurrent()) {
            throw e;
        }
        var refusal = new InboxFullException("The memory is full, so the message was not sent. " + e.getMessage());
        refusal.initCause(e);
        return refusal;
    }

    /** Sends an operation to a partition, in order with the messages. Abandons it if the system has stopped. */
    public void post(Mailbox to, Operation operation) {
        post(to, false, operation);
    }

    /** The same in order with the user messages, or with the essential ones. */
    public void post(Mailbox to, boolean essential, Operation operation) {
        try (Entry entry = admit(Policy.RESULT, behindEarlier(Policy.RESULT, to.lane()))) {
            entry.outbox().operation(to, essential, operation);
        } catch (ActorSystemStoppedException e) {
            operation.abandon(e);
        }
    }

    /** As {@link #post}, for a result that is awaited: without memory to queue it, it overtakes the messages. */
    public void deliver(Mailbox to, Operation operation) {
        try {
            post(to, operation);
        } catch (OutOfMemoryError e) {
            LOG.warn("A result for {} overtakes messages: there is no memory to enqueue it", to, e);
            to.execute(operation::run, operation::abandon);
        }
    }

    /** As {@link Acknowledgements#together}. */
    public void together(Runnable sending) {
        acknowledgements.together(sending);
    }

    /** Within {@link #together}: waits until other domains have what the calling thread has sent to them so far. */
    public void awaitPeersOfBatch() {
        acknowledgements.awaitPeers();
    }

    /** Whether this thread is within {@link #together}. */
    public boolean isInBatch() {
        return acknowledgements.isInBatch();
    }

    /** Whether all inboxes of an address have room, or the message is essential. Does not wait. */
    public boolean hasRoom(long to, MessageType message) {
        return backpressure.hasRoom(to, message);
    }

    /** Whether the caller is a worker of this system. */
    public boolean isOnWorker() {
        return workers.isCurrent();
    }

    public Overload overload() {
        return overload;
    }

    public Congestion congestion() {
        return backpressure.congestion;
    }

    public InboxRoom room() {
        return room;
    }

    public Routing routing() {
        return routing;
    }

    public OutputGate gate() {
        return gate;
    }

    public Durability durability() {
        return durability;
    }

    public KeyOrder keys() {
        return keys;
    }

    public TimeSource time() {
        return execution;
    }

    /**
     * Has messages from outside wait until {@link #publishAll}, as those of the journal were sent earlier. What handlers
     * and the engine send does not wait. Before the system is built.
     */
    public void hold() {
        publishAll(); // what the snapshot has sent is older than the journal
        holding = true;
        gate.replaying(true);
        for (int i = 0; i < outboxes.length - 1; i++) {
            outboxes[i].hold();
        }
    }

    /** Publishes what all external threads have sent to a partition. */
    public void publish(Mailbox mailbox) {
        publish(mailbox, (1L << outboxes.length) - 1, true);
    }

    /**
     * Publishes the messages that wait for a partition.
     *
     * @param waiting a bit for each outbox
     * @param patient whether to wait for threads that are writing now
     * @return the outboxes skipped because a thread is writing to them
     */
    public long publish(Mailbox mailbox, long waiting, boolean patient) {
        long left = 0;
        for (long rest = waiting; rest != 0; rest &= rest - 1) {
            IngressOutbox outbox = outboxes[Long.numberOfTrailingZeros(rest)];
            if (patient) {
                outbox.lock.lock();
            } else if (!outbox.lock.tryLock()) {
                left |= Long.lowestOneBit(rest);
                continue;
            }
            try {
                outbox.publish(mailbox.lane());
            } finally {
                outbox.release();
            }
        }
        return left;
    }

    /** Publishes everything, then runs an action while all outboxes are still locked. */
    public <T> T whileNobodyWrites(Supplier<T> action) {
        int locked = 0;
        try {
            for (IngressOutbox outbox : outboxes) {
                outbox.lock.lock();
                locked++;
                outbox.publishAll();
            }
            return action.get();
        } finally {
            while (locked > 0) {
                outboxes[--locked].release();
            }
        }
    }

    /** All outboxes. */
    public List<Outbox> outboxes() {
        return Stream.of(outboxes).map(shared -> shared.outbox).toList();
    }

    /** Publishes everything. After it returns, no thread that saw an earlier phase of the system is still writing. */
    public void publishAll() {
        gate.replaying(false);
        holding = false;
        for (IngressOutbox outbox : outboxes) {
            outbox.lock.lock();
            try {
                outbox.publishAll();
            } finally {
                outbox.release();
            }
        }
    }
}
