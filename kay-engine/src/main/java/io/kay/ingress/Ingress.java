package io.kay.ingress;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.JournalException;
import io.kay.KeyedSpawning;
import io.kay.inbox.BlockPool;
import io.kay.lifecycle.Backoff;
import io.kay.lifecycle.LifeCycle;
import io.kay.lifecycle.LifeCycle.Phase;
import io.kay.link.DomainStreams;
import io.kay.message.MessageType;
import io.kay.route.EncodedMessage;
import io.kay.route.ExternalSender;
import io.kay.route.KeyedRecipient;
import io.kay.route.Mailbox;
import io.kay.route.Operation;
import io.kay.route.Outbox;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;
import io.kay.route.Routing;
import io.kay.route.Stamp;
import io.kay.turn.IngressGate;

/**
 * Sends messages of external threads. Each thread always uses the same one of a few outboxes, which keeps its messages
 * in order. A thread blocks while the inbox it sends to is full.
 */
public final class Ingress implements ExternalSender, IngressGate.Outboxes {

    private static final Logger LOG = LoggerFactory.getLogger(Ingress.class);

    private static final int MAX_OUTBOXES = 32;
    private static final int KEYED_SPINS = 200;

    private final Registry registry;
    private final BlockPool blocks;
    private final LifeCycle lifeCycle;
    private final IngressExecution execution;
    private final BooleanSupplier onWorker;
    private final BooleanSupplier repeated;
    private final IngressLog log;
    /** Whether the journal keeps messages. Set before the system is built, hence before any message from outside. */
    private boolean kept;

    /** Null without a cluster. Set before the system is built, too. */
    private @Nullable Stamper stamper;
    /** One for each group of external threads, a power of two, then the one for the replay of a journal. */
    private final IngressOutbox[] outboxes;
    /** Whether messages from outside wait until the journal is replayed. Volatile: cleared by the thread that replays it. */
    private volatile boolean holding;
    private final InboxRoom room;
    private final Backpressure backpressure;
    private final Confirmations confirmations;
    /** Held while a message by key is written; taken after the lock of an outbox. */
    private final ReentrantLock keyed = new ReentrantLock();

    /**
     * The senders of one system.
     *
     * @param onWorker whether the calling thread is a worker
     * @param repeated whether a replay of the journal repeats what the calling thread does
     * @param log keeps the messages of users
     * @param patience how long a sender waits until another domain confirms its message
     */
    public Ingress(Routing routing, LifeCycle lifeCycle, IngressExecution execution, BooleanSupplier onWorker,
            BooleanSupplier repeated, IngressLog log, InboxRoom room, Backpressure backpressure, Duration patience) {
        this.registry = routing.registry();
        this.blocks = routing.blocks();
        this.lifeCycle = lifeCycle;
        this.execution = execution;
        this.onWorker = onWorker;
        this.repeated = repeated;
        this.log = log;
        this.room = room;
        this.backpressure = backpressure;
        this.confirmations = new Confirmations(registry, log, patience);
        int count = Math.min(MAX_OUTBOXES, Integer.highestOneBit(4 * Runtime.getRuntime().availableProcessors()));
        outboxes = new IngressOutbox[count + 1];
        for (int i = 0; i <= count; i++) {
            outboxes[i] = execution.ingressOutbox(routing, i, log);
        }
    }

    /** Writes to this thread's outbox, for users. Throws once the system is being stopped. */
    public <T> T write(Function<IngressOutbox, T> writing) {
        return write(Phase.STOPPING, writing);
    }

    /**
     * As {@link #write(Function)}, for messages of users. If there is a journal, it contains the first message written,
     * as durably as configured, when this method returns. Messages sent by handlers are not journaled: they follow from
     * the messages handled.
     *
     * @throws JournalException if the message could not be journaled; it says whether the message was sent
     */
    public <T> T writeKept(Function<IngressOutbox, T> writing) {
        if (!kept || repeated.getAsBoolean()) {
            return write(writing);
        }
        long[] ticket = new long[1];
        T result = write(outbox -> {
            outbox.keepNext();
            try {
                return writing.apply(outbox);
            } finally {
                ticket[0] = outbox.kept();
            }
        });
        if (ticket[0] != 0) {
            confirmations.await(ticket[0]);
        }
        return result;
    }

    /**
     * As {@link #writeKept(Function)}, for the birth of an instance with a key and for messages sent by key. If there is a
     * journal, they are in it in the order in which their partitions read them. So in a replay the same one of several
     * instances gets a key, and a message finds whom it found before.
     *
     * @param to the recipient by key
     */
    public <T> T writeKeyed(long to, MessageType type, Function<IngressOutbox, T> writing) {
        if (!registry.isHere(to)) {
            return writeKept(to, type, writing);
        }
        boolean unrouted = stamper != null && !registry.homes().isShared(); // needs a stamp even without a journal
        return kept || unrouted ? writeKept(outbox -> inOrderOfKeys(() -> {
            outbox.publishNext();
            return writing.apply(outbox);
        })) : write(writing);
    }

    /** Has journaled messages stamped if they may be forwarded. Before the system is built. */
    void stampBy(Stamper ofDomain) {
        stamper = ofDomain;
    }

    /** A message with a stamp, if {@link #writeKeyed} writes it in the order of keys and this domain may forward it. */
    EncodedMessage stamped(EncodedMessage message) {
        if (stamper == null || !keyed.isHeldByCurrentThread() || repeated.getAsBoolean()) {
            return message;
        }
        Stamp stamp = stamper.stamp(message.keyHash(), message.size(), Stamp.UNROUTED);
        return stamp == null ? message : message.with(stamp);
    }

    /** Writes messages by key to the journal and to inboxes, while nobody else does. */
    <T> T inOrderOfKeys(Supplier<T> writing) {
        Backoff steps = new Backoff(KEYED_SPINS); // to sleep at once would hold up all who share this thread's outbox
        while (!keyed.tryLock()) {
            if (!steps.await(false)) {
                keyed.lock();
                break;
            }
        }
        try {
            return writing.get();
        } finally {
            keyed.unlock();
        }
    }

    /** An id of this domain for an instance that another one spawns by its key. */
    long idFor(RegisteredType<?> born, long keyHash) {
        return write(Phase.STOPPED, outbox -> outbox.idFor(born, keyHash));
    }

    /**
     * As {@link #writeKept(Function)}, for a message that may leave the domain. Other domains confirm it when their
     * journals contain it.
     *
     * @param to its recipients
     */
    public <T> T writeKept(long to, MessageType type, Function<IngressOutbox, T> writing) {
        T result = writeKept(writing);
        if (kept && !onWorker.getAsBoolean()) {
            confirmations.await(to, type);
        }
        return result;
    }

    /**
     * Runs code that sends many messages. It waits once until the journal and other domains have all of them, instead of
     * after each. It does so also if the code throws.
     */
    public void together(Runnable sending) {
        confirmations.together(sending);
    }

    /**
     * Writes one message of a guest. All messages of one guest take the same way, whatever the thread, so they stay in
     * their order. A journal contains the message, but nobody waits until it is on disk.
     */
    public void writeForGuest(int guest, Consumer<IngressOutbox> writing) {
        IngressOutbox outbox = outboxOf(guest);
        outbox.lock.lock();
        try {
            lifeCycle.requireBefore(Phase.STOPPING);
            if (kept) {
                outbox.keepNext();
            }
            writing.accept(outbox);
        } finally {
            outbox.kept();
            outbox.unlock();
        }
    }

    /** Whether a lane has room for a message of a guest, which never waits. */
    public boolean hasRoomForGuest(int lane) {
        return room.isForGuest(lane);
    }

    /** Writes to this thread's outbox, for results that somebody waits for. Allowed until the workers have ended. */
    private <T> T writeResult(Function<IngressOutbox, T> writing) {
        return write(holding ? forReplay() : outbox(), Phase.STOPPED, writing);
    }

    /**
     * Writes behind what all external threads have sent to a partition: successive requests of one client run on
     * different threads. Allowed until the workers have ended.
     */
    <T> T writeAfterAll(Mailbox to, Function<IngressOutbox, T> writing) {
        publish(to, (1L << outboxes.length) - 1, true);
        return write(Phase.STOPPED, writing);
    }

    /** Writes a message of the journal. It does not wait for the others. */
    public <T> T replay(Function<IngressOutbox, T> writing) {
        return write(forReplay(), Phase.STOPPING, writing);
    }

    private <T> T write(Phase end, Function<IngressOutbox, T> writing) {
        return write(outbox(), end, writing);
    }

    private <T> T write(IngressOutbox outbox, Phase end, Function<IngressOutbox, T> writing) {
        outbox.lock.lock();
        try {
            lifeCycle.requireBefore(end);
            return writing.apply(outbox);
        } finally {
            outbox.unlock();
        }
    }

    /**
     * Sends a message once the recipient's inbox has room.
     *
     * <p>Room is checked only at the start of a block. The inbox counts whole blocks, so nothing changes in between,
     * and its counters lie in the cache of the processor that empties it.
     */
    public void send(long to, MessageType type, Object message) {
        int lane = registry.lane(to, type);
        IngressOutbox outbox = outbox();
        outbox.lock.lock();
        try {
            if (!outbox.isFilling(lane) && !room.isFor(type, lane)) {
                awaitRoomUnlocked(outbox, to, type);
            }
            lifeCycle.requireBefore(Phase.STOPPING);
            outbox.send(lane, to, type, message);
        } finally {
            outbox.unlock();
        }
    }

    /**
     * Keeps the messages of users in a journal from now on. Before the system is built.
     *
     * @param streams lead to the other domains, null without a cluster
     */
    public void keep(IngressLog.Journal journal, @Nullable DomainStreams streams) {
        log.begin(journal);
        confirmations.expectFrom(streams);
        kept = true;
    }

    /** Whether a journal keeps the messages of users. */
    public boolean isKept() {
        return kept;
    }

    /**
     * Encodes a message in advance. Sending happens under a lock, where no user code may run.
     *
     * @throws RuntimeException whatever the user code throws
     */
    public EncodedMessage encoded(MessageType type, Object message) {
        return lifeCycle.whileRunning(() -> EncodedMessage.kept(blocks, type, message));
    }

    /** As {@link #send(long, MessageType, Object)}, for a message of which the bytes were written in advance. */
    public void sendEncoded(long to, MessageType type, EncodedMessage message) {
        backpressure.awaitRoom(to, type);
        writeKept(to, type, outbox -> {
            outbox.send(to, message);
            return outbox;
        });
    }

    /** As {@link #send(long, MessageType, Object)}, for a message that the journal keeps. */
    public void sendKept(long to, MessageType type, Object message) {
        backpressure.awaitRoom(to, type);
        writeKept(to, type, outbox -> {
            outbox.send(to, type, message);
            return outbox;
        });
    }

    /** As {@link #send(long, MessageType, Object)}, for a message to whichever instance has a key. */
    public void sendByKey(KeyedRecipient to, Object message) {
        writeByKey(to, registry.messages().of(message), message, (outbox, encoded) -> {
            outbox.send(to.to(), encoded);
            return outbox;
        });
    }

    /**
     * Spawns an instance unless one has its key, and sends a message by that key. A message that finds no room or cannot
     * be encoded spawns nothing.
     */
    public void sendAfterBirth(KeyedSpawning<?> birth, Object message) {
        MessageType spawning = registry.messages().of(birth);
        MessageType type = registry.messages().of(message);
        KeyedRecipient to = registry.spawned(spawning).keyOf(birth);
        EncodedMessage early = type.runsUserCode() ? encoded(type, message).before(to.suffix()) : null;
        backpressure.awaitRoom(to.to(), type);
        EncodedMessage encoded = writeByKey(to, spawning, birth, (outbox, encodedBirth) -> {
            EncodedMessage following =
                    early != null ? early : EncodedMessage.keyed(outbox.shelf(), type, message, to.suffix());
            outbox.spawn(encodedBirth);
            return following;
        });
        writeKeyed(to.to(), type, outbox -> {
            outbox.send(to.afterBirth(type).to(), stamped(encoded));
            return outbox;
        });
    }

    /** As {@link #writeKeyed}, once the inbox has room. Encodes the message with its key, and runs no user code under a lock. */
    <T> T writeByKey(KeyedRecipient to, MessageType type, Object message,
            BiFunction<IngressOutbox, EncodedMessage, T> writing) {
        EncodedMessage early = type.runsUserCode() ? encoded(type, message).before(to.suffix()) : null;
        backpressure.awaitRoom(to.to(), type);
        return writeKeyed(to.to(), type, outbox -> writing.apply(outbox,
                stamped(early != null ? early : EncodedMessage.keyed(outbox.shelf(), type, message, to.suffix()))));
    }

    /** Sends an encoded message, without waiting for room. */
    public void send(long to, EncodedMessage message) {
        write(outbox -> {
            outbox.send(to, message);
            return outbox;
        });
    }

    /** What makes the senders wait. */
    public Backpressure backpressure() {
        return backpressure;
    }

    private void awaitRoomUnlocked(IngressOutbox outbox, long to, MessageType type) {
        outbox.release();
        try {
            backpressure.awaitRoom(to, type);
        } finally {
            outbox.lock.lock();
        }
    }

    /** The outbox of the calling thread. */
    IngressOutbox outbox() {
        return holding && repeated.getAsBoolean() ? forReplay() : outboxOf(execution.sender());
    }

    private IngressOutbox outboxOf(long sender) {
        return outboxes[(int) (sender & (outboxes.length - 2))];
    }

    private IngressOutbox forReplay() {
        return outboxes[outboxes.length - 1];
    }

    /**
     * Has messages from outside wait until {@link #publishAll}, as those of the journal were sent earlier. What handlers
     * and the engine send does not wait. Before the system is built.
     */
    public void hold() {
        holding = true;
        for (int i = 0; i < outboxes.length - 1; i++) {
            outboxes[i].hold();
        }
    }

    @Override
    public boolean hasRoom(long to, MessageType message) {
        return backpressure.hasRoom(to, message);
    }

    @Override
    public void send(Consumer<Outbox> writing) {
        write(outbox -> {
            writing.accept(outbox);
            return outbox;
        });
    }

    @Override
    public void sendForOthers(Consumer<Outbox> writing) {
        writeResult(outbox -> {
            writing.accept(outbox);
            return outbox;
        });
    }

    @Override
    public void post(Mailbox to, Operation operation) {
        try {
            writeResult(outbox -> {
                outbox.operation(to, false, operation);
                return outbox;
            });
        } catch (ActorSystemStoppedException e) {
            operation.abandon(e);
        }
    }

    @Override
    public void deliver(Mailbox to, Operation operation) {
        try {
            post(to, operation);
        } catch (OutOfMemoryError e) {
            LOG.warn("A result for {} overtakes messages: there is no memory to enqueue it", to, e);
            to.execute(operation::run, operation::abandon);
        }
    }

    @Override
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
                outbox.publishFor(mailbox);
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
    public List<IngressOutbox> outboxes() {
        return List.of(outboxes);
    }

    /** Publishes everything. After it returns, no thread that saw an earlier phase of the system is still writing. */
    public void publishAll() {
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
