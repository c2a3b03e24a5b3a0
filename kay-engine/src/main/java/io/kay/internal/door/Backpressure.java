package io.kay.internal.door;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.SendInterruptedException;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.LifeCycle.Phase;
import io.kay.internal.lifecycle.Pauses;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Scheduler;

/**
 * Makes external senders wait while an inbox is full. Any thread may call. A worker never waits: it might wait for
 * itself.
 */
public final class Backpressure {

    private static final Pauses PAUSES = Pauses.doubling(Duration.ofNanos(20_000), Duration.ofMillis(1));

    private final Registry registry;
    final InboxRoom room;
    private final LifeCycle lifeCycle;
    private final IngressExecution execution;
    private final Scheduler workers;
    final Duration patience;
    private final Function<Mailbox, String> diagnoses;
    final Overload overload;
    final Congestion congestion;

    /**
     * The backpressure of one system.
     *
     * @param patience how long a sender waits for room in an inbox
     * @param diagnoses say why an inbox stays full
     */
    public Backpressure(InboxRoom room, LifeCycle lifeCycle, IngressExecution execution, Scheduler workers,
            Duration patience, Function<Mailbox, String> diagnoses) {
        this.registry = room.registry;
        this.room = room;
        this.lifeCycle = lifeCycle;
        this.execution = execution;
        this.workers = workers;
        this.patience = patience;
        this.diagnoses = diagnoses;
        this.overload = new Overload(execution);
        this.congestion = new Congestion(room, overload);
    }

    /** Throws an {@link InboxFullException} while a class is blocked for longer than a sender may wait. */
    void requireUnblocked(MessageType type) {
        String reason = overload.isActive() ? overload.whyBlocked(type.codec().type()) : null;
        if (reason != null && !Overload.isCongestion(reason) && !type.essential() && !workers.isCurrent()) {
            throw new InboxFullException(type.codec().type().getSimpleName() + " was not sent. " + reason);
        }
    }

    /** Whether all inboxes of an address have room for a message of a type, and its class is not blocked. */
    boolean hasRoom(long to, MessageType type) {
        if (!type.essential() && overload.whyBlocked(type.codec().type()) != null) {
            return false;
        }
        return hasRoomInLanes(to, type);
    }

    /** Whether other threads have filled the room that an outside sender has found. That matters only in a burst. */
    boolean isTakenMeanwhile(long to, MessageType type) {
        return room.blocks.isBursting() && !workers.isCurrent() && !hasRoomInLanes(to, type);
    }

    private boolean hasRoomInLanes(long to, MessageType type) {
        for (int lane : registry.lanesAway(to, type)) {
            if (!room.isFor(type, lane)) {
                return false;
            }
        }
        if (Id.slot(to) == Id.ALL_SLOTS) {
            return registry.mailboxesOf(to).stream().allMatch(mailbox -> room.isFor(type, mailbox.lane()));
        }
        Mailbox mailbox = registry.mailboxOf(to);
        return mailbox == null || room.isFor(type, mailbox.lane());
    }

    /**
     * Waits until all inboxes of an address have room for a message of a type.
     *
     * @throws InboxFullException if an inbox stays full
     * @throws SendInterruptedException if the thread is interrupted while it waits
     */
    void awaitRoom(long to, MessageType type) {
        if (overload.isActive() && !type.essential()) {
            awaitUncongested(to, type.codec().type());
        }
        if (Id.slot(to) == Id.ALL_SLOTS) {
            for (RegisteredType<?> recipients : registry.types(to)) {
                for (Mailbox mailbox : recipients.mailboxes()) {
                    awaitLane(mailbox.lane(), type);
                }
            }
        } else {
            Mailbox mailbox = registry.mailboxOf(to);
            if (mailbox != null) {
                awaitLane(mailbox.lane(), type);
            }
        }
        for (int lane : registry.lanesAway(to, type)) {
            awaitLane(lane, type);
        }
    }

    private void awaitUncongested(long to, Class<?> message) {
        String reason = overload.whyCongested(message);
        if (reason != null) {
            await(() -> overload.whyCongested(message) == null, () -> {
                countRejected(to);
                return reason;
            }, () -> message.getSimpleName() + " would add to it. Send more slowly, or make its handlers faster");
        }
    }

    /** As {@link #awaitRoom}, until the callers of the addressed type wait for few enough answers. */
    void awaitAnswers(long to, MessageType type) {
        if (!room.answers.isFor(to) && !type.essential()) {
            await(() -> room.answers.isFor(to), () -> {
                countRejected(to);
                RegisteredType<?> asked = registry.typeAnywhere(to);
                return "The queue of awaited answers" + (asked == null ? "" : " of " + asked.name()) + " is full: they "
                        + room.answers.reason(to);
            }, () -> "Ask less at a time, or give the JVM more heap");
        }
    }

    private void countRejected(long to) {
        Mailbox mailbox = Id.slot(to) == Id.ALL_SLOTS ? null : registry.mailboxOf(to);
        if (mailbox != null) {
            mailbox.counters().reject();
        }
    }

    private void awaitLane(int lane, MessageType type) {
        if (!room.isFor(type, lane)) {
            await(() -> room.isFor(type, lane), () -> reject(lane), () -> diagnosis(lane));
        }
    }

    private void await(BooleanSupplier hasRoom, Supplier<String> rejection, Supplier<String> advice) {
        if (workers.isCurrent()) {
            return; // a worker sending through the system, not through its world, must never wait for itself
        }
        long deadline = execution.nanoTime() + Durations.nanos(patience);
        long pause = PAUSES.first().toNanos();
        while (!hasRoom.getAsBoolean()) {
            lifeCycle.requireBefore(Phase.STOPPING);
            if (Thread.currentThread().isInterrupted()) {
                throw new SendInterruptedException(rejection.get() + ", and " + Thread.currentThread().getName()
                        + " was interrupted while waiting for room; the message was not sent");
            }
            if (deadline - execution.nanoTime() <= 0) {
                throw new InboxFullException(rejection.get() + ", and stayed full for " + patience
                        + "; the message was not sent. " + advice.get());
            }
            execution.pause(this, pause);
            pause = PAUSES.next(pause);
        }
    }

    /** Counts a message that was not sent, and says which inbox is full. */
    private String reject(int lane) {
        if (registry.leaves(lane)) {
            return "The inbox of domain " + registry.domainOf(lane) + " " + room.reason(lane);
        }
        registry.mailbox(lane).counters().reject();
        return "The inbox of " + registry.mailbox(lane) + " " + room.reason(lane);
    }

    private String diagnosis(int lane) {
        return registry.leaves(lane)
                ? registry.fronts()
                        .whyWaiting(registry.domainOf(lane))
                        .orElse("Its machine is down, cannot be reached, or handles messages more slowly than they are sent")
                : diagnoses.apply(registry.mailbox(lane));
    }
}
