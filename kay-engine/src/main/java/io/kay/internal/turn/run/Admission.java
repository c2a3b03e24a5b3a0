package io.kay.internal.turn.run;

import java.time.Duration;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Fate;
import io.kay.InboxFullException;
import io.kay.World;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.door.Overload;
import io.kay.internal.extension.StoredQueue;
import io.kay.internal.extension.Throttle;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.UsesReserve;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.NoRoom;
import io.kay.internal.memory.Watermark;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.reply.Throttled;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.Routing;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/**
 * Decides what becomes of the running call of one partition when it meets a limit: new work fails, and work that was
 * acknowledged goes on and {@linkplain Overload blocks} more of its kind. It is asked only at a limit and by calls that
 * publish, so other calls keep no books for it. Owner only.
 */
public final class Admission implements Throttle {

    private static final Logger LOG = LoggerFactory.getLogger(InboxFullException.class);
    private static final LogLimit.Rule FULL_QUEUE = new LogLimit.Rule(1, Duration.ofSeconds(10), LOG::warn);
    private static final String WAY_OUT = " (kay.memory-limit). Try again later, let instances end, or raise the limit";

    private final TurnState turn;
    private final MessageLoop loop;
    private final MessageTypes messages;
    private final ChunkStorage storage;
    private final Overload overload;
    private final Routing routing;
    private final IdentityHashMap<StoredQueue, QueueRoom> queues = new IdentityHashMap<>(2);
    /** What the methods that return a fate take first, with {@code World} for alarms. Null until it is needed. */
    private @Nullable Set<Class<?>> mortal;
    /** The class last found to add to a congested inbox. A turn may send millions of it, and looks only at the first. */
    private @Nullable Class<?> congested;
    private long congestedTurn;

    private enum Kind {
        /** A failure loses nothing: an asker is told, or an alarm fires again. */
        NEW,
        /** Its sender was told that it will be handled. */
        ACCEPTED,
        /** The work of the engine, or of kay's own actors. */
        OWN
    }

    /** The message is null for an alarm, a reply and the engine's work. */
    private record Work(Kind kind, @Nullable Class<?> message, boolean mayDie) {}

    Admission(TurnState turn, MessageLoop loop, PartitionServices services) {
        this.turn = turn;
        this.loop = loop;
        this.messages = services.routing().registry().messages();
        this.storage = services.storage();
        this.overload = services.sender().overload();
        this.routing = services.routing();
    }

    /** Whether the running work may take so many bytes from the reserve. */
    public boolean grantsReserve(long bytes) {
        Work work = running();
        if (work.kind == Kind.OWN) {
            UsesReserve own = turn.type().type().getAnnotation(UsesReserve.class);
            if (own == null || !own.admitted()) {
                blockAbove(Watermark.NEW_OWN_WORK, bytes, work, "The memory is too full for more work of this kind");
            }
            return !storage.exceeds(Watermark.OWN_WORK, bytes);
        }
        if (!turn.undoes()) {
            return false;
        }
        if (work.mayDie && !storage.exceeds(Watermark.DEATHS, bytes)) {
            return true;
        }
        if (work.kind == Kind.NEW) {
            return false;
        }
        blockAbove(Watermark.NEW_WORK, bytes, work, "The memory is full");
        return !storage.exceeds(Watermark.ACCEPTED, bytes);
    }

    private void blockAbove(Watermark mark, long bytes, Work work, String reason) {
        if (work.message != null && storage.exceeds(mark, bytes)) {
            overload.block(work.message, reason + WAY_OUT, () -> storage.exceeds(mark, storage.chunkBytes()));
        }
    }

    /** The running call sends a message that its recipient cannot refuse. */
    public void sends(Class<?> message) {
        if (message == congested && turn.counters().turns == congestedTurn) {
            return;
        }
        String reason = overload.whyBlocked(message);
        if (reason == null) {
            return;
        }
        Work work = running();
        if (Overload.isCongestion(reason)) {
            congested = message;
            congestedTurn = turn.counters().turns;
            if (work.message != null && work.kind != Kind.OWN) {
                overload.blockToo(work.message, reason);
            }
        } else if (!work.mayDie) {
            refuse(reason);
            if (work.message != null) {
                overload.blockToo(work.message, reason);
            }
        }
    }

    @Override
    public String subject() {
        Class<?> message = running().message;
        return message == null ? turn.type().name() : message.getSimpleName();
    }

    @Override
    public void refuse(String reason) {
        if (running().kind == Kind.NEW && turn.undoes() && turn.runner().call().isOpen()) {
            throw new Throttled(reason);
        }
    }

    @Override
    public void refuseAll(String reason, BooleanSupplier lasts) {
        refuse(reason);
        Class<?> message = running().message;
        if (message != null) {
            overload.block(message, reason, lasts);
        }
    }

    @Override
    public void enqueue(StoredQueue queue, long bytes) {
        QueueRoom room = queues.get(queue);
        if (room == null) {
            room = new QueueRoom(queue, routing.registry(), storage);
            queues.put(queue, room);
        }
        if (!room.spend(bytes)) {
            check(queue, room, bytes);
        }
    }

    private void check(StoredQueue queue, QueueRoom room, long bytes) {
        QueueRoom.Level level = room.measure();
        long ofCall = QueueRoom.asState(turn.runner().outbox().heldBytes());
        long needed = ofCall + QueueRoom.asState(bytes);
        if (level.slack() >= 0 && needed <= level.room()) {
            room.renewCredit(level.slack());
            return;
        }
        if (level.slack() < 0) {
            String reason = whyFull(queue);
            routing.logLimit()
                    .write(FULL_QUEUE, "{} more calls have found the queue of the " + queue.title() + " full",
                            () -> LOG.warn("{}. New calls are refused, and alarms and timers wait", reason));
            refuseAll(reason, room::isFull);
        } else if (level.waiting() + ofCall > level.least()) { // this call alone is too large
            refuse(whyFull(queue));
        }
        Work work = running();
        boolean isShort = level.waiting() + ofCall <= level.least() && (work.mayDie || !queue.isOverLimit());
        Watermark mark = !isShort ? Watermark.ACCEPTED : work.mayDie ? Watermark.EVENTS_OF_DEATHS : Watermark.DEATHS;
        if (work.kind != Kind.OWN && storage.exceeds(mark, level.arriving() + needed)) {
            // The publisher fails, and is tried again. The keeper of the queue could only panic.
            refuse(whyFull(queue));
            throw NoRoom.error(needed, whyFull(queue));
        }
    }

    private String whyFull(StoredQueue queue) {
        return subject() + StoredQueue.PUBLISHES_FOR + queue.title() + ", which has more waiting work than fits the"
                + " memory (kay.memory-limit). Try again later, mend or speed up its method, or raise the limit";
    }

    private Work running() {
        Class<?> called = turn.transactions().runningCallee();
        if (called != null) {
            return new Work(Kind.NEW, called, mayDie(called));
        }
        if (turn.transactions().isInstalling()) {
            return new Work(Kind.OWN, null, false);
        }
        boolean ownType = turn.type().type().isAnnotationPresent(UsesReserve.class);
        Block block = loop.runningBlock();
        int offset = block == null ? 0 : loop.currentOffset();
        byte kind = block == null ? Envelope.OPERATION : Envelope.kind(block, offset);
        if (block == null || kind == Envelope.TICK || kind == Envelope.OPERATION || kind == Envelope.ANSWER) {
            if (ownType || (turn.undoes() && !turn.runner().call().isOpen())) {
                return new Work(Kind.OWN, null, false);
            }
            return kind == Envelope.TICK ? new Work(Kind.NEW, null, mayDie(World.class))
                    : new Work(Kind.ACCEPTED, null, false);
        }
        Class<?> message = messages.of(Envelope.tag(block, offset)).codec().type();
        boolean refusable = kind == Envelope.QUESTION || Envelope.isAwaitedSpawn(kind)
                || BirthPair.isAsked(block, offset) || Envelope.isFromGuest(block, offset);
        if ((ownType && !refusable) || message == LateAnswer.class || message.isAnnotationPresent(UsesReserve.class)) {
            return new Work(Kind.OWN, message, false);
        }
        return new Work(refusable ? Kind.NEW : Kind.ACCEPTED, message, mayDie(message));
    }

    /** Generated code does not tell which handlers return a fate. */
    private boolean mayDie(Class<?> taken) {
        if (mortal == null) {
            ActorTypeDefinition<?> type = turn.type().definition();
            mortal = Stream
                    .concat(Stream.<Class<?>>iterate(ActorClasses.withAccessors(type.type()), known -> known != null,
                            Class::getSuperclass),
                            type.traits().stream())
                    .flatMap(declaring -> Arrays.stream(declaring.getDeclaredMethods()))
                    .filter(method -> method.getReturnType() == Fate.class)
                    .<Class<?>>map(
                            method -> method.getParameterCount() == 0 ? World.class : method.getParameterTypes()[0])
                    .collect(Collectors.toSet());
        }
        return mortal.contains(taken);
    }
}
