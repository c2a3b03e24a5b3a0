package io.kay.internal.timer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.InboxFullException;
import io.kay.KayException;
import io.kay.Timer;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Policy;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.memory.NoRoom;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;

/**
 * Sets and cancels the timers of external threads. Each change passes the door, and is
 * confirmed like a message. Any thread.
 */
public final class OutsideTimers extends TimerSetter {

    private static final Logger LOG = LoggerFactory.getLogger(OutsideTimers.class);
    private static final Policy UNAWAITED = new Policy(false, true, true, LifeCycle.Phase.STOPPING);

    /** Set before the system is built. */
    private UnaryOperator<Object> sizeCheck = message -> message;
    /** Set before the system is built. */
    private boolean awaitsReplay;

    /** Changes that wait until a journal is replayed, as its records are older. Under its own lock. */
    private final List<Runnable> held = new ArrayList<>();
    /** Volatile: set under that lock once they are applied, read without it. */
    private volatile boolean released;
    /** Whether named timers have been sent to their homes. Under the lock of this object. */
    private boolean handedOver;

    OutsideTimers(TimerHost system, TimerHomes homes, NamedTimers names) {
        super(system, homes, names);
    }

    /** Has each message checked against the limit for messages from outside. */
    public void checkBy(UnaryOperator<Object> check) {
        sizeCheck = check;
    }

    /** Has changes wait until the start has replayed a journal. Before the system is built. */
    public void holdUntilStart() {
        awaitsReplay = true;
    }

    @Override
    EncodedMessage encode(Object message, byte[] key) {
        MessageType type = system.registry.messages().of(message);
        return system.ingress.encoded(type, sizeCheck.apply(message)).before(key);
    }

    @Override
    Timer set(TimerSpec spec) {
        try {
            return setIfRoom(spec);
        } catch (OutOfMemoryError e) {
            if (!NoRoom.is(e)) {
                throw e;
            }
            throw new InboxFullException("The timer is not set, as the memory is full (kay.memory-limit). Try again"
                    + " later, let instances or timers end, or raise the limit");
        }
    }

    private Timer setIfRoom(TimerSpec spec) {
        if (spec.name() != null) {
            MessageType type = system.registry.messages().of(spec.tag());
            KayException refusal = system.ingress.unreadable(names.home(spec.name()), spec.to(), type,
                    EncodedMessage.checked(type, spec.payload()));
            if (refusal != null) {
                throw refusal;
            }
            command(TimerCommand.set(spec, SystemTime.plus(system.ticks().time().now(), spec.interval())));
            return NOT_SET;
        }
        if (homes.partitions.isEmpty()) {
            return ClockTimer.start(system, spec);
        }
        if (!released) {
            CompletableFuture<Timer> later = new CompletableFuture<>();
            if (hold(() -> later.complete(add(spec)))) {
                return () -> {
                    var _ = later.thenAccept(Timer::cancel);
                };
            }
        }
        return add(spec);
    }

    private Timer add(TimerSpec spec) {
        PartitionTimers home = homes.homeOf(spec.to(), null);
        try (Entry _ = system.ingress.admit(TimerHost.CHANGE)) {
            synchronized (home) {
                TimerHandle timer = home.add(spec, SystemTime.plus(system.ticks().time().uptime(), spec.interval()));
                home.start(timer);
                return timer;
            }
        }
    }

    @Override
    void cancel(String name) {
        command(TimerCommand.cancel(name));
    }

    private void command(TimerCommand command) {
        if (released || !hold(() -> submit(command, UNAWAITED))) {
            submit(command, TimerHost.CHANGE);
        }
    }

    private void submit(TimerCommand command, Policy policy) {
        try (Entry entry = system.ingress.admit(policy)) {
            int lane;
            synchronized (names) { // a handover sees the timer, or this sees its home
                lane = names.route(command);
                // A timer that has not been handed over yet is out of date.
                TimerHandle added = names.apply(
                        lane == system.registry.lanes() ? command : TimerCommand.cancel(command.name()), false);
                if (added != null) {
                    added.home().start(added);
                }
            }
            if (lane != system.registry.lanes()) {
                entry.pass(command.encode(), lane);
            }
        }
    }

    private boolean hold(Runnable change) {
        if (!awaitsReplay || system.ingress.isOnWorker()) {
            return false;
        }
        system.lifeCycle.requireBefore(LifeCycle.Phase.STOPPED);
        synchronized (held) {
            return !released && held.add(change);
        }
    }

    /** Applies the changes that have waited for the replay. */
    void release() {
        synchronized (held) {
            for (Runnable change : held) {
                try {
                    change.run();
                } catch (KayException | OutOfMemoryError e) { // its caller is gone, and the start must go on
                    LOG.error("A timer that was set or cancelled before the start may be unchanged; repeat that", e);
                }
            }
            held.clear();
            released = true;
        }
        handOver();
    }

    /** Sends named timers to their homes that were set before this domain knew the others. Once, when it knows them. */
    public synchronized void handOver() {
        if (handedOver || !released || !system.registry.homes().isShared()) {
            return;
        }
        try {
            for (String name : names.cancelledEarly()) {
                submit(TimerCommand.cancel(name), UNAWAITED);
            }
            for (PartitionTimers partition : homes.partitions) {
                system.lifeCycle.whileRunning(partition::names).forEach(this::handOver);
            }
            handedOver = true;
        } catch (ActorSystemStoppedException | OutOfMemoryError e) {
            LOG.debug("Named timers are sent to their homes at the next change of the cluster", e);
        }
    }

    private void handOver(String name) {
        if (names.home(name) != system.registry.domain()) {
            system.lifeCycle
                    .whileRunning(() -> Optional.ofNullable(names.find(name)).map(at -> at.home().read(at)))
                    .ifPresent(timer -> submit(TimerCommand.set(timer.spec(), timer.due()), UNAWAITED));
        }
    }
}
